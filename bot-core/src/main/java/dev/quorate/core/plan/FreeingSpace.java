package dev.quorate.core.plan;

import dev.quorate.core.cluster.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import java.util.Optional;

/// The words of a refusal while a database is at its quota.
///
/// @deprecated Ask [ClusterHealth.Clear#isFull()]. Quorate now frees space with a plan of its own.
@Deprecated
public record FreeingSpace(ClusterState seen, ClusterHealth.Clear health) {
    /// Returns the advice if the NOSPACE alarm is raised.
    public static Optional<FreeingSpace> in(ClusterState seen) {
        return seen.health() instanceof ClusterHealth.Clear clear && clear.isFull()
                ? Optional.of(new FreeingSpace(seen, clear))
                : Optional.empty();
    }

    public String why() {
        return "A database has reached its quota (alarm NOSPACE), so etcd refuses all writes, and a new member could"
                + " not join.";
    }

    public String instead() {
        return "Free space first. `diagnose` says how.";
    }
}
