package dev.quorate.host;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.HostView.Obstacle;
import dev.quorate.core.cluster.Url;
import dev.quorate.core.port.SshTunnelPort;
import java.io.IOException;
import java.net.NoRouteToHostException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// etcd's API of one cluster, through SSH.
public final class SshTunnel implements SshTunnelPort {
    /// Where the tunnel ends, and what is dialed from there.
    public enum End {
        /// The last jump host connects to the endpoint.
        JUMP,
        /// The member's own host connects to the endpoint.
        HOST,
        /// The member's own host connects to the endpoint's port on 127.0.0.1.
        LOOPBACK;

        /// What the tunnel's end connects to.
        public Url dialing(Url endpoint) {
            return this == LOOPBACK ? new Url(endpoint.scheme(), "127.0.0.1", endpoint.port()) : endpoint;
        }

        /// Returns the value as it is written in the configuration.
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private final SshSettings settings;
    private final End end;
    private final SharedSsh shared;
    private final Runnable leave;

    /// These are not the connections for commands, which are dropped whenever a command takes too long.
    private final Map<Address, Forwarder> hosts = new ConcurrentHashMap<>();

    public SshTunnel(SshSettings settings, End end, SharedSsh shared) {
        this.settings = settings;
        this.end = end;
        this.shared = shared;
        this.leave = shared.join();
    }

    @Override
    public Url remoteUrl(Url endpoint) {
        return end.dialing(endpoint);
    }

    @Override
    public Socket open(Url endpoint, Duration deadline) throws IOException {
        var until = Deadline.in(deadline);
        var from = last(endpoint);
        try {
            return from.isPresent()
                    ? from.get().open(remoteUrl(endpoint).address(), endpoint.port(), until)
                    : Dialer.directly(endpoint.address(), endpoint.port(), until);
        } catch (NoWay e) {
            var failure = e.answer();
            // A host that is off looks the same as without a tunnel. An sshd that refuses says nothing about etcd.
            if (failure.obstacle() == Obstacle.TIMEOUT) {
                throw new SocketTimeoutException();
            }
            throw failure.equals(Dialer.NO_ROUTE)
                    ? new NoRouteToHostException()
                    : new SshTunnelPort.Closed(failure.why());
        }
    }

    @Override
    public Optional<String> findFailure(Url endpoint) {
        return jump(endpoint).flatMap(Forwarder::trouble).map(Answer.NotSent::why);
    }

    @Override
    public void awaitLogins(Url endpoint) {
        last(endpoint).ifPresent(Forwarder::awaitLogins);
    }

    private Optional<Forwarder> last(Url endpoint) {
        return end == End.JUMP ? jump(endpoint) : Optional.of(host(endpoint.address()));
    }

    private Optional<Forwarder> jump(Url endpoint) {
        return shared.jumpBefore(settings.login(endpoint.address()), SharedSsh.Lane.COMMANDS);
    }

    private Forwarder host(Address host) {
        return hosts.computeIfAbsent(
                host, _ -> shared.forwarder(settings.login(host), failure -> blamed(host, failure)));
    }

    private static Answer.NotSent blamed(Address host, Answer.NotSent failure) {
        return failure.equals(Dialer.NO_ROUTE)
                ? failure
                : new Answer.NotSent(
                        failure.obstacle(),
                        "I cannot tunnel through " + host + ": " + failure.why(),
                        failure.instead());
    }

    @Override
    public void close() {
        hosts.values().forEach(Forwarder::close);
        leave.run();
    }
}
