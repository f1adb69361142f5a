package dev.quorate.runbooks.steps;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.EndpointView;
import dev.quorate.core.cluster.HostView;
import dev.quorate.core.plan.Refusal;
import java.util.Optional;

/// kubeadm's first node lists only itself. If it loses its data, it bootstraps an empty cluster next to the real one.
record LoneFounder(Refusals refusals, ClusterState seen) {
    /// Applies only if all other members agree on their cluster, list that host, and have a higher revision.
    Optional<Refusal> refusal() {
        return seen.answered().stream().filter(this::isOne).findFirst().flatMap(this::advice);
    }

    private boolean isOne(EndpointView.Answered lone) {
        var others = seen.answered().stream()
                .filter(view -> !view.status().clusterId().equals(lone.status().clusterId()))
                .toList();
        return lone.reading() instanceof EndpointView.Current(var revision, var members, _)
                && members.size() == 1
                && others.stream()
                                .map(view -> view.status().clusterId())
                                .distinct()
                                .count()
                        == 1
                && others.stream()
                        .allMatch(view -> view.reading() instanceof EndpointView.Current(var theirs, var listed, _)
                                && theirs > revision
                                && listed.stream()
                                        .anyMatch(member ->
                                                member.isAt(lone.endpoint().address())));
    }

    private Optional<Refusal> advice(EndpointView.Answered lone) {
        var at = lone.endpoint().address();
        return seen.hosts().stream()
                .filter(host -> host.address().equals(at))
                .filter(HostView.Reached.class::isInstance)
                .map(HostView.Reached.class::cast)
                .filter(host -> host.facts().data().isPresent())
                .findFirst()
                .flatMap(host -> host.unit()
                        .map(unit -> refusals.no(
                                at + " runs a cluster of its own, at revision "
                                        + lone.status().revision()
                                        + ". The others have a quorum and a higher revision, and count it as down."
                                        + " This happens when a member loses its data and its initial-cluster names"
                                        + " only itself.",
                                "If somebody has restored a snapshot there on purpose, ask them first. What clients"
                                        + " have written there will not be in the cluster. On "
                                        + at + ": `" + unit.stopCommand() + "`, then `"
                                        + new EtcdHost(host, unit).focus().moveAside(Stamp.suffix(seen))
                                        + "`, which deletes nothing. Then ask `replace member " + at + "`.")));
    }
}
