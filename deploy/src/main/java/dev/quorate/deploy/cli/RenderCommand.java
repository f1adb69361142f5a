package dev.quorate.deploy.cli;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.port.Clock;
import dev.quorate.deploy.check.ConnectedCluster;
import dev.quorate.deploy.config.ConfigurationFile;
import dev.quorate.deploy.provision.ClusterLook;
import dev.quorate.deploy.provision.RenderedFiles;
import dev.quorate.deploy.wiring.ClusterConnections;
import dev.quorate.runbooks.provision.Provisioning;
import java.util.List;
import java.util.Optional;

/// `quorate render`: looks at a cluster and prints the files of a host that is to join it.
record RenderCommand(Call.Render call, Clock clock, Streams streams) {
    int run() throws InterruptedException {
        var configuration = ConfigurationFile.read(call.config());
        JavaLogging.redirect();
        try (var connections = new ClusterConnections(configuration, clock)) {
            return render(connections
                    .named(Optional.of(call.cluster()), call.config())
                    .getFirst());
        }
    }

    private int render(ConnectedCluster connected) throws InterruptedException {
        ClusterState seen;
        try (var _ = streams.waiting("looking")) {
            seen = new ClusterLook(clock, CheckCommand.LOOK).at(connected);
        }
        return switch (Provisioning.of(seen, connected.inventory().id(), call.host())) {
            case Provisioning.Fit(var rendering) -> {
                var files = new RenderedFiles(call.host(), rendering, call.form());
                yield streams.print(call.json(), files.json(clock.now()), files.lines());
            }
            case Provisioning.Unfit(var refusal) -> refuse(refusal);
        };
    }

    private int refuse(Refusal refusal) {
        if (call.json()) {
            streams.print(List.of(RenderedFiles.json(clock.now(), refusal).toString()));
            return Exit.BAD;
        }
        return streams.failed(refusal.text());
    }
}
