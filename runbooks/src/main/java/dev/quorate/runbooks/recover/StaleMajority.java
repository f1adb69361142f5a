package dev.quorate.runbooks.recover;

import dev.quorate.core.cluster.ClusterHealth;
import dev.quorate.core.cluster.Copies;
import dev.quorate.core.plan.Ask;
import java.util.Optional;

/// A healthy majority that lacks what one stopped member has. That is what two hosts leave that came back with empty or
/// old disks: they have founded their cluster anew, under the old ids, or carried on from an old copy. Whoever has the
/// data looks like the broken one then.
///
/// - `chosen`: the member that has it
record StaleMajority(Survivor chosen, Copies copies) {
    /// Empty where the cluster has what the named member has, or where nobody knows.
    static Optional<StaleMajority> by(Ask ask, LostCluster cluster) {
        if (!(cluster.seen().health() instanceof ClusterHealth.Clear health)) {
            return Optional.empty();
        }
        var named = cluster.named(ask.target("X"));
        var copies = new Copies(cluster.seen(), health);
        return cluster.survivors().stream()
                .filter(one -> named.size() == 1 && one.place().address().equals(named.getFirst()))
                .filter(one -> cluster.seen().answeringAs(one.log().member()).isEmpty())
                .filter(one -> Copies.isUnique(copies.standing(one.place().address())))
                .findFirst()
                .map(one -> new StaleMajority(one, copies));
    }

    /// What the approvers must weigh: whoever wrote into the healthy majority since loses that.
    String remark() {
        return "WARNING: " + copies.words(chosen.place().address())
                + ". The healthy ones serve now and are stopped; what was written to them since they lost their data is"
                + " set aside, not deleted, and is not in the cluster afterwards";
    }
}
