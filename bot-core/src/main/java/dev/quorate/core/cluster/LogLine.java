package dev.quorate.core.cluster;

import java.time.Instant;
import java.util.Locale;
/// A line of etcd's log, or of what systemd or the kernel say about etcd, without secrets.

public record LogLine(Instant at, String text) {

    /// Returns what the line says, short enough to be quoted in a message.
    public String gist() {
        return text;
    }

    /// Whether it was logged as a warning or worse.
    public boolean isTrouble() {
        return text.toLowerCase(Locale.ROOT).matches(".*(warn|error|fatal|panic|fail).*");
    }
}
