package dev.quorate.runbooks.care;

import dev.quorate.core.assessment.backups.V2Backups;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.plan.Remarks;
import dev.quorate.runbooks.guards.PlanPipeline;
import dev.quorate.runbooks.steps.BuiltInRunbook;
import java.util.List;

/// Saves a snapshot. It holds every secret of the cluster, so it takes two people like any other plan.
public final class SaveBackup extends BuiltInRunbook {
    public SaveBackup() {
        super("save-snapshot", "save snapshot", "save a verified snapshot on my machine");
    }

    @Override
    public boolean touchesMembers() {
        return false;
    }

    @Override
    public Planned plan(Ask ask, ClusterState seen) {
        return PlanPipeline.planWithQuorum(
                ask,
                seen,
                now -> now.planWithoutComparison(
                        "save snapshot of " + ask.cluster(),
                        List.of(),
                        listRemarks(seen),
                        List.of(now.snapshotStep())));
    }

    private static Remarks listRemarks(ClusterState seen) {
        var remarks = new Remarks.Builder();
        new V2Backups(seen)
                .adviseBackup()
                .ifPresent(how -> remarks.add(Remark.Kind.AFTERWARDS, "This snapshot lacks the v2 keys. " + how));
        return remarks.build();
    }
}
