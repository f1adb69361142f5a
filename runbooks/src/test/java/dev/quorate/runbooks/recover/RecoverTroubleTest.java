package dev.quorate.runbooks.recover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.fingerprint.Fingerprint;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.plan.Action;
import dev.quorate.core.rehearsal.SimulatedCluster.Failure;
import dev.quorate.core.rehearsal.SimulatedCluster.Size;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.StateDrift;
import dev.quorate.runbooks.stage.TestBot;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests further failures during disaster recovery, and the two approvers that it needs.
@Tag("slow")
class RecoverTroubleTest {
    private static final String ASK = "recover cluster from 10.0.1.1";
    private static final String WHY = " because the rack lost power";

    private static TestBot loneSurvivor() {
        var bot = new TestBot(new Size(3, 0, 0));
        bot.cluster.kill(1);
        bot.cluster.wipeMemberData(2);
        bot.cluster.wipeMemberData(3);
        return bot;
    }

    @Test
    void it_takes_two_who_did_not_ask_and_type_the_cluster_s_name() throws InterruptedException {
        try (var bot = loneSurvivor()) {
            var plan = bot.plan(ASK + WHY);
            assertThat(bot.refusal("bob", "approve " + plan + WHY)).contains("prod-eu");
            assertThat(bot.refusal("alice", "approve " + plan + " on prod-eu" + WHY))
                    .contains("approve their own plan");
            bot.says("bob", "approve " + plan + " on prod-eu" + WHY);
            assertThat(bot.answer("bob", "status")).contains("waiting");
            assertThat(bot.cluster.acts()).isEmpty();
            bot.says("carol", "approve " + plan + " on prod-eu" + WHY);
            assertThat(bot.outcome().text()).startsWith("done: ");
        }
    }

    @Test
    void a_quorum_that_came_back_after_the_plan_was_posted_makes_it_void() throws InterruptedException {
        try (var bot = new TestBot(new Size(3, 0, 0))) {
            bot.cluster.wipeMemberData(3);
            bot.cluster.kill(2);
            bot.cluster.breakEtcd(2);
            bot.cluster.kill(1);
            var plan = bot.plan(ASK + WHY);
            bot.cluster.repairEtcd(2);
            bot.cluster.revive(1);
            bot.cluster.revive(2);
            bot.approve(plan);
            assertThat(bot.outcome().text()).startsWith("void: ").contains("Nothing was changed");
            assertThat(bot.cluster.acts()).isEmpty();
        }
    }

    @Test
    void a_quorum_that_comes_back_in_mid_run_voids_the_plan_without_a_person() throws InterruptedException {
        try (var bot = new TestBot(new Size(3, 0, 0))) {
            bot.cluster.comeBackAt(1, List.of(2, 3));
            List.of(2, 3).forEach(bot.cluster::kill);
            bot.interceptor.before("Disable", () -> List.of(2, 3).forEach(bot.cluster::revive));

            bot.runs(ASK);

            assertThat(bot.outcome().text())
                    .startsWith("void: ")
                    .contains("the cluster has a quorum again", "`recover cluster from 10.0.1.1`");
            assertThat(bot.kinds()).isEqualTo("Disable Disable Enable Enable");
        }
    }

    /// `health` advises this recovery, and the refusal sent people back to `health`.
    @Test
    void who_wants_the_data_of_a_running_member_is_told_to_stop_it_first() throws InterruptedException {
        try (var bot = new TestBot(new Size(3, 0, 0))) {
            bot.cluster.corrupt(1);

            assertThat(bot.refusal("alice", ASK + WHY)).contains("`stop member 10.0.1.1`");
            assertThat(bot.refusal("alice", "recover cluster from 10.0.1.2" + WHY))
                    .doesNotContain("stop member");
        }
    }

    @Test
    void a_cluster_that_serves_is_not_said_to_have_lost_its_quorum() throws InterruptedException {
        try (var bot = new TestBot(new Size(3, 0, 0))) {
            bot.leads(3);
            bot.cluster.kill(2);
            bot.interceptor.hidden.add("10.0.1.1");

            assertThat(bot.refusal("alice", "remove member 10.0.1.2" + WHY))
                    .contains("The cluster serves", "do not answer me")
                    .doesNotContain("is lost");
            assertThat(bot.answer("alice", "health"))
                    .contains("has a quorum, but I reach only 1 of its 3 members.")
                    .doesNotContain("1 of 3 members are up");
        }
    }

