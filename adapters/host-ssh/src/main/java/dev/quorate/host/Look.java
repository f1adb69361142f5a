package dev.quorate.host;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.Evidence;
import dev.quorate.core.cluster.HostFocus;
import dev.quorate.core.cluster.HostView;
import dev.quorate.core.cluster.HostView.Facts;
import dev.quorate.core.cluster.HostView.Obstacle;
import dev.quorate.core.cluster.HostView.Reached;
import dev.quorate.core.cluster.HostView.Unit;
import dev.quorate.core.cluster.HostView.Unreached;
import dev.quorate.core.port.Clock;
import dev.quorate.core.redaction.Redactor;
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
final class Look {
    private static final Logger LOG = LoggerFactory.getLogger(Look.class);

    private static final int USUAL_PORT = 2379;
    private static final int MOST_CANDIDATES = 8;
    private static final Unseen UNSAFE_FOCUS = new Unseen(
            Obstacle.OTHER,
            "the plan names a unit or a directory that no command may name",
            "Unit names end in .service; directories are absolute paths of plain characters.");
    private static final Unseen UNREADABLE = new Unseen(
            Obstacle.OTHER, "I cannot parse its answer", "Log in there and see whether somebody has changed the host.");

    private final Map<Address, Integer> clientPorts;
    private final Clock clock;
    private final Redactor redaction;
    private final Map<Address, Program> programs = new ConcurrentHashMap<>();
    private final Map<Address, Whole> fullLooks = new ConcurrentHashMap<>();

    private final Map<Address, String> walDirectories = new ConcurrentHashMap<>();
    private final Map<Address, String> containers = new ConcurrentHashMap<>();

    Look(Clock clock, Redactor redaction, Map<Address, Integer> clientPorts) {
        this.clientPorts = clientPorts;
        this.clock = clock;
        this.redaction = redaction;
    }

    /// The cached versions of a program and the tools next to it. `stamp` holds the boot and the time, size and inode
    /// of their files.
    private record Program(String path, String stamp, HostReading.Versions versions) {}

    /// The last full observation of a host; `roots` are systemd's unit paths there.
    private record Whole(Instant at, String roots, Facts facts) {}

    /// How long a brief observation may reuse facts from the last full observation.
    private static final Duration YOUNG = Duration.ofSeconds(1);

    /// Returns the separate WAL directory found by the last observation of the data, or an empty string.
    String walDirectory(Address host) {
        return walDirectories.getOrDefault(host, "");
    }

    /// Returns the detached podman container that an observation saw on the host, or an empty string.
    String loggingContainer(Address host) {
        return containers.getOrDefault(host, "");
    }

    /// Returns the command for a brief observation after an action, if an earlier full one found that the unit owns
    /// etcd.
    Optional<Command> after(HostFocus focus) {
        return Optional.ofNullable(fullLooks.get(focus.address()))
                .filter(whole -> whole.facts().owner() instanceof Unit && ScriptArguments.isPath(focus.dataDirectory()))
                .filter(whole -> ScriptArguments.isUnit(focus.unit()) && ScriptArguments.arePaths(whole.roots()))
                .map(whole -> Command.of(Script.LOOK, focus.unit(), focus.dataDirectory(), "", "", whole.roots())
                        .withLogIn(focus.walDirectory()));
    }

    /// Parses the output of that brief observation. Returns empty if it is incomplete or invalid.
    Optional<HostView> after(HostFocus focus, String out, Duration took) {
        try {
            var reading = new HostReading(Report.read(out), Optional.of(focus.dataDirectory()), Optional.empty());
            return Optional.ofNullable(fullLooks.get(focus.address()))
                    .flatMap(whole -> reading.facts(whole.facts()))
                    .map(facts -> new Reached(
                            focus.address(), new Evidence(clock.now(), "ssh " + focus.address(), took), facts));
        } catch (RuntimeException e) {
            LOG.warn("what {} answers after an act makes no sense", focus.address(), e);
            return Optional.empty();
        }
    }

