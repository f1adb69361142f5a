package dev.quorate.runbooks.steps;

import dev.quorate.core.cluster.ClusterState;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/// The time of the observation as part of a file's name: `20261122T021140Z`.
public final class FileTimestamp {
    private static final String PREFIX = "quorate-";
    private static final DateTimeFormatter FORM =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private FileTimestamp() {}

    public static String of(ClusterState seen) {
        return FORM.format(seen.at());
    }

    /// Returns the suffix for files that are set aside or copied.
    public static String suffix(ClusterState seen) {
        return PREFIX + of(seen);
    }

    /// Whether an entry of a data directory is a log that was set aside.
    public static boolean isSetAsideEntry(String entry) {
        return entry.startsWith("member." + PREFIX);
    }
}
