package dev.quorate.runbooks.steps;

import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.plan.HostCheck;
import dev.quorate.core.settings.SettingNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/// Overrides for units with a configuration file, which makes etcd ignore every variable and flag. For one start, a
/// drop-in points to a copy of the file in which the bootstrap keys are replaced.
record ConfigFileOverrides(RefusalFactory refusals, Address at, HostView.UnitFacts unit, String owner, String stamp) {
    private static final String CONFIG_FLAG = "--config-file";
    /// A byte order mark, and the `---` that may open a document after comments. The copy needs neither.
    private static final Pattern YAML_PREAMBLE =
            Pattern.compile("\\A\uFEFF?((?:[ \t]*(?:#.*)?\r?\n)*+)(?:---[ \t]*(?:#.*)?\r?\n)?");

    UnitOverrides.Result forJoining(BootstrapSettings bootstrap) {
        var added = new TreeMap<String, String>();
        bootstrap.settings().forEach((variable, value) -> added.put(SettingNames.toFlag(variable), value));
        if (!unit.memberName().equals(bootstrap.name())) {
            added.put("name", bootstrap.name());
        }
        return buildOverrides(added, BootstrapSettings::isBootstrapKey);
    }

    UnitOverrides.Result forSingleStart(SortedMap<String, String> settings) {
        var added = new TreeMap<String, String>();
        settings.forEach((variable, value) -> added.put(SettingNames.toFlag(variable), value));
        return buildOverrides(added, _ -> false);
    }

    private UnitOverrides.Result buildOverrides(SortedMap<String, String> added, Predicate<String> dropped) {
        var file = unit.configFile().orElseThrow();
        if (file.settings().isEmpty()) {
            return UnitOverrides.refuseOverride(refusals, at, unit, "reads " + file.path() + ", which I cannot parse");
        }
        if (!unit.arguments().stream().allMatch(UnitOverrides::needsNoQuoting) || !canRedirect(file)) {
            return UnitOverrides.refuseOverride(
                    refusals, at, unit, "names its configuration file in a way that I cannot rewrite");
        }
        Predicate<String> gone = key -> dropped.test(key) || added.containsKey(key);
        var kept = removeKeys(file.text(), gone);
        if (kept.isEmpty()) {
            return UnitOverrides.refuseOverride(
                    refusals,
                    at,
                    unit,
                    "reads " + file.path() + ", which has a line that begins with `{`, `...` or a second `---`");
        }
        var settings = new TreeMap<>(file.settings());
        settings.keySet().removeIf(key -> gone.test(key.split("\\.", 2)[0]));
        settings.putAll(added);
        return pointUnitToCopy(
                new UnitOverrides.SettingsFile(
                        UnitOverrides.settingsFilePath(stamp, ".yaml"), owner, kept.get() + renderYaml(added)),
                settings,
                file);
    }

    /// Our variable would be overridden by the same variable in an EnvironmentFile.
    private boolean canRedirect(HostView.ConfigFile file) {
        return unit.arguments().contains(CONFIG_FLAG + "=" + file.path())
                || unit.arguments().contains(CONFIG_FLAG)
                || (unit.environment().containsKey("ETCD_CONFIG_FILE")
                        && unit.environmentFiles().isEmpty());
    }

    private UnitOverrides.Result pointUnitToCopy(
            UnitOverrides.SettingsFile copy, SortedMap<String, String> settings, HostView.ConfigFile file) {
        var arguments = new ArrayList<>(unit.arguments());
        arguments.replaceAll(argument -> argument.equals(CONFIG_FLAG + "=" + file.path())
                ? CONFIG_FLAG + "=" + copy.path()
                : argument.equals(file.path()) ? copy.path() : argument);
        // As one word, the plan can show the change without any word of the host's own.
        var pathAt = arguments.indexOf(copy.path());
        if (pathAt > 0 && arguments.get(pathAt - 1).equals(CONFIG_FLAG)) {
            arguments.set(pathAt - 1, CONFIG_FLAG + "=" + arguments.remove(pathAt));
        }
        var environment = new TreeMap<>(unit.environment());
        var text = new StringBuilder(UnitOverrides.dropInHeader());
        if (arguments.equals(unit.arguments())) {
            environment.put("ETCD_CONFIG_FILE", copy.path());
            text.append("Environment=\"ETCD_CONFIG_FILE=").append(copy.path()).append("\"\n");
        } else {
            text.append(UnitOverrides.renderExecStart(arguments));
        }
        var path = UnitOverrides.dropInPath(unit, stamp);
        var computed = new HostCheck.Computed(
                at, unit.name(), environment, arguments, UnitOverrides.dropInOrderWith(unit, path), settings);
        return new UnitOverrides.Built(
                new UnitOverrides(path, text.toString(), Optional.of(copy), computed, Optional.empty()));
    }

    /// The values are names, addresses and etcd keywords, so nothing in them is special to YAML inside double quotes.
    private static String renderYaml(SortedMap<String, String> added) {
        var text = new StringBuilder();
        added.forEach((key, value) -> text.append(key)
                .append(": ")
                .append(value.matches("true|-?1") ? value : "\"" + value + "\"")
                .append('\n'));
        return text.toString();
    }

    /// Removes the blocks of these keys, each from its key's line up to the next key's line. Returns empty if a line
    /// begins with `{`, `---` or `...`, as keys may then not begin lines. The result is compared at the end.
    private static Optional<String> removeKeys(String text, Predicate<String> gone) {
        var kept = new ArrayList<String>();
        var dropping = false;
        for (var line : List.of(YAML_PREAMBLE.matcher(text).replaceFirst("$1").split("\n", -1))) {
            var begins = !line.isEmpty() && !Character.isWhitespace(line.charAt(0)) && line.charAt(0) != '#';
            dropping = begins ? gone.test(parseKey(line)) : dropping;
            if (line.startsWith("{") || line.startsWith("---") || line.startsWith("...")) {
                return Optional.empty();
            }
            if (!dropping) {
                kept.add(line);
            }
        }
        var whole = String.join("\n", kept);
        return Optional.of(whole.isEmpty() || whole.endsWith("\n") ? whole : whole + "\n");
    }

    private static String parseKey(String line) {
        var colon = line.indexOf(':');
        return colon < 0
                ? line
                : line.substring(0, colon).replace("\"", "").replace("'", "").strip();
    }
}
