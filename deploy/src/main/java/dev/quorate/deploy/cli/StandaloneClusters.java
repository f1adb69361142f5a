package dev.quorate.deploy.cli;

import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.Inventory;
import dev.quorate.core.redaction.Redactor;
import dev.quorate.core.settings.ShellWords;
import dev.quorate.core.text.TextEscaper;
import dev.quorate.deploy.cli.io.CommandOutput;
import dev.quorate.deploy.cli.io.Usage;
import dev.quorate.deploy.config.Configuration;
import dev.quorate.deploy.config.ConfigurationFile;
import dev.quorate.deploy.config.ConfigurationFinder;
import dev.quorate.deploy.config.StoreSettings;
import dev.quorate.deploy.setup.ClusterDiscovery;
import dev.quorate.deploy.setup.SetupException;
import dev.quorate.deploy.setup.StatefulSetDiscovery;
import dev.quorate.deploy.wiring.ClusterConnections;
import dev.quorate.deploy.wiring.ClusterConnector.OpenPorts;
import dev.quorate.deploy.wiring.ConnectedCluster;
import dev.quorate.deploy.wiring.HostsWithoutSsh;
import dev.quorate.deploy.wiring.JavaLoggingBridge;
import dev.quorate.deploy.yaml.ConfigException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Connects a question of the shell to the configuration's clusters, or to any endpoint. `words` are the question as
/// somebody types it.
record StandaloneClusters(String words, ObservationOptions call, Clock clock, CommandOutput streams) {
    private static final Duration WARM_UP_DEADLINE = Duration.ofSeconds(2);

    interface Work {
        /// Returns the exit code. `store` is empty without a configuration.
        int run(List<ConnectedCluster> clusters, Optional<StoreSettings> store) throws InterruptedException;
    }

    /// Returns the exit code. The connections are closed afterwards.
    int withClusters(Work work) throws InterruptedException, SetupException {
        JavaLoggingBridge.redirect();
        var endpoint = call.cluster().filter(ObservationOptions::isEndpoint);
        var unconfigured = call.config().isEmpty() && ConfigurationFinder.isBlank(Usage.DEFAULT_CONFIG);
        var hints = call.hints();
        if (hints.statefulSet().isPresent()) {
            return new StatefulSetDiscovery(hints, System.getenv(), streams.dialog(), clock)
                    .withCluster(found -> work.run(List.of(found.cluster()), Optional.empty()));
        }
        if (hints.namesCluster() || (unconfigured && call.cluster().equals(endpoint))) {
            var named = hints.endpoints().or(() -> endpoint);
            var connectionOptions = named.map(hints::withEndpoint).orElse(hints);
            return run(
                    new ClusterDiscovery(connectionOptions, System.getenv(), streams.dialog(), clock).find(call.jump()),
                    work);
        }
        if (call.jump().isPresent()) {
            return streams.usageError(
                    "quorate: --jump needs --endpoints. For a configured cluster, set `ssh.jump` in the"
                            + " configuration.");
        }
        var config = call.config().orElse(Usage.DEFAULT_CONFIG);
        try {
            return run(ConfigurationFile.read(config), work);
        } catch (ConfigException e) {
            var inChat = "chat -c " + ShellWords.quote(words);
            if (ConfigurationFile.belongsToAnotherUser(config)) {
                return streams.usageError("quorate: Only root and the bot's user can use the keys in "
                        + TextEscaper.escapeLine(config.toString()) + ". Ask the running bot instead:\n  "
                        + Usage.commandLineFor(inChat, config));
            }
            return streams.usageError(e.getMessage() + "\nWithout that file: `quorate " + words
                    + " --endpoints HOST`, or `quorate " + inChat + "`.");
        }
    }

    private int run(ClusterDiscovery.FoundCluster found, Work work) throws InterruptedException {
        try (var ports = OpenPorts.of(found.access(), new HostsWithoutSsh(clock), List.of(), clock, new Redactor())) {
            var connected =
                    ports.toCluster(Inventory.of(new ClusterName("etcd"), found.endpoints(), List.of(), List.of()));
            if (found.access().tunnel().isPresent()) {
                // Opens the connections first. The time of an SSH login must not be mistaken for a silent member.
                try (var _ = streams.showProgress("connecting through SSH")) {
                    connected.testEndpoints(clock, ClusterDiscovery.TUNNEL_DEADLINE);
                }
            }
            return work.run(List.of(connected), Optional.empty());
        }
    }

    private int run(Configuration configuration, Work work) throws InterruptedException {
        try (var connections = new ClusterConnections(configuration, clock)) {
            var wanted = connections.selectByName(call.cluster(), call.config().orElse(Usage.DEFAULT_CONFIG));
            // Warms up: a process's first observation waits for class loading, which must not be mistaken for a
            // silent member.
            try (var _ = streams.showProgress("checking")) {
                var first = wanted.stream()
                        .filter(one ->
                                configuration.isStatefulSet(one.inventory().name()))
                        .findFirst();
                if (first.isPresent()) {
                    first.get().warmUpPods(clock);
                } else {
                    wanted.getFirst().testEndpoints(clock, WARM_UP_DEADLINE);
                }
            }
            return work.run(wanted, Optional.of(configuration.store()));
        }
    }
}
