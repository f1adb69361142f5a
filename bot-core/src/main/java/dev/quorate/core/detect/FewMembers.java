package dev.quorate.core.detect;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.BotCommand;
import dev.quorate.core.cluster.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Member;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Cure;
import dev.quorate.core.finding.Detector;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import java.util.List;
import java.util.stream.Collectors;

/// Most configured endpoints are no members, as after a recovery that was aborted half way.

final class FewMembers implements Detector {
    static final Code FEW = new Code(
            "few-members",
            Layer.CLUSTER,
            Severity.WARNING,
            "The cluster is healthy, but has fewer members than it should.",
            "A recovery was not finished, or members were removed.",
            "`add member NAME at ADDRESS`.");

    @Override
    public List<Code> codes() {
        return List.of(FEW);
    }

    @Override
    public List<Finding> in(ClusterState seen) {
        if (!(seen.health() instanceof ClusterHealth.Clear clear)
                || 2 * clear.voters().size() >= seen.endpoints().size()) {
            return List.of();
        }
        var voters = clear.voters();
        return List.of(FEW.inCluster("Most members are gone: my configuration has "
                        + seen.endpoints().size() + " endpoints, and "
                        + (voters.size() == 1 ? "1 voter is" : voters.size() + " voters are") + " left.")
                .meaning("Losing " + voters.stream().map(Member::where).collect(Collectors.joining(" or "))
                        + " stops the cluster.")
                .curedBy(cure(seen, clear)));
    }

    private static Cure cure(ClusterState seen, ClusterHealth.Clear clear) {
        return seen.hosts().stream()
                .filter(host -> clear.members().stream().noneMatch(member -> member.isAt(host.address())))
                .flatMap(host ->
                        host.unit().flatMap(unit -> unit.setting("ETCD_NAME")).filter(Address::isValid).stream()
                                .<Cure>map(name -> new Cure.Command(
                                        "Bring the others back, one at a time:", BotCommand.add(name, host.address()))))
                .findFirst()
                .orElseGet(() ->
                        new Cure.ByHand("Bring the others back with `add member`, or take them out of `endpoints` in my"
                                + " configuration."));
    }
}
