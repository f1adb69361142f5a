package dev.quorate.deploy.serve;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
import dev.quorate.core.testing.Await;
import dev.quorate.deploy.kept.KeptCluster;
import dev.quorate.deploy.postgres.PostgresServer;
import dev.quorate.deploy.serve.ServedBot.Choices;
import dev.quorate.deploy.serve.ServedBot.Said;
import dev.quorate.deploy.store.LeaderElection;
import dev.quorate.deploy.wiring.ClusterConnector;
import dev.quorate.deploy.wiring.SystemClock;
import dev.quorate.store.LeaseCandidate;
import dev.quorate.store.LeaseTiming;
import dev.quorate.store.MonotonicClock;
import dev.quorate.store.PostgresqlAuditRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/// Several bots on one PostgreSQL, and people at the consoles of those that stand by.
@Tag("long")
@Tag("store")
final class StandbyConsolesTest {
    private static final Pattern PLAN = Pattern.compile("\"plan\":\"([0-9a-f]+)\"");
    private static final String ASK = "replace member 10.0.1.2 because its disk died";
    private static final LeaseTiming ENDLESS = LeaseTiming.of(Duration.ofHours(1));

    @TempDir
    Path folder;

    private final SimulatedCluster cluster = new SimulatedCluster(new ClusterName("lab"), 3, new SystemClock());
    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private PostgresServer database;
    private PostgresqlAuditRecord record;

    @BeforeEach
    void begin() {
        cluster.wipeMemberData(2);
        database = open(PostgresServer.in(folder));
    }

    @AfterEach
    void end() throws Exception {
        while (!opened.isEmpty()) {
            opened.pop().close();
        }
    }

    @Test
    void a_run_that_is_asked_for_at_one_and_approved_at_another_ends_at_both_and_votes_count_once() {
        led();
        var bea = standingBy("bea", "5m", _ -> new ClusterConnector.OpenPorts(cluster, cluster, List.of()));
        var cid = standingBy("cid", "5m", _ -> new ClusterConnector.OpenPorts(cluster, cluster, List.of()));
        var alice = bea.says("alice", ASK, "--json");
        var plan = plan(alice);
        assertThat(ends(bea.says("alice", "approve " + plan), 1)).contains("approve their own plan");
        var bob = cid.says("bob", "approve " + plan);
        assertThat(ends(bob, 0)).contains("done");
        assertThat(ends(alice, 0)).contains("\"kind\":\"step\"", "\"state\":\"done\"");
        assertThat(ends(bea.says("bob", "approve " + plan), 1)).contains("is over: done");
        assertThat(votes()).containsExactly("bob");
        assertThat(cluster.acts())
                .filteredOn(act -> act.startsWith("RemoveMember["))
                .hasSize(1);
        assertThat(record.inbox().unclaimed()).isEmpty();
        assertThat(bea.leadership() + cid.leadership()).isZero();
    }

    @Test
    void a_vote_that_is_typed_at_two_of_them_at_once_counts_once() {
        led();
        var bea = standingBy("bea", "5m", _ -> new ClusterConnector.OpenPorts(cluster, cluster, List.of()));
        var cid = standingBy("cid", "5m", _ -> new ClusterConnector.OpenPorts(cluster, cluster, List.of()));
        var alice = bea.says("alice", ASK, "--json");
        var plan = plan(alice);
        var votes = List.of(cid.says("bob", "approve " + plan), bea.says("bob", "approve " + plan));
        ends(alice, 0);
        votes.forEach(vote -> vote.awaits("an end", vote::hasEnded));
        assertThat(votes()).containsExactly("bob");
        assertThat(cluster.acts())
                .filteredOn(act -> act.startsWith("RemoveMember["))
                .hasSize(1);
    }

    @Test
    void questions_are_answered_there_as_the_leader_answers_them() {
        var ada = led();
        var bea = standingBy("bea", "5m", _ -> new ClusterConnector.OpenPorts(cluster, cluster, List.of()));
        assertThat(ends(bea.says("bob", "health"), 1)).contains("10.0.1.2");
        for (var bot : List.of(ada, bea)) {
            assertThat(ends(bot.says("bob", "whoami"), 0)).contains("unix:bob", "is bob, a member of etcd-oncall");
        }
        assertThat(ends(bea.says("mallory", "whoami"), 0)).contains("mallory");
    }

