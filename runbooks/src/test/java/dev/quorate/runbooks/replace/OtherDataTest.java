package dev.quorate.runbooks.replace;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.members.Alarm;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.run.RunState;
import dev.quorate.runbooks.stage.TestBot;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// All voters are healthy, and one of them holds other data.
@Tag("slow")
class OtherDataTest {
    @Test
    void a_run_does_not_end_well_while_a_member_holds_other_data() throws InterruptedException {
        try (var bot = new TestBot(3)) {
            bot.cluster.wipeMemberData(2);
            bot.interceptor.before("Promote", () -> bot.cluster.corrupt(3));
            bot.says("bob", "approve " + bot.plan("replace member 10.0.1.2 because it was wiped"));
            assertThat(bot.awaits(RunState.NEEDS_PERSON, RunState.DONE).text())
                    .contains(
                            ") failed: 10.0.1.3 holds different data from the majority: ",
                            "End this run with `abort`. Do not remove or replace any member yet. `diagnose` shows",
                            "`abort` ends the run and leaves everything as it is.");
        }
    }

    /// Undoing the join would not repair another member's data.
    @Test
    void an_abort_then_takes_nothing_back() throws InterruptedException {
        try (var bot = new TestBot(3)) {
            bot.cluster.wipeMemberData(2);
            bot.interceptor.before("Promote", () -> bot.cluster.corrupt(3));
            bot.says("bob", "approve " + bot.plan("replace member 10.0.1.2 because it was wiped"));
            bot.awaits(RunState.NEEDS_PERSON, RunState.DONE);
            var acts = bot.cluster.acts();
            bot.says("bob", "abort");
            assertThat(bot.awaits(RunState.FAILED, RunState.DONE).text())
                    .contains("aborted: All changes of this plan stay in effect");
            assertThat(bot.cluster.acts()).isEqualTo(acts);
            assertThat(bot.cluster.members()).hasSize(3);
        }
    }

    @Test
    void once_the_data_is_the_same_again_retry_ends_it_well() throws InterruptedException {
        try (var bot = new TestBot(3)) {
            bot.cluster.wipeMemberData(2);
            bot.interceptor.before("Promote", () -> bot.cluster.corrupt(3));
            bot.says("bob", "approve " + bot.plan("replace member 10.0.1.2 because it was wiped"));
            bot.awaits(RunState.NEEDS_PERSON, RunState.DONE);
            bot.cluster.heal(3);
            bot.says("bob", "retry");
            assertThat(bot.awaits(RunState.DONE).text()).startsWith("done:");
        }
    }

    @Test
    void a_healthy_member_with_other_data_is_replaced_and_leaves_before_it_is_stopped() throws InterruptedException {
        try (var bot = new TestBot(3)) {
            bot.cluster.corrupt(bot.following());
            bot.says("bob", "approve " + bot.plan("replace member " + odd(bot) + " because its data differs"));
            assertThat(bot.awaits(RunState.DONE, RunState.NEEDS_PERSON).text()).startsWith("done:");
            assertThat(bot.kinds()).startsWith("RemoveMember Fence SetAside AddLearner");
            assertThat(bot.answer("alice", "health")).contains("3 members hold the same data at revision");
        }
    }

