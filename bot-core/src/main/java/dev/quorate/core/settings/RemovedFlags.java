package dev.quorate.core.settings;

import java.util.List;
import java.util.Map;

/// The flags that each minor version of etcd has removed. A trailing `*` matches any suffix.
public final class RemovedFlags {
    private static final Map<String, String> BY_VERSION = Map.of(
            "3.5", "debug log-output log-package-levels experimental-backend-bbolt-freelist-type",
            "3.6",
                    "enable-v2 experimental-enable-v2v3 proxy proxy-dial-timeout proxy-failure-wait proxy-read-timeout"
                            + " proxy-refresh-interval proxy-write-timeout",
            "3.7", "discovery discovery-proxy experimental-*");

    private RemovedFlags() {}

    /// `version` is a minor version, such as `3.6`.
    public static List<String> listRemovedIn(String version) {
        return BY_VERSION.containsKey(version) ? List.of(BY_VERSION.get(version).split(" ", -1)) : List.of();
    }

    public static boolean isRemovedIn(String version, String flag) {
        return listRemovedIn(version).stream()
                .anyMatch(one ->
                        one.endsWith("*") ? flag.startsWith(one.substring(0, one.length() - 1)) : flag.equals(one));
    }

    public static boolean isRemovedInAny(String flag) {
        return BY_VERSION.keySet().stream().anyMatch(version -> isRemovedIn(version, flag));
    }
}
