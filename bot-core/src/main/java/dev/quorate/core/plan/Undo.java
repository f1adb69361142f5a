package dev.quorate.core.plan;

import dev.quorate.core.cluster.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Copies;
import java.util.List;

/// How to undo a step.
public sealed interface Undo {
    String words();

    /// These actions, in this order, undo the step; the check `undone` proves it.
    record By(String words, List<Action> actions, Check undone) implements Undo {
        public By {
            actions = List.copyOf(actions);
        }

        /// Returns the actions for the cluster's current state. A member is not started if it has more data than
        /// the cluster or its data cannot be read, because the others would overwrite it. Its unit is unmasked
        /// and stays stopped.
        public List<Action> actionsIn(ClusterState seen) {
            return seen.health() instanceof ClusterHealth.Clear health
                    ? actions.stream()
                            .map(action -> action.as(Action.UnmaskAndStart.class)
                                    .filter(start -> !new Copies(seen, health).mayStart(start.host()))
                                    .<Action>map(start -> new Action.UnmaskAndReload(start.host(), start.unit()))
                                    .orElse(action))
                            .toList()
                    : actions;
        }
    }

    /// There is no way back: this step is a point of no return.
    record Impossible(String why) implements Undo {
        @Override
        public String words() {
            return "none, " + why;
        }
    }

    /// Nothing was changed that would have to be taken back.
    record NotNeeded() implements Undo {
        @Override
        public String words() {
            return "nothing to undo";
        }
    }
}
