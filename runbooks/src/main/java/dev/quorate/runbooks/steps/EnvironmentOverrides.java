package dev.quorate.runbooks.steps;

import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.detect.facts.HostSettings;
import dev.quorate.core.plan.HostCheck;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.core.settings.ExecStartArguments;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Overrides for units configured by variables and flags. Removes bootstrap flags from ExecStart, unsets bootstrap
/// variables, and puts the new values into the environment: since 3.4 a flag together with its variable is fatal. If
/// the unit reads an EnvironmentFile, the values go into another one after it, because a file overrides a variable.
record EnvironmentOverrides(RefusalFactory refusals, Address at, HostView.UnitFacts unit, String stamp) {
    UnitOverrides.Result forJoining(BootstrapSettings bootstrap, HostSettings files) {
        if (!Address.isValid(bootstrap.name())) {
            return new UnitOverrides.Refused(refusals.refuse(
                    RefusalCode.HOST_NOT_READY,
                    unit.name() + " on " + at + " gives the member a name with special characters."
                            + " I cannot write such a name into its settings safely.",
                    Remedy.beforeAskingAgain(files.locate("name")
                            .change("use only letters, digits, dots and dashes for")
                            .toSentence(at))));
        }
        var settings = bootstrap.settings();
        var named = unit.memberName().equals(bootstrap.name());
        if (!named) {
            settings.put("ETCD_NAME", bootstrap.name());
        }
        var dropped = bootstrapFlagFilter(!named)
                .or(flag -> flag.startsWith("-") && bootstrap.more().containsKey(BootstrapSettings.toVariable(flag)));
        var unset = unit.environment().keySet().stream()
                .filter(variable -> BootstrapSettings.isBootstrapVariable(variable) && !settings.containsKey(variable))
                .toList();
        var what = bootstrap.more().isEmpty() ? "bootstrap flags" : "bootstrap or quota flags";
        return buildWithoutFlags(dropped, what, settings, unset);
    }

    UnitOverrides.Result forSingleStart(SortedMap<String, String> settings) {
        Predicate<String> dropped = flag -> settings.containsKey(BootstrapSettings.toVariable(flag));
        return buildWithoutFlags(dropped, "flags that a recovery must set", settings, List.of());
    }

    /// Makes the override with these flags removed from ExecStart, wherever they appear in it.
    private UnitOverrides.Result buildWithoutFlags(
            Predicate<String> dropped, String what, SortedMap<String, String> settings, List<String> unset) {
        var arguments = unit.shellText()
                .map(text -> removeFromShellText(text, dropped))
                .orElseGet(() -> removeFlags(unit.arguments(), dropped));
        var started = unit.expanded(arguments);
        var left = started.stream()
                .map(word -> word.split("=", 2)[0])
                .filter(flag -> flag.startsWith("-") && dropped.test(flag))
                .distinct()
                .toList();
        if (left.isEmpty()) {
            return buildOverrides(settings, unset, arguments);
        }
        var where = unit.shellText().isPresent() ? "its `sh -c` command." : "a variable that its ExecStart uses.";
        var lines = left.stream()
                .map(flag -> "`Environment=\"" + BootstrapSettings.toVariable(flag) + "=VALUE\"`")
                .collect(Collectors.joining(", "));
        return new UnitOverrides.Refused(refusals.refuse(
                RefusalCode.UNSUPPORTED_INSTALLATION,
                unit.name() + " on " + at + " has " + what + " in " + where
                        + " I have to change these flags for one start, but I cannot edit them in that place.",
                Remedy.beforeAskingAgain("Take " + String.join(", ", left) + " out of there, and write " + lines
                        + " with the same value into a drop-in (`systemctl edit " + unit.name() + "`).")));
    }

    private UnitOverrides.Result buildOverrides(
            SortedMap<String, String> settings, List<String> unset, List<String> arguments) {
        if (!arguments.equals(unit.arguments()) && !arguments.stream().allMatch(UnitOverrides::canBeQuoted)) {
            return UnitOverrides.refuseOverride(
                    refusals, at, unit, "has bootstrap flags on an ExecStart with characters that I cannot rewrite");
        }
        var environment = new TreeMap<>(unit.environment());
        unset.forEach(environment::remove);
        environment.putAll(settings);
        var path = UnitOverrides.dropInPath(unit, stamp);
        var companion = unit.environmentFiles().isEmpty()
                ? Optional.<UnitOverrides.SettingsFile>empty()
                : Optional.of(new UnitOverrides.SettingsFile(
                        UnitOverrides.settingsFilePath(stamp, ".env"), "root", renderAssignments(settings, "", "")));
        var dropIns = UnitOverrides.dropInOrderWith(unit, path);
        var computed = new HostCheck.Computed(at, unit.name(), environment, arguments, dropIns, new TreeMap<>());
        var content = renderDropIn(settings, unset, arguments, companion);
        return new UnitOverrides.Built(new UnitOverrides(path, content, companion, computed, Optional.empty()));
    }

    private String renderDropIn(
            SortedMap<String, String> settings,
            List<String> unset,
            List<String> arguments,
            Optional<UnitOverrides.SettingsFile> companion) {
        var text = new StringBuilder(UnitOverrides.dropInHeader());
        if (!arguments.equals(unit.arguments())) {
            text.append(UnitOverrides.renderExecStart(arguments));
        }
        unset.forEach(key -> text.append("UnsetEnvironment=").append(key).append('\n'));
        return text.append(companion
                        .map(file -> "EnvironmentFile=" + file.path() + "\n")
                        .orElseGet(() -> renderAssignments(escapePercent(settings), "Environment=\"", "\"")))
                .toString();
    }

    private static String renderAssignments(SortedMap<String, String> settings, String before, String after) {
        return settings.entrySet().stream()
                .map(setting -> before + setting.getKey() + "=" + setting.getValue() + after + "\n")
                .collect(Collectors.joining());
    }

    /// A percent sign begins a specifier in a unit, and in an EnvironmentFile it does not.
    private static SortedMap<String, String> escapePercent(SortedMap<String, String> settings) {
        var escaped = new TreeMap<String, String>();
        settings.forEach((key, value) -> escaped.put(key, value.replace("%", "%%")));
        return escaped;
    }

    /// Removes the flags from the text of `sh -c`, which is a single argument.
    private List<String> removeFromShellText(String text, Predicate<String> dropped) {
        return unit.arguments().stream()
                .map(word -> word.equals(text) ? ShellFlagRemover.removeFlags(dropped, text) : word)
                .toList();
    }

    /// Matches the bootstrap flags, and the name flag if a different name goes into the environment.
    private static Predicate<String> bootstrapFlagFilter(boolean renamed) {
        return flag ->
                BootstrapSettings.isBootstrapFlag(flag) || (renamed && (flag.equals("--name") || flag.equals("-name")));
    }

    static List<String> removeFlags(List<String> arguments, Predicate<String> dropped) {
        var kept = new ArrayList<String>();
        for (var i = 0; i < arguments.size(); i++) {
            var argument = arguments.get(i);
            var assigned = argument.indexOf('=');
            var flag = assigned < 0 ? argument : argument.substring(0, assigned);
            if (!dropped.test(flag)) {
                kept.add(argument);
            } else if (assigned < 0 && ExecStartArguments.takesValue(flag) && i + 1 < arguments.size()) {
                i++;
            }
        }
        return kept;
    }
}
