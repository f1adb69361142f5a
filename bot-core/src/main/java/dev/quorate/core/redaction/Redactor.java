package dev.quorate.core.redaction;

import dev.quorate.core.notice.TextEscaper;
import dev.quorate.core.redaction.SecretPattern.Span;
import java.nio.charset.StandardCharsets;
import java.security.InvalidKeyException;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.util.Collection;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/// Hides secrets in text from hosts, from etcd and from the bot. Each is replaced with `[redacted:class:h4]`. The four
/// digits come from a keyed hash whose key is lost when the process ends, so they show only whether two secrets are
/// equal.
///
/// Our own secrets are found by value, all others by their shape. Text that is already redacted passes through
/// unchanged. Thread-safe.
public final class Redactor {
    private static final int LONGEST_QUOTE = 300;
    private static final int MAX_LINES = 3;

    private final SecretKeySpec key;
    private final SecretScanner fullScanner = SecretScanner.withEntropy();
    private final SecretScanner patternScanner = SecretScanner.withoutEntropy();
    private volatile KnownSecretMatcher own = KnownSecretMatcher.NONE;

    public Redactor() {
        var random = new byte[32];
        new SecureRandom().nextBytes(random);
        key = new SecretKeySpec(random, "HmacSHA256");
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
        return redact(text, fullScanner);
    }

    /// Redacts our own text, in which a long random value is a hash and is kept.
    public String redactExceptHashes(String text) {
        return redact(text, patternScanner);
    }

    private String redact(String text, SecretScanner scanner) {
        var known = own;
        var safe = known.occursIn(text) ? known.redact(text, this) : text;
        var found = scanner.findNext(safe, 0);
        return found == null ? safe : replaceSpans(safe, scanner, found);
    }

    String markerFor(String kind, String secret) {
        try {
            var mac = Mac.getInstance("HmacSHA256");
            mac.init(key);
            var hash = mac.doFinal(secret.getBytes(StandardCharsets.UTF_8));
            return String.format(Locale.ROOT, "[redacted:%s:%02x%02x]", kind, hash[0], hash[1]);
        } catch (NoSuchAlgorithmException | InvalidKeyException e) {
            throw new IllegalStateException("every Java has HmacSHA256", e);
        }
    }

    /// Also finds secrets that are interrupted by color codes or invisible characters.
    private String redactIgnoringAnsi(String text) {
        var seen = InvisibleCharStripper.strip(text);
        var safe = redact(seen);
        return safe.equals(seen) ? redact(text) : safe;
    }

    private String replaceSpans(String text, SecretScanner scanner, Span first) {
        var out = new StringBuilder(text.length());
        var at = 0;
        for (@Nullable Span found = first; found != null; found = scanner.findNext(text, at)) {
            out.append(text, at, found.start())
                    .append(markerFor(found.kind(), text.substring(found.start(), found.end())));
            at = found.end();
        }
        return out.append(text, at, text.length()).toString();
    }
}
