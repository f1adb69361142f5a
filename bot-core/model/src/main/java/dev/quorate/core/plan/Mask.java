package dev.quorate.core.plan;

import dev.quorate.core.cluster.hosts.HostView.UnitFacts;

/// The commands that keep a unit down until the next boot: an empty unit file in a directory that takes precedence
/// over `/etc`. `systemctl mask --runtime` writes to one with lower precedence, so it has no effect on unit files in
/// `/etc`.
public final class Mask {
    private static final String MASK_DIRECTORY = "/run/systemd/system.control/";

    private Mask() {}

    /// Returns the command that creates the mask. It takes effect only after a reload.
    public static String maskCommand(String unit) {
        return "install -D /dev/null " + MASK_DIRECTORY + unit;
    }

    public static String unmaskCommand(String unit) {
        return "rm -f " + MASK_DIRECTORY + unit;
    }

    /// Whether the unit is masked as a plan does it. `systemctl mask` never writes to that place.
    public static boolean isOurs(UnitFacts unit) {
        return unit.masked() && unit.fragmentPath().startsWith(MASK_DIRECTORY);
    }

    /// Lifts a mask of ours. Starts nothing.
    public static String lift(String unit) {
        return unmaskCommand(unit) + "; systemctl daemon-reload";
    }

    /// Lifts whatever mask the unit has. Starts nothing.
    public static String lift(UnitFacts unit) {
        var file = unit.fragmentPath();
        return file.startsWith(MASK_DIRECTORY)
                ? lift(unit.name())
                : "systemctl unmask " + (file.startsWith("/etc/") ? "" : "--runtime ") + unit.name();
    }
}
