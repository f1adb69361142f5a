package dev.quorate.http;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

/// A whole answer to a request.
public final class HttpReply {

    private final int status;
    private final Map<String, String> headers;
    private final byte[] body;

    private HttpReply(int status, Map<String, String> headers, byte[] body) {
        this.status = status;
        this.headers = Map.copyOf(headers);
        this.body = body;
    }

    public static HttpReply of(int status, String contentType, byte[] body) {
        return new HttpReply(status, Map.of("Content-Type", contentType), body);
    }

    public static HttpReply of(int status, String mediaType, String text) {
        return of(status, mediaType + "; charset=utf-8", text.getBytes(StandardCharsets.UTF_8));
    }

    /// One line of plain text.
    public static HttpReply text(int status, String line) {
        return of(status, "text/plain", line + "\n");
    }

    public static HttpReply seeOther(String path) {
        return text(303, "See " + path).withHeader("Location", path);
    }

    /// Sets a header, also one of those that the listener sets on every answer.
    public HttpReply withHeader(String header, String value) {
        var more = new HashMap<>(headers);
        more.put(header, value);
        return new HttpReply(status, more, body);
    }

    int status() {
        return status;
    }

    Map<String, String> headers() {
        return headers;
    }

    byte[] body() {
        return body;
    }
}
