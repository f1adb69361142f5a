package dev.quorate.core.detect.load;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.logs.LogLine;
import dev.quorate.core.cluster.logs.LogPattern;
import dev.quorate.core.cluster.metrics.Histogram;
import dev.quorate.core.cluster.metrics.Metric;
import dev.quorate.core.detect.facts.ObservedMember;
import dev.quorate.core.finding.Clue;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Cure;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Counts the recent leader elections that nobody asked for, and advises moving the leader off a slow member.
public record ElectionHistory(ClusterState seen) {
    static final Duration LOOKBACK = Duration.ofMinutes(15);

    private static final Duration STARTUP_GRACE = Duration.ofSeconds(10);
    private static final LogPattern ELECTION_LINE = LogPattern.of("elected leader \\w+ at term (\\d{1,18})")
            .orFrom("etcd v3.4.23 raft/node.go", "changed leader from \\w+ to \\w+ at term (\\d{1,18})");
    private static final LogPattern TRANSFER_LINE = LogPattern.of(
            "\\[term (\\d{1,18})\\] received MsgTimeoutNow", "\\[term (\\d{1,18})\\] starts to transfer leadership");

    /// Returns how many elections there were lately, at least. A restart or a plan hands the lead over, which the log
    /// tells apart and the metrics do not.
    long countElections() {
        var handedOver = findTerms(TRANSFER_LINE);
        var logged = findTerms(ELECTION_LINE).stream()
                .filter(term -> !handedOver.contains(term - 1))
                .count();
        var counted = ObservedMember.all(seen).stream()
                .mapToLong(this::countFromMetrics)
                .max()
                .orElse(0);
        return Math.max(logged, counted - handedOver.size());
    }

    /// The counter begins at the member's start, and counts the first leader that it sees.
    private long countFromMetrics(ObservedMember member) {
        var isYoungest = member.startedAt()
                .filter(started -> started.isAfter(member.hostTime().minus(LOOKBACK))
                        && !started.plus(STARTUP_GRACE).isBefore(startupGraceEnd()))
                .isPresent();
        return isYoungest ? member.latestValue(Metric.LEADER_CHANGES).orElse(0L) - 1 : countNewLeaderChanges(member);
    }

    long countBetweenSamples() {
        return ObservedMember.all(seen).stream()
                .mapToLong(this::countNewLeaderChanges)
                .max()
                .orElse(0);
    }

    private long countNewLeaderChanges(ObservedMember member) {
        return member.wasSampledAfter(startupGraceEnd()) ? member.increaseOf(Metric.LEADER_CHANGES) : 0;
    }

    /// Whether the leader has stayed for longer than the elections went on: for one to five minutes.
    boolean isLeaderStable() {
        var times = findLines(ELECTION_LINE).map(LogLine::at).sorted().toList();
        if (times.isEmpty()) {
            return countBetweenSamples() == 0;
        }
        var lasted = Duration.between(times.getFirst(), times.getLast()).toSeconds();
        var calmAt = times.getLast().plusSeconds(Math.clamp(lasted, 60, ObservedMember.RECENT_LOG_WINDOW.toSeconds()));
        return countBetweenSamples() == 0 && calmAt.isBefore(seen.at());
    }

    public List<Clue> lastElectionEvidence() {
        return ObservedMember.lastAsEvidence(findLines(ELECTION_LINE)
                .sorted(Comparator.comparing(LogLine::at))
                .toList());
    }

    private Set<Long> findTerms(LogPattern pattern) {
        return findLines(pattern)
                .flatMap(pattern::findAll)
                .map(found -> Long.parseLong(found.group(1)))
                .collect(Collectors.toSet());
    }

    /// Elections from before the last member had started and settled are explained by that start.
    private Instant startupGraceEnd() {
        return ObservedMember.all(seen).stream()
                .flatMap(member -> member.startedAt().stream())
                .max(Instant::compareTo)
                .map(started -> started.plus(STARTUP_GRACE))
                .orElse(Instant.MIN);
    }

    private Stream<LogLine> findLines(LogPattern pattern) {
        var settled = startupGraceEnd();
        return ObservedMember.all(seen).stream()
                .flatMap(member -> member.searchLog(pattern, LOOKBACK).stream())
                .filter(line -> line.at().isAfter(settled));
    }

    /// Returns a sentence that begins with a space, or nothing if the leader is steady.
    String describeElections() {
        var elections = countElections();
        return elections < 2
                ? ""
                : " There were " + elections + " leader elections in the last " + LOOKBACK.toMinutes() + " minutes.";
    }

    /// Offers to move the lead if this member has it, can be asked to hand it over, and another is well.
    static List<Cure> adviseLeaderMove(ObservedMember slow) {
        return slow.others().stream()
                .filter(other -> slow.isLeader() && slow.isAnswering() && other.isServing())
                .filter(other -> !SlowDiskDetector.hasSlowDisk(other) && !CpuStarvationDetector.isStarved(other))
                .min(Comparator.comparing(other -> other.latenciesSinceStart(Metric.WAL_FSYNC)
                        .map(Histogram::mostExceed)
                        .orElse(LOOKBACK)))
                .<Cure>map(other -> new Cure.Command(
                        "Move leadership to a healthy member. Writes then no longer wait for " + slow.host() + ".",
                        BotCommand.moveLeader(other.host())))
                .stream()
                .toList();
    }
}