    /// The way back was refused too, and a unit stayed held down.
    @Test
    void a_quorum_that_comes_back_in_mid_run_stops_the_run_but_not_its_undo() throws InterruptedException {
        try (var bot = loneSurvivor()) {
            var plan = ((Notice.CardShown) bot.reply("alice", ASK + WHY))
                    .card()
                    .request()
                    .plan();
            var facts = new TreeMap<>(plan.fingerprint().facts());
            facts.put("cluster", plan.clusterId().hex());
            facts.put("member/940feae903dd7834", "[http://10.0.1.2:2380] voter");
            var back = new Fingerprint(facts);
            facts.put("cluster", "6c853a00435517f2");

            assertThat(StateDrift.findUnexplained(plan, 1, plan.fingerprint(), back))
                    .isNotEmpty();
            assertThat(StateDrift.findBlockingUndo(plan, 1, plan.fingerprint(), back))
                    .isEmpty();
            assertThat(StateDrift.findBlockingUndo(plan, 1, plan.fingerprint(), new Fingerprint(facts)))
                    .isNotEmpty();
        }
    }

    /// Without a quorum it answers no client, so only its unit shows that it is back.
    @Test
    void a_lost_host_that_wakes_up_stops_everything_before_the_survivor_starts_alone() throws InterruptedException {
        try (var bot = new TestBot(new Size(3, 0, 0))) {
            bot.cluster.kill(1);
            bot.cluster.wipeMemberData(2);
            bot.cluster.powerOff(3);
            bot.interceptor.before("UnmaskAndReload", () -> bot.cluster.powerOn(3));
            bot.runs(ASK + " lost 10.0.1.3");
            assertThat(bot.outcome().text()).startsWith("needs a person: ").contains("10.0.1.3");
            assertThat(bot.kinds()).doesNotContain("StartAlone");
        }
    }

    /// Guards against recording the refusal but running the step anyway.
    @Test
    void a_step_whose_check_before_it_does_not_hold_is_not_done() throws InterruptedException {
        try (var bot = new TestBot(new Size(3, 0, 0))) {
            bot.cluster.kill(1);
            bot.cluster.wipeMemberData(2);
            bot.cluster.freeze(3);
            bot.cluster.unreachable(3);
            bot.interceptor.before("UnmaskAndReload", () -> bot.cluster.thaw(3));
            bot.runs(ASK + " lost 10.0.1.3");
            assertThat(bot.outcome().text())
                    .containsPattern(
                            "^needs a person: step 6 \\(.*\\) failed: etcd still answers at http://10.0.1.3:2379")
                    .contains("say `retry`.");
            assertThat(bot.kinds()).isEqualTo("Fence Fence CopyData WriteDropIn UnmaskAndReload");
        }
    }

    @Test
    void before_the_lone_start_an_abort_leaves_everybody_as_they_were() throws InterruptedException {
        try (var bot = loneSurvivor()) {
            bot.interceptor.before("UnmaskAndReload", () -> bot.stops("bob"));
            bot.runs(ASK);
            bot.outcome();
            var told = bot.told();
            bot.says("bob", "abort");
            assertThat(bot.outcomeAfter(told).text()).contains("All changes were undone.");
            assertThat(bot.kinds()).doesNotContain(" Start", "AndStart");
            assertThat(bot.plan(ASK + WHY)).isNotEmpty();
        }
    }

    /// etcd-io/etcd#12285: 3.4.13 panics at each such start. The drop-in that makes it a cluster of one was left in
    /// place, and would throw all others out at the next restart.
    @Test
    void a_survivor_that_does_not_stand_alone_gets_its_copy_back_and_loses_the_drop_in() throws InterruptedException {
        try (var bot = loneSurvivor()) {
            bot.interceptor.before("StartAlone", () -> bot.cluster.breakEtcd(1));
            bot.runs(ASK);
            assertThat(bot.outcome().text()).contains("I waited 2 minutes", "say `retry`.");
            isTakenBack(bot);
        }
    }

