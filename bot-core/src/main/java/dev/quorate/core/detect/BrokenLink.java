package dev.quorate.core.detect;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.LogLine;
import dev.quorate.core.cluster.LogPattern;
import dev.quorate.core.cluster.Metric;
import dev.quorate.core.cluster.Metrics;
import dev.quorate.core.detect.facts.ObservedMember;
import dev.quorate.core.detect.facts.PeerLines;
import dev.quorate.core.finding.Clue;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// A member that cannot connect to another one, although both serve. They get by over the connections that the other
/// one opens, or through the leader.
///
/// - `failure`: the last line in which `from` says why, if its log was read
record BrokenLink(ObservedMember from, ObservedMember to, Optional<LogLine> failure) {

    private static final LogPattern PROBE_FAILURE_LINE =
            LogPattern.of("prober detected unhealthy status", "health check for peer \\w+ could not connect");

    /// etcd logs that line every 5 s.
    private static final Duration LOG_WINDOW = Duration.ofSeconds(12);

    /// After a start, the line may still tell of a probe from before it.
    private static final Duration PROBE_INTERVAL = Duration.ofSeconds(5);

    /// A member that has started is connected well within this time.
    private static final Duration TIME_TO_CONNECT = Duration.ofSeconds(15);

    static List<BrokenLink> findAll(ClusterState seen) {
        var serving = ObservedMember.all(seen).stream()
                .filter(member -> member.isServing() && member.startedAt().isPresent())
                .toList();
        return serving.stream()
                .flatMap(from -> serving.stream()
                        .filter(to -> !to.id().equals(from.id()))
                        .flatMap(to -> find(from, to).stream()))
                .toList();
    }

    /// One sample may have caught a moment, so it takes a second one, or the log.
    private static Optional<BrokenLink> find(ObservedMember from, ObservedMember to) {
        var peer = to.id().orElseThrow();
        Predicate<Metrics> isLost = sample -> sample.lacksPeer(peer, from.memberList());
        if (from.vitals().latest().filter(isLost).isEmpty()) {
            return Optional.empty();
        }
        var started = Collections.max(
                List.of(from.startedAt().orElseThrow(), to.startedAt().orElseThrow()));
        var failure = from.searchLog(PROBE_FAILURE_LINE, LOG_WINDOW).reversed().stream()
                .filter(line ->
                        line.at().isAfter(started.plus(PROBE_INTERVAL)) && PeerLines.PEER_ID.captures(line, peer.hex()))
                .findFirst();
        var hasLasted = from.holdsInAllSamples(isLost) && from.wasSampledAfter(started.plus(TIME_TO_CONNECT));
        return failure.isPresent() || hasLasted ? Optional.of(new BrokenLink(from, to, failure)) : Optional.empty();
    }

    boolean isReverseOf(BrokenLink other) {
        return from.id().equals(other.to.id()) && to.id().equals(other.from.id());
    }

    Clue toEvidence() {
        return failure.map(Clue::logged)
                .orElseGet(() -> from.sampleEvidence(
                        Metric.ACTIVE_PEERS.word() + " of " + from.host() + " is 0 for " + to.host() + "."));
    }
}
