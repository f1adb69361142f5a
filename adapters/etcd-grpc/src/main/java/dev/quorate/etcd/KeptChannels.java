package dev.quorate.etcd;

import dev.quorate.core.cluster.Url;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// At most one idle connection for each endpoint.
final class KeptChannels {
    private final Map<Url, KeptChannel> idle = new HashMap<>();
    private boolean closed;

    synchronized Optional<KeptChannel> take(Url endpoint) {
        return Optional.ofNullable(idle.remove(endpoint));
    }

    synchronized void keep(Url endpoint, KeptChannel channel) {
        if (closed || channel.channel().isShutdown() || idle.putIfAbsent(endpoint, channel) != null) {
            channel.close();
        }
    }

    synchronized void close() {
        closed = true;
        idle.values().forEach(KeptChannel::close);
        idle.clear();
    }
}
