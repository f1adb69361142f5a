package dev.quorate.core.cluster.versions;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/// Versions as people write them: `3.4, 3.5.0 to 3.5.21, 3.6.0`. Two numbers stand for all releases of that minor
/// version; `up to 3.5.29`, `3.7.0 and newer` and `all` are understood as well.
record VersionRanges(List<Range> ranges) {
    private static final String UP_TO = "up to ";
    private static final String AND_NEWER = " and newer";
    private static final Version MIN_VERSION = new Version(0, 0, 0);
    private static final Version MAX_VERSION = new Version(Integer.MAX_VALUE, 0, 0);

    /// Both ends are inclusive.
    record Range(Version from, Version to) {
        private boolean contains(Version version) {
            return from.compareTo(version) <= 0 && version.compareTo(to) <= 0;
        }
    }

    VersionRanges {
        ranges = List.copyOf(ranges);
    }

    static VersionRanges of(String words) {
        return new VersionRanges(Arrays.stream(words.split(", ", -1))
                .map(VersionRanges::parseRange)
                .toList());
    }

    boolean contains(Version version) {
        return ranges.stream().anyMatch(range -> range.contains(version));
    }

    /// Returns the last release of this minor version within the ranges.
    Optional<Version> findLastPatch(int major, int minor) {
        return ranges.stream()
                .map(Range::to)
                .filter(version -> version.major() == major && version.minor() == minor)
                .max(Version::compareTo);
    }

    private static Range parseRange(String words) {
        if (words.equals("all")) {
            return new Range(MIN_VERSION, MAX_VERSION);
        }
        if (words.startsWith(UP_TO)) {
            return new Range(MIN_VERSION, parseVersion(words.substring(UP_TO.length())));
        }
        if (words.endsWith(AND_NEWER)) {
            return new Range(parseVersion(words.substring(0, words.length() - AND_NEWER.length())), MAX_VERSION);
        }
        var ends = words.split(" to ", 2);
        return Version.parse(ends[0])
                .map(from -> new Range(from, ends.length == 1 ? from : parseVersion(ends[1])))
                .orElseGet(() -> new Range(parseVersion(words + ".0"), parseVersion(words + "." + Integer.MAX_VALUE)));
    }

    private static Version parseVersion(String words) {
        return Version.parse(words).orElseThrow(() -> new IllegalArgumentException("no version: " + words));
    }
}
