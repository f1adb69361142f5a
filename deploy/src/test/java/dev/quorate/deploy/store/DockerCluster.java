package dev.quorate.deploy.store;

import dev.quorate.core.cluster.hosts.Container;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.port.Clock;
import dev.quorate.core.rehearsal.ClusterShape;
import dev.quorate.core.rehearsal.ShapedMachines;
import dev.quorate.runbooks.stage.PortInterceptor;
import dev.quorate.runbooks.stage.TestCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The cluster prod-ap of the store of 0.8.0. Its unit passes Docker a password from an `EnvironmentFile`, and its
/// second member has lost its data.
final class DockerCluster {
    static final String PASSWORD = "correct-horse-4711";

    private static final String VARIABLE = "ETCD_ROOT_PASSWORD";

    private DockerCluster() {}

    static TestCluster watched(List<String> rooms, Clock clock) {
        var shape = new ClusterShape(
                3,
                ClusterShape.Runner.CONTAINER,
                ClusterShape.Tls.NO_TLS,
                ClusterShape.Omission.ALL_SET,
                new Version(3, 5, 21));
        var cluster = shape.found(new ClusterName("prod-ap"), clock);
        new ShapedMachines(cluster).destroyData(2);
        var ports = new PortInterceptor(cluster);
        ports.viewsAs = DockerCluster::withPassword;
        return new TestCluster(cluster.inventory(rooms), ports, ports);
    }

    private static HostView withPassword(HostView view) {
        if (!(view instanceof HostView.Reached(var address, var evidence, var facts)
                && facts.owner() instanceof HostView.Unit(var unit)
                && unit.container().isPresent())) {
            return view;
        }
        return new HostView.Reached(address, evidence, facts.withOwner(new HostView.Unit(withPassword(unit))));
    }

    private static HostView.UnitFacts withPassword(HostView.UnitFacts unit) {
        var arguments = new ArrayList<>(unit.arguments());
        // A plan's drop-in has the option already.
        if (!arguments.contains("-e")) {
            arguments.addAll(2, List.of("-e", VARIABLE + "=${" + VARIABLE + "}"));
        }
        return unit.withEnvironment(new TreeMap<>(Map.of(VARIABLE, PASSWORD)))
                .withEnvironmentFiles(List.of("/etc/etcd/secrets.env"))
                .withArguments(arguments)
                .withConfigFile(Optional.empty())
                .withContainer(unit.container().map(DockerCluster::withPassword));
    }

    private static Container withPassword(Container container) {
        var variables = new TreeMap<>(container.environment());
        variables.put(VARIABLE, PASSWORD);
        return container.withEnvironment(variables).withRivals(List.of());
    }
}
