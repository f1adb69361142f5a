package dev.quorate.runbooks.guards;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Planned;
import java.util.Set;

/// What happens to the steps that a runbook has written, from top to bottom. The first refusal ends the list.
/// [PlanPipeline] runs it as a part of the runbook, so it applies to requests, advice and `check` alike. The list
/// goes on in `core.planning.PlanPass`.
///
/// Steps and remarks that the built-in runbooks share belong here. A runbook that does not use the pipeline gets
/// none.
enum RunbookPass {
    /// Adds remarks, and can refuse. Reports the known bugs of the members' release. It comes first, because a
    /// release that would crash is worth knowing before any work on a host.
    VERSION_HAZARDS,

    /// Adds steps and remarks, and can refuse. Moves a second manifest of etcd out of kubelet's folder. It comes
    /// before the locks, because both insert a step behind a stop, and the lock must end up nearer to it.
    DUPLICATE_MANIFESTS,

    /// Adds steps and remarks. Locks the start of etcd on each host that the plan retires, right after its last
    /// stop.
    START_LOCKS,

    /// Adds remarks. Names writes that exist only in data that was set aside. This and the next two change no step,
    /// so their place decides only the order on the card.
    STRANDED_WRITES,

    /// Adds remarks. Warns of a removed member whose data the others are not proven to have.
    REMOVED_DATA,

    /// Adds remarks. Says that no snapshot contains the v2 keys.
    V2_KEYS,

    /// Adds steps and remarks. Starts the units again that stop with etcd. It follows the passes that work on
    /// hosts, because its steps go after a host's last start, or at the very end.
    DEPENDENT_UNITS,

    /// Adds steps and remarks, and can refuse. Asks the start gate about each start of etcd. It comes last, because
    /// it must see every step that the runner will see. Before a final upgrade, it adds a snapshot, and makes that
    /// start a point of no return.
    START_SAFETY;

    static Planned applyAll(Set<RunbookPass> passes, ClusterState seen, Planned written) {
        var planned = written;
        for (var pass : values()) {
            if (passes.contains(pass) && planned instanceof Plan plan) {
                planned = pass.apply(seen, plan);
            }
        }
        return planned;
    }

    private Planned apply(ClusterState seen, Plan plan) {
        return switch (this) {
            case VERSION_HAZARDS -> VersionHazards.applyTo(seen, plan);
            case DUPLICATE_MANIFESTS -> DuplicateManifestSteps.addTo(seen, plan);
            case START_LOCKS -> StartLockSteps.addTo(seen, plan);
            case STRANDED_WRITES -> plan.withMoreRemarks(DataLossGuards.noteStrandedWrites(seen, plan));
            case REMOVED_DATA -> plan.withMoreRemarks(DataLossGuards.warnOfRemovals(seen, plan));
            case V2_KEYS -> plan.withMoreRemarks(DataLossGuards.noteV2Keys(seen, plan));
            case DEPENDENT_UNITS -> DependentUnitSteps.addTo(seen, plan);
            case START_SAFETY -> new StartSafetyReview(seen, plan).review();
        };
    }
}
