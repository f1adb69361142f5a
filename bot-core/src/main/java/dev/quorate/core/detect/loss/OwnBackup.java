package dev.quorate.core.detect.loss;

import dev.quorate.core.cluster.ClusterState;

/// How a snapshot file that another tool has made gets to the bot, which then restores it as one of its own.
public final class OwnBackup {
    private OwnBackup() {}

    /// Returns whole sentences, which end with what to type.
    public static String describeHandOver(ClusterState seen) {
        return "Copy the file into " + seen.schedule().describeFolder(seen.name())
                + ", so that my user can read it. Then ask `restore cluster from NAME`, with the file's name.";
    }
}
