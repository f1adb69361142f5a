package dev.quorate.runbooks.replace;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.SceneHost;
import dev.quorate.core.cluster.data.DataTimes;
import dev.quorate.core.cluster.data.Shared;
import dev.quorate.runbooks.care.RestartMember;
import dev.quorate.runbooks.grow.AddMember;
import dev.quorate.runbooks.shrink.RemoveMember;
import dev.quorate.runbooks.stage.RunbookCall;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// All hosts lost power. Two came back first with empty or old disks and form a majority. Following the bot's advice
/// must never lose the third member's data.
class UniqueDataTest {
    private static final String WHY =
            "10.0.1.1 has data that the cluster lacks: the running cluster has revision 1, while 10.0.1.1 has"
                    + " revision 298 (last written 01:32 UTC).";
    private static final String INSTEAD =
            "Keep etcd stopped on 10.0.1.1. A recovery rebuilds the cluster from that data."
                    + " Ask me:\n"
                    + "`recover cluster from 10.0.1.1`\n"
                    + "If you need time to decide, keep systemd from restarting etcd there. Ask me:\n"
                    + "`stop member 10.0.1.1`\n"
                    + "To discard that data instead, move /var/lib/etcd2/member away yourself and ask again.";

    private static Scene twoCameBackEmpty() {
        return Scene.of(3)
                .leads(2)
                .revision(1)
                .silent(1)
                .host(1, SceneHost::crashLoops)
                .host(1, host -> host.holds(298, 20, Shared.UNKNOWN));
    }

    @Test
    void the_only_member_with_data_is_not_replaced() {
        assertThat(new RunbookCall(new ReplaceMember(), "replace member 10.0.1.1", twoCameBackEmpty())
                        .refusal()
                        .text())
                .isEqualTo("I did not plan to replace 10.0.1.1. " + WHY + " " + INSTEAD);
    }

    @Test
    void nor_is_it_removed() {
        assertThat(new RunbookCall(new RemoveMember(), "remove member 10.0.1.1", twoCameBackEmpty())
                        .refusal()
                        .text())
                .isEqualTo("I did not plan to remove 10.0.1.1. " + WHY + " " + INSTEAD);
    }

    @Test
    void nor_is_it_replaced_while_it_runs_and_ignores_the_leader() {
        var scene = Scene.of(3).lostDataAt(5000).ignoresLeader(2, 30, 5000);
        assertThat(new RunbookCall(new ReplaceMember(), "replace member 10.0.1.2", scene)
                        .refusal()
                        .text())
                .contains("10.0.1.2 runs with data from before the cluster lost its own.", "`stop member 10.0.1.2`");
    }

    /// A member that was thrown out, on a host that is to join again.
    @Test
    void a_host_with_such_data_does_not_join() {
        var scene = Scene.of(3).revision(1).host(4, host -> {
            host.fenced();
            host.loadState = "loaded";
            host.holds(298, 20, Shared.UNKNOWN);
        });
        assertThat(new RunbookCall(new AddMember(), "add member node4 at 10.0.1.4", scene)
                        .refusal()
                        .why())
                .isEqualTo(
                        "10.0.1.4 has data that the cluster lacks: the running cluster has revision 1, while 10.0.1.4"
                                + " has revision 298 (last written 01:32 UTC).");
    }

    @Test
    void the_card_of_another_plan_names_it() {
        var scene = Scene.of(4)
                .leads(2)
                .revision(1)
                .silent(1)
                .host(1, SceneHost::crashLoops)
                .host(1, host -> host.holds(298, 20, Shared.UNKNOWN));
        assertThat(new RunbookCall(new RemoveMember(), "remove member 10.0.1.4", scene.learner(4))
                        .plan()
                        .remarkTexts())
                .contains("WARNING: 10.0.1.1 has data that the cluster lacks: the running cluster has revision 1,"
                        + " while 10.0.1.1 has revision 298 (last written 01:32 UTC). Keep etcd stopped there."
                        + " A recovery rebuilds the cluster from that data. Ask `recover cluster from 10.0.1.1`.");
    }

