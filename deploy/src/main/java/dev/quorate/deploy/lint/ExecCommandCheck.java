package dev.quorate.deploy.lint;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Checks the unit's commands: it starts etcd once, with arguments that etcd uses and data on a volume, and deletes
/// no files.
record ExecCommandCheck(SystemdUnit unit, EffectiveUnit computed, UnitSettings settings, LintReport report) {
    private static final Set<String> DELETE_PROGRAMS = Set.of("rm", "rmdir", "unlink", "shred", "wipefs", "truncate");
    private static final Set<String> SHELLS = Set.of("sh", "bash", "dash", "env", "sudo");
    private static final Pattern DELETE_IN_SCRIPT =
            Pattern.compile("(?<!docker |podman |container |-)\\b(rm|rmdir|unlink|shred|wipefs)\\s|\\s-delete\\b");
    /// What an earlier start has left, as in the units of `podman generate systemd`.
    private static final Pattern RUNTIME_FILE = Pattern.compile("\\S+[.-](ctr-id|cid|pid|sock|uuid)");

    void run() {
        if (!unit.hasMainFile()) {
            checkExecStartReset();
        }
        if (computed.starts().size() > 1) {
            report.fail(
                    "ExecStart= appears " + computed.starts().size() + " times, and systemd refuses such a unit",
                    "keep one, and write an empty ExecStart= before it");
        }
        for (var unitFile : unit.effectiveFiles()) {
            unitFile.text().entries().forEach(entry -> checkDeletion(unitFile, entry));
        }
        for (var flag : settings.flags().values().keySet()) {
            if (flag.contains(" ")) {
                report.fail(
                        "`--" + flag + "` is a single argument, and etcd refuses to start with it",
                        "write --" + flag.replaceFirst(" +", "="));
            }
        }
        List.of("data-dir", "wal-dir").forEach(this::checkPathIsMounted);
        for (var words : computed.starts()) {
            if (words.stream().limit(2).anyMatch(word -> word.matches("[^-]\\S* .*--\\w.*"))) {
                report.fail("the whole command is in quotes, so systemd reads it as one word", "remove the quotes");
            }
        }
        checkIgnoredSettings();
    }

    private void checkPathIsMounted(String setting) {
        var path = settings.value(setting).orElse("");
        var isUnmounted =
                computed.container().filter(one -> one.onHost(path).isEmpty()).isPresent();
        if (isUnmounted && path.startsWith("/") && settings.hasLiteralValue(setting)) {
            report.fail(
                    path + " is not on a volume, so the data is lost when the container is removed",
                    "mount a volume there; in a running cluster, say `save snapshot` first and replace one member at a"
                            + " time");
        }
    }

    private void checkIgnoredSettings() {
        var others = Stream.of("name", "data-dir", "initial-cluster", "initial-cluster-state")
                .filter(settings::isSet)
                .map(settings::nameAsWritten)
                .collect(Collectors.joining(", "));
        settings.value("config-file")
                .filter(_ -> !others.isEmpty())
                .ifPresent(path ->
                        report.warn("etcd reads " + path + " alone, and ignores " + others, "write them there"));
    }

    private void checkExecStartReset() {
        for (var unitFile : unit.effectiveFiles()) {
            var starts = unitFile.text().findServiceEntries("ExecStart");
            if (!starts.isEmpty()) {
                if (!starts.getFirst().value().isEmpty()) {
                    var line = report.withLabel(unitFile.label())
                            .atLine(starts.getFirst().line());
                    line.fail(
                            "the unit's own ExecStart= stays beside this one, and systemd refuses a unit with two",
                            "write an empty ExecStart= in the line above");
                }
                return;
            }
        }
    }

    private static boolean deletesFiles(String command) {
        var words = SystemdWords.ofCommand(command).words();
        var operands = words.stream().skip(1).filter(word -> !word.startsWith("-"));
        if (operands.allMatch(RUNTIME_FILE.asMatchPredicate())) {
            return false;
        }
        var program = EffectiveUnit.stripExecPrefixes(words.getFirst());
        var name = program.substring(program.lastIndexOf('/') + 1);
        return DELETE_PROGRAMS.contains(name)
                || (SHELLS.contains(name)
                        && DELETE_IN_SCRIPT.matcher(String.join(" ", words)).find())
                || (name.equals("find") && words.contains("-delete"));
    }

    /// Deleting a proxy's directory is only a warning, because it holds no data. All other etcd directories do.
    private void checkDeletion(UnitFile unitFile, UnitFileContent.Entry entry) {
        if (!entry.section().equals("Service") || !entry.key().startsWith("Exec") || !deletesFiles(entry.value())) {
            return;
        }
        var line = report.withLabel(unitFile.label()).atLine(entry.line());
        var what = entry.key() + " deletes files at every start";
        var words = SystemdWords.ofCommand(entry.value()).words();
        if (words.getLast().endsWith("/proxy") && words.stream().noneMatch(word -> word.contains("/member"))) {
            line.warn(what, "remove the line once the member has started");
        } else {
            line.fail(
                    what + ". A member that votes after losing its log can make the cluster lose writes",
                    "remove the line; a plan sets data aside once, and can put it back");
        }
    }
}
