package dev.quorate.core.runner;

import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.ChangeWatch;
import dev.quorate.core.port.EtcdCall;
import dev.quorate.core.port.EtcdReader;
import dev.quorate.core.port.ForwardingEtcdReader;
import dev.quorate.core.port.SnapshotReader;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/// Remembers the member list that an endpoint reported last, for completion while typing. No decision uses it.
final class MemberListCache implements SnapshotReader, ForwardingEtcdReader {
    private final SnapshotReader etcd;
    private volatile List<Member> members = List.of();

    MemberListCache(SnapshotReader etcd) {
        this.etcd = etcd;
    }

    @Override
    public EtcdReader etcd() {
        return etcd;
    }

    /// Empty until the first observation.
    List<Member> members() {
        return members;
    }

    @Override
    public EndpointView observe(Url endpoint, Duration deadline) {
        return cacheMembers(etcd.observe(endpoint, deadline));
    }

    private EndpointView cacheMembers(EndpointView view) {
        if (view instanceof EndpointView.Answered answered
                && answered.reading() instanceof EndpointView.Current(_, var named, _)) {
            members = named;
        }
        return view;
    }

    @Override
    public EndpointView poll(Url endpoint, Duration deadline) {
        return cacheMembers(etcd.poll(endpoint, deadline));
    }

    @Override
    public CallOutcome save(EtcdCall.Save call, Url via, Duration still, TransferListener transfer) {
        return etcd.save(call, via, still, transfer);
    }

    @Override
    public ChangeWatch openChangeWatch(Url endpoint) throws IOException {
        return etcd.openChangeWatch(endpoint);
    }
}
