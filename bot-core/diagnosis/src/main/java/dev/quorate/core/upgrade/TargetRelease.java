package dev.quorate.core.upgrade;

import dev.quorate.core.cluster.versions.Version;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/// The target of an upgrade: a minor version such as `3.6`, or one exact release. `exactly` is empty for the former.
public record TargetRelease(int major, int minor, Optional<Version> exactly) {
    private static final Pattern VERSION_FORMAT =
            Pattern.compile("v?(\\d{1,3})\\.(\\d{1,4})(?:\\.(?:(\\d{1,4})(?:[-+].*)?|x))?");

    /// As people type it: `3.6`, `v3.6`, `3.6.17`, `3.6.x`.
    public static Optional<TargetRelease> parse(String typed) {
        var found = VERSION_FORMAT.matcher(typed.strip().toLowerCase(Locale.ROOT));
        if (!found.matches()) {
            return Optional.empty();
        }
        var major = Integer.parseInt(found.group(1));
        var minor = Integer.parseInt(found.group(2));
        return Optional.of(new TargetRelease(
                major,
                minor,
                Optional.ofNullable(found.group(3)).map(patch -> new Version(major, minor, Integer.parseInt(patch)))));
    }

    /// The minor version: `3.6`.
    public String minorVersion() {
        return major + "." + minor;
    }

    /// Returns the release that was asked for, or else the newest known one of the minor version.
    Optional<Version> findRelease() {
        return exactly.or(() -> KnownReleases.findLine(major, minor).map(KnownReleases.Line::newest));
    }

    boolean hasSameMinor(Version version) {
        return version.major() == major && version.minor() == minor;
    }

    /// Whether a member with this version needs no upgrade.
    boolean isReachedBy(Version version) {
        return hasSameMinor(version)
                && exactly.filter(one -> one.compareTo(version) > 0).isEmpty();
    }

    @Override
    public String toString() {
        return exactly.map(Version::toString).orElseGet(this::minorVersion);
    }
}
