package dev.quorate.deploy.serve;

import dev.quorate.core.cluster.hosts.HostFocus;
import dev.quorate.core.plan.Action;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.ForwardingHostReader;
import dev.quorate.core.port.HostPort;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/// Refuses actions on hosts once this bot has lost leadership, like LeaderOnlyEtcd.
record LeaderOnlyHosts(HostPort hosts, BooleanSupplier mayAct) implements HostPort, ForwardingHostReader {
    @Override
    public CallOutcome execute(Action.OnHost action, Duration deadline) {
        return mayAct.getAsBoolean() ? hosts.execute(action, deadline) : LeaderOnlyEtcd.NOT_LEADING_BOT;
    }

    @Override
    public ActionResult executeAndObserve(Action.OnHost action, HostFocus focus, Duration deadline) {
        return mayAct.getAsBoolean()
                ? hosts.executeAndObserve(action, focus, deadline)
                : ActionResult.withoutView(LeaderOnlyEtcd.NOT_LEADING_BOT);
    }
}
