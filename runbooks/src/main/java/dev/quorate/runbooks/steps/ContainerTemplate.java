package dev.quorate.runbooks.steps;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.Container;
import dev.quorate.core.cluster.ContainerRun;
import dev.quorate.core.cluster.HostView;
import dev.quorate.core.cluster.Remedy;
import dev.quorate.core.plan.HostCheck;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Overrides for etcd in a container, which a unit's variables do not reach. `docker run` and `podman run` get `--env`
/// before the image. A static pod gets another manifest mounted over its own, so that the file stays untouched and a
/// reboot ends the override.
record ContainerTemplate(Refusals refusals, Address at, HostView.UnitFacts unit, Container container, String stamp) {
    Overrides.Made with(Bootstrap bootstrap) {
        var settings = bootstrap.settings();
        settings.put("ETCD_NAME", bootstrap.name());
        // etcd treats an empty variable as unset.
        container.environment().keySet().stream()
                .filter(Bootstrap::hasVariable)
                .forEach(variable -> settings.putIfAbsent(variable, ""));
        return Address.isValid(bootstrap.name())
                ? made(settings, Bootstrap::hasFlag)
                : unfit("gives the member a name that would have to be quoted");
    }

    Overrides.Made forced(SortedMap<String, String> settings) {
        return made(settings, _ -> false);
    }

    private Overrides.Made made(SortedMap<String, String> settings, Predicate<String> contradicts) {
        var dropped = contradicts.or(flag -> flag.startsWith("-") && settings.containsKey(Bootstrap.variable(flag)));
        if (container.command().contains("-c") || !unit.arguments().stream().allMatch(Overrides::canBeQuoted)) {
            return unfit("starts etcd through a shell inside its container");
        }
        return container.isPod() ? pod(settings, dropped) : run(settings, dropped);
    }

    private Overrides.Made run(SortedMap<String, String> settings, Predicate<String> dropped) {
        var words = unit.expanded(unit.arguments());
        var run = ContainerRun.of(words).orElseThrow();
        var arguments = new ArrayList<>(words.subList(0, run.imageAt()));
        settings.forEach((variable, value) -> arguments.add("--env=" + variable + "=" + value));
        arguments.add(run.image());
        arguments.addAll(EnvironmentOverrides.without(run.command(), dropped));
        var variables = new TreeMap<>(container.environment());
        variables.putAll(settings);
        return fit(Overrides.execStart(arguments), Optional.empty(), arguments, variables);
    }

    private Overrides.Made pod(SortedMap<String, String> settings, Predicate<String> dropped) {
        var inEnv = settings.keySet().stream()
                .filter(key -> container.environment().containsKey(key))
                .toList();
        if (!inEnv.isEmpty()) {
            return unfit("has a manifest with "
                    + (inEnv.stream().anyMatch(Bootstrap::hasVariable) ? "bootstrap settings" : inEnv.getFirst())
                    + " under `env`");
        }
        var command = new ArrayList<>(EnvironmentOverrides.without(container.command(), dropped));
        settings.forEach((variable, value) -> command.add("--" + Bootstrap.key(variable) + "=" + value));
        var list = command.stream()
                .map(word -> "      \""
                        + word.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + "\"")
                .collect(Collectors.joining(",\n", "[\n", "]"));
        var file = new Overrides.Companion(
                Overrides.settingsFile(stamp, ".yaml"),
                "root",
                container.template().replace('"' + Container.COMMAND + '"', list));
        return fit(
                "ExecStartPre=/bin/mount --bind -o ro " + file.path() + " " + Container.MANIFEST + "\n",
                Optional.of(file),
                command,
                container.environment());
    }

    private Overrides.Made fit(
            String lines,
            Optional<Overrides.Companion> file,
            List<String> arguments,
            SortedMap<String, String> variables) {
        var path = Overrides.dropIn(unit, stamp);
        return new Overrides.Fit(new Overrides(
                path,
                Overrides.header() + lines,
                file,
                new HostCheck.Computed(
                        at, unit.name(), unit.environment(), arguments, Overrides.loadedWith(unit, path), variables)));
    }

    private Overrides.Made unfit(String why) {
        return new Overrides.Unfit(refusals.no(
                unit.name() + " on " + at + " " + why + ".",
                Remedy.beforeAskingAgain(
                        "Write the container's command as `etcd --name=NAME --initial-cluster=LIST ...`.")));
    }
}
