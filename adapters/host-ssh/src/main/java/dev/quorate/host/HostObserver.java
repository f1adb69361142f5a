package dev.quorate.host;

import dev.quorate.core.cluster.hosts.HostFocus;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.HostView.Facts;
import dev.quorate.core.cluster.hosts.HostView.Obstacle;
import dev.quorate.core.cluster.hosts.HostView.Reached;
import dev.quorate.core.cluster.hosts.HostView.Unit;
import dev.quorate.core.cluster.hosts.HostView.Unreached;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Evidence;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.Deadline;
import dev.quorate.core.redaction.Redactor;
import dev.quorate.core.text.Amounts;
import dev.quorate.host.reading.HostFactsParser;
import dev.quorate.host.reading.ScriptOutput;
import dev.quorate.host.script.HostScript;
import dev.quorate.host.script.ScriptArguments;
import dev.quorate.host.script.ScriptCommand;
import dev.quorate.host.script.ScriptOutcome;
import dev.quorate.host.ssh.SshConnection;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Observes a host without changing it. That takes one command, or two if the first answer points to a data
/// directory that the script did not anticipate.
final class HostObserver {
    private static final Logger LOG = LoggerFactory.getLogger(HostObserver.class);

    private static final int DEFAULT_CLIENT_PORT = 2379;
    private static final int MAX_CANDIDATE_UNITS = 8;
    private static final Failed UNSAFE_FOCUS = new Failed(
            Obstacle.OTHER,
            "the plan has a unit name or a directory that I do not allow in a command",
            "Unit names end in .service; directories are absolute paths of plain characters.");
    private static final Failed UNREADABLE = new Failed(
            Obstacle.OTHER,
            "I cannot parse the output of my script there",
            "Log in there and see whether somebody has changed the host.");

    private final Map<Address, Integer> clientPorts;
    private final Clock clock;
    private final Redactor redaction;
    private final Map<Address, CachedVersions> versionsByHost = new ConcurrentHashMap<>();
    private final Map<Address, FullObservation> fullObservations = new ConcurrentHashMap<>();

    private final Map<Address, String> walDirectories = new ConcurrentHashMap<>();
    private final Map<Address, String> podmanContainers = new ConcurrentHashMap<>();

    HostObserver(Clock clock, Redactor redaction, Map<Address, Integer> clientPorts) {
        this.clientPorts = clientPorts;
        this.clock = clock;
        this.redaction = redaction;
    }

    /// The cached versions of a program and the tools next to it. `stamp` holds the boot and the time, size and inode
    /// of their files.
    private record CachedVersions(String path, String stamp, HostFactsParser.Versions versions) {}

    /// The last full observation of a host; `roots` are systemd's unit paths there.
    private record FullObservation(Instant at, String roots, Facts facts) {}

    /// How long a brief observation may reuse facts from the last full observation.
    private static final Duration MAX_FACT_AGE = Duration.ofSeconds(1);

    /// Returns the separate WAL directory found by the last observation of the data, or an empty string.
    String walDirectory(Address host) {
        return walDirectories.getOrDefault(host, "");
    }

    /// Returns the detached podman container that an observation saw on the host, or an empty string.
    String podmanContainer(Address host) {
        return podmanContainers.getOrDefault(host, "");
    }

    /// Returns the command for a brief observation after an action, if an earlier full one found that the unit owns
    /// etcd.
    Optional<ScriptCommand> buildBriefCommand(HostFocus focus) {
        return Optional.ofNullable(fullObservations.get(focus.address()))
                .filter(full -> full.facts().owner() instanceof Unit && ScriptArguments.isPath(focus.dataDirectory()))
                .filter(full -> ScriptArguments.isUnit(focus.unit()) && ScriptArguments.arePaths(full.roots()))
                .map(full ->
                        ScriptCommand.of(HostScript.LOOK, focus.unit(), focus.dataDirectory(), "", "", full.roots()))
                .map(command -> command.withWalDirectory(focus.walDirectory()));
    }

    /// Parses the output of that brief observation. Returns empty if it is incomplete or invalid.
    Optional<HostView> parseBriefObservation(HostFocus focus, String out, Duration took) {
        var host = focus.address();
        try {
            var parser =
                    new HostFactsParser(ScriptOutput.parse(out), Optional.of(focus.dataDirectory()), Optional.empty());
            return Optional.ofNullable(fullObservations.get(host))
                    .flatMap(fullObservation -> parser.updateFacts(fullObservation.facts()))
                    .map(facts -> new Reached(host, new Evidence(clock.now(), "ssh " + host, took), facts));
        } catch (RuntimeException e) {
            LOG.warn("cannot parse the state of {} after an action", host, e);
            return Optional.empty();
        }
    }

