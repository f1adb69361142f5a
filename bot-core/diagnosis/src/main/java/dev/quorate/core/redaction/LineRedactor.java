package dev.quorate.core.redaction;

import dev.quorate.core.mask.PrivateKeyMatcher;

/// Redacts a stream of lines. A private key spans many lines, and each is hidden even if the stream begins in the
/// middle of the key. Not thread-safe.
public final class LineRedactor {
    /// A block whose end got lost must not hide the rest of a journal. A key of 16,384 bits has some 200 lines.
    private static final int MAX_KEY_LINES = 250;

    private final Redactor redactor;
    private int linesInsideKey;
    private boolean wasKeyBody;

    public LineRedactor(Redactor redactor) {
        this.redactor = redactor;
    }

    /// Returns the next line, redacted and escaped.
    public String redactNext(String line) {
        var seen = InvisibleCharStripper.strip(line);
        if (linesInsideKey > 0) {
            linesInsideKey = PrivateKeyMatcher.leavesKeyOpen(seen)
                    ? 1
                    : PrivateKeyMatcher.endsKey(seen) || linesInsideKey == MAX_KEY_LINES ? 0 : linesInsideKey + 1;
            return redactor.markerFor("key", seen.strip());
        }
        linesInsideKey = PrivateKeyMatcher.leavesKeyOpen(seen) ? 1 : 0;
        return isKeyBody(seen) ? redactor.markerFor("key", seen.strip()) : redactor.redactLine(line);
    }

    private boolean isKeyBody(String line) {
        var part = line.strip();
        wasKeyBody = PrivateKeyMatcher.isKeyBody(part) || (wasKeyBody && PrivateKeyMatcher.isBase64Only(part));
        return wasKeyBody;
    }
}
