package dev.quorate.http.monitoring;

import dev.quorate.http.HttpCall;
import dev.quorate.http.HttpReply;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;

/// A secret that a caller shows as `Authorization: Bearer TOKEN`.
public final class BearerToken {

    public static final int MIN_LENGTH = 16;

    private static final String SCHEME = "Bearer ";

    private final byte[] secret;

    public BearerToken(String secret) {
        if (!isValid(secret)) {
            throw new IllegalArgumentException("not fit for a token");
        }
        this.secret = secret.getBytes(StandardCharsets.UTF_8);
    }

    /// Whether the text is too long to be guessed, and arrives unchanged in a header.
    public static boolean isValid(String text) {
        return text.length() >= MIN_LENGTH
                && text.length() <= 1024
                && text.chars().allMatch(c -> c > ' ' && c <= '~');
    }

    /// The time of the comparison depends only on the length of what the caller sent.
    boolean isPresentedBy(HttpCall call) {
        return call.header("Authorization")
                .filter(header -> header.regionMatches(true, 0, SCHEME, 0, SCHEME.length()))
                .map(header -> header.substring(SCHEME.length()).strip().getBytes(StandardCharsets.UTF_8))
                .filter(shown -> MessageDigest.isEqual(shown, secret))
                .isPresent();
    }

    static HttpReply unauthorizedReply(String key) {
        return HttpReply.text(401, "Send the token from `" + key + "` as `Authorization: Bearer TOKEN`.")
                .withHeader("WWW-Authenticate", "Bearer");
    }
}
