package dev.quorate.core.port;

import dev.quorate.core.cluster.HostFocus;
import dev.quorate.core.plan.Action;
import java.time.Duration;
import java.util.Optional;

/// Passes everything on to simulated hosts, for a test that disturbs a few methods. Whoever overrides `act` or `look`
/// also gets that half of `actAndLook`.
public interface ForwardingHosts extends HostPort, ForwardingHostReader {
    @Override
    HostPort hosts();

    @Override
    default Outcome act(Action.OnHost action, Duration deadline) {
        return hosts().act(action, deadline);
    }

    @Override
    default Acted actAndLook(Action.OnHost action, HostFocus focus, Duration deadline) {
        var outcome = act(action, deadline);
        return outcome instanceof Outcome.Done
                ? new Acted(outcome, Optional.of(observe(action.host(), Optional.of(focus), deadline)))
                : Acted.blindly(outcome);
    }
}