    /// An attacker who controls a host controls all its output, including that of sshd. An exception caused by that
    /// output fails only the observation of this host.
    HostView at(Address host, SshConnection link, Optional<HostFocus> focus, Deadline deadline) {
        var start = System.nanoTime();
        if (!focus.map(Look::isSafe).orElse(true)) {
            return toView(host, UNSAFE_FOCUS, start);
        }
        try {
            return briefly(host, link, focus, deadline)
                    .orElseGet(() -> toView(host, fullLook(host, link, focus, deadline), start));
        } catch (RuntimeException e) {
            LOG.warn("what {} answers to an observation makes no sense", host, e);
            return toView(host, UNREADABLE, start);
        }
    }

    private static boolean isSafe(HostFocus focus) {
        return (focus.unit().isEmpty() || ScriptArguments.isUnit(focus.unit()))
                && ScriptArguments.isPath(focus.dataDirectory());
    }

    private HostView toView(Address host, Attempt attempt, long start) {
        return switch (attempt) {
            case Seen(var answer, var reading) -> reached(host, answer, reading, start);
            case Unseen(var obstacle, var why, var instead) ->
                new Unreached(host, evidence(host, start), obstacle, why, instead);
        };
    }

    /// Rechecks what a recent full observation of this run saw, without searching. One that a plan is based on is
    /// always full, because even a second-old reading of free disk space may be wrong.
    private Optional<HostView> briefly(Address host, SshConnection link, Optional<HostFocus> focus, Deadline deadline) {
        return focus.filter(_ -> isYoung(host))
                .flatMap(this::after)
                .map(command -> link.run(command, deadline))
                .flatMap(answer -> answer instanceof Answer.Exited exited
                        ? after(focus.get(), exited.out(), exited.took())
                        : Optional.empty());
    }

    private boolean isYoung(Address host) {
        var whole = fullLooks.get(host);
        return whole != null && clock.now().isBefore(whole.at().plus(YOUNG));
    }

    private Attempt fullLook(Address host, SshConnection link, Optional<HostFocus> focus, Deadline deadline) {
        var unit = focus.map(HostFocus::unit).orElse("");
        var first = unit.isEmpty() ? ofThisCluster(host, link, deadline) : once(host, link, unit, focus, deadline);
        if (first instanceof Seen(_, var reading) && misses(reading)) {
            var found = reading.directory().map(path -> new HostFocus(host, unit, path, reading.walDirectory()));
            return once(host, link, reading.unitName().orElse(unit), found, deadline);
        }
        return first;
    }

    /// The script picks the most active unit. While this cluster's etcd is down, that may be another cluster's.
    private Attempt ofThisCluster(Address host, SshConnection link, Deadline deadline) {
        var first = once(host, link, "", Optional.empty(), deadline);
        if (!(first instanceof Seen(_, var found))
                || found.clientPorts().isEmpty()
                || found.clientPorts().contains(port(host))) {
            return first;
        }
        return Arrays.stream(found.report().text("candidates").split("\\s+", -1))
                .filter(ScriptArguments::isUnit)
                .distinct()
                .limit(MOST_CANDIDATES)
                .map(unit -> once(host, link, unit, Optional.empty(), deadline))
                .filter(other -> other instanceof Seen(_, var reading)
                        && reading.clientPorts().contains(port(host)))
                .findFirst()
                .orElse(first);
    }

    private int port(Address host) {
        return clientPorts.getOrDefault(host, USUAL_PORT);
    }

    private sealed interface Attempt {}

    private record Seen(Answer.Exited answer, HostReading reading) implements Attempt {}

    private record Unseen(Obstacle obstacle, String why, String instead) implements Attempt {}

    private static boolean misses(HostReading reading) {
        return reading.directory().filter(path -> !reading.describes(path)).isPresent();
    }

