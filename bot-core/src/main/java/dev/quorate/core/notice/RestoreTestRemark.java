package dev.quorate.core.notice;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Proof;
import dev.quorate.core.cluster.Snapshot;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.plan.Risk;
import java.time.Duration;
import java.util.List;

/// Tells whoever approves a destructive plan whether there is a snapshot that is known to restore.
public record RestoreTestRemark(ClusterState seen) {

    public Plan addTo(Plan plan) {
        return plan.risk().compareTo(Risk.DESTRUCTIVE) < 0
                ? plan
                : plan.withMoreRemarks(List.of(Remark.of(Remark.Kind.PROVEN, describeLastTest() + ".")));
    }

    private String describeLastTest() {
        return seen.catalog()
                .lastRestoreTested()
                .map(this::describeLastTest)
                .orElseGet(() -> seen.catalog()
                        .undamaged()
                        .filter(one -> one.is(Proof.Kind.READ))
                        .findFirst()
                        .map(one -> "never. A snapshot that is " + one.describeAge(seen.at()) + " was only read")
                        .orElse("never"));
    }

    /// Also gives the snapshot's age, so that a recent restore test of an old one does not suggest recent data.
    private String describeLastTest(Snapshot restored) {
        var testedAt = restored.proof().orElseThrow().at();
        if (restored.isOfAnotherTool()) {
            return Snapshot.since(testedAt, seen.at()) + " ago, of another tool's file, whose age I do not know";
        }
        return Snapshot.since(testedAt, seen.at()) + " ago"
                + (Duration.between(restored.at(), testedAt).toHours() < 1
                        ? ""
                        : ", of a snapshot that is " + restored.describeAge(seen.at()));
    }
}
