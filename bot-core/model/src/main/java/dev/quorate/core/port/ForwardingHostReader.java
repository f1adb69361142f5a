package dev.quorate.core.port;

import dev.quorate.core.cluster.data.DatabaseEnd;
import dev.quorate.core.cluster.data.LogEntry;
import dev.quorate.core.cluster.data.Shared;
import dev.quorate.core.cluster.hosts.HostCertificates;
import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.hosts.HostFocus;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.logs.WarningLog;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.plan.Probe;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// Passes every read on, and no act, like [ForwardingEtcdReader].
public interface ForwardingHostReader extends HostReader {
    /// Returns the wrapped reader.
    HostReader hosts();

    @Override
    default HostView observe(Address host, Optional<HostFocus> focus, Duration deadline) {
        return hosts().observe(host, focus, deadline);
    }

    @Override
    default Optional<WarningLog> readWarnings(HostView.Reached host, Duration deadline) {
        return hosts().readWarnings(host, deadline);
    }

    @Override
    default Optional<HostExam> readDiagnostics(HostView.Reached host, Duration deadline) {
        return hosts().readDiagnostics(host, deadline);
    }

    @Override
    default Optional<HostCertificates> readCertificates(
            HostView.Reached host, List<Url> peers, boolean callsItself, Duration deadline) {
        return hosts().readCertificates(host, peers, callsItself, deadline);
    }

    @Override
    default void addAlias(Address name, Address configured) {
        hosts().addAlias(name, configured);
    }

    @Override
    default WalResult readWal(Address host, String dataDirectory, Duration deadline) {
        return hosts().readWal(host, dataDirectory, deadline);
    }

    @Override
    default WalResult readWalInUse(Address host, String dataDirectory, Duration deadline) {
        return hosts().readWalInUse(host, dataDirectory, deadline);
    }

    @Override
    default Shared hasWalEntry(Address host, String dataDirectory, LogEntry entry, Duration deadline) {
        return hosts().hasWalEntry(host, dataDirectory, entry, deadline);
    }

    @Override
    default Optional<DatabaseEnd> readSetAsideDatabase(Address host, String directory, Duration deadline) {
        return hosts().readSetAsideDatabase(host, directory, deadline);
    }

    @Override
    default void prefetchDatabase(Address host, String dataDirectory, Duration deadline) {
        hosts().prefetchDatabase(host, dataDirectory, deadline);
    }

    @Override
    default Map<Probe, Probe.Result> probe(Address host, List<Probe> probes, Duration deadline) {
        return hosts().probe(host, probes, deadline);
    }

    @Override
    default JournalTail followJournal(Address host, String unit, Consumer<String> line) {
        return hosts().followJournal(host, unit, line);
    }
}
