package dev.quorate.core.detect.warnings;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.logs.FatalLine;
import dev.quorate.core.cluster.logs.LogLine;
import dev.quorate.core.cluster.logs.LogPattern;
import dev.quorate.core.cluster.logs.WarningLog;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.detect.facts.ObservedMember;
import dev.quorate.core.detect.facts.StartLog;
import dev.quorate.core.detect.load.SlowDiskDetector;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Tells the warnings that a healthy cluster logs too. Most are known by their time and not by their words, because
/// each release and each configuration has its own warnings for a start or a stop:
///
/// 1. What a host has logged before its member was created is about a former member.
/// 2. What a member logs from its stop or its launch until it is ready belongs to the restart.
/// 3. What any member logs within the [#SETTLING] time of a start or a stop belongs to it too.
/// 4. A line about another member belongs to its restart or its removal, from the time at which it stopped.
///
/// A fatal line and a stalled disk may be why somebody has restarted etcd, so only the first rule hides them.
final class RoutineWarnings {
    /// An election and the new connections take a moment, and the peers are probed every five seconds.
    private static final Duration SETTLING = Duration.ofSeconds(8);

    /// The other members may log a stop sooner than the member itself, by their own clocks.
    private static final Duration CLOCK_MARGIN = Duration.ofSeconds(1);

    private static final LogPattern NEW_MEMBER_LINE = LogPattern.of("^starting (local )?member");
    private static final LogPattern REMOVAL_LINE = LogPattern.of(
                    "^removed member ([0-9a-f]{1,16})\\b", "^removed member removed-remote-peer-id=([0-9a-f]{1,16})\\b")
            .reading("removed-remote-peer-id");

    /// A port check by a load balancer or by the bot, the second line that a slow request gets, a rolling upgrade, and
    /// what systemd says when a plan masks a unit in a crash loop.
    private static final LogPattern ALWAYS_ROUTINE = LogPattern.from(
                    "etcd v3.5.16 server/embed/config_logging.go",
                    "^rejected connection.*\\b(EOF|connection reset by peer)")
            .orFrom("etcd v3.5.16 server/etcdserver/api/v3rpc/interceptor.go", "^request stats")
            .orFrom(
                    "etcd v3.4.23 etcdserver/cluster_util.go",
                    "found higher-versioned member",
                    "has a higher version",
                    "version .* is not up-to-date")
            .orFrom("systemd", "Failed to schedule restart job: .* is masked", "Failed with result 'resources'");

    /// When any member has stopped, was launched or became ready, by the bot's clock.
    private final List<Instant> turns = new ArrayList<>();

    private final List<Absence> absences = new ArrayList<>();

    /// The time in which the member with this id was away, by the bot's clock. One that has crashed has logged no stop,
    /// so its absence begins with its start before that.
    private record Absence(MemberId id, Instant from, Instant until) {}

    RoutineWarnings(ClusterState seen) {
        for (var member : ObservedMember.all(seen)) {
            var id = member.id();
            var from = Instant.EPOCH;
            for (var line : logOf(member).map(WarningLog::others).orElse(List.of())) {
                var at = line.at().minus(member.skew());
                var removed = REMOVAL_LINE.find(line);
                removed.flatMap(found -> MemberId.parse(found.group(1)))
                        .ifPresent(gone -> absences.add(new Absence(gone, Instant.EPOCH, at)));
                if (removed.isPresent() || isTurn(line)) {
                    turns.add(at);
                }
                if (StartLog.READY_LINE.matches(line) && id.isPresent()) {
                    absences.add(new Absence(id.get(), from, at));
                }
                if (StartLog.READY_LINE.matches(line) || StartLog.SHUTDOWN_LINE.matches(line)) {
                    from = at;
                }
            }
            var started = member.startedAt();
            if (from.equals(Instant.EPOCH) && id.isPresent() && started.isPresent()) {
                absences.add(new Absence(id.get(), from, started.get().minus(member.skew())));
            }
        }
    }

    /// Returns the member's warnings. If only the end of its log was read, that stands in.
    static Optional<WarningLog> logOf(ObservedMember member) {
        var tail = member.seen().exam().log(member.host()).stream()
                .filter(line -> line.source() == LogLine.Source.ETCD)
                .toList();
        return Optional.ofNullable(member.seen().exam().hosts().get(member.host()))
                .flatMap(exam -> exam.warnings())
                .or(() -> tail.isEmpty() ? Optional.empty() : Optional.of(WarningLog.of(tail, false)));
    }

    /// Returns the samples of the last hour that are not routine.
    List<WarningLog.Sample> findUnusual(WarningLog log, ObservedMember member) {
        var created = log.others().stream().filter(NEW_MEMBER_LINE::matches).map(LogLine::at);
        var since = Stream.concat(created, Stream.of(member.hostTime().minus(WarningLog.WINDOW)))
                .max(Comparator.naturalOrder())
                .orElseThrow();
        var own = log.others().stream().filter(RoutineWarnings::isTurn).toList();
        return log.samples().stream()
                .filter(sample -> sample.line().at().isAfter(since))
                .filter(sample -> FatalLine.LOGGED_AS_FATAL.matches(sample.line())
                        || SlowDiskDetector.SLOW_SYNC_LINE.matches(sample.line())
                        || !isRoutine(sample.line(), own, member))
                .toList();
    }

    private boolean isRoutine(LogLine line, List<LogLine> ownTurns, ObservedMember member) {
        var at = line.at().minus(member.skew());
        // A crash is no restart, although one follows it at once.
        var margin = line.source() == LogLine.Source.ETCD ? CLOCK_MARGIN : Duration.ZERO;
        return ALWAYS_ROUTINE.matches(line)
                || isDuringRestart(line, ownTurns)
                || turns.stream().anyMatch(turn -> at.isAfter(turn.minus(margin)) && at.isBefore(turn.plus(SETTLING)))
                || isAboutAbsentPeer(line, at, member);
    }

    private static boolean isDuringRestart(LogLine line, List<LogLine> ownTurns) {
        var before =
                ownTurns.stream().filter(turn -> !turn.at().isAfter(line.at())).toList();
        return !before.isEmpty()
                && !StartLog.READY_LINE.matches(before.getLast())
                && ownTurns.stream().skip(before.size()).anyMatch(StartLog.READY_LINE::matches);
    }

    private boolean isAboutAbsentPeer(LogLine line, Instant at, ObservedMember member) {
        var own = member.id().orElse(MemberId.NOBODY);
        return absences.stream()
                .anyMatch(peer -> !peer.id().equals(own)
                        && at.isAfter(peer.from())
                        && at.isBefore(peer.until().plus(SETTLING))
                        && line.mentions(peer.id()));
    }

    private static boolean isTurn(LogLine line) {
        return Stream.of(StartLog.SHUTDOWN_LINE, StartLog.LAUNCH_LINE, StartLog.LISTENING_LINE, StartLog.READY_LINE)
                .anyMatch(pattern -> pattern.matches(line));
    }
}
