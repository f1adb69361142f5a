package dev.quorate.backup;

import com.github.davidmoten.aws.lw.client.Client;
import com.github.davidmoten.aws.lw.client.HttpMethod;
import com.github.davidmoten.aws.lw.client.Request;
import com.github.davidmoten.aws.lw.client.Response;
import com.github.davidmoten.aws.lw.client.ResponseInputStream;
import com.github.davidmoten.aws.lw.client.xml.XmlElement;
import com.github.davidmoten.aws.lw.client.xml.XmlParseException;
import dev.quorate.core.network.Network;
import dev.quorate.core.port.Brake;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URL;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/// Requests to one bucket. The library signs them. Java's client carries them, because the library's own knows no
/// deadline for writing, and not the bot's proxy and authorities.
final class S3Calls implements AutoCloseable {
    private static final Duration TO_CONNECT = Duration.ofSeconds(10);
    private static final Duration SHORT = Duration.ofSeconds(20);
    private static final Duration LONG = Duration.ofMinutes(5);
    private static final Duration POLL = Duration.ofMillis(200);
    private static final int TRIES = 3;
    private static final int LONGEST_CODE = 60;
    private static final int NOT_FOUND = 404;
    private static final int BEYOND_THE_END = 416;
    private static final int SERVER_ERROR = 500;
    private static final Set<String> SET_BY_JAVA = Set.of("host", "content-length");

    private final S3Bucket bucket;
    private final Brake brake;
    private final Network network;
    private final Client signer;
    private final HttpClient http;

    S3Calls(S3Bucket bucket, Brake brake) throws IOException {
        this.bucket = bucket;
        this.brake = brake;
        network = bucket.network().read();
        signer = Client.s3()
                .region(bucket.region())
                .accessKey(bucket.keyId())
                .secretKey(bucket.secret().read())
                .baseUrlFactory((_, _) -> bucket.server() + "/")
                .httpClient((url, method, headers, body, _, millis) -> carry(url, method, headers, body, millis))
                .retryCondition(_ -> false)
                .retryException(_ -> false)
                .build();
        http = network.client()
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(TO_CONNECT)
                .build();
    }

    /// Returns the text of a child; empty if there is none.
    static String text(XmlElement parent, String child) {
        return parent.childrenWithName(child).stream()
                .map(XmlElement::content)
                .findFirst()
                .orElse("");
    }

    Response send(HttpMethod method, String key, Map<String, String> query, byte[] body) throws IOException {
        var request = request(key)
                .method(method)
                .readTimeout((body.length > 0 ? LONG : SHORT).toMillis(), TimeUnit.MILLISECONDS);
        query.forEach(request::query);
        var response = answer(body.length > 0 ? request.requestBody(body) : request);
        if (!response.isOk() && !(method == HttpMethod.DELETE && response.statusCode() == NOT_FOUND)) {
            throw refusal(response);
        }
        return response;
    }

    /// S3 may report a failure in the body of a success.
    XmlElement xml(HttpMethod method, String key, Map<String, String> query, byte[] body) throws IOException {
        var response = send(method, key, query, body);
        return parsed(response).filter(xml -> !xml.name().equals("Error")).orElseThrow(() -> refusal(response));
    }

    /// Returns fewer bytes at the end of the object.
    byte[] range(String key, long from, int length) throws IOException {
        var response = answer(request(key)
                .header("Range", "bytes=" + from + "-" + (from + length - 1))
                .readTimeout(LONG.toMillis(), TimeUnit.MILLISECONDS));
        if (response.statusCode() == BEYOND_THE_END) {
            return new byte[0];
        }
        if (response.statusCode() == NOT_FOUND
                && parsed(response)
                        .filter(xml -> text(xml, "Code").equals("NoSuchBucket"))
                        .isEmpty()) {
            throw new NoSuchFileException(key);
        }
        if (!response.isOk()) {
            throw refusal(response);
        }
        return response.content();
    }

