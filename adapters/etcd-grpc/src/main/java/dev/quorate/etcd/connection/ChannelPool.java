package dev.quorate.etcd.connection;

import dev.quorate.core.cluster.members.Url;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// At most one idle connection for each endpoint.
public final class ChannelPool {
    private final Map<Url, PooledChannel> idle = new HashMap<>();
    private boolean closed;

    public synchronized Optional<PooledChannel> take(Url endpoint) {
        return Optional.ofNullable(idle.remove(endpoint));
    }

    public synchronized void release(Url endpoint, PooledChannel channel) {
        if (closed || channel.channel().isShutdown() || idle.putIfAbsent(endpoint, channel) != null) {
            channel.close();
        }
    }

    public synchronized void close() {
        closed = true;
        idle.values().forEach(PooledChannel::close);
        idle.clear();
    }
}
