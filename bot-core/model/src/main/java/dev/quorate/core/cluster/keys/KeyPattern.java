package dev.quorate.core.cluster.keys;

import dev.quorate.core.mask.SecretMask;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// One key, or all keys that begin with a prefix, as people type it. A key has one character for each of its bytes.
///
/// A word that ends in `/` or `*` is a prefix, and `\x20` stands for any byte. Clients choose the names of keys, so
/// [#word()] escapes every byte that a chat or the grammar could take for more than text.
public record KeyPattern(String key, boolean isPrefix) {

    public static final KeyPattern ALL = new KeyPattern("", true);

    private static final Pattern ESCAPED_BYTE = Pattern.compile("\\\\x(\\p{XDigit}{2})");

    /// Besides unusual bytes, these are the starts of links, and the period that may end a sentence.
    private static final Pattern UNSAFE_BYTE =
            Pattern.compile("(?is)[^\\w./:=+-]|^-|:(?=//)|(?<=mailto):|(?<=www|discord|discordapp)\\.|\\.\\z");

    /// Empty if the word is empty.
    public static Optional<KeyPattern> parse(String word) {
        var bytes = new String(word.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
        var key = ESCAPED_BYTE
                .matcher(bytes.endsWith("*") ? bytes.substring(0, bytes.length() - 1) : bytes)
                .replaceAll(
                        found -> Matcher.quoteReplacement(Character.toString(HexFormat.fromHexDigits(found.group(1)))));
        return word.isEmpty()
                ? Optional.empty()
                : Optional.of(new KeyPattern(key, word.endsWith("*") || word.endsWith("/")));
    }

    public boolean matches(String other) {
        return isPrefix ? other.startsWith(key) : other.equals(key);
    }

    public KeyPattern asPrefix() {
        return new KeyPattern(key, true);
    }

    /// Returns the one word that [#parse] reads back. It is safe wherever it is printed as code.
    public String word() {
        var plain = UNSAFE_BYTE.matcher(key).replaceAll(found -> Matcher.quoteReplacement(escape(found.group())));
        // The mask would take `app/password=old` for a secret, and so change the key in a command.
        var escaped = SecretMask.apply(plain).equals(plain)
                ? plain
                : plain.replace("=", escape("=")).replace(":", escape(":"));
        if (key.endsWith("/")) {
            return isPrefix ? escaped : escaped.substring(0, escaped.length() - 1) + escape("/");
        }
        return isPrefix ? escaped + "*" : escaped;
    }

    private static String escape(String character) {
        return "\\x" + HexFormat.of().toHexDigits((byte) character.charAt(0));
    }

    @Override
    public String toString() {
        return "`" + word() + "`";
    }
}
