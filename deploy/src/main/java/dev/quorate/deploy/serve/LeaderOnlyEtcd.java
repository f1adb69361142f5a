package dev.quorate.deploy.serve;

import dev.quorate.core.cluster.DataHash;
import dev.quorate.core.cluster.EndpointView;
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
import java.util.function.BooleanSupplier;

/// Refuses changes to etcd once this bot has lost leadership. The database cannot keep a stalled bot away from etcd,
/// so the bot checks its own clock right before each change.
record LeaderOnlyEtcd(EtcdPort etcd, BooleanSupplier mayAct) implements EtcdPort {
    static final Outcome LEADS_NO_MORE =
            new Outcome.Refused("this bot does not lead any more, so it did nothing; the one that leads looks");

    @Override
    public EndpointView look(Url endpoint, Duration deadline) {
        return etcd.look(endpoint, deadline);
    }

    @Override
    public EndpointView glance(Url endpoint, Duration deadline) {
        return etcd.glance(endpoint, deadline);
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
        return mayAct.getAsBoolean() ? etcd.call(call, via, deadline) : LEADS_NO_MORE;
    }

    @Override
    public Outcome save(EtcdCall.Save call, Url via, Duration still, Transfer transfer) {
        return mayAct.getAsBoolean()
                ? etcd.save(call, via, still, bytes -> mayAct.getAsBoolean() && transfer.goesOn(bytes))
                : LEADS_NO_MORE;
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
