package dev.quorate.core.detect.pod;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.Copies;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.remedy.PodWork;
import dev.quorate.core.remedy.Remedy;

/// The advice for whatever cannot be shown to be safe in the StatefulSet as it is: a restore into a new one. The old
/// one stays, so nothing is lost if that fails.
public record NewStatefulSet(ClusterState seen) {
    private static final String INSTALL =
            "Install a new StatefulSet of three pods with claims, which has its own name, labels and Service. Run"
                    + " `quorate init` for it, with the old password if there is one.";
    private static final String RESTORE =
            " into the snapshot directory of the new cluster. Ask `restore cluster from FILE` there, with the name of"
                    + " that file, and then point the clients at the new Service.";

    public Cure advise() {
        var hasAllData = ClusterHealth.of(seen) instanceof ClusterHealth.Clear health
                && new Copies(seen, health).lost().isEmpty();
        return PodWork.MOVE_TO_NEW_SET.advise(
                hasAllData
                        ? "Leave this StatefulSet as it is. " + INSTALL
                                + " Then stop the clients, ask `save snapshot` here, copy that file" + RESTORE
                        : "Delete no claim, and do not scale or restart this StatefulSet. Copy every volume that still"
                                + " has data, because it may have writes that no snapshot has. "
                                + INSTALL + " Then copy the last good snapshot" + RESTORE);
    }

    public Cure adviseGrowth() {
        return advise().withPrefix(
                        "Do not raise the number of replicas, because the new pods can start an empty cluster. ");
    }

    public Remedy toRemedy() {
        return Remedy.of(advise());
    }
}
