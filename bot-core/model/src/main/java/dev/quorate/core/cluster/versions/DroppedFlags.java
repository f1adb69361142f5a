package dev.quorate.core.cluster.versions;

import dev.quorate.core.settings.RemovedFlags;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/// Flags that a minor version of etcd removed. From that version on, etcd exits if started with one of them, and
/// ignores their variables (`ETCD_ENABLE_V2`). [RemovedFlags] has the names.
public enum DroppedFlags {
    SINCE_3_5(3, 5),
    SINCE_3_6(3, 6),
    SINCE_3_7(3, 7);

    private final int major;
    private final int minor;

    DroppedFlags(int major, int minor) {
        this.major = major;
        this.minor = minor;
    }

    public static Optional<DroppedFlags> by(int major, int minor) {
        return Arrays.stream(values())
                .filter(dropped -> dropped.major == major && dropped.minor == minor)
                .findFirst();
    }

    /// Returns the entry that removed the flag; empty if this version still knows it.
    public static Optional<DroppedFlags> of(String name, Version version) {
        return Arrays.stream(values())
                .filter(dropped -> version.isAtLeast(dropped.major, dropped.minor, 0) && dropped.has(name))
                .findFirst();
    }

    /// - `name`: without leading dashes
    public boolean has(String name) {
        return RemovedFlags.isRemovedIn(since(), name);
    }

    /// The version that dropped them: `3.6`.
    public String since() {
        return major + "." + minor;
    }

    /// Returns the flags as written on a command line.
    public List<String> flags() {
        return RemovedFlags.listRemovedIn(since()).stream()
                .map(name -> "--" + name)
                .toList();
    }
}
