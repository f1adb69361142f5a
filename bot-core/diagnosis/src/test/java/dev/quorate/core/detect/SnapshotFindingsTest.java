package dev.quorate.core.detect;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.advice.Advisor;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.SceneHost;
import dev.quorate.core.cluster.data.DataHash;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.past.Lineage;
import dev.quorate.core.cluster.snapshots.MemberAgreement;
import dev.quorate.core.cluster.snapshots.Provenance;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.cluster.snapshots.SnapshotLogin;
import dev.quorate.core.cluster.snapshots.SnapshotScheduleState;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Question;
import dev.quorate.core.plan.Planner;
import dev.quorate.core.question.DiagnoseQuestion;
import dev.quorate.core.question.HealthQuestion;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SnapshotFindingsTest {
    private static final SnapshotScheduleState LATE =
            SnapshotScheduleState.UNKNOWN.withFaults(Map.of(SnapshotScheduleState.Fault.LATE, "my disk is full"));
    private static final Snapshot DIFFERED = compared(9, 2, Scene.id(2));

    @Test
    void a_late_snapshot_is_said_and_leaves_the_exit_code() {
        for (var question : List.<Question>of(new HealthQuestion(), new DiagnoseQuestion())) {
            var report = question.answer(Optional.empty(), Scene.of(3).state().withSchedule(LATE), Planner.NONE);

            assertThat(report.rows().toString())
                    .contains("snapshots need attention", "was missed: my disk is full")
                    .containsOnlyOnce("I keep trying");
            assertThat(report).isEqualTo(report.judging(true));
        }
    }

    @Test
    void no_trouble_with_snapshots_changes_the_next_step_of_a_repair() {
        for (var scene : List.of(
                Scene.of(3).silent(3),
                Scene.of(3).silent(3).host(3, SceneHost::crashLoops),
                Scene.of(3).silent(2).silent(3))) {
            var plain = scene.snapshot(compared(9, 3)).state();
            var troubled = scene.snapshot(lockingOut(DIFFERED)).state().withSchedule(LATE);

            assertThat(Findings.detect(troubled)).isEqualTo(Findings.detect(plain));
            assertThat(new Advisor(Planner.NONE, troubled)
                            .adviseOn(Findings.detectWithSnapshots(troubled))
                            .rows())
                    .isEqualTo(new Advisor(Planner.NONE, plain).advise().rows());
        }
    }

    @Test
    void only_the_login_of_the_latest_snapshot_is_a_finding() {
        assertThat(codes(with(lockingOut(compared(1, 3))))).containsExactly("snapshot-login-fails");
        assertThat(codes(with(compared(1, 3), lockingOut(compared(2, 3))))).isEmpty();
    }

    @Test
    void an_id_from_before_a_restore_is_not_another_cluster() {
        var other = new ClusterId(7);
        var seen = with(compared(1, 3).withProvenance(Provenance.OF_A_PLAN.from(other)));

        assertThat(codes(seen.withLineage(Lineage.of(Scene.CLUSTER)))).containsExactly("snapshot-of-another-cluster");
        assertThat(codes(seen.withLineage(
                        Lineage.UNKNOWN.withHad(List.of(other, Scene.CLUSTER)).withOwn(Set.of(other, Scene.CLUSTER)))))
                .isEmpty();
    }

    @Test
    void a_difference_lasts_until_the_member_is_gone_or_compared_again() {
        assertThat(codes(with(compared(1, 2), DIFFERED))).containsExactly("snapshot-members-differ");
        assertThat(codes(with(compared(1, 3), DIFFERED))).isEmpty();
        assertThat(codes(with(compared(1, 2, Scene.id(7))))).isEmpty();
        assertThat(codes(with(DIFFERED).withHashes(hashes(1)))).isEmpty();
        assertThat(codes(with(DIFFERED).withHashes(hashes(2)))).containsExactly("data-differs");
    }

    private static Map<MemberId, DataHash> hashes(long ofSecond) {
        var usual = new DataHash.Hashed(2, 0, 1);
        return Map.of(Scene.id(1), usual, Scene.id(2), new DataHash.Hashed(2, 0, ofSecond), Scene.id(3), usual);
    }

    private static Snapshot lockingOut(Snapshot one) {
        return one.withLogin(new SnapshotLogin.Fails(SnapshotLogin.Cause.OTHER_PASSWORD, "root"));
    }

    private static Snapshot compared(int hoursAgo, int agreeing, MemberId... differing) {
        return Snapshot.of(Scene.AT.minus(Duration.ofHours(hoursAgo)), hoursAgo + ".db", 1, "", 2)
                .withProvenance(Provenance.OF_A_PLAN
                        .from(Scene.CLUSTER)
                        .withAgreement(new MemberAgreement(agreeing, 3, List.of(differing))));
    }

    private static ClusterState with(Snapshot... newestFirst) {
        return Scene.of(3).snapshot(newestFirst).state();
    }

    private static List<String> codes(ClusterState seen) {
        return Findings.detectWithSnapshots(seen).stream()
                .filter(Finding::matters)
                .map(finding -> finding.code().id())
                .toList();
    }
}
