package dev.quorate.deploy.cli;

import dev.quorate.core.port.Clock;
import dev.quorate.deploy.check.Checkup;
import dev.quorate.deploy.check.Drills;
import dev.quorate.deploy.check.Finding;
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
record CheckCommand(Call.Check call, Clock clock, Streams streams) {
    /// The timeout of each look.
    static final Duration LOOK = Duration.ofSeconds(10);

    int run() throws InterruptedException {
        return call.config().isPresent()
                ? run(call.config().get())
                : print(new FileCheck(List.of()).findings(call.files()));
    }

    private int run(Path config) throws InterruptedException {
        var configuration = ConfigurationFile.read(config);
        var findings = findings(configuration, Optional.of(new Drills(configuration, new SystemResolver(), clock)));
        var code = print(findings);
        if (!call.json()) {
            streams.print(List.of("next: " + next(findings, config)));
        }
        return code;
    }

    private static String next(List<Finding> findings, Path config) {
        return findings.stream()
                .filter(Finding::fails)
                .findFirst()
                .map(first -> first.what().split(": ", 2)[0] + ": " + first.instead())
                .orElse(Usage.again("health", config));
    }

    List<Finding> findings(Configuration configuration, Optional<Drills> drills) throws InterruptedException {
        JavaLogging.redirect();
        try (var connections = new ClusterConnections(configuration, clock);
                var waiting = streams.waiting("checking clusters")) {
            var findings = new ArrayList<>(new Checkup(configuration, connections.connectedClusters(), LOOK, clock)
                    .findings(
                            done -> waiting.done(
                                    done, connections.connectedClusters().size()),
                            drills));
            if (!call.files().isEmpty()) {
                var clusters = new ClusterLook(clock, LOOK).clusters(connections.connectedClusters());
                findings.addAll(new FileCheck(clusters).findings(call.files()));
            }
            return findings;
        }
    }

    int print(List<Finding> findings) {
        var now = clock.now();
        streams.print(
                call.json(),
                findings.stream().map(finding -> finding.json(now)).toList(),
                findings.stream().map(CheckCommand::line).toList());
        return findings.stream().anyMatch(Finding::fails) ? Exit.BAD : Exit.GOOD;
    }

    private static String line(Finding finding) {
        var color = switch (finding.level()) {
            case OK -> 32;
            case WARN -> 33;
            case FAIL -> 31;
        };
        return Streams.hasColor()
                ? finding.line().replaceFirst("\\S+", "\033[" + color + "m$0\033[0m")
                : finding.line();
    }
}
