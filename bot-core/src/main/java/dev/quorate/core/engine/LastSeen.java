package dev.quorate.core.engine;

import dev.quorate.core.cluster.DataHash;
import dev.quorate.core.cluster.EndpointView;
import dev.quorate.core.cluster.Member;
import dev.quorate.core.cluster.Shared;
import dev.quorate.core.cluster.Snapshot;
import dev.quorate.core.cluster.StoredChange;
import dev.quorate.core.cluster.StoredMembers;
import dev.quorate.core.cluster.Url;
import dev.quorate.core.cluster.Vitals;
import dev.quorate.core.plan.Probe;
import dev.quorate.core.port.EtcdCall;
import dev.quorate.core.port.EtcdPort;
import dev.quorate.core.port.Outcome;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/// Remembers the member list that an endpoint reported last, for completion while typing. No decision uses it.
final class LastSeen implements EtcdPort {
    private final EtcdPort etcd;
    private volatile List<Member> members = List.of();

    LastSeen(EtcdPort etcd) {
        this.etcd = etcd;
    }

    /// Empty until the first look.
    List<Member> members() {
        return members;
    }

    @Override
    public EndpointView look(Url endpoint, Duration deadline) {
        return noted(etcd.look(endpoint, deadline));
    }

    private EndpointView noted(EndpointView view) {
        if (view instanceof EndpointView.Answered answered
                && answered.reading() instanceof EndpointView.Current(_, var named, _)) {
            members = named;
        }
        return view;
    }

    @Override
    public EndpointView glance(Url endpoint, Duration deadline) {
        return noted(etcd.glance(endpoint, deadline));
    }

    @Override
    public DataHash hash(Url endpoint, long revision, Duration deadline) {
        return etcd.hash(endpoint, revision, deadline);
    }

    @Override
    public Shared has(StoredChange change, Url endpoint, Duration deadline) {
        return etcd.has(change, endpoint, deadline);
    }

    @Override
    public StoredMembers members(Url endpoint, Duration deadline) {
        return etcd.members(endpoint, deadline);
    }

    @Override
    public Probe.Result mayAdminister(Url endpoint, Duration deadline) {
        return etcd.mayAdminister(endpoint, deadline);
    }

    @Override
    public Vitals vitals(Url endpoint, Set<Vitals.Part> parts, Duration deadline) {
        return etcd.vitals(endpoint, parts, deadline);
    }

    @Override
    public Outcome call(EtcdCall call, Url via, Duration deadline) {
        return etcd.call(call, via, deadline);
    }

    @Override
    public Outcome save(EtcdCall.Save call, Url via, Duration still, Transfer transfer) {
        return etcd.save(call, via, still, transfer);
    }

    @Override
    public boolean isIntact(Snapshot snapshot) {
        return etcd.isIntact(snapshot);
    }

    @Override
    public List<Snapshot> snapshots() {
        return etcd.snapshots();
    }
}
