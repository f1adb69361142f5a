package dev.quorate.core.port;

import dev.quorate.core.cluster.hosts.HostFocus;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.plan.Action;
import java.time.Duration;
import java.util.Optional;

/// The hosts of one cluster, on which only `gate.ClusterPorts` may act. Everybody else takes a [HostReader].
public interface HostPort extends HostReader {
    /// Executes the action once. A lost connection or a timeout is Unknown; an exit code is Done or Refused.
    CallOutcome execute(Action.OnHost action, Duration deadline);

    /// Executes the action once, then observes the host in the same SSH session. The view is optional: if it is
    /// missing, or the outcome is not Done, the caller observes the host itself. It may reuse from the previous
    /// observation what our actions never change: the host's clock, its free space, the program's version.
    ActionResult executeAndObserve(Action.OnHost action, HostFocus focus, Duration deadline);

    /// The outcome of an action, and the view of the host right after it.
    record ActionResult(CallOutcome outcome, Optional<HostView> view) {
        public static ActionResult withoutView(CallOutcome outcome) {
            return new ActionResult(outcome, Optional.empty());
        }
    }
}
