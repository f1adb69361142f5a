package dev.quorate.journal;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Optional;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/// Signs what bots write into a database, by HMAC-SHA256 with a key that is kept elsewhere. Whoever can write the
/// database and does not have the key can write nothing that a bot believes. Without a key everything is believed.
final class Signatures {
    private static final String ALGORITHM = "HmacSHA256";

    private final Optional<SecretKeySpec> key;

    private Signatures(Optional<SecretKeySpec> key) {
        this.key = key;
    }

    static Signatures none() {
        return new Signatures(Optional.empty());
    }

    static Signatures by(String secret) {
        return new Signatures(Optional.of(new SecretKeySpec(secret.getBytes(StandardCharsets.UTF_8), ALGORITHM)));
    }

    static Signatures by(Optional<String> secret) {
        return secret.map(Signatures::by).orElseGet(Signatures::none);
    }

    boolean isOn() {
        return key.isPresent();
    }

    /// Empty without a key. A row of one kind never has the signature of another kind.
    String of(String kind, Object... fields) {
        return key.map(secret -> HexFormat.of().formatHex(signed(secret, text(kind, fields))))
                .orElse("");
    }

    boolean fits(String signature, String kind, Object... fields) {
        return same(signature, of(kind, fields));
    }

    /// Whether the signature that a row has is the one that it must have.
    boolean same(String signature, String expected) {
        return key.isEmpty()
                || MessageDigest.isEqual(
                        signature.getBytes(StandardCharsets.UTF_8), expected.getBytes(StandardCharsets.UTF_8));
    }

    /// Joins the fields with the length before each field, so that no two rows give the same text. Databases
    /// hold no character zero.
    private static String text(String kind, Object... fields) {
        var text = new StringBuilder(kind);
        for (var field : fields) {
            var value = NoZeros.in(String.valueOf(field));
            text.append('\n').append(value.length()).append(':').append(value);
        }
        return text.toString();
    }

    private static byte[] signed(SecretKeySpec key, String text) {
        try {
            var mac = Mac.getInstance(ALGORITHM);
            mac.init(key);
            return mac.doFinal(text.getBytes(StandardCharsets.UTF_8));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java has " + ALGORITHM, e);
        }
    }
}
