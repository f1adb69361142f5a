package dev.quorate.runbooks.night;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.testing.Sample;
import dev.quorate.runbooks.night.Fault.Kind;
import dev.quorate.runbooks.night.Night.Moment;
import dev.quorate.runbooks.night.Night.Task;
import dev.quorate.runbooks.night.Night.TimedFault;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/// Something goes wrong at each step of a repair of `etcd-1`, or of a rebuild. The run must halt or end, no write and
/// no old data may be lost unannounced, and the bot's advice must lead to a whole cluster.
@Tag("slow")
@Tag("simulations")
class PodStepsTest {

    private static final int REPAIRED = 2;
    private static final int OTHER = 3;
    private static final int SMALL_SAMPLE = 4;
    private static final long SEED_WITH_KILLING_PROBES = PodNights.FIRST_DISASTER_SEED + 2;

    private static final List<String> ENDS =
            List.of("outcome: done", "outcome: failed", "outcome: void", "outcome: needs-person");

    enum Mishap {
        BOT_IS_KILLED(Kind.BOT_RESTART.on(0)),
        POD_IS_EVICTED(Kind.EVICT.on(REPAIRED)),
        TEMPLATE_CHANGES(Kind.NEW_TEMPLATE.on(0)),
        OTHER_ETCD_DIES(Kind.KILL.on(OTHER)),
        OTHER_NODE_IS_LOST(Kind.POWER_OFF.on(OTHER)),
        RUN_IS_ABORTED;

        @SuppressWarnings("ImmutableEnumChecker")
        private final List<Fault> faults;

        Mishap(Fault... faults) {
            this.faults = List.of(faults);
        }
    }

    static Stream<Arguments> repairs() {
        var restart = new Task(Operation.RESTART_ONE, REPAIRED);
        var all = Stream.concat(
                PodNights.CAUSES.stream().map(PodStepsTest::replacement),
                Stream.of(restart, new Task(Operation.RESTART_ALL, REPAIRED)));
        var cases = all.flatMap(task -> Stream.of(Mishap.values()).map(mishap -> Arguments.of(task, mishap)));
        return Sample.of(SMALL_SAMPLE, cases).stream();
    }

    private static Task replacement(Kind cause) {
        return new Task(Operation.REPLACE, REPAIRED, Optional.of(cause));
    }

    @ParameterizedTest
    @MethodSource("repairs")
    void a_mishap_at_any_step_does_no_harm(Task task, Mishap mishap) {
        var steps = countSteps(task);

        var verdicts = IntStream.rangeClosed(1, steps)
                .mapToObj(step -> play(task, mishap, step * 100 / steps))
                .toList();

        for (var verdict : verdicts) {
            assertThat(verdict.violations()).as(verdict::toString).isEmpty();
            assertThat(verdict.events())
                    .as(verdict::toString)
                    .containsAnyElementsOf(mishap == Mishap.BOT_IS_KILLED ? List.of("outcome: done") : ENDS);
        }
        // No order reaches a run during the checks at its end.
        var lastChecks = isRebuild(task) ? 3 : 2;
        var isOrder = mishap == Mishap.RUN_IS_ABORTED;
        assertThat(verdicts.subList(0, isOrder ? steps - lastChecks : steps))
                .allMatch(verdict -> verdict.events().contains(isOrder ? "order: stop" : "fault at: DURING"));
    }

    static Stream<Arguments> rebuilds() {
        var tasks = Stream.of(
                new Task(Operation.RECOVER, REPAIRED, Optional.of(Kind.WIPE)),
                new Task(Operation.RESTORE, REPAIRED, Optional.of(Kind.WIPE)),
                new Task(Operation.RESTORE, REPAIRED));
        var cases = tasks.flatMap(task -> Stream.of(Mishap.values()).map(mishap -> Arguments.of(task, mishap)));
        return Sample.of(1, cases).stream();
    }

    @ParameterizedTest
    @MethodSource("rebuilds")
    void a_mishap_at_any_step_of_a_rebuild_does_no_harm(Task task, Mishap mishap) {
        a_mishap_at_any_step_does_no_harm(task, mishap);
    }

    @Test
    void an_abort_lets_no_rollout_start_the_survivor_beside_an_empty_cluster() {
        var verdict = play(new Task(Operation.RECOVER, REPAIRED, Optional.of(Kind.WIPE)), Mishap.TEMPLATE_CHANGES, 22);

        assertThat(verdict.violations()).as(verdict::toString).isEmpty();
        assertThat(verdict.toString()).contains("the pending rollout would then start etcd-1");
    }

