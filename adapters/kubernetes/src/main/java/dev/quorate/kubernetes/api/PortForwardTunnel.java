package dev.quorate.kubernetes.api;

import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.pods.StatefulSetName;
import dev.quorate.core.port.Deadline;
import dev.quorate.core.port.SshTunnelPort;
import dev.quorate.kubernetes.api.KubernetesException.Kind;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/// etcd's API of one cluster, through a port-forward for each connection. It reaches a pod that is not ready too.
///
/// A pod that is missing or does not listen refuses the connection, as a host would. Any other failure is one of
/// Kubernetes, and says nothing about the member.
public final class PortForwardTunnel implements SshTunnelPort {
    private static final Duration LOGIN_DEADLINE = Duration.ofSeconds(15);
    private static final Duration PROBE_DEADLINE = Duration.ofSeconds(2);

    /// Each connection pays this. A refusal that comes later is thrown by the first read.
    private static final Duration REFUSAL_WAIT = Duration.ofMillis(50);

    /// For this long a failure explains a silence, even if the next port-forward works.
    private static final Duration FAILURE_MEMORY = Duration.ofSeconds(3);

    private final KubernetesClient client;
    private final String namespace;
    private final Function<Url, String> podOf;
    private final Function<Url, Optional<String>> obstacle;
    private final Set<PortForwardSocket> sockets = ConcurrentHashMap.newKeySet();
    private final Map<Url, RecentFailure> recentFailures = new ConcurrentHashMap<>();
    private volatile boolean hasLoginFailed;

    private record RecentFailure(String clause, Deadline forgotten) {}

    /// `podOf` names the pod behind an endpoint. `obstacle` may say in a clause why a port-forward cannot reach its
    /// etcd; a refused connection then does not count against the member.
    public PortForwardTunnel(
            KubernetesClient client,
            String namespace,
            Function<Url, String> podOf,
            Function<Url, Optional<String>> obstacle) {
        this.client = client;
        this.namespace = namespace;
        this.podOf = podOf;
        this.obstacle = obstacle;
    }

    @Override
    public Url remoteUrl(Url endpoint) {
        return endpoint;
    }

    @Override
    public void awaitLogins(Url endpoint) {
        try {
            if (!hasLoginFailed) {
                var _ = client.fetchIdentity(Deadline.after(LOGIN_DEADLINE));
            }
        } catch (KubernetesException _) {
            hasLoginFailed = true;
        }
    }

    @Override
    public Socket open(Url endpoint, Duration deadline) throws IOException {
        var until = Deadline.after(deadline);
        var pod = podOf.apply(endpoint);
        if (!StatefulSetName.isValid(pod)) {
            throw new TunnelClosed(endpoint.host() + " does not name a pod");
        }
        var path = "/api/v1/namespaces/" + namespace + "/pods/" + pod + "/portforward?ports=" + endpoint.port();
        var broke = "the port-forward to the pod " + pod + " broke";
        var channels = connect(endpoint, path, until);
        // Not `TunnelClosed`: etcd may have got a call that changes something.
        var stream = new PortForwardStream(
                channels, () -> refuse(endpoint), () -> new SocketException(remember(endpoint, broke)));
        var socket = new PortForwardSocket(stream, sockets::remove);
        sockets.add(socket);
        try {
            channels.startReceiving(stream);
            stream.awaitRefusal(Deadline.afterExactly(REFUSAL_WAIT));
            return socket;
        } catch (IOException e) {
            socket.close();
            throw e instanceof ConnectException || e instanceof TunnelClosed ? e : new TunnelClosed(broke);
        }
    }

    private ChannelSocket connect(Url endpoint, String path, Deadline until) throws IOException {
        try {
            var channels = client.openWebSocket(path, PortForwardStream.PROTOCOL, until);
            hasLoginFailed = false;
            return channels;
        } catch (KubernetesException e) {
            throw isPodAbsent(e) ? refuse(endpoint) : new TunnelClosed(remember(endpoint, e.why()));
        }
    }

    /// Each port-forward takes a TLS handshake and a request to the API server, and work of kubelet.
    @Override
    public boolean isCostlyToOpen() {
        return true;
    }

    private static boolean isPodAbsent(KubernetesException failure) {
        return failure.kind() == Kind.NOT_FOUND
                || (failure.kind() == Kind.BAD_REQUEST && failure.why().contains("does not have a host assigned"));
    }

    private IOException refuse(Url endpoint) {
        return obstacle.apply(endpoint)
                .<IOException>map(TunnelClosed::new)
                .orElseGet(() -> new ConnectException("Connection refused"));
    }

    private String remember(Url endpoint, String clause) {
        recentFailures.put(endpoint, new RecentFailure(clause, Deadline.afterExactly(FAILURE_MEMORY)));
        return clause;
    }

    /// A port-forward opens without etcd's help, so it opens for an etcd that hangs too.
    @Override
    public Optional<String> findFailure(Url endpoint) {
        try {
            open(endpoint, PROBE_DEADLINE).close();
        } catch (TunnelClosed e) {
            return Optional.of(e.clause());
        } catch (IOException _) {
            // The pod has refused, so the way to it works.
        }
        return Optional.ofNullable(recentFailures.get(endpoint))
                .filter(failure -> !failure.forgotten().isOver())
                .map(RecentFailure::clause);
    }

    /// Ends the connections that are open. The client stays open, and the tunnel can be used again.
    @Override
    public void close() {
        sockets.forEach(PortForwardSocket::abort);
    }
}
