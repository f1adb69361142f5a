package dev.quorate.core.port;

import dev.quorate.core.cluster.members.Url;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.Optional;

/// A tunnel to etcd's API through SSH. Its connections exist only inside this process: no local port is opened, so
/// nobody else on the bot's machine can use them. Thread-safe.
public interface SshTunnelPort extends AutoCloseable {
    /// Whether connections to this endpoint go through the tunnel. Any other endpoint is dialed directly.
    default boolean carries(Url endpoint) {
        return true;
    }

    /// Returns what the far end connects to for this endpoint. The member's certificate must be for that name.
    Url remoteUrl(Url endpoint);

    /// Waits for the logins on the way, so that they do not count against the member's time to answer. It does not
    /// wait for one that failed the last time.
    void awaitLogins(Url endpoint);

    /// Connects to the endpoint. If the member or its host is at fault, throws what a direct connection would throw.
    Socket open(Url endpoint, Duration deadline) throws IOException;

    /// Whether a connection costs so much that reads which follow each other closely should share one.
    default boolean isCostlyToOpen() {
        return false;
    }

    /// Says in one clause why the tunnel is at fault, if it is. Asked after an endpoint was silent, because a jump
    /// host that hangs looks like a member that hangs. It may take some seconds.
    Optional<String> findFailure(Url endpoint);

    @Override
    void close();

    /// The tunnel is closed. Nothing was sent, and nothing is known about the member.
    final class TunnelClosed extends IOException {
        private static final long serialVersionUID = 1;

        public TunnelClosed(String clause) {
            super(clause);
        }

        public String clause() {
            return String.valueOf(getMessage());
        }
    }
}
