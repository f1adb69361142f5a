package dev.quorate.core.detect.load;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.logs.LogLine;
import dev.quorate.core.cluster.logs.LogPattern;
import dev.quorate.core.cluster.metrics.Histogram;
import dev.quorate.core.cluster.metrics.Metric;
import dev.quorate.core.detect.facts.ObservedMember;
import dev.quorate.core.detect.facts.PeerLines;
import dev.quorate.core.finding.Clue;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Detector;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.text.Amounts;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The way between two members that both answer is slow, or loses messages.
public final class SlowNetworkDetector implements Detector {
    static final Code SLOW = new Code("network-slow", Layer.LOAD, Severity.WARNING);

    private static final LogPattern BUFFER_FULL_LINE = LogPattern.from(
            "etcd v3.4.23 etcdserver/api/rafthttp/peer.go",
            "since (?:streamMsg's |pipeline's )?sending buffer is full");
    private static final LogPattern STREAM_LOST_LINE = LogPattern.of("lost (?:the )?TCP streaming connection");

    private static final LogPattern RECONNECT_LINE =
            LogPattern.of("established (?:a )?TCP streaming connection", "became active");

    /// One break, as at a restart, ends four streams.
    private static final int MIN_STREAM_BREAKS = 10;

    private static final int ROUND_TRIPS_PER_TIMEOUT = 10;
    private static final Duration LOG_WINDOW = Duration.ofMinutes(1);

    /// What was queued during an outage is sent within this time after it.
    private static final Duration QUEUE_DRAIN_TIME = Duration.ofSeconds(2);

    @Override
    public List<Finding> in(ClusterState seen) {
        // A member that stalls answers its peers late too.
        var members = ObservedMember.all(seen).stream()
                .filter(member -> member.isAnswering()
                        && !SlowDiskDetector.hasSlowDisk(member)
                        && !CpuStarvationDetector.isStarved(member))
                .toList();
        var links = new ArrayList<SlowLink>();
        for (var at = 0; at < members.size(); at++) {
            var one = members.get(at);
            for (var other : members.subList(at + 1, members.size())) {
                findStreamBreaks(one, other)
                        .or(() -> findStreamBreaks(other, one))
                        .map(evidence -> new SlowLink(one, other, evidence, false))
                        .or(() -> findSlowRoundTrips(one, other)
                                .or(() -> findSlowRoundTrips(other, one))
                                .map(evidence ->
                                        new SlowLink(one, other, evidence, hasQuickReads(one) && hasQuickReads(other))))
                        .ifPresent(links::add);
            }
        }
        return links.isEmpty() ? List.of() : List.of(toFinding(links, members));
    }

    private record SlowLink(ObservedMember one, ObservedMember other, Clue evidence, boolean isQuickNow) {
        List<ObservedMember> ends() {
            return List.of(one, other);
        }
    }

    private static Finding toFinding(List<SlowLink> links, List<ObservedMember> members) {
        var first = links.getFirst();
        var common = members.stream()
                .filter(member -> links.size() > 1
                        && links.stream().allMatch(link -> link.ends().contains(member)))
                .findFirst();
        var pairs = links.stream()
                .map(link ->
                        "between " + link.one().host() + " and " + link.other().host());
        var summary = "The network is slow or loses packets " + Amounts.list(pairs.toList()) + ".";
        var isQuickNow = links.stream().allMatch(SlowLink::isQuickNow);
        return common.map(member -> SLOW.on(member.host(), summary).curedBy(ElectionHistory.adviseLeaderMove(member)))
                .orElseGet(() -> SLOW.inCluster(summary))
                .as(isQuickNow ? Severity.NOTE : Severity.WARNING)
                .shownBy(links.stream().map(SlowLink::evidence).limit(3).toList())
                .meaning((isQuickNow
                                ? "Quorum reads are quick now, so this may be over."
                                : "Writes and quorum reads that cross it wait.")
                        + new ElectionHistory(first.one().seen()).describeElections())
                .curedBy(new Cure.ByHand(
                        "Measure it from " + first.one().host()
                                + ". If ping is quick and loses nothing, suspect a firewall that cuts connections, or a"
                                + " lack of CPU. If this latency is expected, raise "
                                + first.one()
                                        .settings()
                                        .locate("election-timeout")
                                        .withoutLines()
                                        .describe()
                                + " on every member to ten round trips or more.",
                        "ping -c 20 " + first.other().host()));
    }

