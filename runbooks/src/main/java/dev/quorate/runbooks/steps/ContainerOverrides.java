package dev.quorate.runbooks.steps;

import dev.quorate.core.cluster.hosts.Container;
import dev.quorate.core.cluster.hosts.ContainerRun;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.StaticPod;
import dev.quorate.core.cluster.hosts.SystemdUnit;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.plan.HostCheck;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.core.settings.ExecStartArguments;
import dev.quorate.core.settings.SettingNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Overrides for etcd in a container, which a unit's variables do not reach. `docker run` and `podman run` get `--env`
/// before the image. A static pod gets another manifest mounted over its own, so that the file stays untouched and a
/// reboot ends the override.
record ContainerOverrides(
        RefusalFactory refusals, Address at, HostView.UnitFacts unit, Container container, String stamp) {
    UnitOverrides.Result forJoining(BootstrapSettings bootstrap) {
        var settings = bootstrap.settings();
        settings.put("ETCD_NAME", bootstrap.name());
        // etcd treats an empty variable as unset.
        container.environment().keySet().stream()
                .filter(BootstrapSettings::isBootstrapVariable)
                .forEach(variable -> settings.putIfAbsent(variable, ""));
        return Address.isValid(bootstrap.name())
                ? buildOverrides(settings, BootstrapSettings::isBootstrapFlag)
                : refuse("gives the member a name with special characters, which I cannot pass on safely");
    }

    UnitOverrides.Result forSingleStart(SortedMap<String, String> settings) {
        return buildOverrides(settings, _ -> false);
    }

    private UnitOverrides.Result buildOverrides(SortedMap<String, String> settings, Predicate<String> contradicts) {
        var dropped = contradicts.or(
                flag -> flag.startsWith("-") && settings.containsKey(BootstrapSettings.toVariable(flag)));
        if (container.command().contains("-c") || !unit.arguments().stream().allMatch(UnitOverrides::canBeQuoted)) {
            return refuse("starts etcd through a shell inside its container");
        }
        return switch (unit.supervisor()) {
            case SystemdUnit _ -> overrideRunCommand(settings, dropped);
            case StaticPod _ -> overridePodManifest(settings, dropped);
        };
    }

    /// The unit's variables stay unexpanded, because their values can be passwords. So a flag that comes from one
    /// cannot be removed, and is repeated at the end instead, where it wins. Nor can `--env` be put before an image
    /// that stands behind other words of a variable; then all settings become flags.
    private UnitOverrides.Result overrideRunCommand(SortedMap<String, String> settings, Predicate<String> dropped) {
        var words = unit.arguments();
        var imageAt = findImage();
        var arguments = new ArrayList<>(words.subList(0, imageAt));
        var command = EnvironmentOverrides.removeFlags(words.subList(imageAt, words.size()), dropped);
        var run = ContainerRun.of(unit.expanded(
                        Stream.concat(arguments.stream(), command.stream()).toList()))
                .orElseThrow();
        var left = ExecStartArguments.listFlags(run.command());
        var takesOptions = run.imageAt() == unit.expanded(arguments).size();
        var variables = new TreeMap<>(container.environment());
        if (left.contains("discovery-endpoints") && dropped.test("--discovery-endpoints")) {
            return refuse("has `--discovery-endpoints` in a variable", "Write that flag into ExecStart itself.");
        }
        if (!takesOptions && settings.keySet().stream().anyMatch(variables::containsKey)) {
            return refuse(
                    "has its image and other words in one variable",
                    "Write the image as a word of its own in ExecStart.");
        }
        var wanted = new TreeMap<>(settings);
        Stream.of("discovery", "discovery-srv")
                .filter(flag -> left.contains(flag) && dropped.test("--" + flag))
                .forEach(flag -> wanted.put(SettingNames.toVariable(flag), ""));
        var flags = new ArrayList<String>();
        wanted.forEach((variable, value) -> {
            if (takesOptions && !left.contains(SettingNames.toFlag(variable))) {
                arguments.add("--env=" + variable + "=" + value);
                variables.put(variable, value);
            } else {
                flags.add("--" + SettingNames.toFlag(variable) + "=" + value);
            }
        });
        arguments.addAll(command);
        arguments.addAll(flags);
        return toOverrides(UnitOverrides.renderExecStart(arguments), Optional.empty(), arguments, variables);
    }

    /// Returns the place of the word of ExecStart that is the image, or expands to it.
    private int findImage() {
        var words = unit.arguments();
        return IntStream.range(1, words.size())
                .filter(last -> ContainerRun.of(unit.expanded(words.subList(0, last + 1)))
                        .isPresent())
                .findFirst()
                .orElseThrow();
    }

    private UnitOverrides.Result overridePodManifest(SortedMap<String, String> settings, Predicate<String> dropped) {
        var inEnv = settings.keySet().stream()
                .filter(key -> container.environment().containsKey(key))
                .toList();
        if (!inEnv.isEmpty()) {
            return refuse("has a manifest with "
                    + (inEnv.stream().anyMatch(BootstrapSettings::isBootstrapVariable)
                            ? "bootstrap settings"
                            : inEnv.getFirst())
                    + " under `env`");
        }
        var command = new ArrayList<>(EnvironmentOverrides.removeFlags(container.command(), dropped));
        settings.forEach((variable, value) -> command.add("--" + SettingNames.toFlag(variable) + "=" + value));
        var list = command.stream()
                .map(word -> "      \""
                        + word.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + "\"")
                .collect(Collectors.joining(",\n", "[\n", "]"));
        var file = new UnitOverrides.SettingsFile(
                UnitOverrides.settingsFilePath(stamp, ".yaml"),
                "root",
                container.template().replace('"' + Container.COMMAND + '"', list));
        return toOverrides(
                "ExecStartPre=/bin/mount --bind -o ro " + file.path() + " " + Container.MANIFEST + "\n",
                Optional.of(file),
                command,
                container.environment());
    }

    private UnitOverrides.Result toOverrides(
            String lines,
            Optional<UnitOverrides.SettingsFile> file,
            List<String> arguments,
            SortedMap<String, String> variables) {
        var path = UnitOverrides.dropInPath(unit, stamp);
        var dropIns = UnitOverrides.dropInOrderWith(unit, path);
        var computed = new HostCheck.Computed(at, unit.name(), unit.environment(), arguments, dropIns, variables);
        return new UnitOverrides.Built(
                new UnitOverrides(path, UnitOverrides.dropInHeader() + lines, file, computed, Optional.empty()));
    }

    private UnitOverrides.Result refuse(String why) {
        return refuse(
                why, "Change the container's command to the plain form `etcd --name=NAME --initial-cluster=LIST ...`.");
    }

    private UnitOverrides.Result refuse(String why, String remedy) {
        return new UnitOverrides.Refused(refusals.refuse(
                RefusalCode.UNSUPPORTED_INSTALLATION,
                unit.name() + " on " + at + " " + why + ".",
                Remedy.beforeAskingAgain(remedy)));
    }
}
