package dev.quorate.core.notice;

import dev.quorate.core.assessment.backups.SnapshotCatalog;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.snapshots.Proof;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.plan.Risk;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/// Tells whoever approves a destructive plan with an irreversible step whether a snapshot is known to restore.
public record RestoreTestRemark(ClusterState seen) {

    public Plan addTo(Plan plan) {
        return plan.risk().compareTo(Risk.DESTRUCTIVE) < 0 || !hasIrreversibleStep(plan)
                ? plan
                : plan.withMoreRemarks(List.of(toRemark(plan)));
    }

    private static boolean hasIrreversibleStep(Plan plan) {
        return IntStream.rangeClosed(1, plan.steps().size()).anyMatch(plan::isIrreversible);
    }

    /// Only the lack of a test of what this plan restores can change the decision.
    private Remark toRemark(Plan plan) {
        if (plan.remarks().has(Remark.Kind.MOMENT)) {
            var log = seen.schedule().changeLog();
            var kind = log.lastProven().isPresent() ? Remark.Kind.PROVEN : Remark.Kind.UNTESTED;
            return Remark.of(kind, log.describeProof(seen.at()));
        }
        if (!plan.actions(Action.SendSnapshot.class).allMatch(this::isTested)) {
            return Remark.of(Remark.Kind.UNTESTED, "This snapshot has not passed a restore test.");
        }
        var lastTest = SnapshotCatalog.of(seen).lastRestoreTested().map(this::describeLastTest);
        return Remark.of(Remark.Kind.PROVEN, lastTest.orElseGet(this::describeMissingTest));
    }

    private boolean isTested(Action.SendSnapshot sent) {
        return seen.snapshots().stream()
                .anyMatch(one -> one.isSourceOf(sent.fileName()) && one.is(Proof.Kind.RESTORED));
    }

    private String describeMissingTest() {
        var read = SnapshotCatalog.of(seen)
                .undamaged()
                .filter(one -> one.is(Proof.Kind.READ))
                .findFirst()
                .map(one -> " One that is " + one.describeAge(seen.at()) + " passed an integrity check only.");
        return "No snapshot of this cluster has passed a restore test yet."
                + read.orElse("")
                + " That matters only if you have to restore one later.";
    }

    /// Also gives the snapshot's age, so that a recent restore test of an old one does not suggest recent data.
    private String describeLastTest(Snapshot restored) {
        var testedAt = restored.proof().orElseThrow().at();
        var test = "The last successful restore test was " + Snapshot.since(testedAt, seen.at()) + " ago.";
        if (restored.isOfAnotherTool()) {
            return test + " It used a snapshot from another tool, whose age I do not know.";
        }
        return Duration.between(restored.at(), testedAt).toHours() < 1
                ? test
                : test + " It used a snapshot that is now " + restored.describeAge(seen.at()) + ".";
    }
}
