package dev.quorate.core.observe;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.EndpointView;
import dev.quorate.core.cluster.Examination;
import dev.quorate.core.cluster.HostFocus;
import dev.quorate.core.cluster.HostView;
import dev.quorate.core.plan.Detail;
import dev.quorate.core.plan.Step;
import dev.quorate.core.port.Clock;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/// Adds to a look the extra details that the checks of one step need.
public record DetailedLook(Watched cluster, Clock clock) {
    public ClusterState at(Step step, Optional<HostFocus> focus, ClusterState seen) throws InterruptedException {
        var wanted = EnumSet.noneOf(Detail.class);
        wanted.addAll(step.before().details());
        wanted.addAll(step.after().details());
        return wanted.isEmpty() ? seen : with(wanted, focus, seen);
    }

    public ClusterState atData(HostFocus focus, ClusterState seen) {
        return new StoredData(cluster, clock).on(focus.address(), seen);
    }

    private ClusterState examined(ClusterState seen, boolean all) throws InterruptedException {
        var hosts = seen.hosts().stream().map(HostView::address).toList();
        var endpoints = seen.endpoints().stream().map(EndpointView::endpoint).toList();
        return new PeerPorts(new Trials(cluster.etcd(), cluster.hosts()))
                .in(seen)
                .with(new Examination(
                        new HostExams(cluster, clock).of(hosts, seen),
                        new EndpointExams(cluster, clock).of(endpoints, all, seen)));
    }

    ClusterState with(Set<Detail> wanted, Optional<HostFocus> focus, ClusterState seen) throws InterruptedException {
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
        if (wanted.contains(Detail.CAUSES) || wanted.contains(Detail.VITALS)) {
            closer = examined(closer, wanted.contains(Detail.VITALS));
        }
        return wanted.contains(Detail.HASHES) ? new Hashes(cluster, clock).in(closer) : closer;
    }
}
