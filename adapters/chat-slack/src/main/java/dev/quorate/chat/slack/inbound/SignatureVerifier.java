package dev.quorate.chat.slack.inbound;

import com.slack.api.app_backend.SlackSignature;
import dev.quorate.core.port.Clock;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Compares a request's signature with the one that Slack's SDK computes. The SDK's own verifier is not used, because
/// it accepts timestamps from the future and does not compare in constant time.
final class SignatureVerifier {
    private static final int MIN_SECRET_LENGTH = 32;
    private static final long MAX_SKEW_SECONDS = Duration.ofMinutes(5).toSeconds();
    private static final Pattern STAMP_FORMAT = Pattern.compile("[0-9]{1,11}");
    private static final Pattern SIGNATURE_FORMAT = Pattern.compile("v0=[0-9a-f]{64}");

    private final SlackSignature.Generator generator;
    private final Clock clock;

    /// Throws if the secret is missing or too short to be Slack's. Anybody could sign with an empty one.
    SignatureVerifier(@Nullable String secret, Clock clock) {
        if (secret == null || secret.strip().length() < MIN_SECRET_LENGTH) {
            throw new IllegalArgumentException("Slack's signing secret is missing or too short; copy it from Basic"
                    + " Information of the app's settings into signing-secret-file.");
        }
        generator = new SlackSignature.Generator(secret.strip());
        this.clock = clock;
    }

    /// Checks whether the body is worth reading. Takes the headers X-Slack-Request-Timestamp and X-Slack-Signature,
    /// null if absent.
    boolean hasValidHeaders(@Nullable String stamp, @Nullable String signature) {
        return stamp != null
                && signature != null
                && isRecent(stamp)
                && SIGNATURE_FORMAT.matcher(signature).matches();
    }

    boolean isValid(@Nullable String stamp, @Nullable String signature, byte[] body) {
        return stamp != null
                && signature != null
                && hasValidHeaders(stamp, signature)
                && MessageDigest.isEqual(expectedSignature(stamp, body), signature.getBytes(StandardCharsets.UTF_8));
    }

    private boolean isRecent(String stamp) {
        return STAMP_FORMAT.matcher(stamp).matches()
                && Math.abs(clock.now().getEpochSecond() - Long.parseLong(stamp)) <= MAX_SKEW_SECONDS;
    }

    private byte[] expectedSignature(String stamp, byte[] body) {
        return generator
                .generate(stamp, new String(body, StandardCharsets.UTF_8))
                .getBytes(StandardCharsets.UTF_8);
    }
}
