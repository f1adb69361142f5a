package dev.quorate.core.rehearsal;

import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.port.Clock;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// How a cluster is installed. Its settings list all members, as those of most installers do.
public record ClusterShape(int members, Runner runner, Tls tls, Omission omission, Version version) {
    private static final int SPARES = 2;

    public enum Runner {
        UNIT,
        CONTAINER,
        STATIC_POD,
        STATEFUL_SET
    }

    public enum Tls {
        NO_TLS("http", "http"),
        CLIENT_TLS("https", "http"),
        PEER_TLS("http", "https"),
        FULL_TLS("https", "https");

        final String clientScheme;
        final String peerScheme;

        Tls(String clientScheme, String peerScheme) {
            this.clientScheme = clientScheme;
            this.peerScheme = peerScheme;
        }
    }

    /// What the hosts do not show. etcd needs none of it to start from its data.
    public enum Omission {
        ALL_SET(""),
        NO_PEER_URL("ETCD_INITIAL_ADVERTISE_PEER_URLS"),
        NO_NAME("ETCD_NAME"),
        NO_MEMBER_LIST("ETCD_INITIAL_CLUSTER"),
        /// A wrapper script starts etcd, or its image has the tag `latest`.
        NO_VERSION("");

        private final String variable;

        Omission(String variable) {
            this.variable = variable;
        }
    }

    /// Returns a healthy cluster with some keys. Unless it is a StatefulSet, it has two spare hosts.
    public SimulatedCluster found(ClusterName name, Clock clock) {
        var hosts = IntStream.rangeClosed(1, runner == Runner.STATEFUL_SET ? members : members + SPARES)
                .mapToObj(this::newHost)
                .toList();
        var founders = hosts.subList(0, members);
        var list = founders.stream()
                .map(host -> host.memberName + "=" + host.peerUrl())
                .collect(Collectors.joining(","));
        founders.forEach(host -> host.settings.put("ETCD_INITIAL_CLUSTER", list));
        var world = new SimulationState(List.copyOf(hosts), members, clock);
        var cluster = runner == Runner.STATEFUL_SET
                ? new SimulatedStatefulSet(name, world, clock)
                : foundOnHosts(name, world, clock);
        hosts.forEach(host -> host.settings.remove(omission.variable));
        return cluster;
    }

    /// The ids then follow from the settings, so a lone member without data comes back under the same ones.
    private static SimulatedCluster foundOnHosts(ClusterName name, SimulationState world, Clock clock) {
        world.hosts.forEach(SimulatedHost::wipeData);
        world.runUntilStable();
        var cluster = new SimulatedCluster(name, world, clock);
        IntStream.range(0, 40).forEach(_ -> cluster.write());
        return cluster;
    }

    private ShapedHost newHost(int number) {
        var usual = new SimulatedInstallation("etcd", version);
        return switch (runner) {
            case UNIT -> new ShapedHost(number, this, usual);
            case CONTAINER -> new ContainerHost(number, this, usual);
            case STATIC_POD ->
                new StaticPodHost(
                        number,
                        this,
                        new SimulatedInstallation("kubelet", usual.dataDirectory(), version, usual.addresses()));
            case STATEFUL_SET -> new ShapedHost(number, this, SimulatedStatefulSet.installationOf(version));
        };
    }
}
