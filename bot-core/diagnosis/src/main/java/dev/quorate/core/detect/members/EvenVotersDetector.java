package dev.quorate.core.detect.members;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.members.Spares;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.detect.bot.KubernetesAccessDetector;
import dev.quorate.core.finding.Clue;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Detector;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Cure;
import java.util.List;

/// An even number of voters survives no more failures than one voter less.
public final class EvenVotersDetector implements Detector {

    static final Code EVEN_VOTERS = new Code("even-voters", Layer.CLUSTER, Severity.NOTE);

    @Override
    public List<Finding> in(ClusterState seen) {
        if (!(ClusterHealth.of(seen) instanceof ClusterHealth.Clear clear)
                || clear.voters().size() % 2 != 0
                || clear.healthyVoters().size() < clear.members().size()) {
            return List.of();
        }
        var voters = clear.voters().size();
        var risk = voters == 2
                ? "Losing either one stops the cluster."
                : "A network partition into two equal halves would stop both.";
        return List.of(EVEN_VOTERS
                .inCluster("The cluster has an even number of members. With " + voters
                        + " members it tolerates no more failures than with " + (voters - 1) + ".")
                .shownBy(Clue.read(seen.at(), clear.quorum().words()))
                .meaning(risk)
                .curedBy(
                        KubernetesAccessDetector.isStatefulSet(seen)
                                ? List.of()
                                : List.of(adviseAdding(seen, voters))));
    }

    /// Two members tolerate no failure, and a removal may have been only a step of a repair. So there a host that has
    /// left is better than none.
    private static Cure adviseAdding(ClusterState seen, int voters) {
        var spares = Spares.in(seen);
        for (var host : spares.isEmpty() && voters == 2 ? Spares.withRetired(seen) : spares) {
            var name = seen.unit(host).map(HostView.UnitFacts::memberName).filter(Address::isValid);
            if (name.isPresent()) {
                return new Cure.Command("Add one more member:", BotCommand.add(name.get(), host));
            }
        }
        return new Cure.ByHand("Prepare another host, and ask `add member`.");
    }
}
