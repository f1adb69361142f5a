package dev.quorate.etcd.connection;

import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.network.Sockets;
import dev.quorate.core.network.VirtualSocket;
import dev.quorate.core.port.Deadline;
import dev.quorate.core.port.SshTunnelPort;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/// OkHttp's socket to one member, directly or through the tunnel. It does the TLS itself, so that HTTP accepts
/// the same certificates and ciphers as gRPC. OkHttp would apply rules of its own, and check the name of the URL,
/// where a tunnel needs that of its far end.
final class MemberSocket extends VirtualSocket {
    private final Url endpoint;
    private final Optional<SshTunnelPort> tunnel;
    private final Optional<SSLContext> tls;
    private volatile @Nullable Socket plain;
    private volatile @Nullable Socket secured;

    MemberSocket(Url endpoint, Optional<SshTunnelPort> tunnel, Optional<SSLContext> tls) {
        this.endpoint = endpoint;
        this.tunnel = tunnel;
        this.tls = tls;
    }

    @Override
    public void connect(SocketAddress placeholder, int millis) throws IOException {
        var time = Duration.ofMillis(millis);
        var opened = tunnel.isPresent()
                ? tunnel.get().open(endpoint, time)
                : Sockets.resolveAndConnect(endpoint.host(), endpoint.port(), Deadline.afterExactly(time));
        plain = opened;
        if (isClosed()) {
            opened.close();
            throw new SocketException("Socket closed");
        }
        var far = tunnel.map(way -> way.remoteUrl(endpoint)).orElse(endpoint);
        secured = tls.isPresent() ? Sockets.startTls(tls.get(), opened, far.host(), far.port()) : opened;
    }

    @Override
    protected int receive(byte[] into, int from, int length) throws IOException {
        var socket = Objects.requireNonNull(secured);
        socket.setSoTimeout(getSoTimeout());
        return socket.getInputStream().read(into, from, length);
    }

    @Override
    protected void send(byte[] bytes, int from, int length) throws IOException {
        Objects.requireNonNull(secured).getOutputStream().write(bytes, from, length);
    }

    /// Closes the connection below TLS, because saying goodbye in TLS can block.
    @Override
    public void close() throws IOException {
        super.close();
        var opened = plain;
        if (opened != null) {
            opened.close();
        }
    }
}
