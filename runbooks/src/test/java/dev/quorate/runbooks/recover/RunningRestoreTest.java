package dev.quorate.runbooks.recover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.EtcdCall;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunState;
import dev.quorate.runbooks.stage.PortInterceptor;
import dev.quorate.runbooks.stage.TestBot;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A restore of a cluster that serves, while a client keeps writing.
@Tag("slow")
class RunningRestoreTest {
    private static final String RESTORE = "restore cluster from latest";

    /// The act that gives the restored cluster a majority.
    private static final int SECOND_START = 23;

    private final TestBot bot = new TestBot(new SimulatedCluster.Size(3, 0, 0), "3.6.7");

    /// The last write that the client saw succeed.
    private volatile long acknowledged;

    @BeforeEach
    void saveAndWrite() throws InterruptedException {
        bot.runs("save snapshot");
        bot.outcome();
        bot.clock.pause(Duration.ofMinutes(5));
        write();
    }

    @AfterEach
    void close() {
        bot.close();
    }

    private Optional<EndpointView.Status> serving(int host) {
        return bot.cluster.observe(new Url("http", "10.0.1." + host, 2379), Duration.ofSeconds(1))
                        instanceof EndpointView.Answered(_, _, var status, EndpointView.Current _)
                ? Optional.of(status)
                : Optional.empty();
    }

    private void write() {
        bot.cluster.write();
        IntStream.rangeClosed(1, 3)
                .forEach(host -> serving(host).ifPresent(status -> acknowledged = status.revision()));
    }

    /// The client writes before each act. Right before this one, `then` happens too.
    private void writesUntil(int last, PortInterceptor.Interference then) {
        var base = bot.interceptor.acts();
        IntStream.range(1, last).forEach(act -> bot.interceptor.beforeAct(base + act, this::write));
        bot.interceptor.beforeAct(base + last, () -> {
            write();
            then.now();
        });
    }

    private Notice restores(String command) throws InterruptedException {
        var told = bot.told();
        var plan = bot.plan(command + " because it is time");
        write();
        bot.approve(plan);
        return bot.outcomeAfter(told);
    }

    private String aborts() throws InterruptedException {
        var told = bot.told();
        bot.says("bob", "abort");
        return bot.outcomeAfter(told).text();
    }

    private void isAsBefore(ClusterId id, int... hosts) {
        for (var host : hosts) {
            assertThat(serving(host).orElseThrow())
                    .extracting(EndpointView.Status::clusterId, EndpointView.Status::revision)
                    .containsExactly(id, acknowledged);
        }
    }

    private ClusterId id() {
        return serving(1).orElseThrow().clusterId();
    }

    @Test
    void writes_do_not_void_the_plan_and_the_present_data_is_kept_twice() throws InterruptedException {
        var old = id();
        writesUntil(12, () -> {});

        var end = restores(RESTORE).text();

        assertThat(end).startsWith("done: ").contains("3 of 3 members", "writes up to revision " + acknowledged);
        assertThat(id()).isNotEqualTo(old);
        assertThat(serving(1).orElseThrow().revision()).isGreaterThan(acknowledged + 999_999_000);
        assertThat(bot.cluster.listSnapshots()).extracting(Snapshot::revision).containsExactly(44L, 41L);
        assertThat(bot.record()).noneMatch(RunEvent.Advanced.class::isInstance);
        assertThat(bot.answer("alice", "health")).contains("is healthy");
        assertThat(end).contains("`save snapshot`");
        var saved = bot.cluster.listSnapshots();
        assertThat(bot.answer("alice", "preview " + RESTORE))
                .contains("from " + saved.getLast().fileName());
        assertThat(bot.answer(
                        "alice",
                        "preview restore cluster from " + saved.getFirst().fileName()))
                .contains("that an earlier restore has replaced");
    }

    static IntStream acts() {
        return IntStream.range(2, SECOND_START);
    }

    @ParameterizedTest(name = "after act {0}")
    @MethodSource("acts")
    void an_abort_gives_back_the_running_cluster_with_all_its_writes(int act) throws InterruptedException {
        var old = id();
        writesUntil(act, () -> bot.stops("bob"));
        assertThat(restores(RESTORE).text()).startsWith("stopped");

        assertThat(aborts()).contains("All changes were undone");

        isAsBefore(old, 1, 2, 3);
        IntStream.rangeClosed(1, 3).forEach(bot.cluster::reboot);
        isAsBefore(old, 1, 2, 3);
    }

