package dev.quorate.host;

import dev.quorate.core.text.Utc;
import java.time.Instant;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/// Parses a container's log lines, `TIME STREAM F|P TEXT`. A reconnect resends old lines; their time identifies them.
public final class ContainerLogParser {
    private static final Pattern LINE = Pattern.compile("(?s)(\\d{4}-\\S{15,40}) std(?:out|err) [FP] ?(.*)");
    private static final int MAX_SAME_TIME_LINES = 1000;

    private final Set<String> linesAtLatestTime = new HashSet<>();
    private Instant latestTime = Instant.EPOCH;

    static boolean isContainerLine(String line) {
        return LINE.matcher(line).matches();
    }

    /// Returns the line's text, unless it is a repeat or older than `from`.
    public Optional<String> parseIfNew(String line, Instant from) {
        var parts = LINE.matcher(line);
        return parts.matches()
                ? Utc.parse(parts.group(1))
                        .filter(at -> isNew(at, parts.group(2), from))
                        .map(_ -> parts.group(2))
                : Optional.empty();
    }

    private boolean isNew(Instant at, String text, Instant from) {
        if (at.isBefore(from) || at.isBefore(latestTime)) {
            return false;
        }
        if (at.isAfter(latestTime) || linesAtLatestTime.size() > MAX_SAME_TIME_LINES) {
            linesAtLatestTime.clear();
        }
        latestTime = at;
        return linesAtLatestTime.add(text);
    }
}
