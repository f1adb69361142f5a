package dev.quorate.core.upgrade;

import dev.quorate.core.plan.Refusal;
import java.util.List;

/// The answer to whether an upgrade will work.
public sealed interface UpgradeVerdict {
    /// The check cannot tell, or there is no such upgrade path.
    record Refused(Refusal refusal) implements UpgradeVerdict {}

    /// Every member already runs the target release; `versions` names what they run.
    record AlreadyUpgraded(String versions) implements UpgradeVerdict {}

    /// - `found`: why it is expected to work, one clause
    /// - `next`: how to go on, whole sentences
    /// - `unseen`: what was not checked, whole sentences
    record Ready(String found, List<String> next, List<String> unseen) implements UpgradeVerdict {
        public Ready {
            next = List.copyOf(next);
            unseen = List.copyOf(unseen);
        }
    }

    /// The upgrade would or might fail. `steps` are instructions to follow in order.
    record NotYet(List<String> steps, List<String> unseen) implements UpgradeVerdict {
        public NotYet {
            steps = List.copyOf(steps);
            unseen = List.copyOf(unseen);
        }
    }
}
