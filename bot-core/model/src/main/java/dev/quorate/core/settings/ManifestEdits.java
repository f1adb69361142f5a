package dev.quorate.core.settings;

import java.util.Map;
import java.util.stream.Collectors;

/// Arguments of `sed -E` that set flags of etcd in a manifest as kubeadm writes it, with one flag on each line. The
/// settings are named by their variables.
public final class ManifestEdits {

    /// Matches the line with the program, after which the flags are inserted.
    public static final String PROGRAM_LINE = "^( +- )etcd$";

    private ManifestEdits() {}

    /// Also removes the flags for discovery.
    public static String replace(Map<String, String> settings) {
        return "-e " + ShellWords.quote("/^ +- --(discovery.*|" + joinFlags(settings) + ")=/d") + " "
                + insert(settings);
    }

    private static String joinFlags(Map<String, String> settings) {
        return settings.keySet().stream().map(SettingNames::toFlag).collect(Collectors.joining("|"));
    }

    private static String insert(Map<String, String> settings) {
        var lines = settings.entrySet().stream()
                .map(one -> "\\n\\1--" + SettingNames.toFlag(one.getKey()) + "=" + one.getValue())
                .collect(Collectors.joining());
        return "-e " + ShellWords.quoteAlways("s|" + PROGRAM_LINE + "|&" + lines + "|");
    }
}
