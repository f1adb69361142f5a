package dev.quorate.http;

import dev.quorate.core.network.FormData;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import org.eclipse.jetty.http.HttpCookie;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Request;

/// One request. The sender can forge everything in it but `peer`.
public final class HttpCall {
    private final Request request;

    HttpCall(Request request) {
        this.request = request;
    }

    String method() {
        return request.getMethod();
    }

    /// Decoded, and without the query.
    public String path() {
        return Optional.ofNullable(request.getHttpURI().getDecodedPath()).orElse("");
    }

    /// What the `*` of the route stands for.
    public String lastPathSegment() {
        return path().substring(path().lastIndexOf('/') + 1);
    }

    /// The name in the Host header, without the port.
    public String host() {
        return Request.getServerName(request);
    }

    /// The other end of the connection. No header changes it.
    public InetAddress peer() {
        return ((InetSocketAddress) request.getConnectionMetaData().getRemoteSocketAddress()).getAddress();
    }

    /// Empty also if the header was sent twice, because nobody can tell which of the two a proxy has checked.
    public Optional<String> header(String name) {
        var values = request.getHeaders().getValuesList(name);
        return values.size() == 1 ? Optional.of(values.getFirst()) : Optional.empty();
    }

    public List<String> cookies(String name) {
        return Request.getCookies(request).stream()
                .filter(cookie -> cookie.getName().equals(name))
                .map(HttpCookie::getValue)
                .toList();
    }

    public Optional<String> query(String name) {
        return Optional.ofNullable(request.getHttpURI().getQuery()).flatMap(query -> FormData.findField(query, name));
    }

    /// Reads the body, which nothing has read before: check the sender first. Empty if it is longer than `maxBytes`.
    public Optional<byte[]> readBody(int maxBytes) throws IOException {
        if (request.getLength() > maxBytes) {
            return Optional.empty();
        }
        var read = Content.Source.asInputStream(request).readNBytes(maxBytes + 1);
        return read.length > maxBytes ? Optional.empty() : Optional.of(read);
    }
}
