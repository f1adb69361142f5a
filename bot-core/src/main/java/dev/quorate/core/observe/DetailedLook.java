package dev.quorate.core.observe;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.plan.Detail;
import dev.quorate.core.port.Clock;
import java.util.Set;

/// Forwards to [Observer] with [Purpose.MoreDetails].
public record DetailedLook(ClusterReader cluster, Clock clock) {
    public ClusterState with(Set<Detail> wanted, ClusterState seen) throws InterruptedException {
        return new Observer(clock).observe(cluster, new Purpose.MoreDetails(seen), wanted);
    }
}
