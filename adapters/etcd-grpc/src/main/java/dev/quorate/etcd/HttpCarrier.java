package dev.quorate.etcd;

import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;

/// Carries HTTP requests to one member: directly, or through a tunnel.
interface HttpCarrier extends AutoCloseable {
    /// An answer whose body is still arriving. The caller must read and close it before the deadline.
    record Streamed(int statusCode, HttpHeaders headers, InputStream body) {}

    /// Returns the whole answer, and fails if it has more than `longest` bytes. `request` has no body of its own.
    HttpAnswer send(HttpRequest request, String body, int longest) throws IOException, InterruptedException;

    Streamed stream(HttpRequest request) throws IOException, InterruptedException;

    /// Aborts any running request.
    @Override
    void close();
}
