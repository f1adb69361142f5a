package dev.quorate.core.redaction;

/// Redacts a stream of lines. A private key spans many lines, and each is hidden even if the stream begins in the
/// middle of the key. Not thread-safe.
public final class LineRedactor {
    /// A block whose end got lost must not hide the rest of a journal. A key of 16,384 bits has some 200 lines.
    private static final int LONGEST = 250;

    private final Redactor redaction;
    private int inside;
    private boolean wasBody;

    public LineRedactor(Redactor redaction) {
        this.redaction = redaction;
    }

    /// Returns the next line, redacted and escaped.
    public String redactNext(String line) {
        var seen = InvisibleCharStripper.strip(line);
        if (inside > 0) {
            inside = PrivateKeyMatcher.leavesKeyOpen(seen)
                    ? 1
                    : PrivateKeyMatcher.endsKey(seen) || inside == LONGEST ? 0 : inside + 1;
            return redaction.markerFor("key", seen.strip());
        }
        inside = PrivateKeyMatcher.leavesKeyOpen(seen) ? 1 : 0;
        return isKeyBody(seen) ? redaction.markerFor("key", seen.strip()) : redaction.redactLine(line);
    }

    private boolean isKeyBody(String line) {
        var part = line.strip();
        wasBody = PrivateKeyMatcher.isKeyBody(part) || (wasBody && PrivateKeyMatcher.isBase64Only(part));
        return wasBody;
    }
}
