package dev.quorate.core.command;

import dev.quorate.core.cluster.members.ClusterName;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What people in a room can refer to, as far as the bot knows without observing a cluster.
///
/// - `hasOpenRun`: whether a plan waits or a run is under way there. It is asked late, so that a `stop` never
///   waits for it
public record KnownNames(List<ClusterName> clusters, List<Host> hosts, BooleanSupplier hasOpenRun) {
    public KnownNames {
        clusters = List.copyOf(clusters);
        hosts = List.copyOf(hosts);
    }

    /// A member, or a configured host without one.
    ///
    /// - `word`: how a command names it
    /// - `names`: its address, name and id, in lower case
    public record Host(ClusterName cluster, String word, Set<String> names) {
        public Host {
            names = Set.copyOf(names);
        }

        public static Host of(ClusterName cluster, String word, String... names) {
            return new Host(
                    cluster,
                    word,
                    Stream.of(names).map(name -> name.toLowerCase(Locale.ROOT)).collect(Collectors.toSet()));
        }
    }

    Optional<ClusterName> findCluster(String word) {
        return clusters.stream()
                .filter(name -> name.value().equalsIgnoreCase(word))
                .findFirst();
    }

    /// Whether the word is a cluster's name or its first part, as `prod` is of `prod-eu`.
    boolean isClusterName(String word) {
        return clusters.stream().anyMatch(name -> (name.value().toLowerCase(Locale.ROOT) + "-").startsWith(word + "-"));
    }

    /// `word` is in lower case. Two clusters may have members of the same name.
    List<Host> findHosts(String word) {
        return hosts.stream().filter(host -> host.names().contains(word)).toList();
    }

    KnownNames limitTo(ClusterName cluster) {
        return new KnownNames(
                clusters,
                hosts.stream().filter(host -> host.cluster().equals(cluster)).toList(),
                hasOpenRun);
    }
}
