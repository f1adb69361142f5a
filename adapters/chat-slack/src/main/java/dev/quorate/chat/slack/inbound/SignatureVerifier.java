package dev.quorate.chat.slack.inbound;

import dev.quorate.core.port.Clock;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.HexFormat;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/// Verifies Slack's signature of a request: HMAC-SHA256 over `v0:TIMESTAMP:BODY`, with the body's raw bytes. Refuses a
/// timestamp that is too old or too new. Source: docs.slack.dev/authentication/verifying-requests-from-slack.
final class SignatureVerifier {
    private static final int MIN_SECRET_LENGTH = 32;
    private static final long MAX_SKEW_SECONDS = Duration.ofMinutes(5).toSeconds();
    private static final int MAX_STAMP_LENGTH = 11;
    private static final Pattern SIGNATURE_FORMAT = Pattern.compile("v0=[0-9a-f]{64}");
    private static final String HMAC = "HmacSHA256";

    private final SecretKeySpec key;
    private final Clock clock;

    /// Throws if the secret is missing or too short to be Slack's. Anybody could sign with an empty one.
    SignatureVerifier(@Nullable String secret, Clock clock) {
        if (secret == null || secret.strip().length() < MIN_SECRET_LENGTH) {
            throw new IllegalArgumentException("Slack's signing secret is missing or too short; copy it from Basic"
                    + " Information of the app's settings into signing-secret-file.");
        }
        key = new SecretKeySpec(secret.strip().getBytes(StandardCharsets.UTF_8), HMAC);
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
        if (stamp.isEmpty()
                || stamp.length() > MAX_STAMP_LENGTH
                || !stamp.chars().allMatch(c -> c >= '0' && c <= '9')) {
            return false;
        }
        return Math.abs(clock.now().getEpochSecond() - Long.parseLong(stamp)) <= MAX_SKEW_SECONDS;
    }

    private byte[] expectedSignature(String stamp, byte[] body) {
        try {
            var mac = Mac.getInstance(HMAC);
            mac.init(key);
            mac.update(("v0:" + stamp + ":").getBytes(StandardCharsets.UTF_8));
            return ("v0=" + HexFormat.of().formatHex(mac.doFinal(body))).getBytes(StandardCharsets.UTF_8);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java has " + HMAC, e);
        }
    }
}
