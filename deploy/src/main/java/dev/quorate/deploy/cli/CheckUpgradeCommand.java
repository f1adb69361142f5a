package dev.quorate.deploy.cli;

import dev.quorate.core.notice.PodNames;
import dev.quorate.core.notice.UpgradeCheckText;
import dev.quorate.core.observe.Observer;
import dev.quorate.core.observe.Purpose;
import dev.quorate.core.observe.UpgradeInspector;
import dev.quorate.core.port.Clock;
import dev.quorate.core.upgrade.ReleaseReport;
import dev.quorate.core.upgrade.TargetRelease;
import dev.quorate.core.upgrade.UpgradeVerdict;
import dev.quorate.deploy.check.CheckLine;
import dev.quorate.deploy.cli.io.Arguments;
import dev.quorate.deploy.cli.io.Command;
import dev.quorate.deploy.cli.io.CommandOutput;
import dev.quorate.deploy.cli.io.ExitCode;
import dev.quorate.deploy.config.ConfigurationFile;
import dev.quorate.deploy.wiring.ClusterConnections;
import dev.quorate.deploy.wiring.ConnectedCluster;
import dev.quorate.deploy.wiring.JavaLoggingBridge;
import dev.quorate.deploy.wiring.SystemResolver;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// `quorate check upgrade`: checks whether an upgrade will work for all clusters, or for the named one.
public record CheckUpgradeCommand(
        Arguments given, TargetRelease to, Optional<String> cluster, Clock clock, CommandOutput streams)
        implements Command {
    /// `words` follow `check upgrade`. That is no subcommand, because `upgrade` is a file's name in any later place.
    static CheckUpgradeCommand of(Arguments given, List<String> words, Clock clock, CommandOutput commandOutput) {
        var to = words.stream().findFirst().flatMap(TargetRelease::parse);
        if (to.isEmpty() || words.size() > 2) {
            throw given.usageError(
                    "`check upgrade` takes a version, such as 3.6, and at most one cluster. For a file named upgrade,"
                            + " write ./upgrade.");
        }
        return new CheckUpgradeCommand(given, to.get(), words.stream().skip(1).findFirst(), clock, commandOutput);
    }

    @Override
    public int run() throws InterruptedException {
        var configuration = ConfigurationFile.read(given.configFile());
        JavaLoggingBridge.redirect();
        try (var connections = new ClusterConnections(configuration, clock)) {
            return checkClusters(connections.selectByName(cluster, given.configFile()));
        }
    }

    /// Returns `ExitCode.GOOD` only if all clusters pass.
    private int checkClusters(List<ConnectedCluster> connectedClusters) throws InterruptedException {
        var exit = ExitCode.GOOD;
        for (var connected : connectedClusters) {
            // Warms up: class loading and handshakes slow the first observation, and must not be mistaken for a
            // silent member.
            try (var _ = streams.showProgress("checking")) {
                connected.testEndpoints(clock, CheckCommand.OBSERVATION_TIMEOUT);
            }
            var cluster = connected.toPorts(new SystemResolver());
            var seen = new Observer(clock).observe(cluster, Purpose.DECISION);
            var answer = new UpgradeInspector(cluster).checkUpgrade(seen, to, streams.err()::println);
            var now = clock.now();
            var names = PodNames.of(cluster.inventory());
            var releases = CheckLine.ofReleases(seen.name(), ReleaseReport.ofUpgrade(seen, to, answer));
            var json = Stream.concat(toCheckLines(connected, answer).stream(), releases.stream())
                    .map(line -> line.withPodNames(names).toJson(now));
            streams.print(
                    given.wantsJson(), json.toList(), List.of(names.shorten(UpgradeCheckText.of(seen, to, answer))));
            exit = answer instanceof UpgradeVerdict.Ready || answer instanceof UpgradeVerdict.AlreadyUpgraded
                    ? exit
                    : ExitCode.BAD;
        }
        return exit;
    }

    private List<CheckLine> toCheckLines(ConnectedCluster connected, UpgradeVerdict answer) {
        var about = "cluster " + connected.inventory().name() + ": ";
        var lines = new ArrayList<CheckLine>();
        switch (answer) {
            case UpgradeVerdict.Refused(var refusal) ->
                lines.add(CheckLine.fail(about + refusal.what() + " " + refusal.why(), refusal.instead()));
            case UpgradeVerdict.AlreadyUpgraded(var versions) ->
                lines.add(CheckLine.ok(about + "runs " + versions + " already"));
            case UpgradeVerdict.Ready(var found, var next, var unseen) -> {
                lines.add(CheckLine.of(
                        CheckLine.Level.OK, about + "ready for etcd " + to + ": " + found, String.join(" ", next)));
                unseen.forEach(one -> lines.add(CheckLine.warn(about + "some settings could not be read", one)));
            }
            case UpgradeVerdict.NotYet(var steps, var unseen) -> {
                steps.forEach(step -> lines.add(CheckLine.fail(about + "not ready for etcd " + to, step)));
                unseen.forEach(one -> lines.add(CheckLine.warn(about + "some settings could not be read", one)));
            }
        }
        return lines;
    }
}
