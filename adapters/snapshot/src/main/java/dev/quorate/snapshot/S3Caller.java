package dev.quorate.snapshot;

import dev.quorate.core.port.Cancellation;
import dev.quorate.core.port.Deadline;
import dev.quorate.core.port.NetworkDeadline;
import java.io.IOException;
import java.io.Serial;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.endpoints.Endpoint;
import software.amazon.awssdk.endpoints.EndpointUrl;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Request;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;

/// Makes the calls of one session to a bucket. They can be canceled, and fail with words for people.
final class S3Caller implements AutoCloseable {
    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(30);
    private static final long POLL_MILLIS = 200;

    private final S3Bucket bucket;
    private final Cancellation cancellation;
    private final AwsTransport transport;
    private final S3Client s3;

    /// The server has answered with an error.
    static final class Refused extends IOException {
        @Serial
        private static final long serialVersionUID = 1;

        final int status;
        private final String code;

        private Refused(String message, AwsServiceException refusal) {
            super(message);
            status = refusal.statusCode();
            code = AwsClients.errorCode(refusal);
        }

        boolean isNotFound() {
            return status == 404 && !code.equals("NoSuchBucket");
        }
    }

    S3Caller(S3Bucket bucket, Cancellation cancellation) throws IOException {
        this.bucket = bucket;
        this.cancellation = cancellation;
        transport = new AwsTransport(bucket.network().read(), NetworkDeadline.of(IDLE_TIMEOUT));
        // The configuration has decided on the address. The SDK's rules would guess again from the bucket's name.
        var url = URI.create(bucket.server() + (bucket.isPathStyle() ? "/" + bucket.name() : ""));
        s3 = AwsClients.configure(S3Client.builder(), bucket.region())
                .endpointProvider(_ -> CompletableFuture.completedFuture(
                        Endpoint.builder().endpointUrl(EndpointUrl.fromUri(url)).build()))
                .endpointOverride(bucket.server())
                .httpClient(transport)
                .credentialsProvider(bucket.credentials())
                // Many other providers refuse the SDK's checksums in trailers, and its chunked encoding.
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .serviceConfiguration(all -> all.chunkedEncodingEnabled(false).expectContinueEnabled(false))
                .build();
    }

    /// Runs on a virtual thread, because there an interrupt also ends a wait for a socket.
    <T> T call(Function<S3Client, T> request) throws IOException {
        cancellation.throwIfCanceled();
        var task = Deadline.start(() -> request.apply(s3));
        try {
            while (true) {
                try {
                    return task.get(POLL_MILLIS, TimeUnit.MILLISECONDS);
                } catch (TimeoutException _) {
                    cancellation.throwIfCanceled();
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new Cancellation.Preempted("I am shutting down");
        } catch (ExecutionException _) {
            throw explain(task.exceptionNow());
        } finally {
            task.cancel(true);
        }
    }

    /// What is not there is no failure.
    void delete(Function<S3Client, ?> request) throws IOException {
        try {
            call(request);
        } catch (Refused e) {
            if (!e.isNotFound()) {
                throw e;
            }
        }
    }

    ListObjectsV2Response list(ListObjectsV2Request request) throws IOException {
        try {
            var page = call(client -> client.listObjectsV2(request));
            if (page.name() == null && page.isTruncated() == null && !page.hasContents()) {
                throw notS3();
            }
            return page;
        } catch (Refused e) {
            throw e.code.equals("NoSuchKey") ? notS3() : e;
        }
    }

    /// The SDK reads a proxy's login page as an answer without fields. That must not pass for a finished upload.
    String require(@Nullable String field) throws IOException {
        if (field == null) {
            throw notS3();
        }
        return field;
    }

    /// A server whose host name has the bucket takes a listing by path for the download of an object.
    private IOException notS3() {
        var words = bucket.server() + " does not answer as S3 does. Check `url`";
        if (!bucket.isPathStyle()) {
            return new IOException(words);
        }
        return new IOException(words + ". If its host name is BUCKET.HOST, write https://HOST/BUCKET/" + bucket.name()
                + "/" + bucket.prefix() + " and set `force-path-style: false` under `s3`");
    }

    /// The SDK's exception is never the cause, because it may quote a secret.
    private IOException explain(Throwable failure) throws IOException {
        if (failure instanceof AwsServiceException refusal) {
            var advice = advise(AwsClients.errorCode(refusal));
            var words = advice.isEmpty()
                    ? AwsClients.describe(refusal, bucket.credentials().secrets())
                    : AwsClients.describeStatus(refusal) + ". " + advice;
            return new Refused(bucket.server() + " " + words, refusal);
        }
        if (failure.getCause() instanceof IOException ours) {
            return ours;
        }
        if (failure instanceof SdkException) {
            return notS3();
        }
        throw new IllegalStateException("a call to S3 broke off", failure);
    }

    private String advise(String code) throws IOException {
        var source = bucket.credentials().describeSource();
        return switch (code) {
            case "SignatureDoesNotMatch" -> "Check the secret from " + source;
            case "InvalidAccessKeyId" ->
                "Check the key id from " + source + ". A temporary key also needs its session token";
            case "ExpiredToken" -> "Renew the credentials from " + source;
            case "AuthorizationHeaderMalformed", "PermanentRedirect" ->
                "Check that `url` and `region` (now " + bucket.region() + ") name the bucket's region";
            case "SecondLevelDomainForbidden", "PathStyleDomainForbidden", "VirtualHostDomainRequired" ->
                "The server wants the bucket in the host name. Set `force-path-style: false` under `s3`";
            case "NoSuchBucket" -> "Create the bucket " + bucket.name() + ", or correct `url`";
            case "RequestTimeTooSkewed" -> "Check the clock of my machine";
            default -> "";
        };
    }

    @Override
    public void close() {
        s3.close();
        transport.close();
    }
}
