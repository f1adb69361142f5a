package dev.quorate.kubernetes.api;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ProtocolException;
import java.net.Socket;
import java.util.List;
import javax.net.ssl.SNIServerName;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;

/// Starts TLS on an open connection, and asks for `name` in the handshake whatever host was dialed. Gateways such as
/// Teleport route by that name. `serverNames` is empty if the name is an IP address.
final class NamedTlsSockets extends SSLSocketFactory {
    private final SSLSocketFactory usual;
    private final String name;
    private final List<SNIServerName> serverNames;

    NamedTlsSockets(SSLSocketFactory usual, String name, List<SNIServerName> serverNames) {
        this.usual = usual;
        this.name = name;
        this.serverNames = serverNames;
    }

    @Override
    public Socket createSocket(Socket open, String host, int port, boolean autoClose) throws IOException {
        open.setTcpNoDelay(true);
        var socket = (SSLSocket) usual.createSocket(open, name, port, autoClose);
        var parameters = socket.getSSLParameters();
        parameters.setServerNames(serverNames);
        socket.setSSLParameters(parameters);
        return socket;
    }

    @Override
    public String[] getDefaultCipherSuites() {
        return usual.getDefaultCipherSuites();
    }

    @Override
    public String[] getSupportedCipherSuites() {
        return usual.getSupportedCipherSuites();
    }

    @Override
    public Socket createSocket(String host, int port) throws IOException {
        throw unused();
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress local, int localPort) throws IOException {
        throw unused();
    }

    @Override
    public Socket createSocket(InetAddress host, int port) throws IOException {
        throw unused();
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort) throws IOException {
        throw unused();
    }

    private static ProtocolException unused() {
        return new ProtocolException("OkHttp connects its sockets itself");
    }
}
