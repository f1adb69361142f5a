package dev.quorate.core.observe;

import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.observe.access.ClusterReader;
import java.util.List;

/// So many endpoints refuse connections that the others are no majority of the voters, and none serves. A silent
/// member is then rarely worth another wait: after a restart, etcd accepts connections, but answers none until it
/// has a quorum.
public final class RefusingMajority {
    private RefusingMajority() {}

    /// The endpoints may include retired hosts, so the voters are those that were last listed. Before the first
    /// list, only the pods of a StatefulSet can stand for them.
    public static boolean isAmong(List<EndpointView> views, ClusterReader cluster) {
        var voters =
                cluster.silences().lastVoterCount().orElse(cluster.inventory().isStatefulSet() ? views.size() : 0);
        return isAmong(views, voters);
    }

    public static boolean isAmong(List<EndpointView> views, int voters) {
        var others = views.stream()
                .filter(view -> !view.isSilent(EndpointView.Silence.REFUSED))
                .count();
        return 2 * others < Math.min(voters, views.size()) && views.stream().noneMatch(TimeoutPolicy::hasQuorumRead);
    }
}
