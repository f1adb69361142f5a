package dev.quorate.core.assessment.members;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.Copies;
import dev.quorate.core.assessment.health.RetiredHosts;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.DatabaseEnd;
import dev.quorate.core.cluster.data.Shared;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Member;
import java.util.Optional;

/// A member that has split off: its host runs a single-member cluster beside a quorum that still lists it. That
/// happens when a snapshot is restored on one host alone, when it is started with force-new-cluster, and when a member
/// that lists only itself loses its data.
///
/// - `member`: its entry in the list of the others
/// - `rest`: the observation as if the stray did not answer; `health` is derived from it
public record Stray(EndpointView.Answered view, Member member, ClusterState rest, ClusterHealth.Clear health) {

    public static Optional<Stray> in(ClusterState seen) {
        return ClusterHealth.of(seen) instanceof ClusterHealth.Blind
                ? seen.answered().stream()
                        .flatMap(view -> of(view, seen).stream())
                        .findFirst()
                : Optional.empty();
    }

    private static Optional<Stray> of(EndpointView.Answered view, ClusterState seen) {
        if (!(view.reading() instanceof EndpointView.Current(_, var own, _)) || own.size() != 1) {
            return Optional.empty();
        }
        var silent = EndpointView.Silent.of(
                view.endpoint(),
                view.evidence(),
                EndpointView.Silence.OTHER,
                "it runs as a separate single-member cluster");
        var rest = seen.withEndpoints(seen.endpoints().stream()
                .map(one -> one.equals(view) ? silent : one)
                .toList());
        return ClusterHealth.of(rest) instanceof ClusterHealth.Clear health
                        && health.quorum().holds()
                        && !health.healthyVoters().stream()
                                .map(Member::address)
                                .allMatch(new RetiredHosts(seen)::isRetiredByPlan)
                ? health.members().stream()
                        .filter(member -> rest.isEndpointOf(member, silent) && !health.healthy(member))
                        .findFirst()
                        .map(member -> new Stray(view, member, rest, health))
                : Optional.empty();
    }

    /// Whether a host holds what a stopped stray leaves: data under another cluster id, whose newest change the cluster
    /// has too. Any other data under such an id may be another cluster's only copy.
    public static boolean isCovered(ClusterState seen, ClusterHealth.Clear health, Address host) {
        return seen.clusterIdOn(host).filter(id -> !id.equals(health.id())).isPresent()
                && seen.database(host).map(DatabaseEnd::shared).equals(Optional.of(Shared.YES));
    }

    public Address host() {
        return member.label().orElse(view.endpoint().address());
    }

    public long revision() {
        return Math.max(view.status().revision(), ((EndpointView.Current) view.reading()).revision());
    }

    public boolean isAhead() {
        return revision() > health.revision();
    }

    /// Whether it has kept the cluster's id, as after force-new-cluster.
    public boolean isForced() {
        return view.status().clusterId().equals(health.id());
    }

    /// Whether the audit record says that the stray's data is the cluster's, as after a restore that the others
    /// missed.
    public boolean isOnRecord() {
        var lineage = rest.lineage();
        return !isForced()
                && (lineage.current().equals(Optional.of(view.status().clusterId())) || !lineage.accepts(health.id()));
    }

    /// Whether it runs on the folder below a data disk that is not mounted.
    public boolean lacksItsDisk() {
        return rest.facts(host())
                .filter(facts -> !facts.symptoms().absentMounts().isEmpty())
                .isPresent();
    }

    /// Whether a plan may set its data aside and let its host rejoin.
    public boolean canRejoin() {
        return !isAhead()
                && !isForced()
                && !isOnRecord()
                && new Copies(rest, health).lost().isEmpty();
    }

    public String words() {
        return host() + " is at revision " + revision() + ", and the others are at revision " + health.revision() + ".";
    }
}
