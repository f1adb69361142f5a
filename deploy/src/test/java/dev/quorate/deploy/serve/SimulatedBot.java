package dev.quorate.deploy.serve;

import dev.quorate.core.network.JavaProxyDefaults;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.deploy.config.ConfigurationFile;
import dev.quorate.deploy.wiring.ClusterConnector;
import dev.quorate.deploy.wiring.SystemClock;
import java.nio.file.Path;
import java.util.List;

/// Serves a configuration in a process with its own environment. Each cluster is in memory and has lost a member.
public final class SimulatedBot {
    private SimulatedBot() {}

    public static void main(String[] arguments) throws Exception {
        JavaProxyDefaults.overrideJvmDefaults();
        var clock = new SystemClock();
        ClusterConnector clusterConnector = settings -> {
            var cluster = new SimulatedCluster(settings.inventory().name(), 3, clock);
            cluster.wipeMemberData(2);
            return new ClusterConnector.OpenPorts(cluster, cluster, List.of());
        };
        ServeParts.loop(ConfigurationFile.read(Path.of(arguments[0])), clusterConnector, clock, () -> {})
                .run();
    }
}
