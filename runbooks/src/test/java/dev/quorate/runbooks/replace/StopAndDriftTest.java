package dev.quorate.runbooks.replace;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.run.RunState;
import dev.quorate.runbooks.stage.TestBot;
import org.junit.jupiter.api.Test;

/// Tests runs that are stopped, aborted, or halted by drift.
class StopAndDriftTest {
    private static final String ASK = "replace member 10.0.1.2 because it is dead";
    private static final RunState[] AT_REST = {
        RunState.STOPPED, RunState.NEEDS_PERSON, RunState.DONE, RunState.FAILED, RunState.VOID
    };

    private static String acts(TestBot bot) {
        return bot.kinds();
    }

    @Test
    void a_stop_finishes_the_step_that_runs_and_resume_goes_on() throws InterruptedException {
        try (var bot = new TestBot(3)) {
            bot.cluster.wipeMemberData(2);
            bot.interceptor.before("Remove", () -> bot.stops("bob"));
            bot.says("bob", "approve " + bot.plan(ASK));
            assertThat(bot.awaits(AT_REST).text())
                    .startsWith("stopped: I have completed 3 of")
                    .contains(
                            "Step 3 (Remove member 10.0.1.2) cannot be undone: a removed member can only rejoin as a"
                                    + " new member.",
                            "\n`resume` continues with step ",
                            "\n`abort` ");
            assertThat(acts(bot)).isEqualTo("Fence RemoveMember");
            bot.says("bob", "resume");
            bot.awaits(RunState.DONE);
            assertThat(acts(bot)).endsWith("RemoveDropIn Reload");
            assertThat(bot.cluster.acts()).doesNotHaveDuplicates();
        }
    }

    /// Stops and aborts a run, and checks that its first steps are undone.
    private static void isGivenUp(TestBot bot) throws InterruptedException {
        bot.interceptor.before("Fence", () -> bot.stops("alice"));
        bot.says("bob", "approve " + bot.plan(ASK));
        assertThat(bot.awaits(AT_REST).text()).startsWith("stopped: I have completed 2 of");
        var told = bot.told();
        bot.says("bob", "abort");
        assertThat(bot.awaitsAfter(told, AT_REST).text()).contains("All changes were undone.");
    }

    @Test
    void an_abort_before_the_point_of_no_return_starts_what_systemd_kept_starting() throws InterruptedException {
        try (var bot = new TestBot(3)) {
            bot.cluster.breakEtcd(2);
            bot.cluster.kill(2);
            bot.cluster.revive(2);
            var old = bot.cluster.memberOn(2);
            isGivenUp(bot);
            assertThat(acts(bot)).isEqualTo("Fence UnmaskAndReload UnmaskAndStart");
            bot.cluster.repairEtcd(2);
            assertThat(bot.cluster.memberOn(2)).isEqualTo(old);
            assertThat(bot.answer("bob", "health")).contains("3 of 3 members");
        }
    }

    /// The voter that the plan has masked is the one that the majority lacks.
    @Test
    void an_abort_starts_a_fenced_voter_again_also_when_another_one_has_died_and_quorum_with_it()
            throws InterruptedException {
        try (var bot = new TestBot(3)) {
            bot.cluster.breakEtcd(2);
            bot.cluster.kill(2);
            bot.cluster.revive(2);
            bot.interceptor.before("Fence", () -> {
                bot.cluster.kill(3);
                bot.stops("alice");
            });
            bot.says("bob", "approve " + bot.plan(ASK));
            bot.awaits(AT_REST);
            assertThat(bot.answer("bob", "health")).contains("without quorum");
            bot.cluster.repairEtcd(2);
            var told = bot.told();
            bot.says("bob", "abort");
            assertThat(bot.awaitsAfter(told, AT_REST).text()).contains("All changes were undone.");
            assertThat(bot.answer("bob", "health")).contains("2 of 3 members are up");
        }
    }

    @Test
    void an_abort_leaves_stopped_what_somebody_had_stopped_before() throws InterruptedException {
        try (var bot = new TestBot(3)) {
            bot.cluster.kill(2);
            isGivenUp(bot);
            assertThat(acts(bot)).isEqualTo("Fence UnmaskAndReload");
            bot.cluster.revive(2);
            assertThat(bot.answer("bob", "health")).contains("3 of 3 members");
        }
    }

