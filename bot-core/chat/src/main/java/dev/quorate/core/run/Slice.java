package dev.quorate.core.run;

/// Host output that is too long for the record: a range of whole lines in a file of the bot that received them.
///
/// - `file`: its name in that bot's folder `host-logs`; empty if nothing is kept
/// - `begin`, `end`: the byte range, with `end` exclusive
/// - `lines`: how many lines it holds; `left`: how many more arrived and were not kept
/// - `sha256`: the hash of these bytes
public record Slice(String file, long begin, long end, long lines, long left, String sha256) {
    public long length() {
        return end - begin;
    }

    /// Returns the number of lines received from the host, kept or not.
    public long receivedLines() {
        return lines + left;
    }

    /// For people who read only the record, or only a terminal.
    public String describe() {
        var kept = lines == 0
                ? ""
                : "[" + lines + " lines are in the file " + file + " of the bot's folder host-logs, from byte " + begin
                        + " to " + end + ", SHA-256 " + sha256 + "]";
        return left == 0 ? kept : (kept + (kept.isEmpty() ? "" : " ") + describeDropped());
    }

    public String describeDropped() {
        return "[" + left + " lines were dropped because there were too many; read the journal on the host]";
    }
}