    private Request request(String key) {
        return key.isEmpty() ? signer.path(bucket.name()) : signer.path(bucket.name(), key);
    }

    /// Repeating is safe: at worst it leaves an empty upload, which the next one removes.
    private Response answer(Request request) throws IOException {
        for (var tries = 1; ; tries++) {
            try {
                var response = request.response();
                if (response.statusCode() < SERVER_ERROR || tries == TRIES) {
                    return response;
                }
            } catch (UncheckedIOException e) {
                var cause = Objects.requireNonNull(e.getCause());
                if (tries == TRIES || cause instanceof Brake.GaveWay || cause instanceof HttpTimeoutException) {
                    throw cause;
                }
            }
        }
    }

    private ResponseInputStream carry(
            URL url, String method, Map<String, String> headers, byte @Nullable [] body, int millis)
            throws IOException {
        brake.check();
        var request = network.request(URI.create(url.toString()))
                .method(
                        method,
                        body == null
                                ? HttpRequest.BodyPublishers.noBody()
                                : HttpRequest.BodyPublishers.ofByteArray(body));
        headers.forEach((name, value) -> {
            if (!SET_BY_JAVA.contains(name.toLowerCase(Locale.ROOT))) {
                request.header(name, value);
            }
        });
        var response = awaited(
                http.sendAsync(
                        request.build(),
                        HttpResponse.BodyHandlers.limiting(
                                HttpResponse.BodyHandlers.ofByteArray(), BucketShelf.PART_BYTES)),
                Duration.ofMillis(millis));
        var content = new ByteArrayInputStream(response.body());
        return new ResponseInputStream(
                content, response.statusCode(), response.headers().map(), content);
    }

    private HttpResponse<byte[]> awaited(Future<HttpResponse<byte[]>> coming, Duration within) throws IOException {
        try {
            for (var waited = Duration.ZERO; waited.compareTo(within) < 0; waited = waited.plus(POLL)) {
                try {
                    return coming.get(POLL.toMillis(), TimeUnit.MILLISECONDS);
                } catch (TimeoutException _) {
                    brake.check();
                }
            }
            throw new HttpTimeoutException(bucket.server() + " did not answer within " + within.toSeconds() + " s");
        } catch (ExecutionException e) {
            var cause = Objects.requireNonNullElse(e.getCause(), e);
            var why = bucket.server() + " gives no answer ("
                    + Objects.requireNonNullElse(cause.getMessage(), "no connection") + ")";
            throw cause instanceof HttpTimeoutException ? new HttpTimeoutException(why) : new IOException(why, e);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new Brake.GaveWay("I am shutting down");
        } finally {
            coming.cancel(true);
        }
    }

    /// Quotes only the error's code. The rest may repeat the request with its signature.
    private IOException refusal(Response response) {
        var code = parsed(response)
                .map(xml -> text(xml, "Code"))
                .filter(word -> word.length() <= LONGEST_CODE && word.chars().allMatch(Character::isLetterOrDigit))
                .orElse("");
        return new IOException(
                (bucket.server() + " answers HTTP " + response.statusCode() + " " + code).strip() + advice(code));
    }

    private String advice(String code) {
        return switch (code) {
            case "SignatureDoesNotMatch" -> ". Check the secret in `secret-key-file`";
            case "InvalidAccessKeyId" -> ". Check `access-key-id`";
            case "AuthorizationHeaderMalformed", "PermanentRedirect" ->
                ". Check that `url` and `region` (now " + bucket.region() + ") name the bucket's region";
            case "NoSuchBucket" -> ". Create the bucket " + bucket.name() + ", or correct `url`";
            case "RequestTimeTooSkewed" -> ". Check the clock of my machine";
            default -> "";
        };
    }

    private static Optional<XmlElement> parsed(Response response) {
        try {
            return Optional.of(XmlElement.parse(response.contentUtf8().strip()));
        } catch (XmlParseException | UncheckedIOException _) {
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
