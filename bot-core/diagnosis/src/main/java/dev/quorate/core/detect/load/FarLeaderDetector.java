package dev.quorate.core.detect.load;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.metrics.Histogram;
import dev.quorate.core.cluster.metrics.Metric;
import dev.quorate.core.detect.facts.ObservedMember;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Detector;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.text.Amounts;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The leader stands at a far site, while a majority stands close together. The link is too quick for
/// [SlowNetworkDetector], and yet every write crosses it. etcd never moves the leadership by itself.
public final class FarLeaderDetector implements Detector {
    private static final Code CODE = new Code("leader-far", Layer.LOAD, Severity.NOTE);

    private static final Duration MIN_DISTANCE = Duration.ofMillis(10);

    /// Another leader must reach its majority this many times as fast.
    private static final int MIN_GAIN = 4;

    @Override
    public List<Finding> in(ClusterState seen) {
        if (!(ClusterHealth.of(seen) instanceof ClusterHealth.Clear health)) {
            return List.of();
        }
        // A member that stalls answers its peers late too.
        var voters = ObservedMember.all(seen).stream()
                .filter(member -> member.isServing()
                        && !SlowDiskDetector.hasSlowDisk(member)
                        && !CpuStarvationDetector.isStarved(member))
                .toList();
        var peers = health.quorum().majority() - 1;
        var leader =
                voters.stream().filter(ObservedMember::isLeader).findFirst().orElse(null);
        var far = leader == null
                ? null
                : findQuorumDistance(leader, voters, peers).orElse(null);
        if (leader == null
                || far == null
                || far.compareTo(MIN_DISTANCE) < 0
                || !new SlowNetworkDetector().in(seen).isEmpty()) {
            return List.of();
        }
        // The round trips count since the start, so a quorum read has to show that the distance is still there.
        return voters.stream()
                .filter(member -> member.view().evidence().took().compareTo(far) >= 0)
                .filter(member -> findQuorumDistance(member, voters, peers)
                        .filter(near -> near.multipliedBy(MIN_GAIN).compareTo(far) <= 0)
                        .isPresent())
                .limit(1)
                .map(better -> CODE.on(
                                leader.host(),
                                "The leader " + leader.host() + " is far from a majority of the members.")
                        .shownBy(leader.sampleEvidence("Most round trips from " + leader.host()
                                + " to a majority take over " + Amounts.duration(far) + "."))
                        .meaning("Every write and every quorum read waits for that way, and twice if it goes through"
                                + " another member. " + better.host() + " has a majority close by.")
                        .curedBy(new Cure.Command(
                                "Unless the clients are beside " + leader.host() + ", move the leadership.",
                                BotCommand.moveLeader(better.host()))))
                .toList();
    }

    /// Returns the round trip within which this member reaches that many others.
    private static Optional<Duration> findQuorumDistance(
            ObservedMember member, List<ObservedMember> voters, int peers) {
        return voters.stream()
                .filter(other -> peers > 0 && !other.equals(member))
                .flatMap(other ->
                        Stream.concat(findRoundTrip(member, other).stream(), findRoundTrip(other, member).stream())
                                .max(Duration::compareTo)
                                .stream())
                .sorted()
                .skip(Math.max(0, peers - 1))
                .findFirst();
    }

    private static Optional<Duration> findRoundTrip(ObservedMember from, ObservedMember to) {
        return from.vitals()
                .latest()
                .map(sample -> sample.timesOf(Metric.ROUND_TRIP, to.id().orElseThrow()))
                .filter(times -> times.count() > 0)
                .map(Histogram::mostExceed);
    }
}
