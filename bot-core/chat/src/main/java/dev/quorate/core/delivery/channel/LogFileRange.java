package dev.quorate.core.delivery.channel;

import java.util.Optional;

/// The outbox entries of a run that one file holds. This is stored before the upload. If a restart leaves the outcome
/// unknown, the bot searches for the same file, even if more was reported since.
///
/// - `first`: the file's first outbox entry; `upTo`: the entry that ended its last step
/// - `isAlone`: the file holds only the journal that begins at `first`, and none of other hosts
record LogFileRange(long first, long upTo, boolean isAlone) {
    String toMetadata() {
        return first + " " + upTo + " " + (isAlone ? "alone" : "all");
    }

    /// Parses a metadata value. Returns empty if no upload is in progress.
    static Optional<LogFileRange> parse(String stored) {
        var part = stored.split(" ", -1);
        if (part.length != 3) {
            return Optional.empty();
        }
        return Optional.of(new LogFileRange(Long.parseLong(part[0]), Long.parseLong(part[1]), part[2].equals("alone")));
    }
}
