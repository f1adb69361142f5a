package dev.quorate.store.table;

import com.google.common.hash.HashFunction;
import com.google.common.hash.Hashing;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Optional;

/// Signs what bots write to a database, using HMAC-SHA256 and a key kept elsewhere. Somebody with write access but no
/// key cannot write anything that a bot trusts. A reader without the key checks no signature.
public final class RowSigner {
    private final Optional<HashFunction> key;

    private RowSigner(Optional<HashFunction> key) {
        this.key = key;
    }

    public static RowSigner none() {
        return new RowSigner(Optional.empty());
    }

    public static RowSigner withKey(String secret) {
        return new RowSigner(Optional.of(Hashing.hmacSha256(secret.getBytes(StandardCharsets.UTF_8))));
    }

    boolean hasKey() {
        return key.isPresent();
    }

    /// Returns the signature, or an empty string without a key. Rows of different kinds never share a signature.
    String sign(String kind, Object... fields) {
        return key.map(hmac -> hmac.hashString(joinFields(kind, fields), StandardCharsets.UTF_8)
                        .toString())
                .orElse("");
    }

    boolean verify(String signature, String kind, Object... fields) {
        return matches(signature, sign(kind, fields));
    }

    /// Returns whether a row's stored signature equals the expected one.
    boolean matches(String signature, String expected) {
        return key.isEmpty()
                || MessageDigest.isEqual(
                        signature.getBytes(StandardCharsets.UTF_8), expected.getBytes(StandardCharsets.UTF_8));
    }

    /// Joins the fields, each prefixed with its length, so that no two rows give the same text. NUL is replaced,
    /// because databases do not store it.
    private static String joinFields(String kind, Object... fields) {
        var text = new StringBuilder(kind);
        for (var field : fields) {
            var value = NulReplacer.replaceNul(String.valueOf(field));
            text.append('\n').append(value.length()).append(':').append(value);
        }
        return text.toString();
    }
}
