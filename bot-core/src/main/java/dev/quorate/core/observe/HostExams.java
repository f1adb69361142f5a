package dev.quorate.core.observe;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.HostExam;
import dev.quorate.core.port.Clock;
import java.util.List;
import java.util.Map;
/// Reads on the hosts what only a diagnosis needs.

record HostExams(Watched cluster, Clock clock) {

    /// Examines these hosts in parallel. One that does not answer in time gets no entry.
    Map<Address, HostExam> of(List<Address> hosts, ClusterState seen) throws InterruptedException {
        return Map.of();
    }
}
