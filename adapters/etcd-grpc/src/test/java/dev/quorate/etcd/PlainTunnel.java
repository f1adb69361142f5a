package dev.quorate.etcd;

import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.port.SshTunnelPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/// A tunnel to the ports of this machine, which it calls `farHost`. It keeps the sockets that it has opened.
class PlainTunnel implements SshTunnelPort {
    final List<Socket> sockets = new CopyOnWriteArrayList<>();
    private final boolean isCostly;
    private final String farHost;

    PlainTunnel(boolean isCostly, String farHost) {
        this.isCostly = isCostly;
        this.farHost = farHost;
    }

    @Override
    public boolean isCostlyToOpen() {
        return isCostly;
    }

    @Override
    public Url remoteUrl(Url endpoint) {
        return new Url(endpoint.scheme(), farHost, endpoint.port());
    }

    @Override
    public void awaitLogins(Url endpoint) {}

    @Override
    public Socket open(Url endpoint, Duration deadline) throws IOException {
        var socket = new Socket(InetAddress.getLoopbackAddress(), endpoint.port());
        sockets.add(socket);
        return socket;
    }

    @Override
    public Optional<String> findFailure(Url endpoint) {
        return Optional.empty();
    }

    @Override
    public void close() {}
}
