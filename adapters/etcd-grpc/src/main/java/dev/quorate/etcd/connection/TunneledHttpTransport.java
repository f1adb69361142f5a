package dev.quorate.etcd.connection;

import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.port.SshTunnelPort;
import dev.quorate.etcd.connection.IdleSockets.Connection;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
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
import java.util.zip.GZIPInputStream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/// HTTP over a tunnel's socket, which the JDK's client cannot use. It speaks HTTP/1.0: one request for each
/// connection, and an answer without chunks that ends with the connection. With `idle`, `send` speaks HTTP/1.1
/// instead, takes a compressed answer, and leaves its connection there.
final class TunneledHttpTransport implements EtcdHttpTransport {
    private static final int MAX_HEADER_BYTES = 16 << 10;
    private static final Pattern STATUS_LINE = Pattern.compile("HTTP/1\\.[01] ([0-9]{3})\\b");

    private final SshTunnelPort tunnel;
    private final Url endpoint;
    private final Optional<SSLContext> tls;
    private final Optional<IdleSockets> idle;
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();

    TunneledHttpTransport(SshTunnelPort tunnel, Url endpoint, Optional<SSLContext> tls, Optional<IdleSockets> idle) {
        this.tunnel = tunnel;
        this.endpoint = endpoint;
        this.tls = tls;
        this.idle = idle;
    }

    @Override
    public EtcdHttpResponse send(HttpRequest request, String body, int longest) throws IOException {
        var until = findEnd(request);
        var old = idle.flatMap(pool -> pool.take(endpoint));
        if (old.isPresent()) {
            sockets.add(old.get().plain());
            try {
                return sendOn(old.get(), request, body, longest, until);
            } catch (HttpTimeoutException e) {
                throw e;
            } catch (IOException _) {
                // etcd may have restarted since the last request.
            }
        }
        return sendOn(connect(Duration.ofNanos(until - System.nanoTime())), request, body, longest, until);
    }

    private EtcdHttpResponse sendOn(Connection connection, HttpRequest request, String body, int longest, long until)
            throws IOException {
        var answer = exchange(connection.secured(), formatRequest(request, body, idle.isPresent()), until);
        var isChunked = answer.headers().allValues("Transfer-Encoding").contains("chunked");
        var announced = request.method().equals("HEAD")
                ? Optional.<String>empty()
                : answer.headers().firstValue("Content-Length");
        var bytes = isChunked ? readChunks(answer.body(), longest) : readPlain(answer.body(), announced, longest);
        if (idle.isPresent() && (isChunked || announced.isPresent())) {
            sockets.remove(connection.plain());
            idle.get().release(endpoint, connection);
        } else {
            answer.body().close();
        }
        var isCompressed = answer.headers().allValues("Content-Encoding").contains("gzip");
        var text = new String(isCompressed ? decompress(bytes, longest) : bytes, StandardCharsets.UTF_8);
        return new EtcdHttpResponse(answer.statusCode(), answer.headers(), text);
    }

    private static byte[] decompress(byte[] bytes, int longest) throws IOException {
        try (var plain = new GZIPInputStream(new ByteArrayInputStream(bytes))) {
            return readPlain(plain, Optional.empty(), longest);
        }
    }

    private static byte[] readPlain(InputStream body, Optional<String> announced, int longest) throws IOException {
        if (announced.isPresent()) {
            return readExactly(body, announced.get(), 10, longest);
        }
        var bytes = body.readNBytes(longest + 1);
        if (bytes.length > longest) {
            throw tooLongOrCutOff();
        }
        return bytes;
    }

    private static byte[] readChunks(InputStream body, int longest) throws IOException {
        var all = new ByteArrayOutputStream();
        while (true) {
            var chunk = readExactly(body, readUntil("\r\n", body).strip(), 16, longest - all.size());
            if (!readUntil("\r\n", body).isBlank()) {
                throw new IOException("the answer is not HTTP");
            }
            if (chunk.length == 0) {
                return all.toByteArray();
            }
            all.writeBytes(chunk);
        }
    }

    private static byte[] readExactly(InputStream body, String length, int radix, int longest) throws IOException {
        try {
            var count = Integer.parseInt(length, radix);
            var bytes = body.readNBytes(Math.clamp(count, 0, longest));
            if (bytes.length != count) {
                throw tooLongOrCutOff();
            }
            return bytes;
        } catch (NumberFormatException _) {
            throw tooLongOrCutOff();
        }
    }

    private static IOException tooLongOrCutOff() {
        return new IOException("the answer is too long, or cut off");
    }

    @Override
    public StreamedResponse stream(HttpRequest request) throws IOException {
        var until = findEnd(request);
        return exchange(connect(request.timeout().orElseThrow()).secured(), formatRequest(request, "", false), until);
    }

    private static long findEnd(HttpRequest request) {
        return System.nanoTime() + request.timeout().orElseThrow().toNanos();
    }

    private static StreamedResponse exchange(Socket socket, String request, long until) throws IOException {
        socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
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
        return parseResponse(readUntil("\r\n\r\n", stream), stream);
    }

    private Connection connect(Duration within) throws IOException {
        if (!within.isPositive()) {
            throw new HttpConnectTimeoutException("no connection in time");
        }
        try {
            var socket = tunnel.open(endpoint, within);
            sockets.add(socket);
            socket.setSoTimeout(Math.clamp(within.toMillis(), 1, Integer.MAX_VALUE));
            return new Connection(socket, tls.isPresent() ? startTls(socket, tls.get()) : socket);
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

    private String formatRequest(HttpRequest request, String body, boolean keepsAlive) {
        var uri = request.uri();
        var text = new StringBuilder(request.method() + " " + uri.getRawPath()
                + (uri.getRawQuery() == null ? "" : "?" + uri.getRawQuery())
                + (keepsAlive ? " HTTP/1.1\r\n" : " HTTP/1.0\r\n"));
        var far = URI.create(tunnel.remoteUrl(endpoint).toString());
        text.append("Host: " + far.getRawAuthority() + "\r\n");
        if (keepsAlive) {
            // Metrics shrink to a tenth, and each byte is decrypted twice.
            text.append("Accept-Encoding: gzip\r\n");
        }
        request.headers().map().forEach((name, values) -> text.append(name + ": " + values.getFirst() + "\r\n"));
        return text + "Content-Length: " + body.getBytes(StandardCharsets.UTF_8).length + "\r\n\r\n" + body;
    }

    private static String readUntil(String end, InputStream stream) throws IOException {
        var head = new StringBuilder();
        while (head.indexOf(end, Math.max(0, head.length() - end.length())) < 0) {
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