    @Test
    void a_survivor_that_has_taken_the_entries_of_an_empty_cluster_is_still_the_source() {
        var verdict = play(new Task(Operation.RECOVER, REPAIRED, Optional.of(Kind.WIPE)), Mishap.OTHER_ETCD_DIES, 2);

        assertThat(verdict.violations()).as(verdict::toString).isEmpty();
        assertThat(verdict.events()).as(verdict::toString).contains("outcome: done");
    }

    @Test
    void the_advice_after_an_aborted_replacement_makes_the_pod_a_member_again() {
        var verdict = play(replacement(Kind.WIPE), Mishap.RUN_IS_ABORTED, 50);

        assertThat(verdict.violations()).as(verdict::toString).isEmpty();
        assertThat(verdict.toString()).contains("Make it a member again").doesNotContain("Prepare other hosts");
    }

    @Test
    void the_old_data_is_offered_as_such_if_the_only_restored_volume_is_damaged() {
        var night = PodNights.draw(PodNights.FIRST_SEED + 63_000_162);
        try (var stage = new PodStage(night)) {
            var verdict = Operator.play(night, stage);

            assertThat(verdict.violations()).as(verdict::toString).isEmpty();
            assertThat(verdict.toString())
                    .containsSubsequence("this undoes the restore", "recover cluster from etcd-1");
        }
    }

    @Test
    void an_abort_undoes_a_restore_although_the_node_has_rebooted() {
        var night = PodNights.draw(PodNights.FIRST_SEED + 57_000_093);
        try (var stage = new PodStage(night)) {
            var verdict = Operator.play(night, stage);

            assertThat(verdict.violations()).as(verdict::toString).isEmpty();
            assertThat(verdict.toString())
                    .containsSubsequence("* reboot", "aborted: All changes were undone", "Wait a minute", "is healthy")
                    .doesNotContain("`lost`");
        }
    }

    @ParameterizedTest(name = "{1}")
    @CsvSource({
        "22, a paused rollout leaves the pod with another template",
        "113, two volumes are empty",
        "115, a pod without a member waits for a voter that is down",
        "321, the node of a halted run stays away",
        "548, a stuck rollout and a lost node end the quorum",
        "10127, a paused rollout leaves the second of two damaged pods with another template",
        "10481, the nodes of a voter and of a removed member stay away",
        "10700, all pods have a template that etcd refuses",
        "10701, a removed member waits for a damaged voter and a rollout",
        "10984, the only pod with the old template has no data",
        "20505, a new pod waits for the quorum that a lost node has taken",
        "30705, a removed member is held, and so is one of the two voters",
        "30506, an interrupted plan has left a learner, and a second pod is evicted without its data",
        "31413, the node of the held pod is lost, and reboots",
        "31572, an interrupted plan has left a learner, and a second volume is empty",
        "40186, a new pod has no quorum, because one node is lost and one database is damaged",
        "50434, a pod with a damaged database is held beside one that a plan has left held",
        "60556, a bad template stops two pods, and the third starts with an empty volume",
        "80028, the same while the run is stopped",
        "100150, a node stays away while the pod of an aborted repair starts",
        "50000036, the only volume with the lost writes is damaged",
        "50000100, the backup of a recovery takes the place of a damaged database",
        "50000343, a probe kills the survivor, and two empty pods found a cluster",
        "51000019, a second survivor follows the empty cluster",
        "51000026, the survivor has a template that etcd refuses",
        "52000210, a pod has put the survivor's entries on top of an empty cluster's",
        "53000018, a pod gets a new volume beside an empty one",
        "53000108, the node of a survivor returns after that of an emptied pod",
        "53000143, a recovery is aborted after the lone start, and a held pod loses its helper",
        "53000154, a rollout starts a pod with old data while the only restored one is away",
        "53000160, the node of the only restored pod stays away",
        "54000019, a survivor has followed an empty cluster that has compacted its history",
        "55000018, an unread pod has served in an empty cluster that the bot never saw",
        "55000042, two pods serve the same revision, and one lacks the oldest keys",
        "55000261, the damaged survivor is no member of the empty cluster",
        "55000311, a compaction hides whether the cluster has the last write of a damaged pod",
        "57000061, only a learner answers, and one of the two voters is empty",
        "57000070, a rollout is stuck while the node with the last writes is away",
        "57000178, a rollout is stuck in the survivors, and a pod of the empty cluster runs",
        "58000046, the database of the survivor is damaged after its backup",
        "58000582, a reboot ends the helper that each undo of a restore needs",
        "56000161, the pod of a lone member is deleted between its old and its restored data",
        "57000202, the only copy of the last writes is a backup beside mixed data",
        "71400663, a rollout and an eviction strike a recovery",
        "83700302, two empty pods have served for a moment",
        "50000267, the only member runs in a temporary container"
    })
    void the_advice_makes_the_cluster_whole(long number, String name) {
        var night = PodNights.draw(PodNights.FIRST_SEED + number);
        try (var stage = new PodStage(night)) {
            var verdict = Operator.play(night, stage);

            assertThat(verdict.violations()).as("%s: %s", name, verdict).isEmpty();
        }
    }

