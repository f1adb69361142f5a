package dev.quorate.core.observe;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.observe.access.ClusterReader;
import dev.quorate.core.plan.Detail;
import dev.quorate.core.port.Clock;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

/// Forwards to [Observer] with [Purpose.Answer].
public record Checkups(UnaryOperator<ClusterState> addPast, Clock clock) {
    public ClusterState at(ClusterReader cluster, Set<Detail> details) throws InterruptedException {
        return new Observer(clock).observe(cluster, new Purpose.Answer(List.of(), addPast), details);
    }
}
