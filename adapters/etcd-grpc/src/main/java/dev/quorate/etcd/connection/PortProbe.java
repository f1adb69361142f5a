package dev.quorate.etcd.connection;

import dev.quorate.core.cluster.certificates.Contact;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.network.Sockets;
import dev.quorate.core.port.NetworkDeadline;
import dev.quorate.core.port.SshTunnelPort;
import io.grpc.Deadline;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Optional;
import javax.net.ssl.SSLSocket;

/// Finds out what is at a port, below etcd's API. It sends no password, and asks for nothing but `/version`.
public record PortProbe(Url url, Optional<SshTunnelPort> tunnel, Deadline deadline) {
    /// The kernel takes a connection however busy etcd is, so waiting longer would only wait for a dead host.
    private static final long CONNECT_MILLIS = 400;

    /// A tunnel may have to log in first.
    private static final long TUNNEL_MILLIS = 1500;

    private static final int MAX_ANSWER_BYTES = 2048;

    public PortProbe {
        tunnel = tunnel.filter(way -> way.carries(url));
    }

    private interface Exchange {
        Contact run(Socket socket) throws IOException;
    }

    public Contact tryConnect() {
        return connectAndRun(CONNECT_MILLIS, _ -> new Contact.Open());
    }

    /// Tries TLS whatever the URL says, and then plain HTTP.
    public Contact tryHandshake(BotCertificateFiles own) {
        var contact = connectAndRun(CONNECT_MILLIS, socket -> tryTls(socket, own));
        var mayBePlain = contact instanceof Contact.Open && !deadline.isExpired();
        return mayBePlain && connectAndRun(CONNECT_MILLIS, this::tryPlainHttp) instanceof Contact.Plain plain
                ? plain
                : contact;
    }

    /// Connects as the URL says, with all of the time and without a session to resume. Anything but an answer fails.
    public Contact tryAsNewClient(BotCertificateFiles own) {
        Exchange exchange = url.scheme().equals("https") ? socket -> tryTls(socket, own) : PortProbe::awaitAnyAnswer;
        var contact = connectAndRun(Long.MAX_VALUE, exchange);
        return switch (contact) {
            case Contact.Refused _ -> new Contact.Failed(Contact.Failed.Cause.REFUSED);
            case Contact.Unreachable _ -> new Contact.Failed(Contact.Failed.Cause.DROPPED);
            case Contact.Open _ -> new Contact.Failed(Contact.Failed.Cause.NO_ANSWER);
            // The bot's resolver says nothing about that of a client.
            case Contact.Unresolved _ -> new Contact.Untried();
            case Contact.Untried _, Contact.Failed _, Contact.Plain _, Contact.Tls _ -> contact;
        };
    }

    /// A proxy in front of etcd may speak only gRPC, so its answer need not be etcd's version.
    private static Contact awaitAnyAnswer(Socket socket) throws IOException {
        requestVersion(socket);
        var _ = socket.getInputStream().read();
        return new Contact.Plain();
    }

    private Contact connectAndRun(long connectMillis, Exchange exchange) {
        var isOpen = false;
        try (var socket = connect(connectMillis)) {
            isOpen = true;
            socket.setSoTimeout(millisLeft());
            return exchange.run(socket);
        } catch (UnknownHostException _) {
            return new Contact.Unresolved(url.host());
        } catch (SshTunnelPort.TunnelClosed _) {
            return new Contact.Untried();
        } catch (ConnectException _) {
            return new Contact.Refused();
        } catch (IOException _) {
            return isOpen ? new Contact.Open() : new Contact.Unreachable();
        }
    }

    private Socket connect(long usualMillis) throws IOException {
        var connectMillis = NetworkDeadline.of(Duration.ofMillis(usualMillis)).toMillis();
        if (tunnel.isPresent()) {
            return tunnel.get()
                    .open(url, Duration.ofMillis(Math.min(Math.max(TUNNEL_MILLIS, connectMillis), millisLeft())));
        }
        var address = new InetSocketAddress(url.host(), url.port());
        return Sockets.connectDirectly(address, (int) Math.min(connectMillis, millisLeft()));
    }

    private String dialedHost() {
        return tunnel.map(way -> way.remoteUrl(url)).orElse(url).host();
    }

    private Contact tryTls(Socket socket, BotCertificateFiles own) throws IOException {
        var notes = new TlsHandshakeRecorder(own);
        var refusesUs = false;
        try (var secured = (SSLSocket)
                notes.newContext().getSocketFactory().createSocket(socket, dialedHost(), url.port(), true)) {
            secured.startHandshake();
            // With TLS 1.3 the verdict on our certificate comes after the handshake, in the place of an answer.
            requestVersion(secured);
            secured.setSoTimeout(millisLeft());
            var _ = secured.getInputStream().read();
        } catch (SocketTimeoutException | GeneralSecurityException _) {
            // What was shown until now still counts.
        } catch (ConnectException | SshTunnelPort.TunnelClosed late) {
            // A tunnel may learn only at the first read that it has not connected.
            throw late;
        } catch (IOException e) {
            // etcd reads its certificate and key at each handshake, and sends this alert if it cannot use them.
            if (notes.serverChain().isEmpty() && String.valueOf(e.getMessage()).contains("internal_error")) {
                return new Contact.Failed(Contact.Failed.Cause.NO_CERTIFICATE);
            }
            refusesUs = notes.wasClientCertAsked();
        }
        var shown = notes.serverChain();
        return shown.isPresent()
                ? new Contact.Tls(dialedHost(), shown.get(), notes.authorities(), refusesUs)
                : new Contact.Open();
    }

    private Contact tryPlainHttp(Socket socket) throws IOException {
        requestVersion(socket);
        var answer = new String(socket.getInputStream().readNBytes(MAX_ANSWER_BYTES), StandardCharsets.ISO_8859_1);
        return answer.contains("\"etcdserver\"") ? new Contact.Plain() : new Contact.Open();
    }

    private static void requestVersion(Socket socket) throws IOException {
        socket.getOutputStream().write("GET /version HTTP/1.0\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
    }

    private int millisLeft() {
        return Math.clamp(GrpcDeadlines.remaining(deadline).toMillis(), 1, Integer.MAX_VALUE);
    }
}
