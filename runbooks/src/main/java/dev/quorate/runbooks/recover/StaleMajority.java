package dev.quorate.runbooks.recover;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.Copies;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Remark;
import java.util.List;
import java.util.Optional;

/// A healthy majority that lacks data which one stopped member has. This happens when two hosts come back with empty
/// or old disks and bootstrap the cluster again under the old ids, or continue from an old copy. The member with the
/// data then looks like the broken one.
///
/// - `chosen`: the member that has the data
record StaleMajority(SurvivingMember chosen, Copies copies) {
    /// Returns empty if the cluster has all of the named member's data, or if that is unknown and the run cannot find
    /// it out.
    static Optional<StaleMajority> find(Ask ask, ClusterWithoutQuorum cluster) {
        if (!(ClusterHealth.of(cluster.seen()) instanceof ClusterHealth.Clear health) || cluster.hasSplitBrain()) {
            return Optional.empty();
        }
        var named = cluster.findHosts(ask.target("X"));
        var copies = new Copies(cluster.seen(), health);
        return cluster.survivors().stream()
                .filter(one -> named.size() == 1 && one.address().equals(named.getFirst()))
                .filter(one -> VolumeSteps.isUncompared(one.place(), cluster.seen())
                        ? health.quorum().holds()
                        : one.isUnresponsive(cluster.seen()) && Copies.isUnique(copies.standing(one.address())))
                .findFirst()
                .map(one -> new StaleMajority(one, copies));
    }

    /// Returns the other hosts that have data which the majority lacks. That they have the same is no reason to stop.
    List<SurvivingMember> othersWithUniqueData(ClusterWithoutQuorum cluster) {
        return cluster.survivors().stream()
                .filter(one -> !one.equals(chosen) && !one.isEmpty())
                .filter(one -> Copies.isUnique(copies.standing(one.address()))
                        || (one.log().cluster().equals(chosen.log().cluster())
                                && !one.log().cluster().equals(copies.cluster().id())))
                .toList();
    }

    /// Warns the approvers that everything written to the healthy majority since then will be lost from the cluster.
    Remark warning() {
        var at = chosen.address();
        var reason = VolumeSteps.isUncompared(chosen.place(), copies.seen())
                ? "I stop the running members only if the volume of " + at + " has data that they have lost."
                : "The running members have lost data that " + at + " still has: " + copies.words(at)
                        + ". I stop the running members.";
        return Remark.of(
                Remark.Kind.DATA_RISK,
                reason + " Anything that clients wrote to them since that loss will not"
                        + " be in the recovered cluster. Their data is moved aside, not deleted.");
    }
}
