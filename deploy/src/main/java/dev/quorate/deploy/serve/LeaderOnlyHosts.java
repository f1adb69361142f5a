package dev.quorate.deploy.serve;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.DatabaseEnd;
import dev.quorate.core.cluster.HostExam;
import dev.quorate.core.cluster.HostFocus;
import dev.quorate.core.cluster.HostView;
import dev.quorate.core.cluster.LogEntry;
import dev.quorate.core.cluster.Shared;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Probe;
import dev.quorate.core.port.HostPort;
import dev.quorate.core.port.LogRead;
import dev.quorate.core.port.Outcome;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/// Refuses actions on hosts once this bot has lost leadership, like LeaderOnlyEtcd.
record LeaderOnlyHosts(HostPort hosts, BooleanSupplier mayAct) implements HostPort {
    @Override
    public HostView look(Address host, Optional<HostFocus> focus, Duration deadline) {
        return hosts.look(host, focus, deadline);
    }

    @Override
    public Optional<HostExam> examine(HostView.Reached host, Duration deadline) {
        return hosts.examine(host, deadline);
    }

    @Override
    public void reachAs(Address name, Address configured) {
        hosts.reachAs(name, configured);
    }

    @Override
    public Outcome act(Action.OnHost action, Duration deadline) {
        return mayAct.getAsBoolean() ? hosts.act(action, deadline) : LeaderOnlyEtcd.LEADS_NO_MORE;
    }

    @Override
    public Acted actAndLook(Action.OnHost action, HostFocus focus, Duration deadline) {
        return mayAct.getAsBoolean()
                ? hosts.actAndLook(action, focus, deadline)
                : Acted.blindly(LeaderOnlyEtcd.LEADS_NO_MORE);
    }

    @Override
    public LogRead readLog(Address host, String dataDirectory, Duration deadline) {
        return hosts.readLog(host, dataDirectory, deadline);
    }

    @Override
    public LogRead readLogInUse(Address host, String dataDirectory, Duration deadline) {
        return hosts.readLogInUse(host, dataDirectory, deadline);
    }

    @Override
    public Shared hasLogged(Address host, String dataDirectory, LogEntry entry, Duration deadline) {
        return hosts.hasLogged(host, dataDirectory, entry, deadline);
    }

    @Override
    public Optional<DatabaseEnd> readSetAside(Address host, String directory, Duration deadline) {
        return hosts.readSetAside(host, directory, deadline);
    }

    @Override
    public Following follow(Address host, String unit, Consumer<String> line) {
        return hosts.follow(host, unit, line);
    }

    @Override
    public Map<Probe, Probe.Result> probe(Address host, List<Probe> probes, Duration deadline) {
        return hosts.probe(host, probes, deadline);
    }

    @Override
    public void readAhead(Address host, String dataDirectory, Duration deadline) {
        hosts.readAhead(host, dataDirectory, deadline);
    }
}
