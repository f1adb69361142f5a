package dev.quorate.core.watch.alert;

import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.observe.access.ClusterReader;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/// Finds the cluster that an alert is about. Addresses in labels are only compared with the configured ones.
public final class AlertRouter {

    /// The first is ours, for rules that name the cluster. Pigsty writes `cls`.
    private static final List<String> CLUSTER_LABELS =
            List.of("quorate_cluster", "etcd_cluster", "cls", "cluster", "job");
    private static final List<String> HOST_LABELS = List.of("instance", "ip", "node");

    private final Map<String, ClusterName> byName = new HashMap<>();
    private final List<ClusterReader> clusters;

    public AlertRouter(List<? extends ClusterReader> clusters) {
        this.clusters = List.copyOf(clusters);
        clusters.stream().map(cluster -> cluster.inventory().name()).forEach(name -> {
            byName.putIfAbsent(name.value().toLowerCase(Locale.ROOT), name);
            byName.put(name.value(), name);
        });
    }

    /// Returns a function for the alerts of one delivery.
    public Function<IncomingAlert, Optional<ClusterName>> clusterFinder(Optional<ClusterName> given) {
        if (given.isPresent()) {
            return _ -> findByName(given.get().value());
        }
        var byHost = new HashMap<String, Set<ClusterName>>();
        clusters.forEach(cluster -> hosts(cluster)
                .forEach(host -> byHost.computeIfAbsent(host, _ -> new HashSet<>())
                        .add(cluster.inventory().name())));
        return alert -> labelValues(alert, CLUSTER_LABELS.subList(0, 1))
                .findFirst()
                .map(this::findByName)
                .orElseGet(() -> labelValues(alert, HOST_LABELS)
                        .map(label -> byHost.getOrDefault(withoutPort(label), Set.of()))
                        .filter(owners -> owners.size() == 1)
                        .map(owners -> owners.iterator().next())
                        .findFirst()
                        .or(() -> labelValues(alert, CLUSTER_LABELS)
                                .flatMap(label -> findByName(label).stream())
                                .findFirst())
                        .or(() -> findSoleCluster(alert)));
    }

    /// Returns the cluster's host that the alert names, or an empty text.
    public static String findHost(IncomingAlert alert, ClusterReader cluster) {
        var hosts = hosts(cluster).toList();
        return labelValues(alert, HOST_LABELS)
                .map(AlertRouter::withoutPort)
                .filter(hosts::contains)
                .findFirst()
                .orElse("");
    }

    /// etcd's own rules name neither cluster nor member. An alert that names another one is not ours.
    private Optional<ClusterName> findSoleCluster(IncomingAlert alert) {
        var namesOthers = labelValues(alert, HOST_LABELS).findAny().isPresent();
        var namesEtcd =
                alert.isAboutEtcd() || alert.name().toLowerCase(Locale.ROOT).contains("etcd");
        return clusters.size() == 1 && !namesOthers && namesEtcd
                ? Optional.of(clusters.getFirst().inventory().name())
                : Optional.empty();
    }

    private Optional<ClusterName> findByName(String name) {
        return Optional.ofNullable(byName.get(name))
                .or(() -> Optional.ofNullable(byName.get(name.toLowerCase(Locale.ROOT))));
    }

    private static Stream<String> hosts(ClusterReader cluster) {
        return Stream.concat(cluster.inventory().hosts().stream(), cluster.names().configured().hosts().stream())
                .map(host -> host.value().toLowerCase(Locale.ROOT));
    }

    private static Stream<String> labelValues(IncomingAlert alert, List<String> names) {
        return names.stream().flatMap(name -> Stream.ofNullable(alert.labels().get(name)));
    }

    private static String withoutPort(String instance) {
        var host =
                instance.toLowerCase(Locale.ROOT).replaceFirst("^https?://", "").replaceFirst("/.*", "");
        if (host.startsWith("[")) {
            return host.replaceFirst("^\\[([^\\]]*)\\].*", "$1");
        }
        return host.indexOf(':') == host.lastIndexOf(':') ? host.replaceFirst(":\\d+$", "") : host;
    }
}
