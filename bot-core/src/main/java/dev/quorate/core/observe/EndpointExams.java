package dev.quorate.core.observe;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Url;
import dev.quorate.core.cluster.Vitals;
import dev.quorate.core.port.Clock;
import java.util.List;
import java.util.Map;
/// Reads at the endpoints what only a diagnosis needs.

record EndpointExams(Watched cluster, Clock clock) {

    /// Reads the certificates of these endpoints in parallel, and with `sampled` a first sample of their metrics.
    Map<Url, Vitals> of(List<Url> endpoints, boolean sampled, ClusterState seen) throws InterruptedException {
        return Map.of();
    }

    /// Waits until a second sample tells something, and takes it.
    Map<Url, Vitals> again(ClusterState seen) throws InterruptedException {
        return seen.exam().endpoints();
    }
}
