package dev.quorate.core.incident;

import dev.quorate.core.text.Sha256;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/// Names one incident: `incident-20261122-021140-4c1d9e07`. People type only the last part.
public record IncidentId(String value) {
    /// No id of a run begins like this.
    public static final String PREFIX = "incident-";

    private static final int SHORT_ID_LENGTH = 8;
    private static final int MIN_PREFIX_LENGTH = 4;
    private static final DateTimeFormatter TIMESTAMP_FORMAT =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);

    /// `unique` tells apart the incidents that begin in the same second.
    public static IncidentId of(Instant began, String unique) {
        return new IncidentId(PREFIX + TIMESTAMP_FORMAT.format(began) + "-"
                + Sha256.of(unique).substring(0, SHORT_ID_LENGTH));
    }

    public String shortId() {
        return value.substring(value.lastIndexOf('-') + 1);
    }

    /// Whether the word is the whole id, or at least four of the characters with which its last part begins.
    public boolean matches(String word) {
        return value.equalsIgnoreCase(word)
                || (word.length() >= MIN_PREFIX_LENGTH && shortId().startsWith(word.toLowerCase(Locale.ROOT)));
    }

    @Override
    public String toString() {
        return value;
    }
}