    @Test
    void of_a_corrupt_cluster_the_odd_member_is_replaced_and_the_alarm_goes_once_it_has_left()
            throws InterruptedException {
        try (var bot = new TestBot(3)) {
            bot.cluster.corrupt(bot.leading());
            bot.cluster.raise(new Alarm(MemberId.NOBODY, Alarm.Kind.CORRUPT));
            var leader = bot.leading();
            bot.says("bob", "approve " + bot.plan("replace member 10.0.1." + leader + " because its data is corrupt"));
            assertThat(bot.awaits(RunState.DONE, RunState.NEEDS_PERSON).text()).startsWith("done:");
            assertThat(bot.kinds()).startsWith("MoveLeader RemoveMember None Fence SetAside AddLearner");
            assertThat(bot.answer("alice", "health"))
                    .contains("is healthy: ", "3 members hold the same data")
                    .doesNotContain("CORRUPT");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void of_a_corrupt_cluster_the_odd_member_is_removed_and_the_alarm_goes(boolean isDown) throws InterruptedException {
        try (var bot = new TestBot(3)) {
            var odd = bot.following();
            bot.cluster.corrupt(odd);
            bot.cluster.raise(new Alarm(bot.cluster.memberOn(odd), Alarm.Kind.CORRUPT));
            if (isDown) {
                bot.cluster.kill(odd);
            }
            bot.runs("remove member 10.0.1." + odd);

            assertThat(bot.outcome().text()).startsWith("done:");
            assertThat(bot.answer("alice", "health"))
                    .contains("2 members hold the same data")
                    .doesNotContain("CORRUPT");
        }
    }

    @Test
    void removing_another_member_leaves_the_alarm_while_the_odd_one_serves() throws InterruptedException {
        try (var bot = new TestBot(5)) {
            bot.leads(1);
            bot.cluster.corrupt(2);
            bot.cluster.raise(new Alarm(bot.cluster.memberOn(2), Alarm.Kind.CORRUPT));
            bot.cluster.kill(3);
            bot.runs("remove member 10.0.1.3");

            assertThat(bot.outcome().text()).contains("10.0.1.2 holds different data");
            assertThat(bot.answer("alice", "health")).contains("CORRUPT");
        }
    }

    /// etcd 3.6 raises alarms for one member after another, also for healthy ones while the corrupt one leads.
    @Test
    void more_alarms_of_the_kind_do_not_stop_the_run_that_ends_them() throws InterruptedException {
        try (var bot = new TestBot(3)) {
            bot.cluster.corrupt(3);
            bot.cluster.raise(new Alarm(bot.cluster.memberOn(3), Alarm.Kind.CORRUPT));
            var plan = bot.plan("replace member 10.0.1.3 because its data is corrupt");
            bot.cluster.raise(new Alarm(bot.cluster.memberOn(1), Alarm.Kind.CORRUPT));
            bot.says("bob", "approve " + plan);
            assertThat(bot.awaits(RunState.DONE, RunState.NEEDS_PERSON, RunState.VOID)
                            .text())
                    .startsWith("done:");
        }
    }

    @Test
    void of_a_corrupt_cluster_nobody_else_is_touched() throws InterruptedException {
        try (var bot = new TestBot(3)) {
            bot.cluster.corrupt(3);
            bot.cluster.raise(new Alarm(MemberId.NOBODY, Alarm.Kind.CORRUPT));
            assertThat(bot.refusal("alice", "replace member 10.0.1.2"))
                    .contains("is up and voting", "10.0.1.3 holds different data");
            assertThat(bot.refusal("alice", "remove member 10.0.1.2"))
                    .contains("The alarm CORRUPT is raised on the whole cluster", "Ask me:\n`replace member 10.0.1.3`");
        }
    }

    @Test
    void without_a_majority_that_agrees_nothing_is_planned() throws InterruptedException {
        try (var bot = new TestBot(3)) {
            bot.cluster.corrupt(2);
            bot.cluster.corrupt(3);
            bot.cluster.raise(new Alarm(MemberId.NOBODY, Alarm.Kind.CORRUPT));
            for (var number = 1; number <= 3; number++) {
                assertThat(bot.refusal("alice", "replace member 10.0.1." + number))
                        .contains("no majority agrees", "Do not remove or replace any member yet");
            }
            assertThat(bot.refusal("alice", "remove member 10.0.1.3")).contains("I see no majority with the same data");
        }
    }

    @Test
    void health_names_the_odd_member_and_is_not_well() throws InterruptedException {
        try (var bot = new TestBot(3)) {
            bot.cluster.corrupt(3);
            assertThat(bot.answer("alice", "health"))
                    .contains(
                            "prod-eu is up, but its members hold different data: ",
                            "10.0.1.3 holds different data from the majority.",
                            "10.0.1.1, 10.0.1.2 at revision 41 with hash 00000029",
                            "\n  replace member 10.0.1.3\n");
        }
    }

    /// Moving the member that has the right data would leave the others with their wrong data.
    @Test
    void a_healthy_member_with_other_data_is_not_moved_away() throws InterruptedException {
        try (var bot = new TestBot(new SimulatedCluster.Size(3, 0, 1))) {
            bot.cluster.corrupt(2);
            bot.cluster.corrupt(3);
            assertThat(bot.refusal("alice", "move member 10.0.1.1 to 10.0.1.4"))
                    .contains(
                            "Healthy members hold different data: no majority agrees (10.0.1.1 at",
                            "Do not remove or replace any member yet");
            assertThat(bot.refusal("alice", "remove member 10.0.1.1")).contains("Healthy members hold different data");
        }
    }

    @Test
    void the_data_is_compared_once_more_before_the_old_member_leaves() throws InterruptedException {
        try (var bot = new TestBot(new SimulatedCluster.Size(3, 0, 1))) {
            bot.interceptor.before("Promote", () -> bot.cluster.corrupt(3));
            bot.runs("move member 10.0.1.2 to 10.0.1.4");
            assertThat(bot.outcome().text()).contains("10.0.1.3 holds different data from the majority");
            assertThat(bot.kinds()).doesNotContain("RemoveMember");
        }
    }

    @Test
    void so_it_is_before_a_healthy_member_is_removed() throws InterruptedException {
        try (var bot = new TestBot(2)) {
            bot.interceptor.before("Save", () -> bot.cluster.corrupt(2));
            bot.runs("remove member 10.0.1.2");
            assertThat(bot.outcome().text()).contains("the members hold different data");
            assertThat(bot.kinds()).doesNotContain("RemoveMember");
        }
    }

    private static String odd(TestBot bot) {
        return "10.0.1." + bot.following();
    }
}
