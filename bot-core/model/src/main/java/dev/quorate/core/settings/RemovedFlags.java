package dev.quorate.core.settings;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The flags that each minor version of etcd has removed. A trailing `*` matches any suffix.
public final class RemovedFlags {
    private static final String ALL_EXPERIMENTAL = "experimental-*";
    private static final Map<String, List<String>> BY_VERSION = Stream.of("3.5", "3.6", "3.7")
            .collect(Collectors.toUnmodifiableMap(one -> one, RemovedFlags::findRemovedIn));

    private RemovedFlags() {}

    /// `version` is a minor version, such as `3.6`.
    public static List<String> listRemovedIn(String version) {
        return BY_VERSION.getOrDefault(version, List.of());
    }

    private static List<String> findRemovedIn(String version) {
        var first = version + ".0";
        var flags = SettingTable.listAll().stream().filter(one -> !one.isKey()).toList();
        var keepsExperimental = flags.stream().anyMatch(one -> one.isExperimental() && one.isReadBy(first));
        return flags.stream()
                .filter(one -> one.findRemoval().equals(Optional.of(first)))
                .map(one -> one.isExperimental() && !keepsExperimental ? ALL_EXPERIMENTAL : one.name())
                .distinct()
                .toList();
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
