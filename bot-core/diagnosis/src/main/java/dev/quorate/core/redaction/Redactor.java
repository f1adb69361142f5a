package dev.quorate.core.redaction;

import com.google.common.hash.HashFunction;
import com.google.common.hash.Hashing;
import dev.quorate.core.mask.SecretMask;
import dev.quorate.core.text.TextEscaper;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Collection;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Hides secrets in text from hosts and from etcd. Each is replaced with `[redacted:class:h4]`. The four
/// digits come from a keyed hash whose key is lost when the process ends, so they show only whether two secrets are
/// equal.
///
/// Our own secrets are found by value, all others by the [SecretMask]. Text that is already redacted passes through
/// unchanged. Thread-safe.
public final class Redactor {
    private static final int LONGEST_QUOTE = 300;
    private static final int MAX_LINES = 3;

    private final HashFunction keyedHash;
    private volatile KnownSecretMatcher own = KnownSecretMatcher.NONE;

    public Redactor() {
        var random = new byte[32];
        new SecureRandom().nextBytes(random);
        keyedHash = Hashing.hmacSha256(random);
    }

    /// Hides these secrets from now on: plain, in base64, in a URL and in JSON. Each line of a secret counts as
    /// a secret.
    public synchronized void addSecrets(Collection<String> secrets) {
        own = own.withSecrets(secrets);
    }

    /// Redacts one line and escapes it for terminals and chats.
    public String redactLine(String text) {
        return TextEscaper.escapeLine(redactIgnoringAnsi(text));
    }

    /// Redacts consecutive lines together, so that a key that spans several is hidden in each.
    public Stream<String> redactLines(Stream<String> lines) {
        var blocks = new LineRedactor(this);
        return lines.sequential().map(blocks::redactNext);
    }

    /// Redacts a command's stderr and shortens it to fit one sentence, without the final period.
    public String quoteStderr(String text) {
        var said = redactLines(text.lines())
                .map(String::strip)
                .filter(line -> !line.isEmpty())
                .limit(MAX_LINES)
                .collect(Collectors.joining("; "));
        var cut = said.length() > LONGEST_QUOTE ? said.substring(0, LONGEST_QUOTE) + "..." : said;
        return cut.endsWith(".") && !cut.endsWith("...") ? cut.substring(0, cut.length() - 1) : cut;
    }

    /// Quotes stderr in parentheses, to follow a clause, or an empty string if there was no output.
    public String quoteInParens(String text) {
        var said = quoteStderr(text);
        return said.isEmpty() ? "" : " (" + said + ")";
    }

    /// Redacts text of any number of lines and changes nothing else in it.
    public String redact(String text) {
        return SecretMask.applyWithGuesses(redactOwnSecrets(text), this::markerFor);
    }

    /// Masks our own text, and also hides our own secrets in it.
    public String mask(String text) {
        return SecretMask.apply(redactOwnSecrets(text));
    }

    private String redactOwnSecrets(String text) {
        var known = own;
        return known.occursIn(text) ? known.redact(text, this) : text;
    }

    String markerFor(String kind, String secret) {
        var hash = keyedHash.hashString(secret, StandardCharsets.UTF_8).toString();
        return "[redacted:" + kind + ":" + hash.substring(0, 4) + "]";
    }

    /// Also finds secrets that are interrupted by color codes or invisible characters.
    private String redactIgnoringAnsi(String text) {
        var seen = InvisibleCharStripper.strip(text);
        var safe = redact(seen);
        return safe.equals(seen) ? redact(text) : safe;
    }
}
