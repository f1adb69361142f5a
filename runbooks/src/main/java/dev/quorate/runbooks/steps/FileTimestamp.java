package dev.quorate.runbooks.steps;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.text.Utc;

/// The time of the observation as part of a file's name: `20261122T021140Z`. No two runs of a cluster
/// have the same, because `RunRecorder.propose` takes only one plan for each second.
public final class FileTimestamp {
    private static final String PREFIX = "quorate-";

    private FileTimestamp() {}

    public static String of(ClusterState seen) {
        return Utc.forFileName(seen.at());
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
