package dev.quorate.runbooks.replace;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.notice.Notice;
import dev.quorate.core.rehearsal.SimulatedCluster.Failure;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunState;
import dev.quorate.runbooks.stage.TestBot;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Injects lost answers, lost requests and "not now" at every changing action. The bot finds out by a look and does
/// nothing twice.
@Tag("slow")
class InjectedFailuresTest {
    private static final String ALL =
            "Fence RemoveMember AddLearner WriteDropIn UnmaskAndReload Start Promote" + " RemoveDropIn Reload";

    /// The snapshot, then the nine actions above, plus one that sets the member's data aside if it is intact.
    static Stream<Arguments> everywhere() {
        return IntStream.rangeClosed(1, 11)
                .boxed()
                .flatMap(act -> Arrays.stream(Failure.values()).map(mishap -> Arguments.of(act, mishap)));
    }

    @ParameterizedTest(name = "{1} at act {0}")
    @MethodSource("everywhere")
    void a_mishap_anywhere_ends_well_and_no_act_is_made_twice(int act, Failure mishap) throws InterruptedException {
        try (var bot = new TestBot(3)) {
            bot.cluster.kill(2);
            bot.interceptor.beforeAct(act, () -> bot.cluster.inject(mishap));
            bot.says("bob", "approve " + bot.plan("replace member 10.0.1.2 because it is dead"));
            var end = bot.awaits(RunState.DONE, RunState.NEEDS_PERSON, RunState.FAILED, RunState.VOID);
            assertThat(end.text()).startsWith("done:");
            assertThat(bot.kinds()).isEqualTo(ALL.replace("RemoveMember", "RemoveMember SetAside"));
            assertThat(bot.cluster.leastTolerance()).isZero();
            assertThat(bot.record())
                    .anyMatch(event -> mishap == Failure.NOT_NOW
                            ? event instanceof RunEvent.Deferred
                            : event instanceof RunEvent.Unknown);
        }
    }

    @Test
    void not_now_nine_times_in_a_row_asks_a_person_and_retry_goes_on() throws InterruptedException {
        try (var bot = new TestBot(3)) {
            bot.cluster.wipeMemberData(2);
            bot.interceptor.before("Add", () -> {
                for (var i = 0; i < 9; i++) {
                    bot.cluster.inject(Failure.NOT_NOW);
                }
            });
            bot.says("bob", "approve " + bot.plan("replace member 10.0.1.2 because it is dead"));
            assertThat(bot.awaits(RunState.NEEDS_PERSON, RunState.DONE).text())
                    .contains("unhealthy cluster, 9 times", "say `retry`.");
            bot.says("bob", "retry");
            bot.awaits(RunState.DONE);
            assertThat(bot.kinds()).isEqualTo(ALL);
        }
    }

    @Test
    void what_never_arrives_is_tried_three_times_and_then_a_person_decides() throws InterruptedException {
        try (var bot = new TestBot(3)) {
            bot.cluster.wipeMemberData(2);
            bot.interceptor.before("Add", () -> {
                for (var i = 0; i < 3; i++) {
                    bot.cluster.inject(Failure.REQUEST_LOST);
                }
            });
            bot.says("bob", "approve " + bot.plan("replace member 10.0.1.2 because it is dead"));
            assertThat(bot.awaits(RunState.NEEDS_PERSON, RunState.DONE).text())
                    .contains("it had no effect in 3 tries", "last answer: ", "say `retry`.");
            assertThat(bot.record().stream().filter(event -> event instanceof RunEvent.NotDone))
                    .hasSize(2);
            bot.says("bob", "retry");
            bot.awaits(RunState.DONE);
            assertThat(bot.kinds()).isEqualTo(ALL);
        }
    }

    @Test
    void a_start_without_an_answer_has_happened_once_the_unit_runs_though_its_member_hangs()
            throws InterruptedException {
        try (var bot = new TestBot(3)) {
            bot.cluster.wipeMemberData(2);
            bot.interceptor.before("Start", () -> {
                bot.cluster.inject(Failure.ANSWER_LOST);
                bot.cluster.freeze(2);
                bot.interceptor.afterLooks(60, () -> bot.cluster.thaw(2));
            });
            bot.says("bob", "approve " + bot.plan("replace member 10.0.1.2 because it is dead"));
            assertThat(bot.awaits(RunState.NEEDS_PERSON, RunState.DONE).text()).startsWith("done:");
            assertThat(bot.record()).noneMatch(RunEvent.NotDone.class::isInstance);
            assertThat(bot.record())
                    .anyMatch(event -> event instanceof RunEvent.Acted(_, var notes)
                            && notes.equals(List.of("etcd2.service was started")));
            assertThat(bot.kinds()).isEqualTo(ALL);
        }
    }

    @Test
    void survivors_that_freeze_during_the_removal_leave_it_unknown_until_they_thaw_and_it_happens_once()
            throws InterruptedException {
        try (var bot = new TestBot(3)) {
            bot.cluster.wipeMemberData(2);
            var frozen = follower(bot);
            bot.interceptor.before("Remove", () -> {
                bot.cluster.freeze(frozen);
                bot.interceptor.afterLooks(30, () -> bot.cluster.thaw(frozen));
            });
            bot.says("bob", "approve " + bot.plan("replace member 10.0.1.2 because it is dead"));
            assertThat(bot.awaits(RunState.DONE, RunState.NEEDS_PERSON).text()).startsWith("done:");
            assertThat(bot.chat.transcript()).anyMatch(line -> line.contains("outcome unknown: no answer"));
            assertThat(bot.kinds()).isEqualTo(ALL);
        }
    }

    @Test
    void survivors_that_stay_frozen_ask_a_person_and_the_removal_still_happens_once() throws InterruptedException {
        try (var bot = new TestBot(3)) {
            bot.cluster.wipeMemberData(2);
            var frozen = follower(bot);
            bot.interceptor.before("Remove", () -> bot.cluster.freeze(frozen));
            bot.says("bob", "approve " + bot.plan("replace member 10.0.1.2 because it is dead"));
            assertThat(bot.awaits(RunState.NEEDS_PERSON, RunState.DONE))
                    .extracting(Notice::text)
                    .asString()
                    .contains("I cannot tell whether step 3 happened");
            bot.cluster.thaw(frozen);
            bot.says("bob", "retry");
            bot.awaits(RunState.DONE);
            assertThat(bot.kinds()).isEqualTo(ALL);
        }
    }

    private static int follower(TestBot bot) {
        return bot.cluster.leader().equals(bot.cluster.memberOn(1)) ? 3 : 1;
    }
}
