package dev.quorate.core.port;

import dev.quorate.core.cluster.HostFocus;
import dev.quorate.core.plan.Action;
import java.time.Duration;
import java.util.Optional;

/// Passes everything on to simulated hosts, for a test that disturbs a few methods. Whoever overrides `act` or `look`
/// also gets that half of `actAndObserve`.
public interface ForwardingHosts extends HostPort, ForwardingHostReader {
    @Override
    HostPort hosts();

    @Override
    default CallOutcome act(Action.OnHost action, Duration deadline) {
        return hosts().act(action, deadline);
    }

    @Override
    default ActionResult actAndObserve(Action.OnHost action, HostFocus focus, Duration deadline) {
        var outcome = act(action, deadline);
        return outcome instanceof CallOutcome.Done
                ? new ActionResult(outcome, Optional.of(observe(action.host(), Optional.of(focus), deadline)))
                : ActionResult.withoutView(outcome);
    }
}
