package dev.quorate.core.upgrade;

import dev.quorate.core.plan.Refusal;
import java.util.List;

/// The answer to whether an upgrade will work.
public sealed interface Answer {
    /// The check cannot tell, or there is no such upgrade path.
    record No(Refusal refusal) implements Answer {}

    /// Every member already runs the target release; `versions` names what they run.
    record Reached(String versions) implements Answer {}

    /// - `found`: why it is expected to work, one clause
    /// - `next`: how to go on, whole sentences
    /// - `unseen`: what was not checked, whole sentences
    record Ready(String found, List<String> next, List<String> unseen) implements Answer {
        public Ready {
            next = List.copyOf(next);
            unseen = List.copyOf(unseen);
        }
    }

    /// The upgrade would or might fail. `steps` are instructions to follow in order.
    record NotYet(List<String> steps, List<String> unseen) implements Answer {
        public NotYet {
            steps = List.copyOf(steps);
            unseen = List.copyOf(unseen);
        }
    }
}
