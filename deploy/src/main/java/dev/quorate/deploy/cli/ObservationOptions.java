package dev.quorate.deploy.cli;

import dev.quorate.deploy.cli.io.Arguments;
import dev.quorate.deploy.cli.io.Option;
import dev.quorate.deploy.setup.ConnectionOptions;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// What `health`, `diagnose` and `check reboot` observe, and how they print it. `config` is empty where none was
/// named, or found in the working directory.
public record ObservationOptions(
        Optional<Path> config,
        Optional<String> cluster,
        ConnectionOptions hints,
        Optional<String> jump,
        boolean watch,
        boolean json) {
    private static final Option<Boolean> WATCH = Option.flag("--watch", "Repeat every 2 s, and print each change.");

    static final Option<String> JUMP = Option.text(
            "--jump",
            "BASTION",
            "Reach the endpoints through this SSH jump host, written as for ssh -J. Default: the ProxyJump in"
                    + " ~/.ssh/config, if etcd's port is not reachable directly.");

    static final List<Option<?>> ALL = Stream.concat(
                    EtcdOptions.ALL.stream(), Stream.<Option<?>>of(JUMP, Option.CONFIG, Option.JSON, WATCH))
            .toList();

    static ObservationOptions of(Arguments given, Optional<String> cluster) {
        var named = cluster.filter(word -> !word.isEmpty());
        StatefulSetFlags.refuseTogether(given, StatefulSetFlags.STATEFULSET, List.of(JUMP));
        if (named.isPresent() && given.has(StatefulSetFlags.STATEFULSET)) {
            throw given.usageError("--statefulset names the cluster, so leave out the other name.");
        }
        // Whoever says how to reach etcd does not mean a file that happens to be in this directory.
        var pointsElsewhere = given.has(JUMP)
                || EtcdOptions.ALL.stream().anyMatch(given::has)
                || named.map(ObservationOptions::isEndpoint)
                        .orElseGet(() -> Stream.of("ETCDCTL_ENDPOINTS", "ETCDCTL_ENDPOINT")
                                .anyMatch(name ->
                                        !System.getenv().getOrDefault(name, "").isBlank()));
        return new ObservationOptions(
                pointsElsewhere
                        ? given.get(Option.CONFIG)
                        : given.get(Option.CONFIG).or(given.configFinder()::findLocal),
                named,
                EtcdOptions.parse(given),
                given.get(JUMP),
                given.isOn(WATCH),
                given.wantsJson());
    }

    static boolean isEndpoint(String word) {
        return word.matches("localhost|.*[.:].*");
    }
}
