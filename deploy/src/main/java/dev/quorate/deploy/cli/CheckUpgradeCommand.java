package dev.quorate.deploy.cli;

import dev.quorate.core.notice.UpgradeCheckText;
import dev.quorate.core.observe.Observer;
import dev.quorate.core.observe.Purpose;
import dev.quorate.core.observe.UpgradeInspector;
import dev.quorate.core.port.Clock;
import dev.quorate.core.upgrade.TargetRelease;
import dev.quorate.core.upgrade.UpgradeVerdict;
import dev.quorate.deploy.check.CheckLine;
import dev.quorate.deploy.config.ConfigurationFile;
import dev.quorate.deploy.provision.ClusterLook;
import dev.quorate.deploy.wiring.ClusterConnections;
import dev.quorate.deploy.wiring.ConnectedCluster;
import dev.quorate.deploy.wiring.SystemResolver;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// `quorate check upgrade`: checks whether an upgrade will work for all clusters, or for the named one.
record CheckUpgradeCommand(Arguments given, TargetRelease to, Optional<String> cluster, Clock clock, Streams streams)
        implements Command {
    /// `words` follow `check upgrade`. That is no subcommand, because `upgrade` is a file's name in any later place.
    static CheckUpgradeCommand of(Arguments given, List<String> words, Clock clock, Streams streams) {
        var to = words.stream().findFirst().flatMap(TargetRelease::parse);
        if (to.isEmpty() || words.size() > 2) {
            throw given.wrong(
                    "`check upgrade` takes a version, such as 3.6, and at most one cluster. For a file named upgrade,"
                            + " write ./upgrade.");
        }
        return new CheckUpgradeCommand(given, to.get(), words.stream().skip(1).findFirst(), clock, streams);
    }

    @Override
    public int run() throws InterruptedException {
        var configuration = ConfigurationFile.read(given.config());
        JavaLogging.redirect();
        try (var connections = new ClusterConnections(configuration, clock)) {
            return check(connections.named(cluster, given.config()));
        }
    }

    /// Returns `Exit.GOOD` only if all clusters pass.
    private int check(List<ConnectedCluster> connectedClusters) throws InterruptedException {
        var exit = Exit.GOOD;
        for (var connected : connectedClusters) {
            // Warms up: class loading and handshakes slow the first look, and must not be mistaken for a silent
            // member.
            try (var _ = streams.waiting("looking")) {
                new ClusterLook(clock, CheckCommand.LOOK).at(connected);
            }
            var cluster = connected.toPorts(new SystemResolver());
            var seen = new Observer(clock).observe(cluster, Purpose.DECISION);
            var answer = new UpgradeInspector(cluster.etcd()).checkUpgrade(seen, to, streams.err()::println);
            var now = clock.now();
            streams.print(
                    given.json(),
                    findings(connected, answer).stream()
                            .map(finding -> finding.toJson(now))
                            .toList(),
                    List.of(UpgradeCheckText.of(seen, to, answer)));
            exit = answer instanceof UpgradeVerdict.Ready || answer instanceof UpgradeVerdict.AlreadyUpgraded
                    ? exit
                    : Exit.BAD;
        }
        return exit;
    }

    private List<CheckLine> findings(ConnectedCluster connected, UpgradeVerdict answer) {
        var about = "cluster " + connected.inventory().name() + ": ";
        var findings = new ArrayList<CheckLine>();
        switch (answer) {
            case UpgradeVerdict.Refused(var refusal) ->
                findings.add(CheckLine.fail(about + refusal.what() + " " + refusal.why(), refusal.instead()));
            case UpgradeVerdict.AlreadyUpgraded(var versions) ->
                findings.add(CheckLine.ok(about + "runs " + versions + " already"));
            case UpgradeVerdict.Ready(var found, var next, var unseen) -> {
                findings.add(new CheckLine(
                        CheckLine.Level.OK, about + "ready for etcd " + to + ": " + found, String.join(" ", next)));
                unseen.forEach(one -> findings.add(CheckLine.warn(about + "settings not seen", one)));
            }
            case UpgradeVerdict.NotYet(var steps, var unseen) -> {
                steps.forEach(step -> findings.add(CheckLine.fail(about + "not ready for etcd " + to, step)));
                unseen.forEach(one -> findings.add(CheckLine.warn(about + "settings not seen", one)));
            }
        }
        return findings;
    }
}
