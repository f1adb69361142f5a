package dev.quorate.host.ssh;

import dev.quorate.core.cluster.hosts.HostView.Obstacle;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.network.Sockets;
import dev.quorate.core.port.Deadline;
import dev.quorate.core.port.SshTunnelPort;
import dev.quorate.host.script.ScriptOutcome;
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
    public enum ExitPoint {
        /// The last jump host connects to the endpoint.
        JUMP,
        /// The member's own host connects to the endpoint.
        HOST,
        /// The member's own host connects to the endpoint's port on 127.0.0.1.
        LOOPBACK;

        /// What the tunnel's end connects to.
        public Url targetFor(Url endpoint) {
            return this == LOOPBACK ? new Url(endpoint.scheme(), "127.0.0.1", endpoint.port()) : endpoint;
        }

        /// Returns the value as it is written in the configuration.
        public String configValue() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private final SshSettings settings;
    private final ExitPoint exitPoint;
    private final SshConnectionFactory factory;
    private final Runnable releaseFactory;

    /// These are not the connections for commands, which are dropped whenever a command takes too long.
    private final Map<Address, SshForwarder> forwarders = new ConcurrentHashMap<>();

    public SshTunnel(SshSettings settings, ExitPoint exitPoint, SshConnectionFactory factory) {
        this.settings = settings;
        this.exitPoint = exitPoint;
        this.factory = factory;
        this.releaseFactory = factory.retain();
    }

    @Override
    public Url remoteUrl(Url endpoint) {
        return exitPoint.targetFor(endpoint);
    }

    @Override
    public Socket open(Url endpoint, Duration deadline) throws IOException {
        var until = Deadline.after(deadline);
        var from = findLastHop(endpoint);
        try {
            return from.isPresent()
                    ? from.get().open(remoteUrl(endpoint).address(), endpoint.port(), until)
                    : Sockets.resolveAndConnect(endpoint.address().value(), endpoint.port(), until);
        } catch (ForwardingException e) {
            var failure = e.failure();
            // A host that is off looks the same as without a tunnel. An sshd that refuses says nothing about etcd.
            if (failure.obstacle() == Obstacle.TIMEOUT) {
                throw new SocketTimeoutException();
            }
            throw failure.equals(SshDialer.NO_ROUTE)
                    ? new NoRouteToHostException()
                    : new SshTunnelPort.TunnelClosed(failure.why());
        }
    }

    @Override
    public Optional<String> findFailure(Url endpoint) {
        return findJumpHost(endpoint).flatMap(SshForwarder::findFailure).map(ScriptOutcome.NotSent::why);
    }

    @Override
    public void awaitLogins(Url endpoint) {
        findLastHop(endpoint).ifPresent(SshForwarder::awaitLogins);
    }

    private Optional<SshForwarder> findLastHop(Url endpoint) {
        return exitPoint == ExitPoint.JUMP ? findJumpHost(endpoint) : Optional.of(forwarderFor(endpoint.address()));
    }

    private Optional<SshForwarder> findJumpHost(Url endpoint) {
        return factory.findJumpHost(settings.loginFor(endpoint.address()), SshConnectionFactory.Purpose.COMMANDS);
    }

    private SshForwarder forwarderFor(Address host) {
        return forwarders.computeIfAbsent(
                host, _ -> factory.newForwarder(settings.loginFor(host), failure -> blameHost(host, failure)));
    }

    private static ScriptOutcome.NotSent blameHost(Address host, ScriptOutcome.NotSent failure) {
        if (failure.equals(SshDialer.NO_ROUTE)) {
            return failure;
        }
        var why = "I cannot open an SSH tunnel through " + host + ": " + failure.why();
        return new ScriptOutcome.NotSent(failure.obstacle(), why, failure.instead());
    }

    @Override
    public void close() {
        forwarders.values().forEach(SshForwarder::close);
        releaseFactory.run();
    }
}
