package dev.quorate.core.detect.facts;

import dev.quorate.core.cluster.logs.LogLine;
import dev.quorate.core.cluster.logs.LogPattern;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import java.util.stream.Stream;

/// What ends a start of etcd on a host and in a pod alike: a full disk, and settings that etcd refuses.
public final class StartFailures {
    public static final Code DISK_FULL = new Code("disk-full", Layer.HOST, Severity.WARNING);

    public static final LogPattern NO_SPACE_LINE = LogPattern.of("(?i)no space left on device");

    public static final LogPattern CONFLICT_LINE = LogPattern.of(
                    "conflicting environment variable.{0,200}?\\b(ETCD_[A-Z0-9_]{1,60})")
            .reading("environment-variable");
    public static final LogPattern UNKNOWN_FLAG_LINE =
            LogPattern.of("flag provided but not defined: -{1,2}([\\w-]{1,80})");
    public static final LogPattern BAD_VALUE_LINE = LogPattern.of(
                    "(?:error verifying|failed to verify) flags",
                    "invalid (?:boolean )?value .{1,200} for (?:flag |-|ETCD_)[\\w-]*",
                    "is not a valid flag",
                    "flag needs an argument",
                    "cannot listen on TLS for")
            .orFrom("etcd v3.4.23 embed/config.go", "unexpected error (?:setting up|creating)");

    private StartFailures() {}

    /// Whether etcd ended with this line before it opened its data.
    public static boolean isRefusalOfSettings(LogLine line) {
        return Stream.of(CONFLICT_LINE, UNKNOWN_FLAG_LINE, BAD_VALUE_LINE).anyMatch(pattern -> pattern.matches(line));
    }
}