    /// An attacker who controls a host controls all its output, including that of sshd. An exception caused by that
    /// output fails only the observation of this host.
    HostView observe(Address host, SshConnection connection, Optional<HostFocus> focus, Deadline deadline) {
        var start = System.nanoTime();
        if (!focus.map(HostObserver::isSafe).orElse(true)) {
            return toView(host, UNSAFE_FOCUS, start);
        }
        try {
            return tryObserveBriefly(host, connection, focus, deadline)
                    .orElseGet(() -> toView(host, observeFully(host, connection, focus, deadline), start));
        } catch (RuntimeException e) {
            LOG.warn("cannot parse the output of the inspection of {}", host, e);
            return toView(host, UNREADABLE, start);
        }
    }

    private static boolean isSafe(HostFocus focus) {
        return (focus.unit().isEmpty() || ScriptArguments.isUnit(focus.unit()))
                && ScriptArguments.isPath(focus.dataDirectory());
    }

    private HostView toView(Address host, ScriptAttempt attempt, long start) {
        return switch (attempt) {
            case Parsed(var answer, var parser) -> toReachedView(host, answer, parser, start);
            case Failed(var obstacle, var why, var instead) ->
                new Unreached(host, buildEvidence(host, start), obstacle, why, instead);
        };
    }

    /// Rechecks what a recent full observation of this run saw, without searching. One that a plan is based on is
    /// always full, because even a second-old reading of free disk space may be wrong.
    private Optional<HostView> tryObserveBriefly(
            Address host, SshConnection connection, Optional<HostFocus> focus, Deadline deadline) {
        return focus.filter(_ -> hasRecentFacts(host))
                .flatMap(this::buildBriefCommand)
                .map(command -> connection.run(command, deadline))
                .flatMap(answer -> answer instanceof ScriptOutcome.Exited exited
                        ? parseBriefObservation(focus.get(), exited.out(), exited.took())
                        : Optional.empty());
    }

    private boolean hasRecentFacts(Address host) {
        var fullObservation = fullObservations.get(host);
        return fullObservation != null
                && clock.now().isBefore(fullObservation.at().plus(MAX_FACT_AGE));
    }

    private ScriptAttempt observeFully(
            Address host, SshConnection connection, Optional<HostFocus> focus, Deadline deadline) {
        var unit = focus.map(HostFocus::unit).orElse("");
        var first = focus.isEmpty()
                ? findClusterUnit(host, connection, deadline)
                : runScript(host, connection, unit, focus, deadline);
        if (first instanceof Parsed(_, var parser) && lacksDataDirectory(parser)) {
            var found = parser.findDataDirectory().map(path -> new HostFocus(host, unit, path, parser.walDirectory()));
            return runScript(host, connection, parser.unitName().orElse(unit), found, deadline);
        }
        return first;
    }

    /// The script picks the most active unit. While this cluster's etcd is down, that may be another cluster's.
    private ScriptAttempt findClusterUnit(Address host, SshConnection connection, Deadline deadline) {
        var first = runScript(host, connection, "", Optional.empty(), deadline);
        if (!(first instanceof Parsed(_, var found))
                || found.clientPorts().isEmpty()
                || found.clientPorts().contains(clientPort(host))) {
            return first;
        }
        return Arrays.stream(found.report().text("candidates").split("\\s+", -1))
                .filter(ScriptArguments::isUnit)
                .distinct()
                .limit(MAX_CANDIDATE_UNITS)
                .map(unit -> runScript(host, connection, unit, Optional.empty(), deadline))
                .filter(other -> other instanceof Parsed(_, var parser)
                        && parser.clientPorts().contains(clientPort(host)))
                .findFirst()
                .orElse(first);
    }

    private int clientPort(Address host) {
        return clientPorts.getOrDefault(host, DEFAULT_CLIENT_PORT);
    }

    private sealed interface ScriptAttempt {}

    private record Parsed(ScriptOutcome.Exited answer, HostFactsParser parser) implements ScriptAttempt {}

    private record Failed(Obstacle obstacle, String why, String instead) implements ScriptAttempt {}

    private static boolean lacksDataDirectory(HostFactsParser parser) {
        var directory = parser.findDataDirectory();
        return directory.isPresent() && !parser.hasDirectoryFacts(directory.get());
    }

