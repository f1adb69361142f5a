package dev.quorate.core.cluster.hosts;

import java.util.List;

/// What the next boot would do at a mount point that is in use.
///
/// - `file` and `line`: the entry that decides, in /etc/fstab or a mount unit. `line` is 0 if the file has none
/// - `source`: what that entry mounts; empty if there is none
/// - `present`: what is mounted now; empty if it was not read
/// - `correction`: the lines of `file` that would mount the present disk; none if they cannot be told
public record MountAtBoot(
        Outcome outcome, String file, int line, String source, String present, List<String> correction) {
    public static final String FSTAB = "/etc/fstab";

    public enum Outcome {
        /// The present disk is mounted again.
        MOUNTED,
        OTHER_DISK,
        /// Several disks have the entry's UUID or label.
        AMBIGUOUS,
        /// The entry has `noauto` or is not enabled, and no enabled unit needs it.
        NOT_WANTED,
        MASKED,
        /// The line of /etc/fstab is commented out, or is gone while systemd still knows it.
        REMOVED,
        /// Only a unit in /run describes the mount.
        RUNTIME_UNIT,
        NO_ENTRY,
        /// There is an entry, and it may or may not bring the present disk back.
        UNCONFIRMED,
        NOT_READ
    }

    public MountAtBoot {
        correction = List.copyOf(correction);
    }

    public static MountAtBoot of(Outcome outcome) {
        return new MountAtBoot(outcome, FSTAB, 0, "", "", List.of());
    }

    public boolean isInFstab() {
        return file.equals(FSTAB);
    }
}
