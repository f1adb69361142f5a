package dev.quorate.host;

import dev.quorate.core.cluster.data.DatabaseEnd;
import dev.quorate.core.cluster.data.LogEntry;
import dev.quorate.core.cluster.data.Shared;
import dev.quorate.core.cluster.hosts.HostCertificates;
import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.hosts.HostFocus;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.TlsFiles;
import dev.quorate.core.cluster.logs.WarningLog;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Effects;
import dev.quorate.core.plan.Probe;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.Deadline;
import dev.quorate.core.port.HostPort;
import dev.quorate.core.port.WalResult;
import dev.quorate.core.redaction.Redactor;
import dev.quorate.host.script.HostScript;
import dev.quorate.host.script.ScriptArguments;
import dev.quorate.host.script.ScriptCommand;
import dev.quorate.host.script.ScriptOutcome;
import dev.quorate.host.ssh.SshConnection;
import dev.quorate.host.ssh.SshConnectionFactory;
import dev.quorate.host.ssh.SshSettings;
import dev.quorate.host.wal.WalCache;
import dev.quorate.host.wal.WalReader;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;

/// The hosts of one cluster over SSH. Keeps a connection to each and a second one for work on data, with at
/// most eight commands at once on either; all methods may be called from any number of threads.
public final class SshHosts implements HostPort, AutoCloseable {
    private final Clock clock;
    private final Redactor redaction;
    private final HostObserver observer;
    private final SharedReads sharedReads;
    private final SshConnectionFactory factory;
    private final Runnable releaseFactory;

    private final Map<Address, SshConnection> connections = new ConcurrentHashMap<>();

    /// Work on data has its own connections. It may keep the disk busy for half an hour, and an observation that
    /// times out as a result drops its connection.
    private final Map<Address, SshConnection> dataConnections = new ConcurrentHashMap<>();

    /// The configured name to dial for a host that goes by another.
    private final Map<Address, Address> configuredNames = new ConcurrentHashMap<>();

    private final Map<Address, WalCache> walCaches = new ConcurrentHashMap<>();
    private final SshSettings settings;
    private final Map<Address, Integer> clientPorts;

    /// All output from a host passes through `redaction`.
    public SshHosts(SshSettings settings, Clock clock, Redactor redaction, SshConnectionFactory factory) {
        this.factory = factory;
        this.releaseFactory = factory.retain();
        this.clock = clock;
        this.redaction = redaction;
        this.settings = settings;
        this.clientPorts = new ConcurrentHashMap<>(settings.clientPorts());
        this.observer = new HostObserver(clock, redaction, clientPorts);
        this.sharedReads = new SharedReads(clock);
    }

    @Override
    public void addAlias(Address name, Address configured) {
        configuredNames.put(name, configured);
        Optional.ofNullable(settings.clientPorts().get(configured)).ifPresent(port -> clientPorts.put(name, port));
    }

    @Override
    public HostView observe(Address host, Optional<HostFocus> focus, Duration deadline) {
        return observer.observe(host, connectionFor(host), focus, Deadline.after(deadline));
    }

    @Override
    public Optional<HostExam> readDiagnostics(HostView.Reached host, Duration deadline) {
        return Optional.of(
                new DiagnosticsScript(host, redaction).readDiagnostics(command -> readShared(host, command, deadline)));
    }

    @Override
    public Optional<WarningLog> readWarnings(HostView.Reached host, Duration deadline) {
        return new DiagnosticsScript(host, redaction).readWarnings(command -> readShared(host, command, deadline));
    }

    /// What is read for an observation is never older than that observation's own start.
    private ScriptOutcome readShared(HostView.Reached host, ScriptCommand command, Duration deadline) {
        var since = host.evidence().at().minus(host.evidence().took());
        return sharedReads.run(connectionFor(host.address()), command, deadline, since);
    }

    @Override
    public Optional<HostCertificates> readCertificates(
            HostView.Reached host, List<Url> peers, boolean callsItself, Duration deadline) {
        var connection = connectionFor(host.address());
        var until = Deadline.after(deadline);
        Function<ScriptCommand, Optional<String>> script =
                command -> connection.run(command, until) instanceof ScriptOutcome.Exited exited
                        ? Optional.of(exited.out())
                        : Optional.empty();
        Function<List<Probe>, Map<Probe, Probe.Result>> probe =
                probes -> new HostProbeRunner(redaction, "").run(probes, connection, until);
        return host.unit()
                .map(unit -> new HostCertificateReader(host.address(), new TlsFiles(unit), script, probe))
                .flatMap(reader -> reader.readCertificates(peers, callsItself));
    }