    @ParameterizedTest(name = "after act {0}")
    @ValueSource(ints = {1, 8, 9, 12, 15, 21})
    void a_bot_that_dies_in_between_finishes_the_restore(int act) throws InterruptedException {
        var old = id();
        writesUntil(act, () -> bot.stops("bob"));
        restores(RESTORE);

        bot.dieAndReturn();
        bot.says("bob", "resume");
        bot.says("carol", "resume");

        assertThat(bot.awaits(RunState.DONE, RunState.FAILED, RunState.VOID).text())
                .startsWith("done: ");
        assertThat(id()).isNotEqualTo(old);
    }

    /// As if a slow election had hidden the quorum from the look after the first stop.
    @Test
    void a_quorum_that_comes_and_goes_while_the_members_stop_does_not_end_the_run() throws InterruptedException {
        var leader = bot.leading();
        writesUntil(8, () -> {
            bot.cluster.freeze(leader);
            bot.stops("bob");
        });
        restores(RESTORE);
        bot.cluster.thaw(leader);

        var told = bot.told();
        bot.says("bob", "resume");

        assertThat(bot.outcomeAfter(told).text()).startsWith("done: ");
    }

    @Test
    void an_abort_gives_back_the_members_that_ran_though_another_is_lost() throws InterruptedException {
        var old = id();
        bot.cluster.powerOff(3);
        writesUntil(11, () -> bot.stops("bob"));
        restores(RESTORE + " lost 10.0.1.3");

        assertThat(aborts()).contains("All changes were undone");
        isAsBefore(old, 1, 2);

        bot.clock.pause(Duration.ofMinutes(1));
        assertThat(restores(RESTORE + " lost 10.0.1.3").text())
                .startsWith("done: ")
                .contains("2 of 2 members up")
                .doesNotContain("`endpoints`");
    }

    @Test
    void a_removal_by_hand_is_not_blamed_on_an_aborted_restore() throws InterruptedException {
        writesUntil(11, () -> bot.stops("bob"));
        restores(RESTORE);
        aborts();
        bot.clock.pause(Duration.ofMinutes(1));

        var third = (EndpointView.Answered) bot.cluster.observe(Scene.client(3), Duration.ofSeconds(1));
        var _ = bot.cluster.call(
                new EtcdCall.Remove(third.status().memberId()), Scene.client(1), Duration.ofSeconds(1));

        assertThat(bot.answer("alice", "diagnose")).contains("2 of 2 members").doesNotContain("an earlier plan");
    }

    @Test
    void an_abort_does_not_start_from_a_member_that_lags() throws InterruptedException {
        var old = id();
        bot.cluster.kill(3);
        writesUntil(15, () -> bot.stops("bob"));
        restores(RESTORE);

        aborts();

        isAsBefore(old, 1, 2);
    }

    @Test
    void a_stopped_member_with_more_data_is_recovered_from_first() throws InterruptedException {
        bot.cluster.comeBackAt(1, List.of(2, 3));

        assertThat(bot.refusal("alice", RESTORE)).contains("`recover cluster from 10.0.1.1`");
    }

    @Test
    void the_card_names_the_milder_cure_for_a_member_that_is_only_down() throws InterruptedException {
        bot.interceptor.showLogs();
        bot.cluster.kill(3);

        assertThat(bot.answer("alice", RESTORE + " because it is time"))
                .contains("Milder cure", "10.0.1.3")
                .doesNotContain("I see nothing wrong");
    }

    @Test
    void a_restore_that_is_asked_again_after_an_abort_means_the_same_snapshot() throws InterruptedException {
        writesUntil(11, () -> bot.stops("bob"));
        restores(RESTORE);
        aborts();
        bot.dieAndReturn();

        assertThat(bot.cluster.listSnapshots()).hasSize(2);
        assertThat(bot.answer("alice", "preview " + RESTORE))
                .contains("from " + bot.cluster.listSnapshots().getLast().fileName(), "just before a restore")
                .doesNotContain("may lose fewer writes");
    }

    @Test
    void a_snapshot_dated_in_the_future_does_not_stand_in_for_that_of_a_plan() throws InterruptedException {
        bot.clock.set(Duration.ofDays(-30));

        assertThat(restores("save snapshot").text()).startsWith("done: ");
        assertThat(bot.cluster.listSnapshots()).hasSize(2);
        assertThat(bot.answer("alice", "preview " + RESTORE))
                .contains("from " + bot.cluster.listSnapshots().getFirst().fileName());
    }
}
