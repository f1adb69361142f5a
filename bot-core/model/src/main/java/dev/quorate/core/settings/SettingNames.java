package dev.quorate.core.settings;

import java.util.Locale;

/// Converts between the three names of a setting: its flag, its variable, and its key in the configuration file.
public final class SettingNames {
    private static final String VARIABLE_PREFIX = "ETCD_";

    private SettingNames() {}

    public static boolean isVariable(String name) {
        return name.startsWith(VARIABLE_PREFIX);
    }

    /// Converts `initial-cluster` to `ETCD_INITIAL_CLUSTER`.
    public static String toVariable(String flag) {
        return VARIABLE_PREFIX + flag.toUpperCase(Locale.ROOT).replace('-', '_');
    }

    /// Converts `ETCD_INITIAL_CLUSTER` to `initial-cluster`.
    public static String toFlag(String variable) {
        return normalize(variable.substring(VARIABLE_PREFIX.length()));
    }

    /// Converts a name with capitals or underscores to the form of a flag.
    public static String normalize(String name) {
        return name.toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /// Returns the key in the configuration file, one in a block as `peer-transport-security.cert-file`.
    public static String toConfigKey(String flag) {
        return SettingTable.listSpellings(flag, true).stream()
                .map(SettingTable.Spelling::name)
                .filter(key -> key.contains("."))
                .findFirst()
                .orElse(flag);
    }

    /// Names that key for a person, who must not take a block's name for a part of it.
    public static String describeConfigKey(String flag) {
        return toConfigKey(flag).replaceFirst("(.*)\\.(.*)", "$2 under $1");
    }
}
