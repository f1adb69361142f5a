package dev.quorate.host.ssh;

import dev.quorate.core.port.Clock;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/// Closes connections that nobody uses, for all clusters of a bot: each costs two threads and 0.4 MB.
final class IdleConnections {
    private static final int MAX_CONNECTIONS = 32;

    /// The default time that a plan waits for approval.
    private static final Duration MAX_IDLE_TIME = Duration.ofMinutes(15);

    private final SequencedMap<Connection, Duration> lastUsed = new LinkedHashMap<>();
    private final Clock clock;

    interface Connection {
        void disconnectIfIdle();
    }

    IdleConnections(Clock clock) {
        this.clock = clock;
    }

    synchronized void markUsed(Connection connection) {
        lastUsed.putLast(connection, clock.elapsed());
        closeExcess();
    }

    /// Closes surplus and old connections. One in use stays open and is listed again when that use ends.
    synchronized void closeExcess() {
        while (lastUsed.size() > MAX_CONNECTIONS
                || (!lastUsed.isEmpty()
                        && lastUsed.firstEntry().getValue().plus(MAX_IDLE_TIME).compareTo(clock.elapsed()) < 0)) {
            lastUsed.pollFirstEntry().getKey().disconnectIfIdle();
        }
    }
}
