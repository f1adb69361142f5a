package dev.quorate.core.engine;

import dev.quorate.core.cluster.ClusterHealth;
import dev.quorate.core.cluster.ClusterId;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.HostView;
import dev.quorate.core.plan.Refusal;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Another cluster under the name of one that we know: wrong endpoints, hosts that two clusters share, or it was
/// built anew.
final class AnotherCluster {
    private AnotherCluster() {}

    /// `known`: the ids that the cluster may have; with none, whatever is there is believed. Where nobody answers
    /// for a quorum, the logs on the hosts say whose they are.
    static Optional<Refusal> refusal(Set<ClusterId> known, ClusterState seen) {
        return switch (seen.health()) {
            case ClusterHealth.Clear clear ->
                refusal(known, seen, clear.id(), "Its endpoints answer as", "Correct the endpoints");
            case ClusterHealth.NoQuorum _ ->
                seen.hosts().stream()
                        .flatMap(host -> log(host).stream()
                                .flatMap(log -> refusal(
                                        known,
                                        seen,
                                        log.cluster(),
                                        host.address() + " holds a log of",
                                        "If another cluster shares that host, bring this one back by hand")
                                        .stream()))
                        .findFirst();
            case ClusterHealth.Blind _ -> Optional.empty();
        };
    }

    private static Optional<HostView.WalIdentity> log(HostView host) {
        return host.seen().flatMap(HostView.Facts::data).flatMap(HostView.DataDirectory::wal);
    }

    private static Optional<Refusal> refusal(
            Set<ClusterId> known, ClusterState seen, ClusterId found, String claim, String instead) {
        return known.isEmpty() || known.contains(found)
                ? Optional.empty()
                : Optional.of(new Refusal(
                        "I planned nothing for " + seen.name() + ".",
                        claim + " cluster " + found + ", and I know it as "
                                + known.stream().map(ClusterId::hex).collect(Collectors.joining(" or ")) + ".",
                        instead + "; if it was built anew, write `cluster-id: " + found
                                + "` under it in my configuration and restart me."));
    }
}
