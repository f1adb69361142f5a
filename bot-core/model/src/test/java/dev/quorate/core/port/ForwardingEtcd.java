package dev.quorate.core.port;

import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.members.Url;
import java.io.IOException;
import java.time.Duration;

/// Passes everything on to a simulated etcd, for a test that disturbs a few methods. There a glance is a look and a
/// snapshot is a call, so whoever overrides `look` or `call` gets those too.
public interface ForwardingEtcd extends EtcdPort, ForwardingEtcdReader {
    @Override
    EtcdPort etcd();

    @Override
    default EndpointView poll(Url endpoint, Duration deadline) {
        return observe(endpoint, deadline);
    }

    @Override
    default CallOutcome save(EtcdCall.Save call, Url via, Duration still, TransferListener transfer) {
        return call(call, via, still);
    }

    @Override
    default CallOutcome call(EtcdCall call, Url via, Duration deadline) {
        return etcd().call(call, via, deadline);
    }

    @Override
    default KeyValueWriter openKeyWriter(Url via, Duration deadline) throws IOException {
        return etcd().openKeyWriter(via, deadline);
    }

    @Override
    default ChangeWatch openChangeWatch(Url endpoint) throws IOException {
        return etcd().openChangeWatch(endpoint);
    }
}