    @Test
    void a_member_that_lags_is_replaced_and_may_be_restarted_instead() {
        var scene = Scene.of(3).silent(2).host(2, host -> {
            host.activeState = "inactive";
            host.subState = "dead";
            host.mainPid = 0;
            host.holds(20, 20, Shared.YES);
        });
        assertThat(new RunbookCall(new ReplaceMember(), "replace member 10.0.1.2", scene)
                        .plan()
                        .remarkTexts())
                .contains("The write-ahead log on 10.0.1.2 is intact, and the cluster has all of its writes."
                        + " If etcd was only stopped, `restart member 10.0.1.2` may be"
                        + " enough, and loses no data.");
    }

    @Test
    void the_card_does_not_claim_what_a_compaction_has_made_unknowable() {
        var scene = Scene.of(3)
                .silent(2)
                .host(
                        1,
                        host -> host.times =
                                Optional.of(new DataTimes(Scene.AT, Optional.of(Instant.EPOCH.plusSeconds(1)))))
                .host(2, host -> {
                    host.activeState = "inactive";
                    host.subState = "dead";
                    host.mainPid = 0;
                    host.holds(20, 20, Shared.UNKNOWN);
                });
        assertThat(String.join(
                        "\n",
                        new RunbookCall(new ReplaceMember(), "replace member 10.0.1.2", scene)
                                .plan()
                                .remarkTexts()))
                .contains("I cannot confirm that the cluster has the last writes of 10.0.1.2 (revision 20)")
                .doesNotContain("has all of its writes", "loses no data");
    }

    @Test
    void no_card_gives_up_or_starts_data_that_was_not_read_without_saying_so() {
        var scene = Scene.of(3).silent(2).host(2, SceneHost::crashLoops);
        for (var asking : List.of(
                new RunbookCall(new ReplaceMember(), "replace member 10.0.1.2", scene),
                new RunbookCall(new RemoveMember(), "remove member 10.0.1.2", scene),
                new RunbookCall(new RestartMember(), "restart member 10.0.1.2", scene))) {
            assertThat(String.join("\n", asking.plan().remarkTexts()))
                    .contains("I cannot confirm that the cluster has the last writes of 10.0.1.2");
        }
    }

    /// An old copy of the member's data was restored, and etcd panics at every start.
    @Test
    void one_that_exits_at_each_start_is_not_to_be_started_again() {
        var scene =
                Scene.of(3).silent(2).host(2, SceneHost::crashLoops).host(2, host -> host.holds(20, 20, Shared.YES));
        assertThat(new RunbookCall(new ReplaceMember(), "replace member 10.0.1.2", scene)
                        .plan()
                        .remarkTexts())
                .noneMatch(remark -> remark.contains("loses no data"))
                .anyMatch(remark -> remark.startsWith("etcd on 10.0.1.2 is in a crash loop. ")
                        && remark.contains("do not start etcd from that copy"));
    }

    /// The cluster was founded again, and clients have since written more than the old one held. Its hosts do not
    /// record file creation times.
    @Test
    void a_copy_that_nobody_can_compare_any_more_is_not_given_up() {
        var scene = Scene.of(3)
                .leads(2)
                .revision(700)
                .silent(1)
                .host(1, SceneHost::crashLoops)
                .host(1, host -> host.holds(298, 20, Shared.UNKNOWN));
        for (var asking : List.of(
                new RunbookCall(new ReplaceMember(), "replace member 10.0.1.1", scene),
                new RunbookCall(new RemoveMember(), "remove member 10.0.1.1", scene))) {
            assertThat(asking.refusal().text())
                    .contains(
                            "I cannot tell whether the cluster has all of this member's data: the running cluster has"
                                    + " revision 700, while 10.0.1.1 has revision 298 (last written 01:32 UTC). The"
                                    + " cluster has compacted that revision",
                            "`mv -nT /var/lib/etcd2/member /var/lib/etcd2/member.old`");
        }
    }
}