    @Override
    public CallOutcome execute(Action.OnHost action, Duration deadline) {
        return new HostActionRunner(redaction, observer.walDirectory(action.host()), false, walCacheOf(action.host()))
                .run(action, Optional.empty(), connectionFor(action), Deadline.after(deadline))
                .outcome();
    }

    @Override
    public WalResult readWal(Address host, String dataDirectory, Duration deadline) {
        return walReader(host, dataDirectory, deadline).read(WalReader.WriterState.STOPPED, host);
    }

    @Override
    public WalResult readWalInUse(Address host, String dataDirectory, Duration deadline) {
        return walReader(host, dataDirectory, deadline).read(WalReader.WriterState.ANY, host);
    }

    @Override
    public Shared hasWalEntry(Address host, String dataDirectory, LogEntry entry, Duration deadline) {
        return walReader(host, dataDirectory, deadline).checkHasEntry(entry);
    }

    @Override
    public Optional<DatabaseEnd> readSetAsideDatabase(Address host, String directory, Duration deadline) {
        return WalReader.readDatabase(connectionFor(host), directory + "/snap/db", Deadline.after(deadline));
    }

    @Override
    public ActionResult executeAndObserve(Action.OnHost action, HostFocus focus, Duration deadline) {
        var result = new HostActionRunner(redaction, focus.walDirectory(), false, walCacheOf(action.host()))
                .run(action, observer.buildBriefCommand(focus), connectionFor(action), Deadline.after(deadline));
        // This observation starts with the action, so its start does not rule out a read from before the change.
        sharedReads.closeRunning();
        return result.outcome() instanceof CallOutcome.Done
                ? new ActionResult(
                        result.outcome(), observer.parseBriefObservation(focus, result.observation(), result.took()))
                : ActionResult.withoutView(result.outcome());
    }

    @Override
    public JournalTail followJournal(Address host, String unit, Consumer<String> line) {
        var lines = new JournalLineParser(redaction, line);
        return JournalFollower.start(connectionFor(host), unit, observer.podmanContainer(host), clock, lines);
    }

    @Override
    public void prefetchDatabase(Address host, String dataDirectory, Duration deadline) {
        if (ScriptArguments.isPath(dataDirectory)) {
            var _ = dataConnectionFor(host)
                    .run(ScriptCommand.of(HostScript.READ_AHEAD, dataDirectory), Deadline.after(deadline));
        }
    }

    @Override
    public Map<Probe, Probe.Result> probe(Address host, List<Probe> probes, Duration deadline) {
        // Work on data is tried over its own connection, whose login then costs the run no time.
        var worksOnData = probes.stream().anyMatch(Probe.WritableData.class::isInstance);
        return new HostProbeRunner(redaction, observer.walDirectory(host))
                .run(probes, worksOnData ? dataConnectionFor(host) : connectionFor(host), Deadline.after(deadline));
    }

    /// Closes all connections. Commands still running on a host end at their own time limit.
    @Override
    public void close() {
        connections.values().forEach(SshConnection::close);
        dataConnections.values().forEach(SshConnection::close);
        releaseFactory.run();
    }

    private WalReader walReader(Address host, String dataDirectory, Duration deadline) {
        return new WalReader(
                redaction,
                connectionFor(host),
                dataDirectory,
                observer.walDirectory(host),
                Deadline.after(deadline),
                walCacheOf(host));
    }

    private WalCache walCacheOf(Address host) {
        return walCaches.computeIfAbsent(host, _ -> new WalCache());
    }

    private SshConnection connectionFor(Action.OnHost action) {
        return action.effects().pace() == Effects.Pace.COPIES_DATA
                ? dataConnectionFor(action.host())
                : connectionFor(action.host());
    }

    private SshConnection connectionFor(Address host) {
        return connections.computeIfAbsent(
                configuredNames.getOrDefault(host, host),
                address -> factory.newConnection(settings.loginFor(address), SshConnectionFactory.Purpose.COMMANDS));
    }

    private SshConnection dataConnectionFor(Address host) {
        return dataConnections.computeIfAbsent(
                configuredNames.getOrDefault(host, host),
                address -> factory.newConnection(settings.loginFor(address), SshConnectionFactory.Purpose.DATA));
    }
}
