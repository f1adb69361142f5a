package dev.quorate.etcd.connection;

import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;

/// Carries HTTP requests to one member: directly, or through a tunnel.
public interface EtcdHttpTransport extends AutoCloseable {
    /// An answer whose body is still arriving. The caller must read and close it before the deadline.
    record StreamedResponse(int statusCode, HttpHeaders headers, InputStream body) {}

    /// Returns the whole answer, and fails if it has more than `longest` bytes. `request` has no body of its own.
    EtcdHttpResponse send(HttpRequest request, String body, int longest) throws IOException, InterruptedException;

    StreamedResponse stream(HttpRequest request) throws IOException, InterruptedException;

    /// Aborts any running request.
    @Override
    void close();
}
