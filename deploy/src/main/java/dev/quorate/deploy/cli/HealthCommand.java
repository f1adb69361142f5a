package dev.quorate.deploy.cli;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.quorate.chat.console.FindingsJson;
import dev.quorate.core.cluster.ClusterName;
import dev.quorate.core.finding.Report;
import dev.quorate.core.notice.Escaped;
import dev.quorate.core.observe.BatchRunner;
import dev.quorate.core.observe.Checkups;
import dev.quorate.core.observe.Watched;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.Inventory;
import dev.quorate.core.question.Health;
import dev.quorate.core.redaction.Redaction;
import dev.quorate.deploy.check.ConnectedCluster;
import dev.quorate.deploy.config.Configuration;
import dev.quorate.deploy.config.ConfigurationFile;
import dev.quorate.deploy.provision.ClusterLook;
import dev.quorate.deploy.setup.CannotSetUp;
import dev.quorate.deploy.setup.Discovery;
import dev.quorate.deploy.setup.Setup;
import dev.quorate.deploy.wiring.ClusterConnections;
import dev.quorate.deploy.wiring.NoHosts;
import dev.quorate.deploy.wiring.RedactedEtcd;
import dev.quorate.deploy.wiring.SystemResolver;
import dev.quorate.deploy.yaml.InvalidValue;
import dev.quorate.etcd.EtcdByGeneration;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// `quorate health`: the chat's `health` without a bot, for the configuration's clusters or for any endpoint.
record HealthCommand(LookOptions call, Clock clock, Streams streams) implements Command {
    private static final Operand CLUSTER =
            Operand.optional("CLUSTER", "A configured cluster, or an endpoint. Default: all configured clusters.");

    static final Usage USAGE = Usage.of(
                    "health",
                    "Shows which members are up. Needs no bot and no configuration.",
                    (given, clock, streams) ->
                            new HealthCommand(LookOptions.of(given, given.get(CLUSTER)), clock, streams))
            .with(LookOptions.ALL)
            .taking(CLUSTER)
            .asIn("health", "health --endpoints 10.0.1.1:2379 --watch");

    private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(2);

    /// `state` leaves out values that change in normal operation.
    private record Told(String cluster, Report report, String state) {
        boolean healthy() {
            return report.verdict() == Report.Verdict.HEALTHY;
        }
    }

    @Override
    public int run() throws InterruptedException, CannotSetUp {
        JavaLogging.redirect();
        var endpoint = call.cluster().filter(word -> word.matches("localhost|.*[.:].*"));
        var unconfigured = call.config().isEmpty() && Setup.isFree(Usage.CONFIG);
        if (call.hints().namesCluster() || (unconfigured && call.cluster().equals(endpoint))) {
            var hints = call.hints()
                    .endpoints()
                    .or(() -> endpoint)
                    .map(call.hints()::at)
                    .orElse(call.hints());
            return run(new Discovery(hints, System.getenv(), streams.dialog(), clock).find());
        }
        try {
            return run(ConfigurationFile.read(call.config().orElse(Usage.CONFIG)));
        } catch (InvalidValue e) {
            return streams.misused(e.getMessage()
                    + "\nWithout that file: `quorate health --endpoints HOST`, or `quorate chat -c health`.");
        }
    }

    private int run(Discovery.Found found) throws InterruptedException {
        try (var etcd = new EtcdByGeneration(found.access(), clock)) {
            return tell(List.of(new ConnectedCluster(
                    new Inventory(new ClusterName("etcd"), found.endpoints(), List.of(), List.of()),
                    new RedactedEtcd(etcd, new Redaction()),
                    new NoHosts(clock))));
        }
    }

    private int run(Configuration configuration) throws InterruptedException {
        try (var connections = new ClusterConnections(configuration, clock)) {
            var wanted = connections.named(call.cluster(), call.config().orElse(Usage.CONFIG));
            // Warms up: a process's first look waits for class loading, which must not be mistaken for a silent
            // member.
            try (var _ = streams.waiting("looking")) {
                new ClusterLook(clock, BETWEEN_LOOKS).at(wanted.getFirst());
            }
            return tell(wanted);
        }
    }

    private int tell(List<ConnectedCluster> connectedClusters) throws InterruptedException {
        var looks = new Checkups(UnaryOperator.identity(), clock);
        var clusters = connectedClusters.stream()
                .map(connected -> connected.watched(new SystemResolver()))
                .toList();
        var shown = new HashMap<String, String>();
        while (true) {
            var all = look(looks, clusters);
            for (var told : all) {
                if (!told.state().equals(shown.put(told.cluster(), told.state()))) {
                    print(told);
                }
            }
            if (!call.watch() || streams.out().checkError()) {
                return all.stream().allMatch(Told::healthy) ? Exit.GOOD : Exit.BAD;
            }
            clock.pause(BETWEEN_LOOKS);
        }
    }

    private List<Told> look(Checkups looks, List<Watched> clusters) throws InterruptedException {
        try (var _ = streams.waiting("looking")) {
            return BatchRunner.each(clusters, cluster -> {
                var question = new Health();
                var seen = looks.at(cluster, question.details());
                var report = question.answer(Optional.empty(), seen);
                var codes = report.findings().stream()
                        .map(finding -> finding.code().id() + finding.subject().word())
                        .toList();
                return new Told(
                        seen.name().value(), report, codes + seen.fingerprint().hex());
            });
        }
    }

    private void print(Told told) {
        var now = clock.now();
        streams.print(
                call.json(),
                List.of(FindingsJson.add(
                        JsonNodeFactory.instance
                                .objectNode()
                                .put("at", now.toString())
                                .put("kind", "health")
                                .put("cluster", told.cluster())
                                .put("healthy", told.healthy())
                                .put("text", told.report().text()),
                        told.report())),
                ((call.watch() ? now.truncatedTo(ChronoUnit.SECONDS) + " " : "")
                                + told.report().text())
                        .lines()
                        .map(Escaped::line)
                        .toList());
    }
}