    /// With persistent settings that say `existing`, the member would vote under its old id without knowing what it
    /// has agreed to.
    @Test
    void an_abort_never_starts_etcd_on_an_empty_disk() throws InterruptedException {
        try (var bot = new TestBot(3)) {
            bot.cluster.wipeMemberData(2);
            isGivenUp(bot);
            assertThat(acts(bot)).isEqualTo("Fence UnmaskAndReload LockStart");
        }
    }

    /// A removed member's log is not restored, because etcd would report READY with it and then exit.
    @Test
    void an_abort_after_it_goes_back_to_it_and_says_what_is_left() throws InterruptedException {
        try (var bot = new TestBot(3)) {
            bot.cluster.kill(2);
            bot.interceptor.before("SetAside", () -> bot.stops("bob"));
            bot.says("bob", "approve " + bot.plan(ASK));
            bot.awaits(AT_REST);
            var told = bot.told();
            bot.says("bob", "abort");
            assertThat(bot.awaitsAfter(told, AT_REST).text())
                    .contains("The other steps were undone.", "3 (Remove member 10.0.1.2). Step 3 cannot be undone");
            assertThat(acts(bot)).isEqualTo("Fence RemoveMember SetAside UnmaskAndReload LockStart");
        }
    }

    @Test
    void somebody_who_adds_a_member_after_the_plan_was_posted_makes_it_void_and_nothing_is_changed()
            throws InterruptedException {
        try (var bot = new TestBot(3)) {
            bot.cluster.wipeMemberData(2);
            var plan = bot.plan(ASK);
            bot.cluster.addExternally(new Url("http", "10.0.1.9", 2380));
            bot.says("bob", "approve " + plan);
            assertThat(bot.awaits(AT_REST).text())
                    .startsWith("void: The cluster changed after the plan was made: ")
                    .contains("10.0.1.9 was added as a learner", "Nothing was changed");
            assertThat(bot.cluster.acts()).isEmpty();
        }
    }

    @Test
    void a_survivor_that_dies_after_the_plan_was_posted_makes_it_void() throws InterruptedException {
        try (var bot = new TestBot(5)) {
            bot.cluster.wipeMemberData(2);
            var plan = bot.plan(ASK);
            bot.cluster.kill(3);
            bot.says("bob", "approve " + plan);
            assertThat(bot.awaits(AT_REST).text()).startsWith("void:").contains("was running and is now down");
            assertThat(bot.cluster.acts()).isEmpty();
        }
    }

    @Test
    void a_target_that_comes_back_after_the_plan_was_posted_is_not_touched() throws InterruptedException {
        try (var bot = new TestBot(3)) {
            bot.cluster.kill(2);
            var plan = bot.plan(ASK);
            bot.cluster.revive(2);
            bot.says("bob", "approve " + plan);
            assertThat(bot.awaits(AT_REST).text()).startsWith("void:");
            assertThat(bot.cluster.acts()).isEmpty();
        }
    }

    @Test
    void a_survivor_that_dies_in_the_middle_stops_the_run_and_retry_goes_on_only_when_it_is_back()
            throws InterruptedException {
        try (var bot = new TestBot(5)) {
            bot.cluster.wipeMemberData(2);
            bot.interceptor.before("WriteDropIn", () -> bot.cluster.kill(4));
            bot.says("bob", "approve " + bot.plan(ASK));
            assertThat(bot.awaits(AT_REST).text())
                    .startsWith("needs a person: The cluster changed after the plan was made: ");
            var done = acts(bot);
            assertThat(done).doesNotContain("Start");

            var told = bot.told();
            bot.says("bob", "retry");
            assertThat(bot.awaitsAfter(told, RunState.NEEDS_PERSON, RunState.DONE)
                            .text())
                    .startsWith("needs a person:");
            assertThat(acts(bot)).as("acts after a retry in the same world").isEqualTo(done);

            bot.cluster.revive(4);
            bot.says("bob", "retry");
            bot.awaits(RunState.DONE);
            assertThat(bot.cluster.acts()).doesNotHaveDuplicates();
            assertThat(bot.answer("bob", "health")).contains("5 of 5 members");
        }
    }

