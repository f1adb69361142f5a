package dev.quorate.etcd;

import dev.quorate.core.cluster.Url;
import io.grpc.ManagedChannel;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// At most one idle connection for each endpoint.
final class KeptChannels {

    private final Map<Url, ManagedChannel> idle = new HashMap<>();
    private boolean closed;

    synchronized Optional<ManagedChannel> take(Url endpoint) {
        return Optional.ofNullable(idle.remove(endpoint));
    }

    synchronized void keep(Url endpoint, ManagedChannel channel) {
        if (closed || idle.putIfAbsent(endpoint, channel) != null) {
            channel.shutdownNow();
        }
    }

    synchronized void close() {
        closed = true;
        idle.values().forEach(ManagedChannel::shutdownNow);
        idle.clear();
    }
}
