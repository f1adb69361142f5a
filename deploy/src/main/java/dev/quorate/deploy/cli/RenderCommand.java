package dev.quorate.deploy.cli;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.port.Clock;
import dev.quorate.deploy.config.ConfigurationFile;
import dev.quorate.deploy.provision.ClusterLook;
import dev.quorate.deploy.provision.RenderedFiles;
import dev.quorate.deploy.wiring.ClusterConnections;
import dev.quorate.deploy.wiring.ConnectedCluster;
import dev.quorate.runbooks.provision.HostFileFormat;
import dev.quorate.runbooks.provision.HostFileRenderer;
import dev.quorate.runbooks.provision.NewHost;
import java.util.List;

/// `quorate render`: observes a cluster and prints the files of a host that is to join it.
record RenderCommand(Arguments given, Clock clock, Streams streams) implements Command {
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
            .with(FORM, Option.CONFIG, Option.JSON)
            .taking(CLUSTER, NAME, ADDRESS)
            .asIn("render prod node4 10.0.1.4 --form kubeadm");

    @Override
    public int run() throws InterruptedException {
        var host = host();
        var configuration = ConfigurationFile.read(given.config());
        JavaLogging.redirect();
        try (var connections = new ClusterConnections(configuration, clock)) {
            return render(connections.named(given.get(CLUSTER), given.config()).getFirst(), host);
        }
    }

    private NewHost host() {
        if (!NewHost.isValidName(given.word(NAME))) {
            throw given.wrong("NAME may only contain letters, digits and ._:- and must not start with a dash.");
        }
        if (!NewHost.isValidAddress(given.word(ADDRESS))) {
            throw given.wrong("ADDRESS must be the IP address or DNS name of one host, without a port.");
        }
        return new NewHost(given.word(NAME), new Address(given.word(ADDRESS)));
    }

    private int render(ConnectedCluster connected, NewHost host) throws InterruptedException {
        ClusterState seen;
        try (var _ = streams.waiting("looking")) {
            seen = new ClusterLook(clock, CheckCommand.LOOK).at(connected);
        }
        return switch (HostFileRenderer.render(seen, connected.inventory().id(), host)) {
            case HostFileRenderer.Rendered(var rendering) -> {
                var files = new RenderedFiles(host, rendering, given.get(FORM));
                yield streams.print(given.json(), files.json(clock.now()), files.lines());
            }
            case HostFileRenderer.Refused(var refusal) -> refuse(refusal);
        };
    }

    private int refuse(Refusal refusal) {
        if (given.json()) {
            streams.print(List.of(RenderedFiles.json(clock.now(), refusal).toString()));
            return Exit.BAD;
        }
        return streams.failed(refusal.text());
    }
}