    private Attempt once(Address host, SshConnection link, String unit, Optional<HostFocus> focus, Deadline deadline) {
        var directory = focus.map(HostFocus::dataDirectory);
        var known = Optional.ofNullable(programs.get(host));
        var arguments = new ArrayList<>(List.of(
                unit,
                directory.orElse(""),
                known.map(Program::path).orElse(""),
                known.map(Program::stamp).orElse(""),
                ""));
        if (port(host) != USUAL_PORT) {
            arguments.add(Integer.toString(port(host)));
        }
        var command = Command.of(Script.LOOK, arguments.toArray(String[]::new))
                .withLogIn(focus.map(HostFocus::walDirectory).orElse(""));
        return switch (link.run(command, deadline)) {
            case Answer.NotSent(var obstacle, var why, var instead) -> new Unseen(obstacle, why, instead);
            case Answer.Lost(var obstacle, var why) ->
                new Unseen(obstacle, why + " while we looked", "I only read there, so it is safe to ask again.");
            case Answer.Exited exited -> read(host, link, exited, directory, known);
        };
    }

    private Attempt read(
            Address host,
            SshConnection link,
            Answer.Exited exited,
            Optional<String> directory,
            Optional<Program> known) {
        var report = Report.read(exited.out());
        if (!report.has("root")) {
            return new Unseen(
                    Obstacle.NO_SUDO,
                    "login works, but sudo without a password does not" + redaction.quoteInParens(exited.err()),
                    "Let " + link.user() + " run sudo without a password there (a file in /etc/sudoers.d).");
        }
        if (report.has("lacks")) {
            return new Unseen(
                    Obstacle.OTHER,
                    "it has no busctl, which comes with systemd",
                    "Host plans need a host that runs systemd.");
        }
        if (report.has("unanswered")) {
            return new Unseen(
                    Obstacle.OTHER,
                    "systemd does not answer there" + redaction.quoteInParens(report.text("unanswered")),
                    "Check that systemd and D-Bus run on " + host + ": `systemctl status dbus`.");
        }
        if (HostReading.isGarbled(report) || (!report.has("end") && exited.status() == 0)) {
            return UNREADABLE;
        }
        if (!report.has("end")) {
            return new Unseen(
                    Obstacle.TIMEOUT,
                    "inspecting it timed out" + redaction.quoteInParens(exited.err()),
                    "Check the load on the host.");
        }
        var remembered = known.filter(program -> program.path().equals(report.text("program")))
                .filter(program -> program.stamp().equals(report.text("stamp")))
                .map(Program::versions);
        var reading = new HostReading(report, directory, remembered);
        remember(host, report, reading);
        return new Seen(exited, reading);
    }

    private void remember(Address host, Report report, HostReading reading) {
        var path = report.text("program");
        var stamp = report.text("stamp");
        if (ScriptArguments.isPath(path) && ScriptArguments.isStamp(stamp)) {
            reading.printedVersions().ifPresent(versions -> programs.put(host, new Program(path, stamp, versions)));
        }
    }

    private HostView reached(Address host, Answer.Exited answer, HostReading reading, long start) {
        var middle = clock.now().minus(answer.took().dividedBy(2));
        var facts = redacted(reading.facts(middle));
        if (facts.data().isPresent()) {
            walDirectories.put(host, reading.walDirectory());
        }
        reading.loggingContainer().ifPresent(name -> containers.put(host, name));
        fullLooks.put(host, new Whole(clock.now(), reading.report().text("roots"), facts));
        return new Reached(host, evidence(host, start), facts);
    }

    /// Redacts the journal lines, which may contain anything.
    private Facts redacted(Facts facts) {
        var symptoms = facts.symptoms();
        return symptoms.lastLines().isEmpty()
                ? facts
                : facts.with(symptoms.saying(
                        redaction.redactLines(symptoms.lastLines().stream()).toList()));
    }

    private Evidence evidence(Address host, long start) {
        return new Evidence(clock.now(), "ssh " + host, Duration.ofNanos(System.nanoTime() - start));
    }
}
