package dev.quorate.deploy.lint;

import dev.quorate.host.reading.EnvironmentFileParser;
import java.util.Map;
import java.util.regex.Pattern;

/// A file of variables that a unit names in `EnvironmentFile=`. systemd skips its lines without `=`, such as
/// `[member]`.
///
/// - `label`: its name in the report
/// - `name`: the file name without its folder
record EnvironmentFile(String label, String name, String text) {
    private static final Pattern VARIABLE = Pattern.compile("(?m)^[# \\t]*+(?:export )?(?:ETCD_\\w++|DAEMON_ARGS) *+=");
    private static final Pattern UNIT_SYNTAX =
            Pattern.compile("(?mi)^[ \\t]*+(?:\\[(?:Service|Unit|Container)]|Environment=|ExecStart=)");
    private static final Pattern COMMENT_AFTER_VALUE =
            Pattern.compile("ETCD_\\w++ *+= *+(?:\"[^\"]*+\"|'[^']*+'|[^\\s\"']++)\\s++#");
    private static final Pattern YAML_SYNTAX = Pattern.compile("(?m)^(?:[\\w-]++:|\\{)");

    static boolean isEnvironmentFile(String text) {
        return VARIABLE.matcher(text).find()
                && !UNIT_SYNTAX.matcher(text).find()
                && !YAML_SYNTAX.matcher(text).find();
    }

    /// Compares only the file name, because files are not checked on their own host.
    boolean matchesFileName(String path) {
        return path.endsWith("/" + name);
    }

    Map<String, String> parseVariables() {
        return EnvironmentFileParser.parse(text);
    }

    /// Without its unit it is judged with the flags that usual units take from it.
    SystemdUnit toStandaloneUnit() {
        var variables = parseVariables();
        var flags = variables.getOrDefault("ETCD_OPTS", "") + " " + variables.getOrDefault("DAEMON_ARGS", "");
        return SystemdUnit.of(
                label, variables, SystemdWords.ofCommand("etcd " + flags).words());
    }

    void checkSyntax(LintReport report) {
        var lines = text.lines().map(String::strip).toList();
        for (var at = 0; at < lines.size(); at++) {
            var line = report.atLine(at + 1);
            if (lines.get(at).startsWith("export ")) {
                line.fail("systemd ignores a line that begins with `export`", "write NAME=VALUE alone");
            } else if (COMMENT_AFTER_VALUE.matcher(lines.get(at)).lookingAt()) {
                line.warn(
                        "systemd takes a comment after a value as part of the value",
                        "move the comment to a line of its own");
            }
        }
    }
}
