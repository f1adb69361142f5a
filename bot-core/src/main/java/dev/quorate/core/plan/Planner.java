package dev.quorate.core.plan;

import dev.quorate.core.cluster.ClusterState;
import java.util.Optional;

/// Tells what the bot would answer to a command, without a new look. It is pure, like the runbooks that it asks.
public interface Planner {
    /// For a cluster that a run holds, where no advice asks for a plan.
    Planner NONE = (_, _) -> Optional.empty();

    /// Returns nothing if the command asks for no plan, or if this look cannot tell.
    Optional<Planned> plan(String command, ClusterState seen);
}
