package dev.quorate.kubernetes.api;

import dev.quorate.core.cluster.Url;
import dev.quorate.core.port.SshTunnelPort;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;

/// etcd's API of one cluster, through port-forwards.
public final class PortForwardTunnel implements SshTunnelPort {
    public PortForwardTunnel(
            KubernetesClient client,
            String namespace,
            Function<Url, String> podOf,
            Function<Url, Optional<String>> obstacle) {}

    @Override
    public Url remoteUrl(Url endpoint) {
        return endpoint;
    }

    @Override
    public void awaitLogins(Url endpoint) {}

    @Override
    public Socket open(Url endpoint, Duration deadline) throws IOException {
        throw new UnsupportedOperationException();
    }

    @Override
    public Optional<String> findFailure(Url endpoint) {
        return Optional.empty();
    }

    @Override
    public void close() {}
}
