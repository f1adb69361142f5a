package dev.quorate.core.rehearsal;

import dev.quorate.core.cluster.hosts.Container;
import dev.quorate.core.cluster.hosts.ContainerRun;
import dev.quorate.core.settings.SettingNames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// A host whose unit starts etcd with `docker run`. The unit's own variables do not reach etcd.
class ContainerHost extends ShapedHost {
    /// Parsing a command line at each observation would be slow.
    private final Map<List<String>, Optional<Container>> parsed = new HashMap<>();

    ContainerHost(int number, ClusterShape shape, SimulatedInstallation installation) {
        super(number, shape, installation);
    }

    final String image() {
        return "registry.example/etcd:" + (hidesVersion() ? "latest" : "v" + installedVersion);
    }

    final List<String> folders() {
        return List.of(installation.dataDirectory(), TLS_FOLDER);
    }

    final List<String> ownCommand() {
        var words = new ArrayList<>(List.of("etcd"));
        settings.forEach((variable, value) -> words.add("--" + SettingNames.toFlag(variable) + "=" + value));
        return words;
    }

    /// The words of the last such line in the drop-ins that systemd has read.
    final Optional<List<String>> findDirective(String prefix) {
        return loadedDropIns.values().stream()
                .flatMap(String::lines)
                .filter(line -> line.startsWith(prefix))
                .reduce((_, later) -> later)
                .map(line -> List.of(
                        line.substring(prefix.length()).replace("\"", "").split(" ", -1)));
    }

    @Override
    List<String> arguments() {
        var words = new ArrayList<>(List.of("/usr/bin/docker", "run", "--rm", "--net=host"));
        folders().forEach(folder -> words.add("--volume=" + folder + ":" + folder));
        words.add(image());
        words.addAll(ownCommand());
        return findDirective("ExecStart=").orElse(words);
    }

    @Override
    Optional<Container> container() {
        return parsed.computeIfAbsent(
                arguments(),
                words -> ContainerRun.of(words)
                        .map(run -> new Container(
                                run.engine(),
                                run.image(),
                                run.command(),
                                run.variables(Map.of()),
                                run.mounts(),
                                List.of(),
                                "",
                                List.of())));
    }

    @Override
    SortedMap<String, String> passedSettings() {
        var container = container().orElseThrow();
        var passed = new TreeMap<>(container.environment());
        for (var flag : container.command().subList(1, container.command().size())) {
            var parts = flag.substring("--".length()).split("=", 2);
            passed.put(SettingNames.toVariable(parts[0]), parts[1]);
        }
        return passed;
    }
}
