package dev.quorate.core.port;

import dev.quorate.core.cluster.hosts.HostFocus;
import dev.quorate.core.plan.Action;
import java.time.Duration;
import java.util.Optional;

/// Passes everything on to simulated hosts, for a test that disturbs a few methods. Whoever overrides `execute` or
/// `look` also gets that half of `executeAndObserve`.
public interface ForwardingHosts extends HostPort, ForwardingHostReader {
    @Override
    HostPort hosts();

    @Override
    default CallOutcome execute(Action.OnHost action, Duration deadline) {
        return hosts().execute(action, deadline);
    }

    @Override
    default ActionResult executeAndObserve(Action.OnHost action, HostFocus focus, Duration deadline) {
        var outcome = execute(action, deadline);
        return outcome instanceof CallOutcome.Done
                ? new ActionResult(outcome, Optional.of(observe(action.host(), Optional.of(focus), deadline)))
                : ActionResult.withoutView(outcome);
    }
}