    private ScriptAttempt runScript(
            Address host, SshConnection connection, String unit, Optional<HostFocus> focus, Deadline deadline) {
        var directory = focus.map(HostFocus::dataDirectory);
        var cachedVersions = Optional.ofNullable(versionsByHost.get(host));
        var program = cachedVersions.map(CachedVersions::path).orElse("");
        var stamp = cachedVersions.map(CachedVersions::stamp).orElse("");
        var arguments = new ArrayList<>(List.of(unit, directory.orElse(""), program, stamp, ""));
        if (clientPort(host) != DEFAULT_CLIENT_PORT) {
            arguments.add(Integer.toString(clientPort(host)));
        }
        var command = ScriptCommand.of(HostScript.LOOK, arguments.toArray(String[]::new))
                .withWalDirectory(focus.map(HostFocus::walDirectory).orElse(""));
        return switch (connection.run(command, deadline)) {
            case ScriptOutcome.NotSent(var obstacle, var why, var instead) -> new Failed(obstacle, why, instead);
            case ScriptOutcome.Lost(var obstacle, var why) ->
                new Failed(
                        obstacle,
                        why + " while I was inspecting the host",
                        "I changed nothing there, so it is safe to ask again.");
            case ScriptOutcome.Exited exited -> parseOutput(host, connection, exited, directory, cachedVersions);
        };
    }

    private ScriptAttempt parseOutput(
            Address host,
            SshConnection connection,
            ScriptOutcome.Exited exited,
            Optional<String> directory,
            Optional<CachedVersions> cachedVersions) {
        var report = ScriptOutput.parse(exited.out());
        if (!report.has("root")) {
            return new Failed(
                    Obstacle.NO_SUDO,
                    "login works, but sudo without a password does not" + redaction.quoteInParens(exited.err()),
                    "Let " + connection.user() + " run sudo without a password there (a file in /etc/sudoers.d).");
        }
        if (report.has("lacks")) {
            return new Failed(
                    Obstacle.OTHER,
                    "it has no busctl, which comes with systemd",
                    "I can only inspect and repair hosts that run systemd.");
        }
        if (report.has("unanswered")) {
            return new Failed(
                    Obstacle.OTHER,
                    "systemd does not answer there" + redaction.quoteInParens(report.text("unanswered")),
                    "Check that systemd and D-Bus run on " + host + ": `systemctl status dbus`.");
        }
        var remembered = cachedVersions
                .filter(cached -> cached.path().equals(report.text("program")))
                .filter(cached -> cached.stamp().equals(report.text("stamp")))
                .map(CachedVersions::versions);
        var parser = new HostFactsParser(report, directory, remembered);
        if (!report.has("end") && exited.isCut()) {
            return new Failed(
                    Obstacle.OTHER,
                    "its settings and state take more than " + Amounts.bytes(ScriptOutcome.MAX_STDOUT),
                    "Look for a huge environment file, start script or manifest of etcd on " + host + ".");
        }
        if (parser.isGarbled() || (!report.has("end") && exited.status() == 0)) {
            return UNREADABLE;
        }
        if (!report.has("end")) {
            return new Failed(
                    Obstacle.TIMEOUT,
                    "inspecting it timed out" + redaction.quoteInParens(exited.err()),
                    "Check the load on the host.");
        }
        cacheVersions(host, report, parser);
        return new Parsed(exited, parser);
    }

    private void cacheVersions(Address host, ScriptOutput report, HostFactsParser parser) {
        var path = report.text("program");
        var stamp = report.text("stamp");
        if (ScriptArguments.isPath(path) && ScriptArguments.isFileStamp(stamp)) {
            parser.parseVersions()
                    .ifPresent(versions -> versionsByHost.put(host, new CachedVersions(path, stamp, versions)));
        }
    }

    private HostView toReachedView(Address host, ScriptOutcome.Exited answer, HostFactsParser parser, long start) {
        var middle = clock.now().minus(answer.took().dividedBy(2));
        var facts = redactLogLines(parser.parseFacts(middle));
        if (facts.data().isPresent()) {
            walDirectories.put(host, parser.walDirectory());
        }
        parser.findPodmanContainer().ifPresent(name -> podmanContainers.put(host, name));
        var roots = parser.report().text("roots");
        fullObservations.put(host, new FullObservation(clock.now(), roots, facts));
        return new Reached(host, buildEvidence(host, start), facts);
    }

    /// Redacts the journal lines, which may contain anything.
    private Facts redactLogLines(Facts facts) {
        var symptoms = facts.symptoms();
        var lines = redaction.redactLines(symptoms.lastLines().stream()).toList();
        return symptoms.lastLines().isEmpty() ? facts : facts.withSymptoms(symptoms.withLastLines(lines));
    }

    private Evidence buildEvidence(Address host, long start) {
        return new Evidence(clock.now(), "ssh " + host, Duration.ofNanos(System.nanoTime() - start));
    }
}
