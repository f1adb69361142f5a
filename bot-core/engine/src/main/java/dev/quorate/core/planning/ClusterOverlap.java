package dev.quorate.core.planning;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.WalIdentity;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.UnitUrls;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.pods.PodFacts;
import dev.quorate.core.observe.access.MachineIdentity;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Whether two entries of the configuration are one etcd. Clusters that were made from one template share their
/// cluster id, their member ids and their advertised URLs, so none of these proves it. Pure.
public sealed interface ClusterOverlap {
    /// `why` is one clause.
    record Same(String why) implements ClusterOverlap {}

    record Distinct() implements ClusterOverlap {}

    /// Nothing that can be seen tells them apart, and nothing proves that they are one.
    record Unsure() implements ClusterOverlap {}

    /// An observation of an entry. `sockets` are its configured endpoints with each of their IP addresses.
    record Entry(ClusterState seen, Set<Url> sockets) {
        public Entry {
            sockets = Set.copyOf(sockets);
        }
    }

    /// Decides by machines, endpoints and ids, whenever the observations were taken.
    static ClusterOverlap compare(Entry one, Entry other) {
        if (areDisjoint(answeringIds(one.seen()), answeringIds(other.seen()))) {
            return new Distinct();
        }
        return findSharedEtcd(one.seen(), other.seen())
                .or(() -> hasClonedHosts(one.seen(), other.seen()) ? Optional.of(new Distinct()) : Optional.empty())
                .or(() -> one.sockets().stream()
                        .filter(other.sockets()::contains)
                        .sorted()
                        .findFirst()
                        .map(socket -> new Same("both have the endpoint " + socket)))
                .orElseGet(() -> shareNoClusterId(one.seen(), other.seen()) ? new Distinct() : new Unsure());
    }

    private static Optional<ClusterOverlap> findSharedEtcd(ClusterState one, ClusterState other) {
        return one.reachedHosts()
                .filter(host -> hostsMember(one, host))
                .flatMap(host -> other.reachedHosts()
                        .filter(its -> hostsMember(other, its) && isSameEtcd(host, its))
                        .<ClusterOverlap>map(_ -> new Same("both have the etcd on " + host.address())))
                .findFirst();
    }

    /// Leaves out an empty spare, and the etcd of another cluster that an observation found in place of this one's.
    private static boolean hostsMember(ClusterState seen, HostView.Reached host) {
        var ports = host.unit().map(UnitUrls::clientPorts).orElseGet(TreeSet::new);
        var endpoints = seen.endpoints().stream()
                .map(EndpointView::endpoint)
                .filter(url -> url.address().equals(host.address()))
                .toList();
        return endpoints.isEmpty()
                ? host.wal().isPresent()
                : ports.isEmpty() || endpoints.stream().anyMatch(url -> ports.contains(url.port()));
    }

    /// Two etcds on one machine differ in their unit or their data directory. A masked unit shows no directory.
    private static boolean isSameEtcd(HostView.Reached one, HostView.Reached other) {
        if (one.pod().flatMap(PodFacts::status).isPresent()) {
            return isSameMachine(one, other);
        }
        return isSameMachine(one, other)
                && one.unit().isPresent()
                && one.unit().map(HostView.UnitFacts::name).equals(other.unit().map(HostView.UnitFacts::name))
                && (dataPath(one).isEmpty()
                        || dataPath(other).isEmpty()
                        || dataPath(one).equals(dataPath(other)));
    }

    /// Whether two different machines go by one name, or hold the log of one member.
    private static boolean hasClonedHosts(ClusterState one, ClusterState other) {
        return one.reachedHosts()
                .anyMatch(host -> other.reachedHosts()
                        .filter(its -> !isSameMachine(host, its))
                        .anyMatch(its -> host.address().equals(its.address())
                                || (host.wal().isPresent() && host.wal().equals(its.wal()))));
    }

    /// One cluster has one leader in a term, and its revision, which is read linearizably, never goes back. The
    /// three observations were taken in this order; `between` is at the other entry.
    static boolean haveDiverged(ClusterState first, ClusterState between, ClusterState last) {
        return ClusterHealth.of(first) instanceof ClusterHealth.Clear before
                && ClusterHealth.of(between) instanceof ClusterHealth.Clear other
                && ClusterHealth.of(last) instanceof ClusterHealth.Clear after
                && (other.revision() < before.revision()
                        || other.revision() > after.revision()
                        || (!termAndLeader(before).equals(termAndLeader(other))
                                && termAndLeader(before).equals(termAndLeader(after))
                                && !before.leader().equals(MemberId.NOBODY)
                                && !other.leader().equals(MemberId.NOBODY)));
    }

    private static List<Object> termAndLeader(ClusterHealth.Clear health) {
        return List.of(health.term(), health.leader());
    }

    private static boolean isSameMachine(HostView.Reached one, HostView.Reached other) {
        return MachineIdentity.of(one.facts()).equals(MachineIdentity.of(other.facts()));
    }

    /// Hosts that have lost all their data show no id. That is an answer too, if the others' hosts were seen.
    private static boolean shareNoClusterId(ClusterState one, ClusterState other) {
        return areDisjoint(clusterIds(one), clusterIds(other))
                || (Collections.disjoint(clusterIds(one), clusterIds(other))
                        && one.reachedHosts().findAny().isPresent()
                        && other.reachedHosts().findAny().isPresent());
    }

    private static boolean areDisjoint(Set<ClusterId> one, Set<ClusterId> other) {
        return !one.isEmpty() && !other.isEmpty() && Collections.disjoint(one, other);
    }

    private static Set<ClusterId> answeringIds(ClusterState seen) {
        return seen.answered().stream().map(view -> view.status().clusterId()).collect(Collectors.toSet());
    }

    private static Set<ClusterId> clusterIds(ClusterState seen) {
        var inLogs = seen.reachedHosts().flatMap(host -> host.wal().stream()).map(WalIdentity::cluster);
        return Stream.concat(answeringIds(seen).stream(), inLogs).collect(Collectors.toSet());
    }

    private static Optional<String> dataPath(HostView.Reached host) {
        return host.facts().data().map(HostView.DataDirectory::path);
    }
}
