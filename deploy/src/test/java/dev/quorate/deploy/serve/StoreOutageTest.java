package dev.quorate.deploy.serve;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.EtcdCall;
import dev.quorate.core.port.EtcdPort;
import dev.quorate.core.port.ForwardingEtcd;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
import dev.quorate.core.testing.Await;
import dev.quorate.deploy.postgres.PostgresServer;
import dev.quorate.deploy.serve.ServedBot.Choices;
import dev.quorate.deploy.wiring.SystemClock;
import dev.quorate.store.table.RecordVerification;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// PostgreSQL goes away in the middle of a run, while the removal is under way, and comes back. The lease is so long
/// that nothing here waits for its end.
@Tag("long")
@Tag("store")
final class StoreOutageTest {
    private static final Choices CHOICES = new Choices("5m", "\"console:ops\"", "");
    private static final Pattern PLAN = Pattern.compile("\"plan\":\"([0-9a-f]+)\"");

    @TempDir
    Path folder;

    private final SimulatedCluster cluster = new SimulatedCluster(new ClusterName("lab"), 3, new SystemClock());
    private final SlowRemoval etcd = new SlowRemoval(cluster, new CountDownLatch(1), new CountDownLatch(1));
    private PostgresServer database;
    private ServedBot bot;

    @BeforeEach
    void begin() {
        cluster.wipeMemberData(2);
        database = PostgresServer.in(folder);
        bot = new ServedBot(folder.resolve("bot"), database, CHOICES, etcd, cluster);
        Await.until("a bot that leads", () -> bot.leadership() == 1);
    }

    @AfterEach
    void end() {
        etcd.goOn().countDown();
        bot.close();
        database.close();
    }

    @Test
    void a_run_whose_store_is_killed_pauses_says_so_and_goes_on_when_it_is_back() throws InterruptedException {
        var bob = approved();
        Await.latch("the removal", etcd.reached());
        database.kill();
        etcd.goOn().countDown();
        bob.awaits("a word about the record", () -> bob.text().contains("is halted, because I cannot write the audit"));
        database.comeBack();
        endsWell(bob);
        assertThat(bob.text()).contains("Quorate was restarted or reloaded.");
        assertThat(bot.leadership()).isEqualTo(2);
    }

    @Test
    void a_run_goes_on_when_its_store_is_restarted_within_a_step() throws InterruptedException {
        var bob = approved();
        Await.latch("the removal", etcd.reached());
        database.stop();
        database.comeBack();
        etcd.goOn().countDown();
        endsWell(bob);
    }

    /// After the signal the process ends, whatever is still under way in it.
    @Test
    void a_signal_while_the_lost_lease_ends_the_turn_waits_for_the_act_that_runs() throws Exception {
        var _ = approved();
        Await.latch("the removal", etcd.reached());
        database.sql("update lease set owner = 'another bot', epoch = epoch + 1");
        var _ = bot.says("alice", "status");
        Await.until("a turn that ends", bot::isParking);
        var signal = new FutureTask<>(() -> {
            bot.end();
            return bot.isParking();
        });
        var stopping = Thread.ofPlatform().start(signal);
        Await.until(
                "a signal that waits or is through",
                () -> stopping.getState() == Thread.State.BLOCKED || signal.isDone());
        etcd.goOn().countDown();
        assertThat(Await.result("the signal", signal)).isFalse();
    }

    private ServedBot.Said approved() {
        var asked = bot.says("alice", "replace member 10.0.1.2 because its disk died", "--no-wait", "--json");
        asked.awaits("a plan", asked::hasEnded);
        var plan = PLAN.matcher(asked.text());
        assertThat(plan.find()).as(asked.text()).isTrue();
        return bot.says("bob", "approve " + plan.group(1), "--json");
    }

    private void endsWell(ServedBot.Said bob) {
        bob.awaits("the end of the run", bob::hasEnded);
        assertThat(bob.exit()).as(bob.text()).isZero();
        assertThat(cluster.acts())
                .filteredOn(act -> act.startsWith("RemoveMember["))
                .hasSize(1);
        assertThat(cluster.acts())
                .filteredOn(act -> act.startsWith("AddLearner["))
                .hasSize(1);
        try (var record = database.reading()) {
            assertThat(RunProgress.of(record.entries(record.runs().getFirst())).state())
                    .isEqualTo(RunState.DONE);
            assertThat(record.verify(Optional.empty())).isInstanceOf(RecordVerification.Intact.class);
        }
    }

    /// Blocks the removal once it reaches etcd, after the bot has checked that it may act.
    private record SlowRemoval(SimulatedCluster cluster, CountDownLatch reached, CountDownLatch goOn)
            implements ForwardingEtcd {
        @Override
        public CallOutcome call(EtcdCall call, Url via, Duration deadline) {
            if (call instanceof EtcdCall.Remove) {
                reached.countDown();
                try {
                    goOn.await();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                    return new CallOutcome.Unknown("interrupted");
                }
            }
            return cluster.call(call, via, deadline);
        }

        @Override
        public EtcdPort etcd() {
            return cluster;
        }
    }
}
