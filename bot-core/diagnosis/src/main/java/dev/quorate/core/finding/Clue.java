package dev.quorate.core.finding;

import dev.quorate.core.cluster.logs.LogLine;
import java.time.Instant;

/// One piece of evidence: a log line or a number, with the time at which it was logged or read.
///
/// - `quoted`: the text comes from a host or from etcd, and is never shown as the bot's own words

public record Clue(Instant at, String text, boolean quoted) {

    /// Something that the bot measured or read, in its own words.
    public static Clue read(Instant at, String text) {
        return new Clue(at, text, false);
    }

    public static Clue logged(LogLine line) {
        return new Clue(line.at(), line.gist(), true);
    }
}
