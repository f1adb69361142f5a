package dev.quorate.core.port;

import dev.quorate.core.cluster.members.Url;
import java.io.IOException;
import java.time.Duration;

/// One cluster's whole etcd API, which only `gate.ClusterPorts` may call. Everybody else takes an [EtcdReader].
public interface EtcdPort extends SnapshotReader {
    /// Makes the call once. An error that does not prove that nothing happened is Unknown.
    CallOutcome call(EtcdCall call, Url via, Duration deadline);

    /// Connects for the transactions that restore keys, each with this deadline. A port without them refuses.
    default KeyValueWriter openKeyWriter(Url via, Duration deadline) throws IOException {
        throw new IOException("I cannot write keys to " + via.brief());
    }
}
