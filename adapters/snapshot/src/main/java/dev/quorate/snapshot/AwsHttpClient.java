package dev.quorate.snapshot;

import dev.quorate.core.network.Network;
import dev.quorate.core.port.Cancellation;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.NetworkDeadline;
import dev.quorate.core.text.Amounts;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// Carries the requests of one session, one at a time, and repeats them after a pause. It checks for cancellation
/// several times a second, and follows no redirect.
final class AwsHttpClient implements AutoCloseable {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(30);

    /// Some servers say nothing while they join the parts of an upload.
    private static final Duration JOIN_PARTS_TIMEOUT = Duration.ofMinutes(5);

    /// A server that trickles is never silent.
    private static final Duration CALL_TIMEOUT = Duration.ofMinutes(10);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
    private static final long FIRST_PAUSE_MILLIS = 500;
    private static final long MAX_PAUSE_MILLIS = 20_000;
    private static final int TRIES_WHEN_BUSY = 8;
    private static final int TRIES_WITHOUT_ANSWER = 3;
    private static final Set<String> RESTRICTED_HEADERS = Set.of("host", "content-length");

    /// `secrets` are taken out of whatever the server says.
    @SuppressWarnings("ArrayRecordComponent") // never compared, and too large to copy
    record Request(String method, URI url, Map<String, String> headers, byte[] body, List<String> secrets) {
        Duration idleTimeout() {
            return method.equals("POST") && String.valueOf(url.getRawQuery()).startsWith("uploadId=")
                    ? JOIN_PARTS_TIMEOUT
                    : IDLE_TIMEOUT;
        }

        String server() {
            return url.getScheme() + "://" + url.getRawAuthority();
        }

        @Override
        public String toString() {
            return method + " " + server();
        }
    }

    private final Network network;
    private final Clock clock;
    private final Cancellation cancellation;
    private final boolean bypassesProxy;
    private final HttpClient http;
    private volatile Duration lastByteAt = Duration.ZERO;

    AwsHttpClient(Network network, Clock clock, Cancellation cancellation) {
        this(network, clock, cancellation, false);
    }

    private AwsHttpClient(Network network, Clock clock, Cancellation cancellation, boolean bypassesProxy) {
        this.network = network;
        this.clock = clock;
        this.cancellation = cancellation;
        this.bypassesProxy = bypassesProxy;
        http = network.newClient()
                .proxy(bypassesProxy ? HttpClient.Builder.NO_PROXY : network.proxySelector())
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(NetworkDeadline.of(CONNECT_TIMEOUT))
                .build();
    }

    /// For a metadata service. A proxy would see the key, or fetch that of its own machine.
    AwsHttpClient withoutProxy() {
        return new AwsHttpClient(network, clock, cancellation, true);
    }

    static boolean isValidHeader(String value) {
        return value.chars().allMatch(letter -> letter >= ' ' && letter <= '~');
    }

    AwsResponse send(S3Bucket.IoSupplier<Request> requestFactory) throws IOException {
        return send(requestFactory, new byte[0]);
    }