    private static void isTakenBack(TestBot bot) throws InterruptedException {
        var told = bot.told();
        bot.says("bob", "abort");
        assertThat(bot.outcomeAfter(told).text())
                .contains("The member's data was restored from its backup")
                .doesNotContain("everything", "may be only in");
        assertThat(bot.kinds())
                .contains("Fence SetAside PutBack")
                .containsOnlyOnce("RemoveDropIn")
                .endsWith("UnmaskAndReload UnmaskAndReload UnmaskAndReload LockStart LockStart");
        bot.cluster.repairEtcd(1);
        told = bot.told();
        bot.runs(ASK);
        assertThat(bot.outcomeAfter(told).text()).startsWith("done: ").contains("3 of 3 members");
    }

    @Test
    void a_joiner_that_never_starts_can_be_taken_out_and_what_was_recovered_stays() throws InterruptedException {
        try (var bot = loneSurvivor()) {
            bot.interceptor.before("Start", () -> bot.cluster.breakEtcd(2));
            bot.runs(ASK);
            assertThat(bot.outcome().text()).contains("does not answer yet", "say `retry`.");
            var told = bot.told();
            bot.says("bob", "abort");
            assertThat(bot.outcomeAfter(told).text()).contains("The other steps were undone.");
            assertThat(bot.answer("bob", "health")).contains("1 of 1 member");
        }
    }

    /// Nobody said so, and the cluster stayed one of one.
    @Test
    void an_abort_after_the_lone_start_names_each_host_that_is_held_down_and_its_way_back()
            throws InterruptedException {
        try (var bot = new TestBot(new Size(3, 0, 0))) {
            bot.cluster.comeBackAt(1, List.of(2, 3));
            bot.interceptor.before("Add", () -> bot.stops("bob"));
            bot.runs(ASK);
            bot.outcome();
            var told = bot.told();
            bot.says("bob", "abort");
            var last = bot.outcomeAfter(told).text();
            assertThat(last)
                    .contains(
                            "\n"
                                + "etcd2.service on 10.0.1.2 is masked and disabled. That host is no longer a member."
                                + " To bring it back, run this on 10.0.1.2: `rm -f"
                                + " /run/systemd/system.control/etcd2.service; systemctl daemon-reload`. That starts"
                                + " nothing and deletes nothing. Then ask `add member ",
                            "\netcd2.service on 10.0.1.3 is masked and disabled.",
                            "etcd2.service; systemctl daemon-reload` and `mv -nT /var/lib/etcd2/member"
                                    + " /var/lib/etcd2/member.quorate-20261122T021140Z`. That starts nothing");
            assertThat(bot.answer("bob", "health"))
                    .startsWith("prod-eu is up, but has too few members: 1 of 1 member")
                    .contains("I know 3 endpoints, but only 1 member is left.", "Losing 10.0.1.1 stops the cluster.");

            unmasks(bot, 2);
            told = bot.told();
            bot.runs(last.replaceAll("(?s).*`(add member \\w+ at 10.0.1.2)`.*", "$1"));
            assertThat(bot.outcomeAfter(told).text()).startsWith("done: ").contains("2 of 2 members");
            assertThat(bot.answer("bob", "health"))
                    .contains("10.0.1.3 is missing from the cluster, because an earlier plan");
        }
    }

    private static void unmasks(TestBot bot, int number) {
        var host = new Address("10.0.1." + number);
        var _ = bot.cluster.execute(new Action.UnmaskAndReload(host, "etcd2.service"), Duration.ofSeconds(1));
    }

    /// A running member does not report entries that it has not committed, and those may have been acknowledged.
    @Test
    void a_host_that_turns_out_to_hold_more_stops_everything_before_the_lone_start() throws InterruptedException {
        try (var bot = new TestBot(new Size(5, 0, 0))) {
            List.of(5, 4).forEach(bot.cluster::wipeMemberData);
            bot.cluster.kill(2);
            bot.cluster.wipeMemberData(3);
            bot.cluster.kill(1);
            bot.interceptor.before("Fence", () -> bot.cluster.comeBackAt(99, List.of(2)));
            bot.runs(ASK);
            assertThat(bot.outcome().text())
                    .contains(
                            "10.0.1.2 has newer data than 10.0.1.1: revision 99 (",
                            "I aborted the run myself: ",
                            "`recover cluster from 10.0.1.2`");
            assertThat(bot.kinds())
                    .startsWith("Fence Fence Fence Fence Fence Unmask")
                    .doesNotContain("CopyData");
        }
    }

