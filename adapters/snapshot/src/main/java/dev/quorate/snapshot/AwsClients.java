package dev.quorate.snapshot;

import dev.quorate.core.mask.SecretMask;
import dev.quorate.core.text.TextEscaper;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import software.amazon.awssdk.awscore.client.builder.AwsClientBuilder;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.profiles.ProfileFileSystemSetting;
import software.amazon.awssdk.regions.Region;

/// What the clients for S3 and STS share: their settings, and the words for a refusal.
final class AwsClients {
    private static final int MAX_TRIES = 8;

    /// The SDK knows the others.
    private static final Set<String> TRANSIENT_CODES = Set.of("OperationAborted", "BadDigest", "IDPCommunicationError");

    /// A signature, or a piece of a token.
    private static final Pattern POSSIBLE_SECRET = Pattern.compile("[A-Za-z0-9+/=%_]{40,}");

    private static final int MAX_MESSAGE_LENGTH = 300;

    private AwsClients() {}

    /// The client takes no setting from `~/.aws` or from a metadata service. Repeating any of its requests is
    /// safe: at worst it leaves an empty upload, which the next one removes.
    static <B extends AwsClientBuilder<B, ?>> B configure(B client, String region) {
        // A client parses these files even if it is given others, and fails at a byte order mark.
        System.setProperty(ProfileFileSystemSetting.AWS_CONFIG_FILE.property(), "/dev/null");
        System.setProperty(ProfileFileSystemSetting.AWS_SHARED_CREDENTIALS_FILE.property(), "/dev/null");
        return client.region(Region.of(region))
                .defaultsMode(DefaultsMode.STANDARD)
                .fipsEnabled(false)
                .dualstackEnabled(false)
                .overrideConfiguration(all -> all.retryStrategy(
                        retries -> retries.maxAttempts(MAX_TRIES).retryOnException(AwsClients::isTransient)));
    }

    private static boolean isTransient(Throwable failure) {
        return failure instanceof AwsServiceException refusal && TRANSIENT_CODES.contains(errorCode(refusal));
    }

    /// Empty if the server has sent none.
    static String errorCode(AwsServiceException refusal) {
        var code = refusal.awsErrorDetails().errorCode();
        return code != null && code.matches("[A-Za-z0-9]{1,60}") ? code : "";
    }

    static String describeStatus(AwsServiceException refusal) {
        return ("answers HTTP " + refusal.statusCode() + " " + errorCode(refusal)).strip();
    }

    /// Also quotes the server's message, without `secrets` and whatever looks like one.
    static String describe(AwsServiceException refusal, List<String> secrets) {
        var said = Objects.requireNonNullElse(refusal.awsErrorDetails().errorMessage(), "");
        for (var secret : secrets) {
            said = said.replace(secret, SecretMask.MARKER);
        }
        var masked = POSSIBLE_SECRET.matcher(SecretMask.apply(said)).replaceAll(SecretMask.MARKER);
        var quoted = TextEscaper.truncate(TextEscaper.escapeLine(masked).replace('`', '\''), MAX_MESSAGE_LENGTH);
        return describeStatus(refusal) + (quoted.isEmpty() ? "" : ": " + quoted);
    }
}
