package dev.quorate.core.settings;

import java.util.Map;
import java.util.stream.Collectors;

/// Arguments of `sed -E` that set flags of etcd in a manifest as kubeadm writes it, with one flag on each line. The
/// settings are named by their variables.
public final class ManifestEdits {

    /// Matches the line with the program, after which the flags are inserted.
    public static final String PROGRAM_LINE = "^( +- )etcd$";

    /// Undoes `replaceForOneStart`.
    public static final String UNDO = "-e '/ #once$/d' -e 's/^#was//'";

    private ManifestEdits() {}

    /// Also removes the flags for discovery.
    public static String replace(Map<String, String> settings) {
        return "-e '/^ +- --(discovery.*|" + joinFlags(settings) + ")=/d' " + insert(settings, "");
    }

    /// Keeps the old lines as comments. Applied twice, it does the same as once.
    public static String replaceForOneStart(Map<String, String> settings) {
        return "-e '/ #once$/d' -e 's/^ +- --(" + joinFlags(settings) + ")=/#was&/' " + insert(settings, " #once");
    }

    private static String joinFlags(Map<String, String> settings) {
        return settings.keySet().stream().map(SettingNames::toFlag).collect(Collectors.joining("|"));
    }

    private static String insert(Map<String, String> settings, String ending) {
        var lines = settings.entrySet().stream()
                .map(one -> "\\n\\1--" + SettingNames.toFlag(one.getKey()) + "=" + one.getValue() + ending)
                .collect(Collectors.joining());
        return "-e " + ShellWords.quoteAlways("s|" + PROGRAM_LINE + "|&" + lines + "|");
    }
}
