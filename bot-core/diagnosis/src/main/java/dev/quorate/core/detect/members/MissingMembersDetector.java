package dev.quorate.core.detect.members;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.members.Spares;
import dev.quorate.core.assessment.members.Whereabouts;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.pods.PodFacts;
import dev.quorate.core.detect.facts.AbsentHostCures;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Detector;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.text.Amounts;
import java.util.List;
import java.util.stream.Collectors;

/// Hosts that should be members are none: a plan has left them out half way, or most members are gone at once.
public final class MissingMembersDetector implements Detector {
    public static final Code FEW_MEMBERS = new Code("few-members", Layer.CLUSTER, Severity.WARNING);

    @Override
    public List<Finding> in(ClusterState seen) {
        if (!(ClusterHealth.of(seen) instanceof ClusterHealth.Clear clear)) {
            return List.of();
        }
        var voters = clear.voters();
        var outside = seen.endpoints().stream()
                .map(seen::nameOf)
                .filter(host -> clear.members().stream().noneMatch(member -> member.isAt(host)))
                .toList();
        if (2 * voters.size() < seen.endpoints().size()) {
            var summary = "Most members are gone: I know "
                    + seen.endpoints().size() + " endpoints, but only "
                    + Amounts.count(voters.size(), "member is", "members are") + " left.";
            var hosts = voters.stream().map(Member::where).collect(Collectors.joining(" or "));
            // A pod that is no member has a finding of its own, which says how it rejoins.
            var hasPods = outside.stream()
                    .anyMatch(host -> seen.pod(host).flatMap(PodFacts::status).isPresent());
            var hint = seen.lineage().heldDown().isEmpty() && !hasPods
                    ? " If it is to stay that small, list only its members under `endpoints` in my configuration."
                    : "";
            return List.of(FEW_MEMBERS
                    .inCluster(summary)
                    .meaning("Losing " + hosts + " stops the cluster." + hint)
                    .curedBy(hasPods ? List.of() : adviseAdding(outside, clear, seen)));
        }
        var leftOut = outside.stream()
                .filter(host -> seen.lineage().heldDown().contains(host)
                        && seen.pod(host).isEmpty())
                .toList();
        var summary = Amounts.list(leftOut) + Amounts.plural(leftOut.size(), " is", " are")
                + " missing from the cluster, because an earlier plan ended before it had added all members back.";
        return leftOut.isEmpty()
                ? List.of()
                : List.of(FEW_MEMBERS.inCluster(summary).curedBy(adviseAdding(leftOut, clear, seen)));
    }

    /// No member is added before all others are healthy voters that it can reach, and their findings say how.
    private static List<Cure> adviseAdding(List<Address> outside, ClusterHealth.Clear clear, ClusterState seen) {
        if (clear.healthyVoters().size() < clear.members().size()
                || clear.voters().stream()
                        .flatMap(voter -> Whereabouts.of(seen, clear.id(), voter).stream())
                        .anyMatch(Whereabouts::isMisaddressed)) {
            return List.of();
        }
        var away = outside.stream()
                .filter(host -> AbsentHostCures.isUnreachable(host, seen))
                .toList();
        var otherwise = Spares.in(seen).stream()
                .findFirst()
                .<Cure>map(spare -> new Cure.Command(
                        "Add the spare host " + spare + " as a new member.", Spares.commandToAdd(spare, seen)))
                .orElse(new Cure.ByHand("Prepare other hosts, and ask `add member` for each."));
        var ready = outside.stream().filter(host -> seen.unit(host).isPresent()).toList();
        if (ready.isEmpty()) {
            return away.isEmpty()
                    ? List.of(otherwise)
                    : List.of(AbsentHostCures.adviseBringBackOrElse(away, List.of(otherwise), seen)
                            .withPrefix("I get no answer from " + Amounts.list(away) + ". "));
        }
        var words = ready.size() == 1
                ? "Add " + ready.getFirst() + " to the cluster again:"
                : "Add the missing members again. They join one at a time:";
        return List.of(new Cure.Command(words, Spares.commandToAdd(ready, seen)));
    }
}
