package dev.quorate.etcd.connection;

import dev.quorate.core.network.HttpClients;
import dev.quorate.core.port.Deadline;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.Response;

/// HTTP to one member, for one observation or call with one deadline. A request that is late throws an
/// `InterruptedIOException`. A read is sent again if a reused connection turns out to be broken, and a change
/// never.
public final class EtcdHttpConnection implements AutoCloseable {
    private static final int MAX_BODY_BYTES = 1 << 20;
    /// With `--metrics=extensive` a member's metrics come near a megabyte.
    private static final int MAX_METRICS_BYTES = 4 << 20;

    private static final String JSON = "application/json";

    private final OkHttpClient client;
    private final Request root;
    private final Deadline deadline;
    private final Runnable onClose;

    /// `root` is a request for `/` with the headers that all requests have.
    EtcdHttpConnection(OkHttpClient client, Request root, Deadline deadline, Runnable onClose) {
        this.client = client;
        this.root = root;
        this.deadline = deadline;
        this.onClose = onClose;
    }

    public EtcdHttpResponse get(String path) throws IOException {
        return read(stream(path), MAX_BODY_BYTES);
    }

    /// Times out `reservedTime` ahead of the deadline, to leave time for another request.
    public EtcdHttpResponse get(String path, Duration reservedTime) throws IOException {
        return read(send(client.newBuilder(), newRequest(path), deadline.plus(reservedTime.negated())), MAX_BODY_BYTES);
    }

    public EtcdHttpResponse getLarge(String path) throws IOException {
        return read(stream(path), MAX_METRICS_BYTES);
    }

    public EtcdHttpResponse head(String path) throws IOException {
        return read(send(client.newBuilder(), newRequest(path).head(), deadline), MAX_BODY_BYTES);
    }

    /// Sends a POST that changes nothing, as the reads of etcd's gateway are.
    public EtcdHttpResponse query(String path, String json) throws IOException {
        var request = newRequest(path).post(HttpClients.toBody(JSON, json));
        return read(send(client.newBuilder(), request, deadline), MAX_BODY_BYTES);
    }

    /// Sends the request at most once. An empty `json` is a body too, as [HttpClients#sendOnce] needs it.
    public EtcdHttpResponse change(String method, String path, String json) throws IOException {
        var request = newRequest(path).method(method, HttpClients.toBody(JSON, json));
        return read(send(HttpClients.sendOnce(client.newBuilder()), request, deadline), MAX_BODY_BYTES);
    }

    /// Returns a response whose body is still arriving. The caller must close it, and the deadline covers the
    /// body.
    public Response stream(String path) throws IOException {
        return send(client.newBuilder(), newRequest(path), deadline);
    }

    private Request.Builder newRequest(String path) {
        return root.newBuilder().url(root.url().uri().resolve(path).toString());
    }

    private static Response send(OkHttpClient.Builder client, Request.Builder request, Deadline until)
            throws IOException {
        if (until.isOver()) {
            throw new SocketTimeoutException("no time is left");
        }
        var timeLeft = Duration.ofMillis(until.remainingMillis());
        return client.connectTimeout(timeLeft)
                .callTimeout(timeLeft)
                .build()
                .newCall(request.build())
                .execute();
    }

    private static EtcdHttpResponse read(Response response, int maxBytes) throws IOException {
        try (response) {
            return new EtcdHttpResponse(response.code(), response.headers(), HttpClients.readText(response, maxBytes));
        }
    }

    @Override
    public void close() {
        onClose.run();
    }
}
