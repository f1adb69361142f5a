package dev.quorate.snapshot;

import dev.quorate.core.network.HttpClients;
import dev.quorate.core.network.Network;
import dev.quorate.core.port.NetworkDeadline;
import dev.quorate.core.text.Amounts;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.List;
import okhttp3.Call;
import okhttp3.MediaType;
import okhttp3.OkHttpClient;
import okhttp3.Protocol;
import okhttp3.Request;
import okhttp3.RequestBody;
import okhttp3.Response;
import okhttp3.ResponseBody;
import okio.BufferedSink;
import okio.Okio;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.http.AbortableInputStream;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpResponse;

/// Carries the SDK's requests over OkHttp, because the SDK's blocking clients have no deadline for writing.
final class AwsTransport implements SdkHttpClient {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);

    /// Some servers say nothing while they join the parts of an upload.
    private static final Duration JOIN_PARTS_TIMEOUT = Duration.ofMinutes(5);

    /// A server that trickles is never silent.
    private static final Duration CALL_TIMEOUT = Duration.ofMinutes(10);

    private static final int MAX_ANSWER_BYTES = 8 << 20;
    private static final int PARTIAL_CONTENT = 206;

    private final OkHttpClient http;

    AwsTransport(Network network, Duration idleTimeout) {
        http = HttpClients.routeThrough(new OkHttpClient.Builder(), network)
                .protocols(List.of(Protocol.HTTP_1_1))
                .followRedirects(false)
                .connectTimeout(NetworkDeadline.of(CONNECT_TIMEOUT))
                .readTimeout(idleTimeout)
                .writeTimeout(idleTimeout)
                .callTimeout(CALL_TIMEOUT)
                .build();
    }

    @Override
    public ExecutableHttpRequest prepareRequest(HttpExecuteRequest signed) {
        var head = signed.httpRequest();
        var isPost = head.method() == SdkHttpMethod.POST;
        var request = new Request.Builder()
                .url(head.getUri().toString())
                .method(head.method().name(), isPost || head.method() == SdkHttpMethod.PUT ? new Body(signed) : null);
        head.forEachHeader((name, values) -> values.forEach(value -> request.addHeader(name, value)));
        var joinsParts = isPost && head.rawQueryParameters().containsKey("uploadId");
        var client =
                joinsParts ? http.newBuilder().readTimeout(JOIN_PARTS_TIMEOUT).build() : http;
        return new Exchange(
                client.newCall(request.build()),
                head.protocol() + "://" + head.getUri().getRawAuthority());
    }

    @Override
    public void close() {
        HttpClients.close(http);
    }

    private record Exchange(Call request, String server) implements ExecutableHttpRequest {

        @Override
        public HttpExecuteResponse call() throws IOException {
            try {
                var response = request.execute();
                var body = response.code() == PARTIAL_CONTENT ? response.body() : readWhole(response);
                return HttpExecuteResponse.builder()
                        .response(SdkHttpResponse.builder()
                                .statusCode(response.code())
                                .headers(response.headers().toMultimap())
                                .build())
                        .responseBody(AbortableInputStream.create(body.byteStream()))
                        .build();
            } catch (IOException e) {
                var failure = new IOException(server + " does not answer (" + e.getMessage() + ")", e);
                // The SDK does not retry after an unchecked exception. Another try would only take as long again.
                if (e instanceof InterruptedIOException || e.getCause() instanceof CertificateException) {
                    throw new UncheckedIOException(failure);
                }
                throw failure;
            }
        }

        /// The SDK would read any amount, and take an answer that breaks off for a malformed one.
        private ResponseBody readWhole(Response response) throws IOException {
            try (response) {
                var body = response.peekBody(MAX_ANSWER_BYTES + 1L);
                if (body.contentLength() > MAX_ANSWER_BYTES) {
                    throw new UncheckedIOException(
                            new IOException(server + " answers with more than " + Amounts.bytes(MAX_ANSWER_BYTES)));
                }
                return body;
            }
        }

        @Override
        public void abort() {
            request.cancel();
        }
    }

    /// Streams what the SDK has signed, because a copy of each part would let the heap grow.
    private static final class Body extends RequestBody {
        private final HttpExecuteRequest signed;

        Body(HttpExecuteRequest signed) {
            this.signed = signed;
        }

        /// The SDK has set that header.
        @Override
        public @Nullable MediaType contentType() {
            return null;
        }

        @Override
        public long contentLength() {
            var header = signed.httpRequest().firstMatchingHeader("Content-Length");
            return header.map(Long::parseLong).orElse(0L);
        }

        @Override
        public void writeTo(BufferedSink sink) throws IOException {
            var content = signed.contentStreamProvider();
            if (content.isPresent()) {
                sink.writeAll(Okio.source(content.get().newStream()));
            }
        }
    }
}