    @ParameterizedTest(name = "after {0}")
    @CsvSource({"retry, Abort the plan.", "abort, Hold etcd-1 down first."})
    void a_rollout_is_not_taken_back_beside_a_pod_with_a_silent_log_without_a_question(String order, String otherwise) {
        var drawn = PodNights.draw(PodNights.FIRST_SEED + 60_556);
        var night = new Night(
                drawn.seed(), drawn.cluster(), drawn.past(), drawn.task(), drawn.faults(), drawn.stop(), order, true);
        try (var stage = new PodStage(night)) {
            stage.pods().logNoElections();

            assertThat(Operator.play(night, stage).toString())
                    .containsSubsequence(
                            "I cannot read the volume of etcd-1. Does it still have its data?",
                            "If so: Go back to the last template",
                            "If not: " + otherwise);
        }
    }

    /// The held pod lacks the writes since its hold. Of the two that have them, one is away, and the other restarts.
    @ParameterizedTest
    @EnumSource(
            value = Kind.class,
            names = {"WIPE", "KILL"})
    void a_held_pod_is_started_beside_a_silent_one_unless_that_has_lost_its_data(Kind fault) {
        var faults = Stream.of(Kind.POWER_OFF.on(OTHER), fault.on(1))
                .map(one -> new TimedFault(Moment.HALTED, 0, one))
                .toList();
        var stop = Optional.of(new Night.Stop(45, "resume"));
        var night = toNight(new Task(Operation.RESTART_ONE, REPAIRED), faults, stop, "abort");
        try (var stage = new PodStage(night)) {
            var verdict = Operator.play(night, stage);

            assertThat(verdict.violations()).as(verdict::toString).isEmpty();
            assertThat(verdict.toString().contains("I did not start etcd on etcd-1"))
                    .as(verdict::toString)
                    .isEqualTo(fault == Kind.WIPE);
        }
    }

    private static Verdict play(Task task, Mishap mishap, int percent) {
        var faults = mishap.faults.stream()
                .map(fault -> new TimedFault(Moment.DURING, percent, fault))
                .toList();
        var stop = Optional.of(new Night.Stop(percent - 1, "abort")).filter(_ -> faults.isEmpty());
        var night = toNight(task, faults, stop, mishap == Mishap.BOT_IS_KILLED ? "retry" : "abort");
        try (var stage = new PodStage(night)) {
            return Operator.play(night, stage);
        }
    }

    private static int countSteps(Task task) {
        var night = toNight(task, List.of(), Optional.empty(), "abort");
        try (var stage = new PodStage(night)) {
            var verdict = Operator.play(night, stage);
            assertThat(verdict.violations()).as(verdict::toString).isEmpty();
            assertThat(verdict.events()).as(verdict::toString).contains("outcome: done", "commands: 0");
            return stage.planSteps();
        }
    }

    private static boolean isRebuild(Task task) {
        return List.of(Operation.RECOVER, Operation.RESTORE).contains(task.operation());
    }

    private static Night toNight(Task task, List<TimedFault> faults, Optional<Night.Stop> stop, String afterHalt) {
        return new Night(
                isRebuild(task) ? SEED_WITH_KILLING_PROBES : PodNights.FIRST_SEED,
                Cluster.ofPods(3, "3.6.17"),
                Optional.empty(),
                task,
                faults,
                stop,
                afterHalt,
                true);
    }
}