    /// Makes the request anew for each try, so that its key and signature are fresh. An answer of the size of
    /// `spareBuffer` is written into it, because Java grows its heap for large arrays before it collects them.
    AwsResponse send(S3Bucket.IoSupplier<Request> requestFactory, byte[] spareBuffer) throws IOException {
        try {
            var unanswered = 0;
            for (var tries = 1; ; tries++) {
                cancellation.throwIfCanceled();
                var request = requestFactory.read();
                var askedSeconds = 0L;
                try {
                    var answer = sendOnce(request, spareBuffer);
                    if (!answer.isTransient() || tries >= TRIES_WHEN_BUSY) {
                        return answer;
                    }
                    var asked = answer.header("Retry-After").orElse("");
                    askedSeconds = asked.matches("\\d{1,6}") ? Long.parseLong(asked) : 0;
                } catch (ExecutionException e) {
                    var cause = Objects.requireNonNullElse(e.getCause(), e);
                    if (++unanswered == TRIES_WITHOUT_ANSWER || cause instanceof HttpTimeoutException) {
                        var why = Objects.requireNonNullElse(cause.getMessage(), "no connection");
                        throw new IOException(request.server() + " does not answer (" + why + ")", e);
                    }
                }
                backOff(tries, askedSeconds);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new Cancellation.Preempted("I am shutting down");
        }
    }

    private void backOff(int tries, long askedSeconds) throws IOException, InterruptedException {
        var most = Math.min(MAX_PAUSE_MILLIS, FIRST_PAUSE_MILLIS << (tries - 1));
        var millis =
                Math.clamp(askedSeconds * 1000, ThreadLocalRandom.current().nextLong(most / 2, most), MAX_PAUSE_MILLIS);
        for (var left = millis; left > 0; left -= POLL_INTERVAL.toMillis()) {
            cancellation.throwIfCanceled();
            clock.pause(Duration.ofMillis(Math.min(left, POLL_INTERVAL.toMillis())));
        }
    }

    private AwsResponse sendOnce(Request request, byte[] spareBuffer)
            throws IOException, ExecutionException, InterruptedException {
        var built = (bypassesProxy ? HttpRequest.newBuilder(request.url()) : network.newRequest(request.url()))
                .method(request.method(), bodyPublisher(request.body()));
        for (var header : request.headers().entrySet()) {
            // Java's own complaint would quote the value.
            if (!isValidHeader(header.getValue())) {
                throw new IOException("the value for the header " + header.getKey() + " is not one line of ASCII");
            }
            if (!RESTRICTED_HEADERS.contains(header.getKey().toLowerCase(Locale.ROOT))) {
                built.header(header.getKey(), header.getValue());
            }
        }
        lastByteAt = clock.elapsed();
        var body =
                HttpResponse.BodyHandlers.limiting(head -> bodySubscriber(head, spareBuffer), S3FileStorage.PART_BYTES);
        var response = awaitResponse(request, http.sendAsync(built.build(), body));
        return new AwsResponse(request, response.statusCode(), response.headers(), response.body());
    }

    private HttpRequest.BodyPublisher bodyPublisher(byte[] body) {
        return body.length == 0
                ? HttpRequest.BodyPublishers.noBody()
                : HttpRequest.BodyPublishers.fromPublisher(
                        HttpRequest.BodyPublishers.ofInputStream(() -> new RequestBody(body)), body.length);
    }

    private HttpResponse.BodySubscriber<byte[]> bodySubscriber(HttpResponse.ResponseInfo head, byte[] spareBuffer) {
        lastByteAt = clock.elapsed();
        var announced = head.headers().firstValueAsLong("Content-Length").orElse(0);
        var body = new ResponseBody(spareBuffer, Math.clamp(announced, 0, S3FileStorage.PART_BYTES));
        return HttpResponse.BodySubscribers.mapping(
                HttpResponse.BodySubscribers.ofByteArrayConsumer(piece -> {
                    lastByteAt = clock.elapsed();
                    piece.ifPresent(body::writeBytes);
                }),
                _ -> body.bytes());
    }

    private <T> T awaitResponse(Request request, Future<T> pendingResponse)
            throws IOException, ExecutionException, InterruptedException {
        var end = clock.elapsed().plus(CALL_TIMEOUT);
        try {
            while (true) {
                try {
                    return pendingResponse.get(POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
                } catch (TimeoutException _) {
                    cancellation.throwIfCanceled();
                }
                if (clock.elapsed().minus(lastByteAt).compareTo(request.idleTimeout()) > 0) {
                    throw new HttpTimeoutException(
                            request.server() + " did not answer for " + Amounts.duration(request.idleTimeout()));
                }
                if (clock.elapsed().compareTo(end) > 0) {
                    throw new HttpTimeoutException(request.server() + " needed more than " + CALL_TIMEOUT.toMinutes()
                            + " min for one request");
                }
            }
        } finally {
            pendingResponse.cancel(true);
        }
    }

    @Override
    public void close() {
        http.shutdownNow();
    }

    /// Java reads on only when the socket has taken the last piece.
    private final class RequestBody extends ByteArrayInputStream {
        RequestBody(byte[] body) {
            super(body);
        }

        @Override
        public synchronized int read(byte[] into, int offset, int length) {
            lastByteAt = clock.elapsed();
            return super.read(into, offset, length);
        }
    }

    /// Saves a copy of megabytes when the length was announced.
    private static final class ResponseBody extends ByteArrayOutputStream {
        ResponseBody(byte[] spareBuffer, int expected) {
            super(0);
            buf = spareBuffer.length == expected ? spareBuffer : new byte[expected];
        }

        synchronized byte[] bytes() {
            return count == buf.length ? buf : toByteArray();
        }
    }
}
