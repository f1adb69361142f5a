package dev.quorate.runbooks.cure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.hosts.Distribution;
import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.members.Alarm;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.EtcdCall;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.run.RunState;
import dev.quorate.core.testing.Await;
import dev.quorate.runbooks.stage.TestBot;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// `defragment cluster`, `defragment member` and `free space` from the ask to the summary, with trouble on the way.
class SpaceRunsTest {
    private static final long MIB = 1L << 20;
    private static final long QUOTA = 2048 * MIB;

    private TestBot bot = opened(3, "3.6.17");

    private static TestBot opened(int members, String version) {
        var bot = new TestBot(new SimulatedCluster.Size(members, 0, 0), version);
        bot.interceptor.showVitals();
        bot.leads(1);
        return bot;
    }

    private void reopen(int members, String version) {
        bot.close();
        bot = opened(members, version);
    }

    @AfterEach
    void never_two_at_once() {
        bot.close();
        assertThat(bot.cluster.databases().mostBlocked()).isLessThan(2);
    }

    private void fillFor(String ask) {
        bot.cluster.databases().fill(300 * MIB, ask.equals("free space") ? 1400 * MIB : 0, 400 * MIB, QUOTA);
    }

    private List<String> defragmented() {
        return bot.cluster.acts().stream()
                .filter(act -> act.startsWith("Defragment"))
                .map(act -> act.replace("Defragment 10.0.1.", ""))
                .toList();
    }

    private void somebodyDefragments(int number) {
        var _ = bot.cluster.call(
                new EtcdCall.Defragment(),
                bot.watched().inventory().endpoints().get(number - 1),
                Duration.ofSeconds(5));
    }

    private String done() throws InterruptedException {
        var end = bot.outcome();
        assertThat(end.text()).startsWith("done");
        return end.text();
    }

    @Test
    void the_followers_go_first_and_the_lead_moves_once_to_one_that_is_done() throws InterruptedException {
        fillFor("defragment cluster");
        bot.runs("defragment cluster");

        assertThat(done()).contains("10.0.1.2 went from 700 MiB to 300 MiB and paused ", "(estimated: 2.1 s)");
        assertThat(bot.kinds()).endsWith("Defragment Defragment MoveLeader Defragment");
        assertThat(defragmented()).containsExactly("2", "3", "1");
        assertThat(bot.leading()).isEqualTo(2);
    }

    @Test
    void a_timeout_does_not_end_a_defragmentation_and_the_blocked_member_is_no_drift() throws InterruptedException {
        fillFor("defragment cluster");
        bot.cluster.databases().slowDown(Duration.ofSeconds(200));
        bot.runs("defragment cluster");

        assertThat(done()).contains("paused at most 20");
        assertThat(defragmented()).containsExactly("2", "3", "1");
        assertThat(bot.record().toString())
                .contains("10.0.1.2 is being defragmented")
                .doesNotContain("to come back");
    }

