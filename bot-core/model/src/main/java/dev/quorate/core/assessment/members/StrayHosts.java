package dev.quorate.core.assessment.members;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.Copies;
import dev.quorate.core.assessment.health.RetiredHosts;
import dev.quorate.core.assessment.health.SplitBrain;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.members.Address;
import java.util.List;
import java.util.Optional;

/// Hosts that are no members, and run an etcd of their own beside a healthy cluster. That happens when something
/// starts the unit on a host that has left, whose settings still found a cluster. A host that the cluster still lists
/// is a [Stray].
///
/// - `health`: of the cluster without them
/// - `wereRetired`: whether a plan has taken each of them out. Otherwise they may be another cluster's
public record StrayHosts(List<Address> hosts, ClusterHealth.Clear health, boolean wereRetired) {
    private static final String SET_ASIDE_BY_PLAN = "member.quorate-";

    public StrayHosts {
        hosts = List.copyOf(hosts);
    }

    /// Empty unless exactly one side of the split can be the cluster.
    public static Optional<StrayHosts> in(ClusterState seen) {
        if (!(ClusterHealth.of(seen) instanceof ClusterHealth.Blind)) {
            return Optional.empty();
        }
        var candidates = SplitBrain.detect(seen).stream()
                .flatMap(split -> split.sides().stream())
                .flatMap(side -> besides(side, seen).stream())
                .toList();
        return candidates.size() == 1 ? Optional.of(candidates.getFirst()) : Optional.empty();
    }

    private static Optional<StrayHosts> besides(SplitBrain.Side side, ClusterState seen) {
        var others = seen.answered().stream()
                .filter(view -> !side.answers().contains(view))
                .toList();
        var rest = seen.withEndpoints(seen.endpoints().stream()
                .filter(view -> others.stream().noneMatch(view::equals))
                .toList());
        if (others.isEmpty()
                || side.hosts().stream().allMatch(new RetiredHosts(seen)::isRetiredByPlan)
                || !(ClusterHealth.of(rest) instanceof ClusterHealth.Clear health)
                || !health.quorum().holds()
                || !seen.lineage().accepts(health.id())
                || new Copies(rest, health).lost().isPresent()) {
            return Optional.empty();
        }
        var hosts = others.stream().map(seen::nameOf).distinct().sorted().toList();
        var wereEmptied = hosts.stream().allMatch(host -> hasDataSetAside(host, seen))
                && others.stream().allMatch(view -> listsOnly(view, hosts));
        var wereRetired = (wereEmptied || hosts.stream().allMatch(new RetiredHosts(seen)::isRetiredByPlan))
                && seen.lineage().current().equals(Optional.of(health.id()));
        var isLoneAndBehind = health.voters().size() > 1
                && others.stream()
                        .allMatch(view -> view.isServing()
                                && view.currentMembers().size() == 1
                                && view.status().revision() <= health.revision());
        var isListed = hosts.stream().anyMatch(host -> health.members().stream().anyMatch(member -> member.isAt(host)));
        return !isListed && (wereRetired || isLoneAndBehind)
                ? Optional.of(new StrayHosts(hosts, health, wereRetired))
                : Optional.empty();
    }

    private static boolean listsOnly(EndpointView.Answered view, List<Address> hosts) {
        return !view.isServing()
                || view.currentMembers().stream()
                        .allMatch(member -> hosts.stream().anyMatch(member::isAt));
    }

    private static boolean hasDataSetAside(Address host, ClusterState seen) {
        return seen.data(host).stream()
                .flatMap(data -> data.entries().stream())
                .anyMatch(name -> name.startsWith(SET_ASIDE_BY_PLAN));
    }
}
