package dev.quorate.core.detect;

import com.google.common.collect.Comparators;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.logs.LogLine;
import dev.quorate.core.cluster.logs.LogPattern;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.metrics.Metric;
import dev.quorate.core.cluster.metrics.Metrics;
import dev.quorate.core.detect.facts.ObservedMember;
import dev.quorate.core.detect.facts.PeerLines;
import dev.quorate.core.finding.Clue;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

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
        return findSuspected(seen).filter(BrokenLink::isConfirmed).toList();
    }

    /// Returns those of which the latest metrics or the log tell.
    static Stream<BrokenLink> findSuspected(ClusterState seen) {
        var serving = ObservedMember.all(seen).stream()
                .filter(member -> member.isServing() && member.startedAt().isPresent())
                .toList();
        return serving.stream()
                .flatMap(from -> serving.stream()
                        .filter(to -> !to.id().equals(from.id()))
                        .map(to -> new BrokenLink(from, to, findFailure(from, to))))
                .filter(link -> link.failure.isPresent() || link.isLostNow());
    }

    private static Optional<LogLine> findFailure(ObservedMember from, ObservedMember to) {
        var since = findLastStart(from, to).plus(PROBE_INTERVAL);
        var peer = to.id().orElseThrow().hex();
        return from.searchLog(PROBE_FAILURE_LINE, LOG_WINDOW).reversed().stream()
                .filter(line -> line.at().isAfter(since) && PeerLines.PEER_ID.captures(line, peer))
                .findFirst();
    }

    private static Instant findLastStart(ObservedMember one, ObservedMember other) {
        return Comparators.max(one.startedAt().orElseThrow(), other.startedAt().orElseThrow());
    }

    /// One sample may have caught a moment, and a line outlasts its fault, so it takes two signs. Behind a new
    /// firewall rule, the metrics may still count the connections that were open.
    private boolean isConfirmed() {
        if (!isLostNow()) {
            return isPortBlocked();
        }
        return failure.isPresent()
                || (from.holdsInAllSamples(this::isLost)
                        && from.wasSampledAfter(findLastStart(from, to).plus(TIME_TO_CONNECT)));
    }

    private boolean isLostNow() {
        return from.vitals().latest().filter(this::isLost).isPresent();
    }

    private boolean isLost(Metrics sample) {
        return sample.lacksPeer(to.id().orElseThrow(), from.memberList());
    }

    private boolean isPortBlocked() {
        return from.seen().facts(from.host()).stream()
                .flatMap(facts -> facts.symptoms().blockedPorts().stream())
                .anyMatch(blocked -> listPeerUrls().contains(blocked.port()));
    }

    /// Returns the URLs that `from` calls.
    List<Url> listPeerUrls() {
        return from.memberList().stream()
                .filter(member -> to.id().equals(Optional.of(member.id())))
                .flatMap(member -> member.peerUrls().stream())
                .toList();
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