    @ParameterizedTest
    @ValueSource(strings = {"defragment cluster", "defragment member 10.0.1.2", "free space"})
    void a_bot_that_is_killed_in_the_middle_waits_for_the_member_and_repeats_nothing(String ask)
            throws InterruptedException {
        fillFor(ask);
        bot.cluster.databases().slowDown(Duration.ofSeconds(100));
        var blocked = new CountDownLatch(1);
        bot.interceptor.before(
                "Defragment",
                () -> bot.interceptor.afterLooks(1, () -> {
                    blocked.countDown();
                    new CountDownLatch(1).await();
                }));
        bot.runs(ask);
        Await.latch("a look during the defragmentation", blocked);
        bot.dieAndReturn();

        done();
        assertThat(defragmented()).startsWith("2").doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @ValueSource(strings = {"defragment cluster", "defragment member 10.0.1.2", "free space"})
    void a_member_that_is_killed_in_the_middle_halts_the_run_until_it_is_back(String ask) throws InterruptedException {
        fillFor(ask);
        bot.cluster.databases().slowDown(Duration.ofSeconds(100));
        bot.interceptor.before("Defragment", () -> bot.interceptor.afterLooks(4, () -> bot.cluster.kill(2)));
        bot.runs(ask);

        assertThat(bot.awaits(RunState.NEEDS_PERSON).text())
                .contains("10.0.1.2 does not serve clients: connection refused");
        assertThat(defragmented()).containsExactly("2");
        bot.cluster.revive(2);
        bot.says("bob", "retry");
        bot.awaits(RunState.DONE);
        assertThat(defragmented()).startsWith("2", "2");
    }

    @Test
    void a_defragmentation_that_crashed_its_member_is_not_repeated_unasked() throws InterruptedException {
        fillFor("defragment cluster");
        bot.cluster.databases().slowDown(Duration.ofSeconds(100));
        bot.interceptor.before(
                "Defragment",
                () -> bot.interceptor.afterLooks(4, () -> {
                    bot.cluster.kill(2);
                    bot.cluster.revive(2);
                }));
        bot.runs("defragment cluster");

        assertThat(bot.awaits(RunState.NEEDS_PERSON).text()).contains("the defragmentation was interrupted");
        assertThat(defragmented()).containsExactly("2");
    }

    /// Releases before 3.4.35 and 3.5.17 report the full disk, and then panic.
    @Test
    void a_defragmentation_that_was_refused_before_its_member_crashed_is_not_repeated_unasked()
            throws InterruptedException {
        fillFor("defragment cluster");
        bot.interceptor.before("Defragment", () -> {
            bot.cluster.databases().leaveOnDisk(2, MIB);
            bot.interceptor.afterLooks(1, () -> {
                bot.cluster.kill(2);
                bot.interceptor.afterLooks(12, () -> {
                    bot.cluster.databases().leaveOnDisk(2, 800 * MIB);
                    bot.cluster.revive(2);
                });
            });
        });
        bot.runs("defragment cluster");

        assertThat(bot.awaits(RunState.NEEDS_PERSON, RunState.DONE).text())
                .startsWith("needs a person: ")
                .contains("The data disk of 10.0.1.2 is full");
        assertThat(defragmented()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"defragment cluster", "defragment member 10.0.1.2", "free space"})
    void a_disk_that_fills_up_refuses_the_plan_or_halts_the_run(String ask) throws InterruptedException {
        fillFor(ask);
        bot.cluster.databases().leaveOnDisk(2, 200 * MIB);
        assertThat(bot.refusal("alice", ask)).contains("The data disk of 10.0.1.2 has 200 MiB free", "needs 410 MiB");

        bot.cluster.databases().leaveOnDisk(2, 800 * MIB);
        bot.interceptor.before("Defragment", () -> bot.cluster.databases().leaveOnDisk(2, MIB));
        bot.runs(ask);
        assertThat(bot.awaits(RunState.NEEDS_PERSON).text()).contains("The data disk of 10.0.1.2 is full");
        assertThat(defragmented()).isEmpty();
        bot.cluster.databases().leaveOnDisk(2, 800 * MIB);
        bot.says("bob", "retry");
        bot.awaits(RunState.DONE);
    }

    @Test
    void an_abort_between_two_members_does_not_say_that_one_is_still_blocked() throws InterruptedException {
        fillFor("defragment cluster");
        bot.interceptor.before("Defragment", () -> bot.stops("bob"));
        bot.runs("defragment cluster");
        bot.awaits(RunState.STOPPED);
        bot.says("bob", "abort");

        assertThat(bot.awaits(RunState.FAILED).text())
                .contains("The completed steps stay in effect")
                .doesNotContain("still be defragmenting");
    }

    @ParameterizedTest
    @ValueSource(strings = {"defragment cluster", "defragment member 10.0.1.3", "free space"})
    void after_an_abort_no_new_plan_is_made_while_the_member_is_still_blocked(String ask) throws InterruptedException {
        fillFor("defragment cluster");
        bot.cluster.databases().slowDown(Duration.ofHours(2));
        bot.runs("defragment cluster");
        bot.awaits(RunState.NEEDS_PERSON);
        bot.says("bob", "abort");

        assertThat(bot.awaits(RunState.FAILED).text()).contains("etcd may still be defragmenting 10.0.1.2");
        assertThat(bot.refusal("alice", ask)).contains("10.0.1.2 is being defragmented");
    }

    @Test
    void a_run_waits_for_somebodys_own_defragmentation_and_does_not_repeat_it() throws InterruptedException {
        fillFor("defragment cluster");
        var plan = bot.plan("defragment cluster");
        bot.cluster.databases().slowDown(Duration.ofSeconds(20));
        somebodyDefragments(3);
        bot.approve(plan);

        assertThat(done()).contains("10.0.1.3 went from 700 MiB to 300 MiB, and needed no defragmentation");
        assertThat(defragmented()).containsExactly("3", "2", "1");
    }

    @Test
    void a_member_that_is_elected_before_its_turn_hands_the_lead_to_one_that_is_done() throws InterruptedException {
        fillFor("defragment cluster");
        bot.interceptor.before("Defragment", () -> bot.leads(3));
        bot.runs("defragment cluster");

        done();
        assertThat(defragmented()).containsExactly("2", "3", "1");
        assertThat(bot.leading()).isEqualTo(2);
    }

    @Test
    void a_learner_gets_no_turn_and_does_not_keep_the_lead_from_moving() throws InterruptedException {
        fillFor("defragment cluster");
        bot.cluster.addExternally(new Url("http", "10.0.1.4", 2380));
        assertThat(bot.refusal("alice", "defragment member 10.0.1.4")).contains("is a learner");
        bot.runs("defragment cluster");

        done();
        assertThat(defragmented()).containsExactly("2", "3", "1");
    }

    @Test
    void a_leader_that_cannot_hand_over_is_defragmented_only_to_end_an_alarm() throws InterruptedException {
        reopen(5, "3.6.17");
        fillFor("defragment cluster");
        var _ = bot.cluster.call(
                new EtcdCall.Add(new Url("http", "10.0.1.9", 2380), false),
                bot.watched().inventory().endpoints().getFirst(),
                Duration.ofSeconds(5));

        assertThat(bot.refusal("alice", "defragment cluster")).contains("10.0.1.1 is the leader", "renew a lease");
        assertThat(bot.plan("defragment member 10.0.1.2")).isNotEmpty();

        fillFor("free space");
        assertThat(bot.card("alice", "free space").plan().remarkTexts())
                .anyMatch(remark -> remark.contains("10.0.1.1 stays the leader"));
    }

    @Test
    void a_blocked_member_is_a_note_and_no_reason_for_a_repair() throws InterruptedException {
        bot.cluster.databases().slowDown(Duration.ofHours(2));
        somebodyDefragments(2);

        assertThat(bot.reply("alice", "health")).isInstanceOfSatisfying(Notice.Reported.class, told -> {
            assertThat(told.text()).startsWith("prod-eu is up, and 10.0.1.2 is being defragmented.");
            assertThat(told.report().findings()).isNotEmpty().noneMatch(Finding::matters);
        });
        for (var ask : List.of("replace member 10.0.1.2", "restart member 10.0.1.2", "remove member 10.0.1.2")) {
            assertThat(bot.refusal("alice", ask)).contains("10.0.1.2 is being defragmented");
        }
    }

    @Test
    void a_lone_member_that_is_blocked_has_not_lost_its_quorum() throws InterruptedException {
        reopen(1, "3.6.17");
        bot.cluster.databases().slowDown(Duration.ofHours(2));
        somebodyDefragments(1);

        assertThat(bot.answer("alice", "diagnose"))
                .startsWith("prod-eu is being defragmented")
                .doesNotContain("recover");
    }

    @Test
    void free_space_ends_the_alarm_and_names_the_setting() throws InterruptedException {
        fillFor("free space");
        assertThat(bot.answer("alice", "diagnose")).contains("free space").doesNotContain("etcdctl");
        assertThat(bot.refusal("alice", "defragment cluster")).endsWith("`free space`");
        bot.runs("free space");

        assertThat(done()).contains("10.0.1.1 went from 2.1 GiB to 300 MiB", "AUTO_COMPACTION_RETENTION=1h");
        assertThat(bot.kinds()).endsWith("Compact Compact Compact Defragment Defragment MoveLeader Defragment Disarm");
        assertThat(bot.answer("alice", "health")).startsWith("prod-eu is healthy");
    }

    @Test
    void free_space_is_not_advised_again_as_it_was_if_the_database_is_still_full() throws InterruptedException {
        fillFor("free space");
        assertThat(bot.answer("alice", "diagnose")).doesNotContain("has not solved");
        bot.clock.advance(Duration.ofSeconds(30));
        bot.runs("free space");
        done();
        fillFor("free space");

        assertThat(bot.answer("alice", "diagnose"))
                .containsSubsequence(
                        "has not solved this. The plan \"free space\" was done.", "earlier advice", "free space");
        assertThat(bot.answer("bob", "diagnose")).contains("has not solved this");
    }

    @Test
    void a_database_that_is_full_again_after_it_was_seen_healthy_gets_the_usual_advice() throws InterruptedException {
        fillFor("free space");
        bot.answer("alice", "diagnose");
        bot.clock.advance(Duration.ofSeconds(30));
        bot.runs("free space");
        done();
        bot.answer("alice", "health");
        fillFor("free space");

        assertThat(bot.answer("alice", "diagnose")).contains("free space").doesNotContain("has not solved");
    }

    @Test
    void free_space_works_with_a_member_down_where_defragment_declines() throws InterruptedException {
        fillFor("defragment cluster");
        bot.cluster.kill(3);
        assertThat(bot.refusal("alice", "defragment cluster")).contains("afford to lose one now: 2 of 3");
        fillFor("free space");
        bot.runs("free space");

        assertThat(done()).contains("10.0.1.3 keeps its full database");
        assertThat(defragmented()).containsExactly("2", "1");
    }

    @Test
    void a_silent_member_that_may_be_defragmenting_is_not_taken_for_dead() throws InterruptedException {
        fillFor("free space");
        bot.cluster.freeze(3);

        assertThat(bot.refusal("alice", "free space"))
                .contains("10.0.1.3 does not answer me, and may be defragmenting");
    }

    @Test
    void free_space_works_on_a_lone_member() throws InterruptedException {
        reopen(1, "3.4.23");
        fillFor("free space");
        bot.cluster.databases().slowDown(Duration.ofSeconds(30));
        bot.runs("free space");

        done();
        assertThat(defragmented()).containsExactly("1 as leader");
    }

    @Test
    void compaction_is_left_to_kubernetes_except_under_nospace() throws InterruptedException {
        bot.cluster.databases().serveKubernetes();
        bot.cluster.databases().fill(100 * MIB, 200 * MIB, 0, QUOTA);
        assertThat(bot.refusal("alice", "free space")).contains("because Kubernetes does that itself.");
        bot.cluster.databases().fill(100 * MIB, 200 * MIB, 900 * MIB, QUOTA);
        bot.runs("free space");
        done();
        assertThat(bot.kinds()).doesNotContain("Compact");

        var told = bot.told();
        fillFor("free space");
        bot.runs("free space");
        assertThat(bot.outcomeAfter(told).text()).contains("--etcd-compaction-interval");
        assertThat(bot.kinds()).contains("Compact");
    }

    @Test
    void a_member_without_data_is_removed_if_it_blocks_the_restart_for_a_larger_quota() throws InterruptedException {
        bot.cluster.databases().fill(2 * QUOTA, 0, 0, QUOTA);
        bot.cluster.wipeMemberData(2);

        assertThat(bot.answer("alice", "diagnose"))
                .contains("remove member 10.0.1.2")
                .doesNotContain("restart member");
        bot.runs("remove member 10.0.1.2");
        assertThat(bot.outcome().text()).startsWith("done:");
        assertThat(bot.answer("alice", "diagnose")).contains("raise quota-backend-bytes", "restart member");
    }

    @Test
    void a_stopped_member_is_started_before_another_restarts_for_a_larger_quota() throws InterruptedException {
        bot.cluster.databases().fill(2 * QUOTA, 0, 0, QUOTA);
        bot.cluster.kill(2);

        assertThat(bot.answer("alice", "diagnose"))
                .contains("start member 10.0.1.2")
                .doesNotContain("restart member", "remove member");
    }

    @Test
    void keys_can_be_deleted_while_no_member_can_be_restarted() throws InterruptedException {
        bot.cluster.databases().fill(QUOTA, 10 * MIB, 0, QUOTA);
        bot.cluster.wipeMemberData(2);

        assertThat(bot.refusal("alice", "free space")).contains("delete keys", "remove member 10.0.1.2");
    }

    @Test
    void no_history_is_given_up_if_live_keys_fill_the_quota() throws InterruptedException {
        bot.cluster.databases().fill(QUOTA, 10 * MIB, 0, QUOTA);

        assertThat(bot.refusal("alice", "free space")).contains("Live keys take 2.0 GiB", "ETCD_QUOTA_BACKEND_BYTES");
        assertThat(bot.answer("alice", "space")).contains("/service/", "Live keys take most of the quota");
    }

    @ParameterizedTest
    @ValueSource(longs = {2048, 12_000})
    void after_the_quota_was_raised_the_alarm_is_disarmed_without_a_pause(long live) throws InterruptedException {
        bot.cluster.databases().serveKubernetes();
        List.of(1, 2, 3).forEach(bot.cluster::unreachable);
        bot.cluster.databases().fill(live * MIB, 10 * MIB, 0, 2 * live * MIB);
        bot.cluster.raise(new Alarm(bot.cluster.memberOn(2), Alarm.Kind.NOSPACE));

        assertThat(bot.answer("alice", "space")).contains("only the alarm is left", "free space");
        assertThat(bot.answer("alice", "preview free space")).doesNotContain("history before", "being defragmented");
        bot.runs("free space");

        done();
        assertThat(bot.kinds()).endsWith("Disarm").doesNotContain("Compact", "Defragment");
    }

    @Test
    void space_accounts_for_the_disk_and_does_not_call_a_full_one_nothing_to_do() throws InterruptedException {
        bot.interceptor.showLogs();
        assertThat(bot.answer("alice", "space"))
                .contains("There is nothing to do", "The fullest disk, on 10.0.1.1")
                .doesNotContain("Memory of");

        var parts = Map.of(
                HostExam.DataPart.DATABASE,
                MIB,
                HostExam.DataPart.WAL,
                743 * MIB,
                HostExam.DataPart.RAFT_SNAPSHOTS,
                2 * MIB,
                HostExam.DataPart.SET_ASIDE,
                30 * MIB);
        bot.interceptor.disks.put(
                "10.0.1.2",
                new HostExam.FileSystem(
                        "/data", "/dev/vdb", 1050 * MIB, 190 * MIB, 0, 0, false, List.of(), 50 * MIB, parts));

        assertThat(bot.answer("alice", "space"))
                .contains(
                        "The disk of 10.0.1.2 is 81% full.",
                        "743 MiB  write-ahead log  a lower snapshot-count", "34 MiB  other files")
                .contains("30 MiB  data set aside", "Raft snapshots", "Memory of 10.0.1.2", "On 10.0.1.3, / is")
                .doesNotContain("nothing to do")
                .endsWith("restart members");
    }

    @Test
    void space_tells_of_the_largest_file_also_if_another_member_sent_the_snapshot() throws InterruptedException {
        fillFor("defragment cluster");
        bot.runs("defragment member 10.0.1.2");
        done();

        assertThat(bot.answer("alice", "space"))
                .contains("is 700 MiB", "On 10.0.1.2: ", "400 MiB back", "defragment cluster");
    }

    @Test
    void a_database_too_large_to_read_first_halts_before_the_disarm_if_it_stays_full() throws InterruptedException {
        bot.cluster.databases().fill(3000 * MIB, 10 * MIB, 0, QUOTA);
        List.of(1, 2, 3).forEach(number -> bot.cluster.databases().leaveOnDisk(number, 9000 * MIB));
        bot.runs("free space");

        assertThat(bot.awaits(RunState.NEEDS_PERSON).text())
                .contains("still has 2.9 GiB, and its quota is 2.0 GiB", "Retrying will not help");
        assertThat(bot.kinds()).doesNotContain("Disarm");
    }

    @Test
    void it_declines_what_is_not_worth_it_or_dangerous() throws InterruptedException {
        bot.cluster.databases().fill(600 * MIB, 0, 50 * MIB, QUOTA);
        assertThat(bot.refusal("alice", "defragment cluster")).contains("would gain too little", "50 MiB of 650 MiB");

        reopen(3, "3.5.4");
        fillFor("defragment cluster");
        assertThat(bot.refusal("alice", "defragment cluster"))
                .contains("etcd 3.5.4 may end up with different revisions");
        bot.cluster.raise(new Alarm(bot.cluster.memberOn(2), Alarm.Kind.CORRUPT));
        assertThat(bot.refusal("alice", "free space")).contains("CORRUPT");
    }

    @Test
    void without_a_login_the_card_says_that_the_disk_is_unseen_and_kubeadms_probe_is_assumed()
            throws InterruptedException {
        reopen(3, "3.5.16");
        List.of(1, 2, 3).forEach(bot.cluster::unreachable);
        fillFor("defragment cluster");
        assertThat(bot.answer("alice", "preview defragment cluster"))
                .contains(
                        "I cannot see the data disk of 10.0.1.2, 10.0.1.3, 10.0.1.1",
                        "may panic if a defragmentation fails");

        bot.cluster.databases().serveKubernetes();
        bot.cluster.databases().fill(12_000 * MIB, 0, 4000 * MIB, 20_000 * MIB);
        assertThat(bot.refusal("alice", "defragment cluster"))
                .contains("kubeadm's liveness probe kills etcd after 2 min.");
    }

    @Test
    void k3s_bears_a_shorter_pause_than_a_pod() throws InterruptedException {
        reopen(3, "3.5.16");
        List.of(1, 2, 3).forEach(bot.cluster::unreachable);
        bot.cluster.databases().serveKubernetes();
        bot.cluster.databases().fill(1200 * MIB, 0, 4000 * MIB, 8000 * MIB);
        assertThat(previewUnder(Distribution.RKE2)).contains("can restart the controller manager");
        assertThat(previewUnder(Distribution.K3S))
                .contains("k3s may exit, and etcd with it, after 10 s", "etcdutl defrag");
        assertThat(previewUnder(Distribution.RANCHER)).contains("`managed-by: rke2`");

        bot.cluster.databases().fill(100 * MIB, 0, 4000 * MIB, 8000 * MIB);
        assertThat(previewUnder(Distribution.K3S)).contains("frees").doesNotContain("controller manager");
        bot.cluster.databases().fill(12_000 * MIB, 0, 4000 * MIB, 20_000 * MIB);
        assertThat(previewUnder(Distribution.RKE2)).contains("RKE2's liveness probe");
    }

    private String previewUnder(Distribution manager) throws InterruptedException {
        bot.manager = Optional.of(manager);
        bot.dieAndReturn();
        return bot.reply("alice", "preview defragment cluster").text();
    }
}
