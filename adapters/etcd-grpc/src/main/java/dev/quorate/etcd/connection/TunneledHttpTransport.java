package dev.quorate.etcd.connection;

import dev.quorate.core.cluster.Url;
import dev.quorate.core.port.SshTunnelPort;
import java.io.BufferedInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/// HTTP over a tunnel's socket, which the JDK's client cannot use. It speaks HTTP/1.0: one request for each
/// connection, and an answer without chunks that ends with the connection.
final class TunneledHttpTransport implements EtcdHttpTransport {
    private static final int MAX_HEADER_BYTES = 16 << 10;
    private static final Pattern STATUS_LINE = Pattern.compile("HTTP/1\\.[01] ([0-9]{3})\\b");

    private final SshTunnelPort tunnel;
    private final Url endpoint;
    private final Optional<SSLContext> tls;
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();

    TunneledHttpTransport(SshTunnelPort tunnel, Url endpoint, Optional<SSLContext> tls) {
        this.tunnel = tunnel;
        this.endpoint = endpoint;
        this.tls = tls;
    }

    @Override
    public EtcdHttpResponse send(HttpRequest request, String body, int longest) throws IOException {
        var answer = exchange(request, body);
        try (var stream = answer.body()) {
            var bytes = stream.readNBytes(longest + 1);
            var announced = answer.headers()
                    .firstValue("Content-Length")
                    .filter(_ -> !request.method().equals("HEAD"));
            if (bytes.length > longest
                    || !announced.map(Integer.toString(bytes.length)::equals).orElse(true)) {
                throw new IOException("the answer is too long, or cut off");
            }
            return new EtcdHttpResponse(
                    answer.statusCode(), answer.headers(), new String(bytes, StandardCharsets.UTF_8));
        }
    }

    @Override
    public StreamedResponse stream(HttpRequest request) throws IOException {
        return exchange(request, "");
    }

    private StreamedResponse exchange(HttpRequest request, String body) throws IOException {
        var within = request.timeout().orElseThrow();
        var until = System.nanoTime() + within.toNanos();
        var socket = connect(within);
        socket.getOutputStream().write(formatRequest(request, body).getBytes(StandardCharsets.UTF_8));
        var stream = new BufferedInputStream(new FilterInputStream(socket.getInputStream()) {
            @Override
            public int read(byte[] into, int from, int length) throws IOException {
                var millis = TimeUnit.NANOSECONDS.toMillis(until - System.nanoTime());
                try {
                    if (millis <= 0) {
                        throw new SocketTimeoutException();
                    }
                    socket.setSoTimeout(Math.clamp(millis, 1, Integer.MAX_VALUE));
                    return in.read(into, from, length);
                } catch (SocketTimeoutException _) {
                    throw new HttpTimeoutException("no answer in time");
                }
            }
        });
        return parseResponse(readHead(stream), stream);
    }

    private Socket connect(Duration within) throws IOException {
        try {
            var socket = tunnel.open(endpoint, within);
            sockets.add(socket);
            socket.setSoTimeout(Math.clamp(within.toMillis(), 1, Integer.MAX_VALUE));
            return tls.isPresent() ? startTls(socket, tls.get()) : socket;
        } catch (SocketTimeoutException _) {
            throw new HttpConnectTimeoutException("no connection in time");
        }
    }

    private Socket startTls(Socket socket, SSLContext context) throws IOException {
        var far = tunnel.remoteUrl(endpoint);
        var secured = (SSLSocket) context.getSocketFactory().createSocket(socket, far.host(), far.port(), true);
        var parameters = secured.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        secured.setSSLParameters(parameters);
        secured.startHandshake();
        return secured;
    }

    private String formatRequest(HttpRequest request, String body) {
        var uri = request.uri();
        var text = new StringBuilder(request.method() + " " + uri.getRawPath()
                + (uri.getRawQuery() == null ? "" : "?" + uri.getRawQuery()) + " HTTP/1.0\r\n");
        var far = URI.create(tunnel.remoteUrl(endpoint).toString());
        text.append("Host: " + far.getRawAuthority() + "\r\n");
        request.headers().map().forEach((name, values) -> text.append(name + ": " + values.getFirst() + "\r\n"));
        return text + "Content-Length: " + body.getBytes(StandardCharsets.UTF_8).length + "\r\n\r\n" + body;
    }

    private static String readHead(InputStream stream) throws IOException {
        var head = new StringBuilder();
        while (head.indexOf("\r\n\r\n", Math.max(0, head.length() - 4)) < 0) {
            var next = stream.read();
            if (next < 0 || head.length() == MAX_HEADER_BYTES) {
                throw new IOException("the answer is not HTTP");
            }
            head.append((char) next);
        }
        return head.toString();
    }

    private static StreamedResponse parseResponse(String head, InputStream body) throws IOException {
        var status = STATUS_LINE.matcher(head);
        if (!status.lookingAt()) {
            throw new IOException("the answer is not HTTP");
        }
        var headers = new TreeMap<String, List<String>>(String.CASE_INSENSITIVE_ORDER);
        head.lines()
                .skip(1)
                .map(line -> line.split(":", 2))
                .filter(parts -> parts.length == 2 && !parts[0].trim().isEmpty())
                .forEach(parts -> headers.putIfAbsent(parts[0].trim(), List.of(parts[1])));
        return new StreamedResponse(Integer.parseInt(status.group(1)), HttpHeaders.of(headers, (_, _) -> true), body);
    }

    @Override
    public void close() {
        for (var socket : sockets) {
            try {
                socket.close();
            } catch (IOException _) {
                // Nobody waits for this connection any more.
            }
        }
    }
}
