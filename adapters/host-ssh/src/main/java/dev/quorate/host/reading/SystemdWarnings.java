package dev.quorate.host.reading;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.core.json.ForeignJson;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;

/// Collects systemd's warnings about a unit's files after a reload, from its journal and from systemd-analyze.
/// `daemon-reload` itself returns 0 for every broken drop-in.
public final class SystemdWarnings {

    /// Syslog's "warning"; lower is worse.
    private static final int WARNING_PRIORITY = 4;

    /// systemd's SD_MESSAGE_INVALID_CONFIGURATION. Other messages with an id report what a process did (it exited, its
    /// start failed). They may fall into the same second, but are not complaints about a file.
    private static final String INVALID_CONFIGURATION = "c772d24e9a884cbeb9ea12625c306c01";

    private static final String JOURNAL_PREFIX = "journal ";
    private static final String ANALYZE_PREFIX = "verify ";

    private SystemdWarnings() {}

    public static List<String> findForUnit(String unit, List<String> lines) {
        var complaints = new LinkedHashSet<String>();
        for (var line : lines) {
            if (line.startsWith(JOURNAL_PREFIX)) {
                parseJournalEntry(unit, line.substring(JOURNAL_PREFIX.length())).ifPresent(complaints::add);
            } else if (line.startsWith(ANALYZE_PREFIX) && line.contains(unit)) {
                complaints.add(line.substring(ANALYZE_PREFIX.length()).strip());
            }
        }
        return withoutRepeats(List.copyOf(complaints));
    }

    /// systemd-analyze repeats the journal's complaints, with the unit's name in front.
    private static List<String> withoutRepeats(List<String> complaints) {
        return complaints.stream()
                .filter(one -> complaints.stream().noneMatch(other -> !other.equals(one) && one.endsWith(other)))
                .toList();
    }

    private static Optional<String> parseJournalEntry(String unit, String json) {
        var entry = ForeignJson.parse(json);
        var message = readField(entry, "MESSAGE");
        var isAboutUnit = readField(entry, "UNIT").equals(unit) || message.contains(unit);
        return isWarning(entry) && isAboutUnit ? Optional.of(message) : Optional.empty();
    }

    private static boolean isWarning(JsonNode entry) {
        var id = readField(entry, "MESSAGE_ID");
        return entry.path("PRIORITY").asInt(WARNING_PRIORITY + 1) <= WARNING_PRIORITY
                && (id.isEmpty() || id.equals(INVALID_CONFIGURATION));
    }

    private static String readField(JsonNode entry, String field) {
        return entry.path(field).asText();
    }
}
