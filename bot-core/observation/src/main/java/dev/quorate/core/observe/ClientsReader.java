package dev.quorate.core.observe;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.endpoints.Vitals;
import dev.quorate.core.cluster.keys.Clients;
import dev.quorate.core.cluster.keys.KeyHistory;
import dev.quorate.core.cluster.versions.Generation;
import dev.quorate.core.port.EtcdReader;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Asks the member with the newest data which programs use the cluster.
public record ClientsReader(EtcdReader etcd) {
    private static final Duration DEADLINE = Duration.ofSeconds(2);

    /// A login cannot succeed without a quorum, and must not hold up the report of the outage.
    private static final Duration DEADLINE_WITHOUT_QUORUM = Duration.ofMillis(500);

    /// Empty if no member tells.
    public Optional<Clients> read(ClusterState seen) {
        return findNewestMember(seen).flatMap(view -> readFrom(view, seen));
    }

    /// Empty if no member tells.
    public Optional<Boolean> readLoginRequired(ClusterState seen) {
        return findNewestMember(seen).flatMap(view -> etcd.readLoginRequired(view.endpoint(), DEADLINE));
    }

    private static Optional<EndpointView.Answered> findNewestMember(ClusterState seen) {
        return seen.answered().stream()
                .filter(view -> view.status().version().generation() == Generation.V3)
                .filter(view -> seen.lineage().accepts(view.status().clusterId()))
                .max(Comparator.comparing(EndpointView.Answered::isServing)
                        .thenComparingLong(view -> view.status().revision()));
    }

    /// For a caller that remembers nothing.
    public ClusterState addTo(ClusterState seen) {
        return seen.withLineage(seen.lineage().withClients(read(seen).orElse(Clients.UNKNOWN)));
    }

    /// To list even a few keys, etcd counts all in the range. Kubernetes is recognized without a list.
    private Optional<Clients> readFrom(EndpointView.Answered member, ClusterState seen) {
        var deadline = member.isServing() ? DEADLINE : DEADLINE_WITHOUT_QUORUM;
        var metrics = seen.exam().of(member.endpoint()).flatMap(Vitals::latest);
        var part = metrics.filter(KeyHistory::isTooLargeToSearch).isPresent()
                ? Vitals.Part.KUBERNETES
                : Vitals.Part.CLIENTS;
        var found = etcd.readVitals(member.endpoint(), Set.of(part), deadline).contents();
        return found.kubernetes().orElse(false)
                ? Optional.of(new Clients(true, List.of(), false, false))
                : found.clients();
    }
}
