package dev.quorate.kubernetes.api;

import dev.quorate.core.network.WebProxy;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.Serial;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketAddress;
import java.nio.charset.StandardCharsets;

/// A socket that connects through a SOCKS5 proxy, which also resolves the name. Java's own SOCKS, which OkHttp
/// uses, takes its login only from a setting of the whole process, and offers the name of the local user if that
/// has none.
final class SocksSocket extends Socket {
    private static final int VERSION = 5;
    private static final int LOGIN_VERSION = 1;
    private static final int NO_LOGIN = 0;
    private static final int PASSWORD = 2;
    private static final int CONNECT = 1;
    private static final int IPV4 = 1;
    private static final int NAME = 3;
    private static final int IPV6 = 4;
    private static final int MAX_TEXT_BYTES = 255;

    private final WebProxy proxy;

    /// The proxy has not connected us. The message continues "the proxy".
    static final class Refused extends IOException {
        @Serial
        private static final long serialVersionUID = 1;

        Refused(String clause) {
            super(clause);
        }
    }

    SocksSocket(WebProxy proxy) {
        super(Proxy.NO_PROXY);
        this.proxy = proxy;
    }

    @Override
    public void connect(SocketAddress target, int millis) throws IOException {
        super.connect(new InetSocketAddress(proxy.host(), proxy.port()), millis);
        setSoTimeout(millis);
        var in = new DataInputStream(getInputStream());
        logIn(in);
        openTunnel(in, (InetSocketAddress) target);
        setSoTimeout(0);
    }

    private void logIn(DataInputStream in) throws IOException {
        var login = proxy.login();
        getOutputStream()
                .write(
                        login.isPresent()
                                ? new byte[] {VERSION, 2, NO_LOGIN, PASSWORD}
                                : new byte[] {VERSION, 1, NO_LOGIN});
        if (in.read() != VERSION) {
            throw new Refused("does not speak SOCKS5");
        }
        var method = in.readUnsignedByte();
        if (method == NO_LOGIN) {
            return;
        }
        if (method != PASSWORD || login.isEmpty()) {
            throw new Refused("asks for a login that I do not have");
        }
        var request = new ByteArrayOutputStream();
        request.write(LOGIN_VERSION);
        writeText(request, login.get().user());
        writeText(request, login.get().password());
        request.writeTo(getOutputStream());
        in.skipNBytes(1);
        if (in.readUnsignedByte() != 0) {
            throw new Refused("refuses the user and password");
        }
    }

    private void openTunnel(DataInputStream in, InetSocketAddress target) throws IOException {
        var request = new ByteArrayOutputStream();
        request.writeBytes(new byte[] {VERSION, CONNECT, 0});
        var host = target.getHostString();
        if (host.contains(":") || host.matches("[0-9.]+")) {
            var address = InetAddress.getByName(host).getAddress();
            request.write(address.length == 4 ? IPV4 : IPV6);
            request.writeBytes(address);
        } else {
            request.write(NAME);
            writeText(request, host);
        }
        request.write(target.getPort() >> 8);
        request.write(target.getPort());
        request.writeTo(getOutputStream());

        var reply = in.readNBytes(4);
        if (reply.length < 4 || reply[1] != 0) {
            throw new Refused("does not connect me to it");
        }
        var addressBytes = switch (reply[3]) {
            case IPV4 -> 4;
            case IPV6 -> 16;
            default -> in.readUnsignedByte();
        };
        in.skipNBytes(addressBytes + 2L);
    }

    private static void writeText(ByteArrayOutputStream request, String text) throws Refused {
        var bytes = text.getBytes(StandardCharsets.UTF_8);
        if (bytes.length > MAX_TEXT_BYTES) {
            throw new Refused("takes no name or password of more than " + MAX_TEXT_BYTES + " bytes");
        }
        request.write(bytes.length);
        request.writeBytes(bytes);
    }
}
