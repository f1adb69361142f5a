package dev.quorate.deploy.provision;

import dev.quorate.deploy.check.CheckLine;
import dev.quorate.host.SettingsFile;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// A file of variables that a unit names in `EnvironmentFile=`. systemd skips its lines without `=`, such as
/// `[member]`.
///
/// - `label`: its name in findings
/// - `name`: the file name without its folder
record EnvironmentFile(String label, String name, String text) {
    private static final Pattern VARIABLE = Pattern.compile("(?m)^[# \\t]*+(?:export )?(?:ETCD_\\w++|DAEMON_ARGS) *+=");
    private static final Pattern OF_UNIT =
            Pattern.compile("(?mi)^[ \\t]*+(?:\\[(?:Service|Unit|Container)]|Environment=|ExecStart=)");
    private static final Pattern OF_YAML = Pattern.compile("(?m)^(?:[\\w-]++:|\\{)");

    static boolean isOne(String text) {
        return VARIABLE.matcher(text).find()
                && !OF_UNIT.matcher(text).find()
                && !OF_YAML.matcher(text).find();
    }

    /// Compares only the file name, because files are not checked on their own host.
    boolean isNamedBy(String path) {
        return path.endsWith("/" + name);
    }

    Map<String, String> variables() {
        return SettingsFile.read(text);
    }

    /// Without its unit it is judged with the flags that usual units take from it.
    HostUnit alone() {
        var variables = variables();
        var flags = variables.getOrDefault("ETCD_OPTS", "") + " " + variables.getOrDefault("DAEMON_ARGS", "");
        return HostUnit.of(label, variables, Words.ofCommand("etcd " + flags).words());
    }

    List<CheckLine> findings() {
        var lines = text.lines().toList();
        return IntStream.range(0, lines.size())
                .filter(at -> lines.get(at).strip().startsWith("export "))
                .mapToObj(at -> CheckLine.fail(
                        label + ":" + (at + 1) + ": systemd ignores a line that begins with `export`",
                        "write NAME=VALUE alone"))
                .toList();
    }
}
