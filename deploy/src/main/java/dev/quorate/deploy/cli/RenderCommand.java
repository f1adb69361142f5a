package dev.quorate.deploy.cli;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.port.Clock;
import dev.quorate.deploy.cli.io.Arguments;
import dev.quorate.deploy.cli.io.Command;
import dev.quorate.deploy.cli.io.CommandOutput;
import dev.quorate.deploy.cli.io.ExitCode;
import dev.quorate.deploy.cli.io.Operand;
import dev.quorate.deploy.cli.io.Option;
import dev.quorate.deploy.cli.io.Usage;
import dev.quorate.deploy.config.ConfigurationFile;
import dev.quorate.deploy.wiring.ClusterConnections;
import dev.quorate.deploy.wiring.ConnectedCluster;
import dev.quorate.deploy.wiring.JavaLoggingBridge;
import dev.quorate.runbooks.provision.HostFileFormat;
import dev.quorate.runbooks.provision.HostFileRenderer;
import dev.quorate.runbooks.provision.NewHost;
import java.util.List;

/// `quorate render`: observes a cluster and prints the files of a host that is to join it.
record RenderCommand(Arguments given, Clock clock, CommandOutput streams) implements Command {
    private static final Option<HostFileFormat> FORM = Option.of(
            "--form",
            "FORM",
            HostFileFormat.class,
            "env, unit, config, quadlet, docker or kubeadm. Default: the files of Container Linux.");
    private static final Operand CLUSTER = Operand.required("CLUSTER", "Its name in the configuration.");
    private static final Operand NAME = Operand.required("NAME", "The name of the new member.");
    private static final Operand ADDRESS =
            Operand.required("ADDRESS", "The new host's IP address or DNS name, without a port.");

    static final Usage USAGE = Usage.of(
                    "render",
                    "Prints the files that a new host needs to join a cluster. Changes nothing.",
                    RenderCommand::new)
            .withOptions(FORM, Option.CONFIG, Option.JSON)
            .withOperands(CLUSTER, NAME, ADDRESS)
            .withExamples("render prod node4 10.0.1.4 --form kubeadm");

    @Override
    public int run() throws InterruptedException {
        var host = parseNewHost();
        var configuration = ConfigurationFile.read(given.configFile());
        JavaLoggingBridge.redirect();
        try (var connections = new ClusterConnections(configuration, clock)) {
            var selected = connections.selectByName(given.get(CLUSTER), given.configFile());
            return render(selected.getFirst(), host);
        }
    }

    private NewHost parseNewHost() {
        if (!Address.isValid(given.requireOperand(NAME))) {
            throw given.usageError("NAME may only contain letters, digits and ._:- and must not start with a dash.");
        }
        if (!NewHost.isValidAddress(given.requireOperand(ADDRESS))) {
            throw given.usageError("ADDRESS must be the IP address or DNS name of one host, without a port.");
        }
        return new NewHost(given.requireOperand(NAME), new Address(given.requireOperand(ADDRESS)));
    }

    private int render(ConnectedCluster connected, NewHost host) throws InterruptedException {
        ClusterState seen;
        try (var _ = streams.showProgress("looking")) {
            seen = connected.testEndpoints(clock, CheckCommand.OBSERVATION_TIMEOUT);
        }
        return switch (HostFileRenderer.render(seen, connected.inventory().id(), host)) {
            case HostFileRenderer.Rendered(var rendering) -> {
                var files = new RenderedFiles(host, rendering, given.get(FORM));
                yield streams.print(given.wantsJson(), files.toJson(clock.now()), files.toLines());
            }
            case HostFileRenderer.Refused(var refusal) -> printRefusal(refusal);
        };
    }

    private int printRefusal(Refusal refusal) {
        if (given.wantsJson()) {
            streams.print(List.of(RenderedFiles.toJson(clock.now(), refusal).toString()));
            return ExitCode.BAD;
        }
        return streams.fail(refusal.text());
    }
}