    /// etcd reports a moving average, which one probe that hung in an outage keeps high for minutes. A read through
    /// the quorum takes a round trip to the leader now.
    private static boolean hasQuickReads(ObservedMember member) {
        var took = member.view().evidence().took();
        return member.isServing() && took.multipliedBy(ROUND_TRIPS_PER_TIMEOUT).compareTo(electionTimeout(member)) < 0;
    }

    /// etcd measures a round trip only every 30 s, so few windows have one.
    private static Optional<Clue> findSlowRoundTrips(ObservedMember from, ObservedMember to) {
        var peer = to.id().orElseThrow();
        var limit = electionTimeout(from).dividedBy(ROUND_TRIPS_PER_TIMEOUT);
        var all = from.vitals().latest().map(sample -> sample.timesOf(Metric.ROUND_TRIP, peer));
        var recent = from.vitals()
                .gained()
                .map(gain -> gain.timesOf(Metric.ROUND_TRIP, peer))
                .filter(times -> times.count() > 0);
        var slow = all.map(times -> times.slowerThan(limit)).orElse(0L);
        // Under a limit that is this tight, only what goes on or is the rule counts.
        var counts = recent.map(times -> times.slowerThan(limit) > 0)
                .orElseGet(() -> 2 * slow >= all.map(Histogram::count).orElse(0L));
        return slow >= 3 && counts
                ? Optional.of(from.sampleEvidence(Amounts.groupThousands(slow) + " of "
                        + Amounts.groupThousands(all.orElseThrow().count()) + " round trips from " + from.host()
                        + " to "
                        + to.host() + " took over " + Amounts.duration(limit) + "."))
                : Optional.empty();
    }

    /// Lines from before the peer's start tell of its restart, and nothing of the network. Messages that were lost
    /// before the members connected again tell of an outage that is over.
    private static Optional<Clue> findStreamBreaks(ObservedMember from, ObservedMember to) {
        var peer = to.id().orElseThrow();
        var settled = Stream.of(from, to)
                .map(member -> member.startedAt().map(at -> at.plusSeconds(15)).orElse(Instant.MAX))
                .max(Instant::compareTo)
                .orElseThrow();
        Predicate<LogLine> counts = line -> line.at().isAfter(settled) && PeerLines.PEER_ID.captures(line, peer.hex());
        var reconnected = from.searchLog(RECONNECT_LINE).stream()
                .filter(counts)
                .map(line -> line.at().plus(QUEUE_DRAIN_TIME))
                .max(Instant::compareTo)
                .orElse(settled);
        var dropped = from.searchLog(BUFFER_FULL_LINE, LOG_WINDOW).stream()
                .filter(line -> line.at().isAfter(reconnected))
                .toList();
        return Stream.of(dropped, from.searchLog(STREAM_LOST_LINE))
                .map(lines -> lines.stream().filter(counts).toList())
                .filter(lines -> lines.size() >= MIN_STREAM_BREAKS
                        && lines.getLast().at().plus(LOG_WINDOW).isAfter(from.hostTime()))
                .findFirst()
                .map(lines -> Clue.logged(lines.getLast()))
                .or(() -> findSendFailures(from, to, settled));
    }

    private static Optional<Clue> findSendFailures(ObservedMember from, ObservedMember to, Instant settled) {
        var peer = to.id().orElseThrow();
        return from.vitals()
                .gained()
                .flatMap(gain -> gain.of(Metric.SEND_FAILURES, peer))
                .filter(failed -> failed >= MIN_STREAM_BREAKS && from.isServing() && to.isServing())
                .filter(_ -> from.wasSampledAfter(settled)
                        && from.holdsInAllSamples(
                                sample -> sample.of(Metric.ACTIVE_PEERS, peer).orElse(1L) > 0))
                .map(failed -> from.sampleEvidence(failed + " messages from " + from.host() + " to " + to.host()
                        + " were lost in the last " + from.describeSampleSpan() + "."));
    }

    private static Duration electionTimeout(ObservedMember member) {
        return Duration.ofMillis(member.unit()
                .flatMap(unit -> unit.setting("ETCD_ELECTION_TIMEOUT"))
                .filter(value -> value.matches("\\d{4,5}"))
                .map(Long::parseLong)
                .orElse(1000L));
    }
}
