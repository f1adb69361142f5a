package dev.quorate.core.planning;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.observe.access.ClusterReader;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Runbook;
import dev.quorate.core.port.Disk;
import java.util.Optional;

/// What a [PlanPass] works with. An advice has only the observation, `check` also has access, and a request has
/// all.
///
/// - `withoutDetails`: the observation before the runbook's costly details were added to make `seen`
record PlanJob(
        Runbook runbook,
        Ask ask,
        ClusterState withoutDetails,
        ClusterState seen,
        Optional<Access> givenAccess,
        Optional<ObservedRequest> givenRequest) {

    /// `disk` is where snapshots are saved.
    record Access(ClusterReader cluster, Disk disk) {}

    Access access() {
        return givenAccess.orElseThrow();
    }

    ObservedRequest request() {
        return givenRequest.orElseThrow();
    }

    PlanJob withState(ClusterState other) {
        return new PlanJob(runbook, ask, withoutDetails, other, givenAccess, givenRequest);
    }
}
