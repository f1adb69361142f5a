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

    @Override
    public int run() throws InterruptedException, CannotSetUp {
        return new ShellQuestion(new Health(), Optional.empty(), call, clock, streams).run();
    }
}
