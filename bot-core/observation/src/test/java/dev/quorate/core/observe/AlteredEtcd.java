package dev.quorate.core.observe;

import dev.quorate.core.cluster.data.DataHash;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.port.EtcdPort;
import dev.quorate.core.port.ForwardingEtcd;
import java.time.Duration;
import java.util.function.LongFunction;
import java.util.function.UnaryOperator;

/// A cluster whose views a test changes, and whose hashes it may make up for each revision.
public record AlteredEtcd(EtcdPort etcd, UnaryOperator<EndpointView> change, LongFunction<DataHash> hashes)
        implements ForwardingEtcd {
    public AlteredEtcd(EtcdPort etcd, UnaryOperator<EndpointView> change) {
        this(etcd, change, _ -> new DataHash.Unable("the test has no hashes"));
    }

    @Override
    public EndpointView observe(Url endpoint, Duration deadline) {
        return change.apply(etcd.observe(endpoint, deadline));
    }

    @Override
    public DataHash readHash(Url endpoint, long revision, Duration deadline) {
        return hashes.apply(revision);
    }
}
