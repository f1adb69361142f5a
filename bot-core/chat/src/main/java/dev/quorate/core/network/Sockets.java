package dev.quorate.core.network;

import com.google.common.net.InetAddresses;
import dev.quorate.core.port.Deadline;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;
import javax.net.SocketFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/// Opens connections, and hands sockets of our own to libraries.
public final class Sockets {
    private Sockets() {}

    /// A lookup in DNS cannot be interrupted and would occupy the carrier of a virtual thread, so it has a real one.
    public static <T> T awaitLookup(Callable<T> lookup, Deadline until) throws IOException {
        var task = new FutureTask<>(lookup);
        Thread.ofPlatform().daemon().name("resolve").start(task);
        return until.await(task);
    }

    /// The deadline and an interrupt also end the wait for the name's address.
    public static Socket resolveAndConnect(String host, int port, Deadline until) throws IOException {
        var address = InetAddresses.isInetAddress(host)
                ? new InetSocketAddress(host, port)
                : awaitLookup(() -> new InetSocketAddress(host, port), until);
        return connectDirectly(address, until.remainingMillis());
    }

    /// Connects without a proxy, whatever the runtime is configured with. Java closes a socket that fails to
    /// connect.
    public static Socket connectDirectly(InetSocketAddress address, int timeoutMillis) throws IOException {
        var socket = new Socket(Proxy.NO_PROXY);
        socket.setTcpNoDelay(true);
        socket.connect(address, timeoutMillis);
        return socket;
    }

    /// Makes the handshake on an open connection. The server's certificate must be for `host`.
    public static Socket startTls(SSLContext context, Socket plain, String host, int port) throws IOException {
        var socket = (SSLSocket) context.getSocketFactory().createSocket(plain, host, port, true);
        var parameters = socket.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        socket.setSSLParameters(parameters);
        socket.startHandshake();
        return socket;
    }

    /// Returns a factory for OkHttp or sshj. Both ask for a socket without an address, and connect it themselves.
    public static SocketFactory factoryOf(Supplier<Socket> sockets) {
        return new SocketFactory() {
            @Override
            public Socket createSocket() {
                return sockets.get();
            }

            @Override
            public Socket createSocket(String host, int port) {
                throw new UnsupportedOperationException();
            }

            @Override
            public Socket createSocket(String host, int port, InetAddress local, int localPort) {
                throw new UnsupportedOperationException();
            }

            @Override
            public Socket createSocket(InetAddress host, int port) {
                throw new UnsupportedOperationException();
            }

            @Override
            public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort) {
                throw new UnsupportedOperationException();
            }
        };
    }
}
