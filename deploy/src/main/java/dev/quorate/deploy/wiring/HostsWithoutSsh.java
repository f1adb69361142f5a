package dev.quorate.deploy.wiring;

import dev.quorate.core.cluster.data.DatabaseEnd;
import dev.quorate.core.cluster.data.LogEntry;
import dev.quorate.core.cluster.data.Shared;
import dev.quorate.core.cluster.hosts.HostCertificates;
import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.hosts.HostFocus;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.logs.WarningLog;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Evidence;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Probe;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.HostPort;
import dev.quorate.core.port.WalResult;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// The hosts of a cluster whose configuration has no `ssh`. Never opens a connection.
public record HostsWithoutSsh(Clock clock) implements HostPort {
    private static final String REFUSAL_REASON = "this cluster has no `ssh` in my configuration";

    @Override
    public HostView observe(Address host, Optional<HostFocus> focus, Duration deadline) {
        return new HostView.Unreached(
                host,
                new Evidence(clock.now(), "configuration", Duration.ZERO),
                HostView.Obstacle.NOT_CONFIGURED,
                REFUSAL_REASON,
                "To give me a login on its hosts, run `quorate init --add-ssh` on my machine.");
    }

    @Override
    public CallOutcome execute(Action.OnHost action, Duration deadline) {
        return new CallOutcome.Refused(REFUSAL_REASON);
    }

    @Override
    public WalResult readWal(Address host, String dataDirectory, Duration deadline) {
        return new WalResult.NotRead(REFUSAL_REASON);
    }

    @Override
    public ActionResult executeAndObserve(Action.OnHost action, HostFocus focus, Duration deadline) {
        return ActionResult.withoutView(execute(action, deadline));
    }

    @Override
    public WalResult readWalInUse(Address host, String dataDirectory, Duration deadline) {
        return new WalResult.NotRead(REFUSAL_REASON);
    }

    @Override
    public Optional<WarningLog> readWarnings(HostView.Reached host, Duration deadline) {
        return Optional.empty();
    }

    @Override
    public Optional<HostExam> readDiagnostics(HostView.Reached host, Duration deadline) {
        return Optional.empty();
    }

    @Override
    public Optional<HostCertificates> readCertificates(
            HostView.Reached host, List<Url> peers, boolean callsItself, Duration deadline) {
        return Optional.empty();
    }

    @Override
    public Shared hasWalEntry(Address host, String dataDirectory, LogEntry entry, Duration deadline) {
        return Shared.UNKNOWN;
    }

    @Override
    public Optional<DatabaseEnd> readSetAsideDatabase(Address host, String directory, Duration deadline) {
        return Optional.empty();
    }

    /// Nothing is tried, so nothing is known to be met or unmet.
    @Override
    public Map<Probe, Probe.Result> probe(Address host, List<Probe> probes, Duration deadline) {
        return Map.of();
    }

    @Override
    public void addAlias(Address name, Address configured) {}

    @Override
    public void prefetchDatabase(Address host, String dataDirectory, Duration deadline) {}

    @Override
    public JournalTail followJournal(Address host, String unit, Consumer<String> line) {
        return JournalTail.NONE;
    }
}
