package dev.quorate.snapshot;

import com.google.common.base.CharMatcher;
import com.google.common.base.Throwables;
import dev.quorate.core.port.IoErrorText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.core.exception.SdkServiceException;
import software.amazon.awssdk.identity.spi.AwsCredentialsIdentity;
import software.amazon.awssdk.thirdparty.jackson.core.JacksonException;

/// Chooses the source of the key at its first use, and keeps it, so that a temporary key outlasts a session.
public final class S3Credentials implements AwsCredentialsProvider {
    private static final CharMatcher HEADER_TEXT = CharMatcher.inRange(' ', '~');

    private final S3Bucket.IoSupplier<AwsCredentialSource> choice;
    private @Nullable AwsCredentialSource source;
    private volatile List<String> secrets = List.of();

    public S3Credentials(S3Bucket.IoSupplier<AwsCredentialSource> choice) {
        this.choice = choice;
    }

    /// Says where the key comes from.
    public String describeSource() throws IOException {
        return source().name();
    }

    /// Those of the key that was used last.
    List<String> secrets() {
        return secrets;
    }

    private synchronized AwsCredentialSource source() throws IOException {
        if (source == null) {
            source = choice.read();
        }
        return source;
    }

    @Override
    public AwsCredentials resolveCredentials() {
        try {
            return readKey(source());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The server has refused the key before its time.
    @Override
    public CompletableFuture<Void> invalidate(AwsCredentialsIdentity refused) {
        try {
            return source().provider().read().invalidate(refused);
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /// A failure has no cause, because a cause may quote a secret.
    private AwsCredentials readKey(AwsCredentialSource from) throws IOException {
        try {
            var key = from.provider().read().resolveCredentials();
            var token = key instanceof AwsSessionCredentials session ? session.sessionToken() : "";
            // The HTTP client's own complaint would quote the value.
            if (!HEADER_TEXT.matchesAllOf(key.accessKeyId() + token)) {
                throw new IOException("the key id or the session token is not one line of ASCII");
            }
            secrets = token.isEmpty() ? List.of(key.secretAccessKey()) : List.of(key.secretAccessKey(), token);
            return key;
        } catch (IOException | RuntimeException e) {
            throw new IOException("I got no credentials from " + from.name() + ": " + explain(e));
        }
    }

    private static String explain(Exception failure) {
        var telling = Throwables.getCausalChain(failure).stream()
                .filter(IOException.class::isInstance)
                .findFirst()
                .orElse(Throwables.getRootCause(failure));
        return switch (telling) {
            case IOException e when !(e instanceof JacksonException) -> IoErrorText.describe(e);
            case AwsServiceException e -> "STS " + AwsClients.describe(e, List.of());
            case SdkServiceException e -> "it answers HTTP " + e.statusCode();
            case SdkClientException e
            when e.rawMessage().endsWith("/security-credentials/") ->
                "this instance has no IAM role. Attach an instance profile";
            case SdkClientException e -> e.rawMessage();
            default -> "its answer or its token is malformed";
        };
    }
}
