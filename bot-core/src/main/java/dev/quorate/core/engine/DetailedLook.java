package dev.quorate.core.engine;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.HostFocus;
import dev.quorate.core.plan.Detail;
import dev.quorate.core.plan.Step;
import dev.quorate.core.port.Clock;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/// Adds to a look the extra details that the checks of one step need.
record DetailedLook(Engine.Watched cluster, Clock clock) {
    ClusterState at(Step step, Optional<HostFocus> focus, ClusterState seen) throws InterruptedException {
        var wanted = EnumSet.noneOf(Detail.class);
        wanted.addAll(step.before().details());
        wanted.addAll(step.after().details());
        return wanted.isEmpty() ? seen : with(wanted, focus, seen);
    }

    ClusterState atData(HostFocus focus, ClusterState seen) {
        return new StoredData(cluster, clock).on(focus.address(), seen);
    }

    private ClusterState with(Set<Detail> wanted, Optional<HostFocus> focus, ClusterState seen)
            throws InterruptedException {
        var closer = seen;
        if (wanted.contains(Detail.STORED_DATA) && focus.isPresent()) {
            closer = atData(focus.get(), closer);
        }
        if (wanted.contains(Detail.ALL_STORED_DATA)) {
            closer = new StoredData(cluster, clock).in(closer);
        }
        if (wanted.contains(Detail.WRITES)) {
            closer = new Writes(cluster.etcd()).in(closer);
        }
        return wanted.contains(Detail.HASHES) ? new Hashes(cluster, clock).in(closer) : closer;
    }
}
