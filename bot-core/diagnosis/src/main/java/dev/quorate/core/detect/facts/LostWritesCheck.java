package dev.quorate.core.detect.facts;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.Copies;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.past.Continuity;
import dev.quorate.core.cluster.versions.Generation;
import dev.quorate.core.plan.Verdict;

/// Whether the cluster still has the writes that it had. It holds only if the members were asked for keys that the bot
/// has seen, and not merely because nothing shows a loss.
public final class LostWritesCheck {
    private LostWritesCheck() {}

    public static Verdict judge(ClusterState seen) {
        if (!(ClusterHealth.of(seen) instanceof ClusterHealth.Clear health)) {
            return Verdict.unchecked("I see no quorum");
        }
        var copies = new Copies(seen, health);
        if (copies.lost().isPresent() || !copies.unique().isEmpty()) {
            return Verdict.never("the cluster lacks writes that it had");
        }
        if (health.isAll(Generation.V2) || seen.hasV2Keys()) {
            return Verdict.unchecked("v2 keys have no revisions to compare");
        }
        if (seen.hosts().stream().anyMatch(host -> copies.standing(host.address()) instanceof Copies.Unsure)) {
            return Verdict.unchecked("the last write of a stopped member cannot be compared");
        }
        return seen.lineage().continuity() instanceof Continuity.Same
                ? Verdict.holds("the cluster has the last writes that I saw")
                : Verdict.unchecked("I have no earlier writes to compare with");
    }
}
