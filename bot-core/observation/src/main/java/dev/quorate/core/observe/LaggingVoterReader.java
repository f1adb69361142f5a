package dev.quorate.core.observe;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.MemberData;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.port.EtcdReader;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;

/// Tells a voter that lags from one that lacks data. The endpoints are asked in parallel, so a lower revision may only
/// be an earlier answer. Such a voter is asked again, after those that are ahead of it.
record LaggingVoterReader(EtcdReader etcd) {
    private static final Duration DEADLINE = Duration.ofSeconds(2);

    /// A member reports its log index before its linearizable read, so only its second answer is sure to have caught
    /// up.
    private static final int MAX_READS = 2;

    ClusterState rereadLagging(ClusterState first) {
        var seen = first;
        for (var voter : healthyVoters(first)) {
            var url = voter.endpoint();
            for (var reads = 0; reads < MAX_READS && mayBeLagging(url, seen); reads++) {
                var again = seen.withEndpoints(seen.endpoints().stream()
                        .map(view -> view.endpoint().equals(url) ? etcd.observe(url, DEADLINE) : view)
                        .toList());
                seen = healthyVoters(again).size() == healthyVoters(seen).size() ? again : seen;
            }
        }
        return seen;
    }

    private static boolean mayBeLagging(Url endpoint, ClusterState seen) {
        var all = healthyVoters(seen);
        return all.stream()
                .filter(one -> one.endpoint().equals(endpoint))
                .anyMatch(one -> all.stream().anyMatch(other -> one.later() < other.revision() && !one.lacks(other)));
    }

    /// The healthy ones, the highest revision first.
    private static List<MemberData> healthyVoters(ClusterState seen) {
        return ClusterHealth.of(seen) instanceof ClusterHealth.Clear health
                ? MemberData.of(seen, health).stream()
                        .sorted(Comparator.comparingLong(MemberData::revision).reversed())
                        .toList()
                : List.of();
    }
}