    /// The leader's lease runs out. The other bot's own is so long that it leads only once the lease is given back.
    @Test
    void while_nobody_leads_whoever_types_is_told_at_once_and_nothing_of_it_is_done_later() {
        var ghost = open(LeaseCandidate.connect(
                database.address(), PostgresServer.PASSWORD, database.key(), "ghost", ENDLESS, new Wall()));
        var term = ghost.tryAcquireLease().orElseThrow();
        var bea = standingBy("bea", "5m", _ -> new ClusterConnector.OpenPorts(cluster, cluster, List.of()));
        var early = bea.says("alice", ASK);
        Await.until("what is kept for it", () -> !record.inbox().unclaimed().isEmpty());
        letTheLeaseRunOut();
        assertThat(ends(bea.says("alice", ASK), 1)).contains("no other bot is active", "did not store your message");
        term.releaseLease();
        assertThat(ends(early, 3)).contains("restarted before it answered; ask again");
        Await.until("a new leader", () -> bea.leadership() == 1);
        assertThat(record.inbox().unclaimed()).isEmpty();
        assertThat(record.runs()).isEmpty();
        assertThat(ends(bea.says("bob", "whoami"), 0)).contains("bob");
    }

    @Test
    void a_leader_that_is_killed_in_the_middle_of_a_removal_is_followed_by_another_and_the_consoles_receive_the_end()
            throws IOException, InterruptedException {
        var world = folder.resolve("world.txt");
        kept(world).wipe(2);
        var ada = open(LeaderProcess.on(folder.resolve("ada"), database, world));
        ada.awaits(LeaderProcess.LEADS);
        var bea = standingBy("bea", "10s", _ -> ports(world));
        var cid = standingBy("cid", "10s", _ -> ports(world));
        var alice = bea.says("alice", ASK, "--json");
        var bob = cid.says("bob", "approve " + plan(alice));
        ada.awaits(LeaderProcess.REMOVES);
        ada.kill();
        assertThat(ends(bob, 0))
                .containsOnlyOnce("Quorate was restarted or reloaded.")
                .contains("done");
        assertThat(ends(alice, 0))
                .containsOnlyOnce("Quorate was restarted or reloaded.")
                .contains("\"state\":\"done\"");
        assertThat(bea.leadership() + cid.leadership()).isEqualTo(1);
        assertThat(votes()).containsExactly("bob");
        assertThat(RunProgress.of(record.entries(record.runs().getFirst())).state())
                .isEqualTo(RunState.DONE);
    }

    /// Returns when the bot that stands by has noticed.
    private void letTheLeaseRunOut() {
        var logger = (Logger) LoggerFactory.getLogger(LeaderElection.class);
        var level = logger.getLevel();
        var log = new ListAppender<ILoggingEvent>();
        log.list = new CopyOnWriteArrayList<>();
        log.start();
        logger.setLevel(Level.INFO);
        logger.addAppender(log);
        try {
            database.sql("update lease set millis = 1");
            Await.until(
                    "nobody to lead",
                    () -> log.list.stream()
                            .map(ILoggingEvent::getFormattedMessage)
                            .anyMatch("no bot is active"::equals));
        } finally {
            logger.detachAppender(log);
            logger.setLevel(level);
        }
    }

    private static KeptCluster kept(Path world) throws IOException {
        return KeptCluster.ofThree(world, "lab", new SystemClock());
    }

    private static ClusterConnector.OpenPorts ports(Path world) {
        try {
            var known = kept(world).ports();
            return new ClusterConnector.OpenPorts(known, known, List.of());
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private ServedBot led() {
        var choices = new Choices("5m", "\"console:ops\"", "");
        var bot = open(new ServedBot(folder.resolve("ada"), database, choices, cluster, cluster));
        Await.until("a bot that leads", () -> bot.leadership() == 1);
        return bot;
    }

    private ServedBot standingBy(String name, String lease, ClusterConnector clusterConnector) {
        var own = ServedBot.folder(folder.resolve(name));
        var bot = open(new ServedBot(own, database.url(), new Choices(lease, "\"console:ops\"", ""), clusterConnector));
        Await.until("a bot that stands by", bot::hasConsole);
        record = record == null ? open(database.reading()) : record;
        return bot;
    }

    private static String plan(Said asked) {
        asked.awaits("a plan", () -> PLAN.matcher(asked.text()).find());
        var found = PLAN.matcher(asked.text());
        assertThat(found.find()).isTrue();
        return found.group(1);
    }

    private static String ends(Said said, int exit) {
        said.awaits("an end", said::hasEnded);
        assertThat(said.exit()).as(said.text()).isEqualTo(exit);
        return said.text();
    }

    private List<String> votes() {
        return record.entries(record.runs().getFirst()).stream()
                .map(entry -> entry.event())
                .filter(RunEvent.Voted.class::isInstance)
                .map(event -> ((RunEvent.Voted) event).vote().person())
                .toList();
    }

    private <T extends AutoCloseable> T open(T part) {
        opened.push(part);
        return part;
    }

    /// This machine's counter, which is enough as long as nobody adjusts a clock.
    private record Wall(long start) implements MonotonicClock {
        Wall() {
            this(System.nanoTime());
        }

        @Override
        public Duration elapsedAtLeast() {
            return Duration.ofNanos(System.nanoTime() - start);
        }

        @Override
        public Duration elapsedAtMost() {
            return elapsedAtLeast();
        }
    }
}