    /// If restarted under its old id, the member would vote without knowing what it has agreed to.
    @Test
    void a_wiped_disk_is_left_out_of_the_joint_start_and_replaced_afterwards() throws InterruptedException {
        try (var bot = new TestBot(new Size(3, 0, 0))) {
            var old = bot.cluster.memberOn(3);
            bot.cluster.wipeMemberData(3);
            bot.cluster.kill(2);
            bot.cluster.kill(1);
            bot.runs(ASK);
            assertThat(bot.outcome().text()).startsWith("done: ").contains("2 of 3 members");
            assertThat(bot.kinds()).isEqualTo("Start Start");
            var told = bot.told();
            bot.runs("replace member 10.0.1.3");
            assertThat(bot.outcomeAfter(told).text()).contains("3 of 3 members");
            assertThat(bot.cluster.memberOn(3)).isNotEqualTo(old);
        }
    }

    /// Two of three voters have their data; the configuration still names the two that were removed before.
    @Test
    void members_that_have_left_do_not_count_while_their_hosts_are_still_endpoints() throws InterruptedException {
        try (var bot = new TestBot(new Size(5, 0, 0))) {
            for (var number : List.of(5, 4)) {
                var told = bot.told();
                bot.runs("remove member 10.0.1." + number);
                bot.outcomeAfter(told);
                bot.cluster.reboot(number);
            }
            bot.cluster.wipeMemberData(3);
            bot.cluster.kill(2);
            bot.cluster.kill(1);
            var acts = bot.kinds();
            var told = bot.told();
            bot.runs(ASK);
            assertThat(bot.outcomeAfter(told).text()).startsWith("done: ").contains("2 of 3 members");
            assertThat(bot.kinds().substring(acts.length() + 1)).isEqualTo("Start Start");
        }
    }

    /// Otherwise the guard would refuse the add at each retry, after the point of no return.
    @Test
    void before_there_were_learners_the_second_voter_joins_the_lone_one_all_the_same() throws InterruptedException {
        try (var bot = new TestBot(new Size(3, 0, 0), "3.3.27")) {
            bot.cluster.kill(1);
            bot.cluster.wipeMemberData(2);
            bot.cluster.wipeMemberData(3);
            bot.runs(ASK);
            assertThat(bot.outcome().text()).startsWith("done: ").contains("3 of 3 members");
        }
    }

    @Test
    void what_the_survivor_never_received_is_lost_and_what_it_had_is_there() throws InterruptedException {
        try (var bot = loneSurvivor()) {
            bot.runs(ASK);
            bot.outcome();
            // The survivor is stopped a second time, to get rid of the settings of its lone start.
            assertThat(bot.cluster.acts())
                    .filteredOn(act -> !act.equals("Fence 10.0.1.1") && !act.equals("UnmaskAndReload 10.0.1.1"))
                    .doesNotHaveDuplicates();
            bot.cluster.reboot(1);
            bot.cluster.reboot(2);
            bot.cluster.reboot(3);
            assertThat(bot.answer("bob", "health")).contains("3 of 3 members");
        }
    }

    @Test
    void after_a_start_without_an_answer_the_journal_of_the_next_host_is_followed() throws InterruptedException {
        try (var bot = new TestBot(new Size(3, 0, 0))) {
            List.of(1, 2, 3).forEach(bot.cluster::kill);
            bot.interceptor.before("Start", () -> bot.cluster.inject(Failure.ANSWER_LOST));
            bot.runs(ASK);
            assertThat(bot.outcome().text()).startsWith("done: ");
            assertThat(bot.record().stream()
                            .filter(RunEvent.Heard.class::isInstance)
                            .map(event -> ((RunEvent.Heard) event).host().value())
                            .distinct())
                    .containsExactlyInAnyOrder("10.0.1.1", "10.0.1.2", "10.0.1.3");
        }
    }
}
