package dev.quorate.core.run;

import java.util.Optional;
import java.util.regex.Pattern;

/// A position in the audit record, with the hash over all events up to it, in order. Anyone who keeps a copy
/// elsewhere can later tell whether earlier events were changed.
///
/// - `position`: how many events; 0 for an empty record
/// - `head`: SHA-256 in 64 hex digits, or a prefix that somebody wrote down; empty at 0
/// - `ofRun`: the same hash over the events of the run that ended there; empty if none did. It serves readers who have
///   only that run's events and so cannot compute `head`
public record AuditCheckpoint(long position, String head, String ofRun) {
    public static final AuditCheckpoint EMPTY = new AuditCheckpoint(0, "", "");

    private static final int SHORT_HASH_LENGTH = 32;
    private static final Pattern TEXT_FORMAT =
            Pattern.compile("([0-9]{1,15}):([0-9a-f]{16,64})(?::([0-9a-f]{16,64}))?");

    /// Parses `412:9f3c2ab1...` or `412:9f3c2ab1...:77b0e1d2...`, with 16 to 64 digits each.
    public static Optional<AuditCheckpoint> parse(String text) {
        var match = TEXT_FORMAT.matcher(text);
        return match.matches()
                ? Optional.of(new AuditCheckpoint(
                        Long.parseLong(match.group(1)),
                        match.group(2),
                        Optional.ofNullable(match.group(3)).orElse("")))
                : Optional.empty();
    }

    /// Returns the form posted in chats: 128 bits of each hash, too many to match by brute force.
    public String toShortText() {
        return position + ":" + shortenHash(head) + (ofRun.isEmpty() ? "" : ":" + shortenHash(ofRun));
    }

    private static String shortenHash(String hash) {
        return hash.substring(0, Math.min(SHORT_HASH_LENGTH, hash.length()));
    }
}
