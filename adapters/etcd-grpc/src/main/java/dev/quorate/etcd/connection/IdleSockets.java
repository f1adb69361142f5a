package dev.quorate.etcd.connection;

import dev.quorate.core.cluster.members.Url;
import java.io.IOException;
import java.net.Socket;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/// At most one connection for each endpoint, which waits a few seconds for the next read over HTTP. Thread-safe.
public final class IdleSockets {
    private final Map<Url, Idle> idle = new ConcurrentHashMap<>();

    /// `secured` is `plain` itself without TLS. Closing `plain` never blocks.
    record Connection(Socket plain, Socket secured) {
        void close() {
            try {
                plain.close();
            } catch (IOException _) {
                // Nobody waits for this connection any more.
            }
        }
    }

    /// `stay` tells one wait of a connection from its next.
    private record Idle(Connection connection, Object stay) {}

    Optional<Connection> take(Url endpoint) {
        return Optional.ofNullable(idle.remove(endpoint)).map(Idle::connection);
    }

    void release(Url endpoint, Connection connection) {
        var waiting = new Idle(connection, new Object());
        Optional.ofNullable(idle.put(endpoint, waiting)).map(Idle::connection).ifPresent(Connection::close);
        CompletableFuture.delayedExecutor(GrpcDialer.REUSE_TIME.toMillis(), TimeUnit.MILLISECONDS)
                .execute(() -> {
                    if (idle.remove(endpoint, waiting)) {
                        connection.close();
                    }
                });
    }
}
