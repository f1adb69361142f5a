package dev.quorate.core.assessment.safety;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.members.Quorum;
import dev.quorate.core.cluster.versions.Capability;
import dev.quorate.core.cluster.versions.Generation;
import dev.quorate.core.cluster.versions.Version;
import java.util.Comparator;
import java.util.Optional;

/// Predicts etcd's answer to a membership change, by version, so that a plan is not refused halfway. Only healthy
/// members count as "connected", which is never more than the server counts.
public final class ServerVerdict {
    private ServerVerdict() {}

    /// Empty when the server will accept; otherwise a sentence with the reason it will refuse.
    public static Optional<String> predicted(Change change, ClusterHealth.Clear now) {
        return switch (change) {
            case Change.AddLearner _ ->
                checkSupport(Capability.LEARNERS, "has no learners", now)
                        .or(() -> checkLearnerLimit(now))
                        .or(() -> checkAdd(now));
            case Change.AddVoter _ -> checkStartedMembers(now).or(() -> checkAdd(now));
            case Change.RemoveMember(var id) -> checkRemove(id, now);
            case Change.Promote(var url) -> now.withPeerUrl(url).flatMap(member -> checkPromote(member, now));
            case Change.MoveLeader _ -> checkSupport(Capability.MOVE_LEADER, "cannot hand over the leadership", now);
            case Change.None _, Change.Stop _, Change.Start _, Change.StandAlone _ -> Optional.empty();
        };
    }

    private static Optional<String> checkSupport(Capability needed, String lack, ClusterHealth.Clear now) {
        return now.versions().stream()
                .filter(version -> !version.has(needed))
                .findFirst()
                .map(version -> "etcd " + version + " " + lack + ".");
    }

    /// etcd 2 refuses no add or removal unless `strict-reconfig-check` is on. That check is off by default and is
    /// weaker than our own guards.
    private static boolean skipsReconfigCheck(ClusterHealth.Clear now) {
        return now.isAll(Generation.V2);
    }

    /// 3.4 and 3.5 allow one learner; from 3.6 on more, which we do not use.
    private static Optional<String> checkLearnerLimit(ClusterHealth.Clear now) {
        return now.learners().isEmpty()
                ? Optional.empty()
                : Optional.of("etcd will refuse this change, because the cluster already has a learner.");
    }

    private static Optional<String> checkAdd(ClusterHealth.Clear now) {
        var voters = now.voters().size();
        var connected = now.healthyVoters().size();
        var strictest = findStrictestVersion(now);
        var needed = strictest.addsWithQuorumOnly() ? new Quorum(voters + 1, 0).majority() : voters;
        return voters == 1 || connected >= needed || skipsReconfigCheck(now)
                ? Optional.empty()
                : Optional.of("etcd " + strictest + " will refuse to add a member: "
                        + now.quorum().tally() + ", and it requires " + needed + ".");
    }

    private static Optional<String> checkStartedMembers(ClusterHealth.Clear now) {
        var started = now.voters().stream().filter(Member::started).count();
        var needed = new Quorum(now.voters().size() + 1, 0).majority();
        return now.voters().size() == 1 || started >= needed || skipsReconfigCheck(now)
                ? Optional.empty()
                : Optional.of("etcd will refuse this change, because there are not enough started members.");
    }

    private static Optional<String> checkRemove(MemberId id, ClusterHealth.Clear now) {
        var target = now.member(id);
        if (target.isEmpty() || target.get().learner() || skipsReconfigCheck(now)) {
            return Optional.empty();
        }
        var left = now.voters().size() - 1;
        var startedLeft = now.voters().stream()
                .filter(member -> !member.id().equals(id))
                .filter(Member::started)
                .count();
        if (left == 0 || startedLeft < new Quorum(left, 0).majority()) {
            return Optional.of("etcd will refuse this change, because not enough started members would be left.");
        }
        var active = now.healthyVoters().size();
        return !now.healthy(target.get()) || active - 1 >= new Quorum(left, 0).majority()
                ? Optional.empty()
                : Optional.of(
                        "etcd will refuse this change with \"unhealthy cluster\", because too few members would be"
                                + " up.");
    }

    /// Only the leader knows a learner's progress. To be safe, a learner that does not answer is assumed to lag. One
    /// that answers catches up in moments, so the run waits for that instead of predicting it.
    private static Optional<String> checkPromote(Member member, ClusterHealth.Clear now) {
        if (member.voter()) {
            return Optional.of("etcd will refuse the promotion, because that member is already a voter.");
        }
        if (!now.healthy(member)) {
            return Optional.of(
                    "etcd will refuse the promotion: the learner does not answer, so it is not in sync with the"
                            + " leader.");
        }
        var started = now.voters().stream().filter(Member::started).count();
        return started + 1 >= new Quorum(now.voters().size() + 1, 0).majority()
                ? Optional.empty()
                : Optional.of("etcd will refuse this change, because there are not enough started members.");
    }

    /// Returns the strictest version, because any healthy member may serve the call: the oldest that requires every
    /// voter to be connected, otherwise the oldest.
    private static Version findStrictestVersion(ClusterHealth.Clear now) {
        return now.versions().stream()
                .min(Comparator.comparing(Version::addsWithQuorumOnly).thenComparing(Comparator.naturalOrder()))
                .orElse(new Version(3, 4, 0));
    }
}
