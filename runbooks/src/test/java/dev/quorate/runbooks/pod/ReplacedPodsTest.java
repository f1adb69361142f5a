package dev.quorate.runbooks.pod;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.run.RunState;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Pods that are replaced, and nodes that reboot, between two steps of a rebuild.
@Tag("slow")
class ReplacedPodsTest {
    private static final String RESTORE = "restore cluster from latest";

    /// A snapshot, a helper, the upload, the tool, the hold, the lock, and the two moves. The next one starts etcd.
    private static final int LONE_STEPS = 8;

    enum Mishap {
        POD_IS_DELETED,
        NODE_REBOOTS
    }

    static Stream<Arguments> moments() {
        return IntStream.rangeClosed(2, LONE_STEPS)
                .boxed()
                .flatMap(step -> Stream.of(Mishap.values()).map(mishap -> Arguments.of(step, mishap)));
    }

    @ParameterizedTest
    @MethodSource("moments")
    void an_abort_brings_back_a_lone_member_with_all_its_writes(int step, Mishap mishap) throws InterruptedException {
        try (var stage = new RebuildStage(1)) {
            stage.saveSnapshot();
            stage.write();
            var all = stage.machines.served().getFirst();
            stopAfter(1 + step, RESTORE, stage);
            var run = stage.bot.newestRun();
            assertThat(run.plan().step(run.mark().step()).pointOfNoReturn())
                    .as("the next step starts etcd")
                    .isEqualTo(step == LONE_STEPS);

            switch (mishap) {
                case POD_IS_DELETED -> stage.pods.evict(0);
                case NODE_REBOOTS -> {
                    stage.pods.loseNode(0);
                    stage.pods.bringNodeBack(0);
                }
            }
            stage.bot.waitAWhile();
            stage.bot.waitAWhile();
            assertThat(stage.machines.served())
                    .allSatisfy(served -> assertThat(served).isEqualTo(all));

            assertThat(stage.say("abort", RunState.FAILED)).contains("All changes were undone");
            stage.bot.waitAWhile();
            stage.assertServesAllWrites(1);
        }
    }

    /// From the lock of the second empty pod up to the backup of the survivor.
    @ParameterizedTest
    @ValueSource(ints = {7, 9, 10})
    void empty_pods_that_are_replaced_during_a_recovery_form_no_cluster(int action) throws InterruptedException {
        try (var stage = new RebuildStage(3)) {
            stage.wipe(1, 2);
            stopAfter(action, "recover cluster from etcd-0", stage);

            IntStream.range(0, 3).forEach(stage.pods::evict);
            IntStream.range(0, 4).forEach(_ -> stage.bot.waitAWhile());

            assertThat(stage.machines.served()).isEmpty();
            stage.say("abort", RunState.FAILED);
            stage.bot.waitAWhile();
            assertThat(stage.bot.answer("alice", "diagnose")).endsWith("recover cluster from etcd-0");
            stage.run("recover cluster from etcd-0", RunState.DONE);
            stage.assertServesAllWrites(3);
        }
    }

    /// Counts the actions of all runs.
    private static void stopAfter(int action, String ask, RebuildStage stage) throws InterruptedException {
        stage.bot.interceptor.beforeAct(action, () -> stage.bot.stops("alice"));
        stage.run(ask, RunState.STOPPED);
    }
}
