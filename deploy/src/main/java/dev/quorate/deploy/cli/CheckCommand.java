package dev.quorate.deploy.cli;

import dev.quorate.core.port.Clock;
import dev.quorate.deploy.check.CheckLine;
import dev.quorate.deploy.check.CheckRunner;
import dev.quorate.deploy.check.ClusterDiagnosisCheck;
import dev.quorate.deploy.config.Configuration;
import dev.quorate.deploy.config.ConfigurationFile;
import dev.quorate.deploy.provision.ClusterLook;
import dev.quorate.deploy.provision.FileCheck;
import dev.quorate.deploy.wiring.ClusterConnections;
import dev.quorate.deploy.wiring.SystemResolver;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// `quorate check`: checks everything that the configuration names, whether the repairs would work, and files that
/// set up etcd on hosts. Without a configuration it checks only the files.
record CheckCommand(Optional<Path> config, List<Path> files, boolean json, Clock clock, Streams streams)
        implements Command {
    private static final Option<Boolean> SYNTAX =
            Option.flag("--syntax", "Only read the configuration. Connect to nothing.");
    private static final Operand FILES = Operand.any(
            "FILES",
            "Files that set up etcd on a host: units, environment files, static pods, Ignition and more. Without"
                    + " --config, only these are checked.");

    static final Usage USAGE = Usage.of("check", """
        Tests the configuration, and whether repairs would work. Changes nothing.
        It tries every endpoint, host and chat, and plans a replace, a recover and a restore. Exits 1 if one fails.

        `check upgrade VERSION [CLUSTER]` tests whether etcd can be upgraded. Exits 1 if it cannot yet.\
        """, CheckCommand::of)
            .with(SYNTAX, Option.CONFIG, Option.JSON)
            .taking(FILES)
            .asIn("check", "check etcd.service etcd.env", "check upgrade 3.6");

    /// The timeout of each observation.
    static final Duration LOOK = Duration.ofSeconds(10);

    private static Command of(Arguments given, Clock clock, Streams streams) {
        if (given.has(SYNTAX)) {
            return () -> {
                var _ = ConfigurationFile.read(given.config());
                return Exit.GOOD;
            };
        }
        var words = given.all(FILES);
        if (!words.isEmpty() && words.getFirst().equals("upgrade")) {
            return CheckUpgradeCommand.of(given, words.subList(1, words.size()), clock, streams);
        }
        var config = words.isEmpty() ? Optional.of(given.config()) : given.get(Option.CONFIG);
        return new CheckCommand(config, words.stream().map(Arguments::path).toList(), given.json(), clock, streams);
    }

    @Override
    public int run() throws InterruptedException {
        return config.isPresent() ? run(config.get()) : print(new FileCheck(List.of()).findings(files));
    }

    private int run(Path config) throws InterruptedException {
        var configuration = ConfigurationFile.read(config);
        var findings = findings(
                configuration, Optional.of(new ClusterDiagnosisCheck(configuration, new SystemResolver(), clock)));
        var code = print(findings);
        if (!json) {
            streams.print(List.of("next: " + next(findings, config)));
        }
        return code;
    }

    private static String next(List<CheckLine> findings, Path config) {
        return findings.stream()
                .filter(CheckLine::isFailure)
                .findFirst()
                .map(first -> first.what().split(": ", 2)[0] + ": " + first.instead())
                .orElse(Usage.again("health", config));
    }

    List<CheckLine> findings(Configuration configuration, Optional<ClusterDiagnosisCheck> drills)
            throws InterruptedException {
        JavaLogging.redirect();
        try (var connections = new ClusterConnections(configuration, clock);
                var waiting = streams.waiting("checking clusters")) {
            var findings = new ArrayList<>(new CheckRunner(configuration, connections.connectedClusters(), LOOK, clock)
                    .run(
                            done -> waiting.done(
                                    done, connections.connectedClusters().size()),
                            drills));
            if (!files.isEmpty()) {
                var clusters = new ClusterLook(clock, LOOK).clusters(connections.connectedClusters());
                findings.addAll(new FileCheck(clusters).findings(files));
            }
            return findings;
        }
    }

    int print(List<CheckLine> findings) {
        var now = clock.now();
        streams.print(
                json,
                findings.stream().map(finding -> finding.toJson(now)).toList(),
                findings.stream().map(CheckCommand::line).toList());
        return findings.stream().anyMatch(CheckLine::isFailure) ? Exit.BAD : Exit.GOOD;
    }

    private static String line(CheckLine finding) {
        var color = switch (finding.level()) {
            case OK -> 32;
            case WARN -> 33;
            case FAIL -> 31;
        };
        return Streams.hasColor()
                ? finding.format().replaceFirst("\\S+", "\033[" + color + "m$0\033[0m")
                : finding.format();
    }
}