    @Test
    void a_second_member_that_dies_between_the_removal_and_the_add_costs_quorum_and_the_run_waits_for_it()
            throws InterruptedException {
        try (var bot = new TestBot(3)) {
            bot.cluster.wipeMemberData(2);
            bot.interceptor.before("Add", () -> bot.cluster.kill(3));
            bot.says("bob", "approve " + bot.plan(ASK));
            assertThat(bot.outcome().text()).startsWith("needs a person: ");
            assertThat(acts(bot)).isEqualTo("Fence RemoveMember");
            bot.cluster.revive(3);
            var told = bot.told();
            bot.says("bob", "retry");
            assertThat(bot.outcomeAfter(told).text()).startsWith("done: ").contains("3 of 3 members");
            assertThat(bot.cluster.acts()).doesNotHaveDuplicates();
        }
    }

    @Test
    void a_run_that_meets_another_world_on_its_way_back_is_given_up_and_frees_the_cluster()
            throws InterruptedException {
        try (var bot = new TestBot(3)) {
            bot.cluster.kill(2);
            bot.interceptor.before("Fence", () -> bot.stops("alice"));
            bot.says("bob", "approve " + bot.plan(ASK));
            bot.awaits(RunState.STOPPED);
            bot.cluster.addExternally(new Url("http", "10.0.1.9", 2380));
            bot.says("bob", "abort");
            assertThat(bot.awaits(RunState.NEEDS_PERSON).text())
                    .contains("The cluster changed after the plan was made", "Saying `abort` again ends the run");
            bot.says("bob", "abort");
            assertThat(bot.awaits(RunState.FAILED, RunState.VOID).text()).contains("Still in effect: step 2");
            assertThat(acts(bot)).isEqualTo("Fence");
            assertThat(bot.answer("bob", "status")).contains("Nothing is open");
        }
    }

    @Test
    void a_stop_is_handled_while_a_step_waits_until_it_can_begin() throws InterruptedException {
        try (var bot = new TestBot(3)) {
            bot.cluster.wipeMemberData(2);
            bot.interceptor.before("UnmaskAndReload", () -> {
                bot.cluster.swapDisk(2, bot.cluster.leader());
                bot.interceptor.afterLooks(12, () -> bot.stops("bob"));
            });
            bot.says("bob", "approve " + bot.plan(ASK));
            assertThat(bot.awaits(AT_REST).text()).startsWith("stopped:");
            assertThat(acts(bot)).endsWith("UnmaskAndReload");
        }
    }

    @Test
    void a_step_that_waited_does_not_begin_in_a_world_that_changed_meanwhile() throws InterruptedException {
        try (var bot = new TestBot(5)) {
            bot.cluster.wipeMemberData(2);
            bot.interceptor.before("UnmaskAndReload", () -> {
                bot.cluster.swapDisk(2, bot.cluster.leader());
                bot.interceptor.afterLooks(20, () -> {
                    bot.cluster.wipeMemberData(2);
                    bot.cluster.kill(4);
                });
            });
            bot.says("bob", "approve " + bot.plan(ASK));
            assertThat(bot.awaits(AT_REST).text())
                    .startsWith("needs a person: The cluster changed after the plan was made: ");
            assertThat(acts(bot)).endsWith("UnmaskAndReload");
        }
    }

    @Test
    void orders_that_do_not_fit_are_refused_with_those_that_do() throws InterruptedException {
        try (var bot = new TestBot(3)) {
            assertThat(bot.refusal("bob", "stop")).contains("No run is under way in prod-eu.");
            bot.cluster.wipeMemberData(2);
            bot.interceptor.before("Fence", () -> bot.stops("bob"));
            bot.says("bob", "approve " + bot.plan(ASK));
            bot.awaits(RunState.STOPPED);
            assertThat(bot.refusal("bob", "retry"))
                    .contains("The run is stopped, so `retry` does not apply.", "Say `resume` or `abort`.");
            assertThat(bot.refusal("dave", "abort"))
                    .contains("dave did not ask for this run, and is not one of its approvers.");
        }
    }
}
