package dev.quorate.host;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.DatabaseEnd;
import dev.quorate.core.cluster.HostCertificates;
import dev.quorate.core.cluster.HostExam;
import dev.quorate.core.cluster.HostFocus;
import dev.quorate.core.cluster.HostView;
import dev.quorate.core.cluster.LogEntry;
import dev.quorate.core.cluster.Shared;
import dev.quorate.core.cluster.TlsFiles;
import dev.quorate.core.cluster.Url;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Effects;
import dev.quorate.core.plan.Probe;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.HostPort;
import dev.quorate.core.port.WalResult;
import dev.quorate.core.redaction.Redactor;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/// The hosts of one cluster over SSH. Keeps a connection to each and a second one for work on data, with at
/// most eight commands at once on either; all methods may be called from any number of threads.
public final class SshHosts implements HostPort, AutoCloseable {
    private final Clock clock;
    private final Redactor redaction;
    private final Look look;
    private final SharedSsh shared;
    private final Runnable leave;

    private final Map<Address, SshConnection> links = new ConcurrentHashMap<>();

    /// Work on data has its own connections. It may keep the disk busy for half an hour, and an observation that
    /// times out as a result drops its connection.
    private final Map<Address, SshConnection> linksForData = new ConcurrentHashMap<>();

    /// The configured name to dial for a host that goes by another.
    private final Map<Address, Address> dialed = new ConcurrentHashMap<>();

    private final SshSettings settings;
    private final Map<Address, Integer> clientPorts;

    /// Uses a [Redactor] that knows none of our own secrets.
    public SshHosts(SshSettings settings, Clock clock) {
        this(settings, clock, new Redactor(), new SharedSsh(clock));
    }

    /// All output from a host passes through `redaction`.
    public SshHosts(SshSettings settings, Clock clock, Redactor redaction, SharedSsh shared) {
        this.shared = shared;
        this.leave = shared.join();
        this.clock = clock;
        this.redaction = redaction;
        this.settings = settings;
        this.clientPorts = new ConcurrentHashMap<>(settings.clientPorts());
        this.look = new Look(clock, redaction, clientPorts);
    }

    @Override
    public void addAlias(Address name, Address configured) {
        dialed.put(name, configured);
        Optional.ofNullable(settings.clientPorts().get(configured)).ifPresent(port -> clientPorts.put(name, port));
    }

    @Override
    public HostView observe(Address host, Optional<HostFocus> focus, Duration deadline) {
        return look.at(host, link(host), focus, Deadline.in(deadline));
    }

    @Override
    public Optional<HostExam> readDiagnostics(HostView.Reached host, Duration deadline) {
        return new Exam(host, redaction).take(link(host.address()), Deadline.in(deadline));
    }

    @Override
    public Optional<HostCertificates> readCertificates(
            HostView.Reached host, List<Url> peers, boolean callsItself, Duration deadline) {
        var link = link(host.address());
        var until = Deadline.in(deadline);
        return host.unit()
                .flatMap(unit -> new CertificateVisit(
                                host.address(),
                                new TlsFiles(unit),
                                command -> link.run(command, until) instanceof Answer.Exited exited
                                        ? Optional.of(exited.out())
                                        : Optional.empty(),
                                probes -> new HostTrial(redaction, "").run(probes, link, until))
                        .take(peers, callsItself));
    }

    @Override
    public CallOutcome act(Action.OnHost action, Duration deadline) {
        return new HostActions(redaction, look.walDirectory(action.host()))
                .act(action, Optional.empty(), link(action), Deadline.in(deadline))
                .outcome();
    }

    @Override
    public WalResult readLog(Address host, String dataDirectory, Duration deadline) {
        return walReader(host, dataDirectory, deadline).read(Logs.Use.STOPPED, host);
    }

    @Override
    public WalResult readLogInUse(Address host, String dataDirectory, Duration deadline) {
        return walReader(host, dataDirectory, deadline).read(Logs.Use.ANY, host);
    }

    @Override
    public Shared hasLogged(Address host, String dataDirectory, LogEntry entry, Duration deadline) {
        return walReader(host, dataDirectory, deadline).has(entry);
    }

    @Override
    public Optional<DatabaseEnd> readSetAside(Address host, String directory, Duration deadline) {
        return Logs.database(link(host), directory + "/snap/db", Deadline.in(deadline));
    }

    @Override
    public ActionResult actAndObserve(Action.OnHost action, HostFocus focus, Duration deadline) {
        var visited = new HostActions(redaction, focus.walDirectory())
                .act(action, look.after(focus), link(action), Deadline.in(deadline));
        return visited.outcome() instanceof CallOutcome.Done
                ? new ActionResult(visited.outcome(), look.after(focus, visited.observation(), visited.took()))
                : ActionResult.withoutView(visited.outcome());
    }

    @Override
    public JournalTail followJournal(Address host, String unit, Consumer<String> line) {
        return JournalFollower.start(link(host), unit, look.loggingContainer(host), redaction, clock, line);
    }

    @Override
    public void prefetchDatabase(Address host, String dataDirectory, Duration deadline) {
        if (ScriptArguments.isPath(dataDirectory)) {
            var _ = linkForData(host).run(Command.of(Script.READ_AHEAD, dataDirectory), Deadline.in(deadline));
        }
    }

    @Override
    public Map<Probe, Probe.Result> probe(Address host, List<Probe> probes, Duration deadline) {
        return new HostTrial(redaction, look.walDirectory(host)).run(probes, link(host), Deadline.in(deadline));
    }

    /// Closes all connections. Commands still running on a host end at their own time limit.
    @Override
    public void close() {
        links.values().forEach(SshConnection::close);
        linksForData.values().forEach(SshConnection::close);
        leave.run();
    }

    private Logs walReader(Address host, String dataDirectory, Duration deadline) {
        return new Logs(redaction, link(host), dataDirectory, look.walDirectory(host), Deadline.in(deadline));
    }

    private SshConnection link(Action.OnHost action) {
        return action.effects().pace() == Effects.Pace.COPIES_DATA ? linkForData(action.host()) : link(action.host());
    }

    private SshConnection link(Address host) {
        return links.computeIfAbsent(
                dialed.getOrDefault(host, host),
                address -> shared.connection(settings.login(address), SharedSsh.Lane.COMMANDS));
    }

    private SshConnection linkForData(Address host) {
        return linksForData.computeIfAbsent(
                dialed.getOrDefault(host, host),
                address -> shared.connection(settings.login(address), SharedSsh.Lane.DATA));
    }
}
