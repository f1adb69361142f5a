package dev.quorate.core.plan;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.remedy.BotCommand;
import java.util.Optional;

/// Plans a command without posting it, so that the advisor offers no command that would be refused. It changes
/// nothing, but may read facts that the observation lacks.
public interface Planner {
    /// Leaves every command unchecked.
    Planner NONE = (_, _) -> Optional.empty();

    /// Returns nothing if the command asks for no plan, or if the facts do not tell.
    Optional<Planned> plan(String command, ClusterState seen);

    default Optional<Planned> plan(BotCommand command, ClusterState seen) {
        return plan(command.typed(), seen);
    }

    /// Returns a planner that reads nothing, for advice that is not worth any load on the cluster.
    default Planner withoutClusterReads() {
        return this;
    }
}
