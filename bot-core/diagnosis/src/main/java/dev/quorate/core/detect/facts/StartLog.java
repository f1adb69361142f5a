package dev.quorate.core.detect.facts;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.HostView.UnitFacts;
import dev.quorate.core.cluster.hosts.SystemdUnit;
import dev.quorate.core.cluster.logs.LogLine;
import dev.quorate.core.cluster.logs.LogLine.Source;
import dev.quorate.core.cluster.logs.LogPattern;
import dev.quorate.core.cluster.pods.PodFacts;
import dev.quorate.core.finding.Clue;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.MatchResult;

/// The lines of a log that still say something about the present: those of etcd's last start, and none from before it
/// last became ready. A start that has only just begun has said nothing yet, so the one before it counts too.

public record StartLog(List<LogLine> lines) {
    /// Matches a path in a line, as one group.
    public static final String PATH_REGEX = "(/[\\w./@:+-]{0,200}[\\w/])";

    private static final Duration STARTUP_GRACE = Duration.ofSeconds(15);

    /// With `--logger=zap`, etcd 3.4 logs only the second wording.
    public static final LogPattern READY_LINE =
            LogPattern.of("ready to serve client requests", "^serving client traffic");

    public static final LogPattern UNIT_STARTING_LINE = LogPattern.of("^Starting ");
    public static final LogPattern UNIT_STARTED_LINE = LogPattern.of("^Started ");
    public static final LogPattern SHUTDOWN_LINE =
            LogPattern.of("received signal; shutting down", "received terminated signal");
    public static final LogPattern LISTENING_LINE = LogPattern.of("^configuring peer listeners");
    public static final LogPattern LAUNCH_LINE = LogPattern.of("^Running:", "etcd Version: ");
    public static final LogPattern EXIT_LINE = LogPattern.of("[Mm]ain process exited", "Failed with result");
    private static final LogPattern DATA_DIR_LINE =
            LogPattern.of("data dir = " + PATH_REGEX, " data-dir=" + PATH_REGEX).reading("data-dir");

    /// What marks a start, the most reliable first. A simple unit has no `Starting`, and a pod has no unit.
    /// etcd 3.4 with `--logger=zap` logs no launch.
    private static final List<LogPattern> START_MARKERS =
            List.of(UNIT_STARTING_LINE, UNIT_STARTED_LINE, LAUNCH_LINE, LISTENING_LINE);

    /// A line, and what a pattern found in it.
    public record Match(LogLine line, MatchResult found) {
        public String group(int number) {
            return found.group(number);
        }

        public Clue toEvidence() {
            return Clue.logged(line);
        }
    }

    static StartLog ofLastStart(HostView.Reached host, ClusterState seen) {
        var log = readLog(host, seen);
        if (log.isEmpty()) {
            return new StartLog(log);
        }
        var sinceReady = sinceReady(host, seen).lines();
        var marker = START_MARKERS.stream()
                .filter(pattern -> lastIndexOf(pattern, log) >= 0)
                .findFirst()
                .orElse(START_MARKERS.getFirst());
        var running = host.unit().filter(UnitFacts::running).isPresent()
                || host.pod().filter(PodFacts::isRunning).isPresent();
        if (AbsentHostCures.isAnswering(host.address(), seen)
                || (running && lastIndexOf(marker, sinceReady) < 0 && lastIndexOf(EXIT_LINE, sinceReady) < 0)) {
            // This etcd has come up. Whatever it has complained about since did not keep it from starting.
            return new StartLog(List.of());
        }
        // The log is read after the unit, so a crash loop may have begun its next start in between.
        var restarts = running || host.unit().filter(UnitFacts::crashLoops).isPresent();
        var begun = Math.max(0, lastIndexOf(marker, sinceReady));
        var latest = sinceReady.subList(begun, sinceReady.size());
        if (restarts && isStillStarting(latest, host, seen)) {
            begun = Math.max(0, lastIndexOf(marker, sinceReady.subList(0, begun)));
        }
        return new StartLog(sinceReady.subList(begun, sinceReady.size())).dropOutdatedLines(host, seen);
    }

    /// What etcd has said of another data directory is over once the settings name the present one.
    private StartLog dropOutdatedLines(HostView.Reached host, ClusterState seen) {
        var plainUnit = host.unit()
                .flatMap(SystemdUnit::of)
                .filter(own -> own.unitContainer().isEmpty());
        var present = plainUnit.flatMap(_ -> host.data()).map(HostView.DataDirectory::path);
        var isOver = find(DATA_DIR_LINE)
                .filter(used ->
                        present.filter(path -> !path.equals(used.group(1))).isPresent())
                .filter(used -> seen.exam().of(host.address()).stream()
                        .flatMap(inspection -> inspection.timeline().files().values().stream())
                        .anyMatch(file -> file.changed().isAfter(used.line().at())))
                .isPresent();
        return isOver ? filter(line -> line.source() != Source.ETCD) : this;
    }

    /// Returns all starts since etcd last became ready.
    public static StartLog sinceReady(HostView.Reached host, ClusterState seen) {
        var log = readLog(host, seen);
        return new StartLog(log.subList(lastIndexOf(READY_LINE, log) + 1, log.size()));
    }

    /// Leaves out what is about kubelet. If the log was not read, there are the few lines that every observation has,
    /// which have no time.
    private static List<LogLine> readLog(HostView.Reached host, ClusterState seen) {
        var hasOwnUnit = host.unit().flatMap(SystemdUnit::of).isPresent();
        var read = seen.exam().log(host.address()).stream()
                .filter(line -> line.source() != Source.KUBELET && (hasOwnUnit || line.source() != Source.SYSTEMD))
                // The kernel's lines reach further back than the others, to starts of which nothing else is known.
                .dropWhile(line -> line.source() == Source.KERNEL)
                .toList();
        return read.isEmpty()
                ? host.facts().symptoms().lastLines().stream()
                        .map(text -> LogLine.ofEtcd(seen.at(), text))
                        .toList()
                : read;
    }

    private static boolean isStillStarting(List<LogLine> latest, HostView.Reached host, ClusterState seen) {
        var now = seen.at().plus(host.facts().skew());
        return !latest.isEmpty()
                && lastIndexOf(EXIT_LINE, latest) < 0
                && latest.getFirst().at().plus(STARTUP_GRACE).isAfter(now);
    }

    private static int lastIndexOf(LogPattern pattern, List<LogLine> lines) {
        var at = lines.size() - 1;
        while (at >= 0 && !pattern.matches(lines.get(at))) {
            at--;
        }
        return at;
    }

    public StartLog filter(Predicate<LogLine> test) {
        return new StartLog(lines.stream().filter(test).toList());
    }

    /// Returns the newest line with this pattern.
    public Optional<Match> find(LogPattern pattern) {
        return lines.reversed().stream()
                .flatMap(line -> pattern.find(line).map(found -> new Match(line, found)).stream())
                .findFirst();
    }

    /// Returns that line as evidence, or none.
    public List<Clue> findEvidence(LogPattern pattern) {
        return find(pattern).map(Match::toEvidence).stream().toList();
    }
}
