package dev.quorate.runbooks.replace;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.DataComparison;
import dev.quorate.core.assessment.safety.Change;
import dev.quorate.core.assessment.safety.Guard;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.versions.Generation;
import dev.quorate.core.detect.BlockingFindings;
import dev.quorate.core.detect.facts.RemovalCheck;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.plan.Target;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.core.text.Amounts;
import dev.quorate.runbooks.guards.DataLossGuards;
import dev.quorate.runbooks.guards.LearnerPromotion;
import dev.quorate.runbooks.guards.RootCauseGuards;
import dev.quorate.runbooks.steps.PlanContext;
import dev.quorate.runbooks.steps.RefusalFactory;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The reasons in the cluster's state to refuse replacing a member.
final class ReplacementGuards {
    private ReplacementGuards() {}

    static Optional<Refusal> findRefusal(PlanContext now, Member failed) {
        var health = now.health();
        return refuseIfHealthy(now, failed)
                .or(() -> refuseIfLearner(failed))
                .or(() -> BlockingFindings.findRunningDefrag(failed.address(), now.seen())
                        .map(refusalsFor(failed)::forCause))
                .or(() -> new RemovalCheck(now.seen(), health, failed)
                        .findRefusal(refusalsFor(failed).what()))
                .or(() -> new RootCauseGuards(refusalsFor(failed), now.seen()).checkCluster())
                .or(() -> refuseIfAnotherIsDown(health, failed))
                .or(() -> new LearnerPromotion(now, refusalsFor(failed)).refusePendingLearner())
                .or(() -> refuseIfAnotherDiverges(now, failed))
                .or(() -> checkQuorumGuard(now, failed));
    }

    /// Refuses for a host whose member was removed by hand, and says how to bring that member back.
    static Optional<Refusal> refuseRemovedMember(PlanContext now, Target target) {
        var refusals = new RefusalFactory("I planned nothing for `" + target + "`.");
        return now.seen()
                .reachedHosts()
                .filter(host -> host.address().value().equals(target.word())
                        || host.facts().hostName().equalsIgnoreCase(target.word()))
                .findFirst()
                .flatMap(host -> new DataLossGuards(refusals, now)
                        .refuseIfUniqueData(host.address())
                        .or(() -> new RootCauseGuards(refusals, now.seen()).refuseRemovedMember(now, host)));
    }

    /// Whether the member is replaced because of its data: a majority holds the same data, and it is not part of that
    /// majority. A member that is down counts only if etcd reports corruption.
    static boolean hasDivergentData(PlanContext now, Member failed) {
        var health = now.health();
        return now.generation() == Generation.V3
                && health.isOutsideMajority(failed.id())
                && (health.healthy(failed) || health.isCorrupt());
    }

    private static Optional<Refusal> refuseIfHealthy(PlanContext now, Member failed) {
        var health = now.health();
        if (!health.healthy(failed) || hasDivergentData(now, failed)) {
            return Optional.empty();
        }
        if (DataComparison.of(now.seen(), health) instanceof DataComparison.Different different
                && different.odd().isEmpty()) {
            return refuse(
                    RefusalCode.DATA_DIFFERS,
                    failed,
                    failed.where() + " is up and voting, but " + different.words() + ".",
                    different.remedy());
        }
        var sick = health.voters().stream()
                .filter(member -> !health.healthy(member))
                .map(Member::where)
                .toList();
        var why = failed.where() + " is up and voting. Replacing it would take a healthy member out of the cluster.";
        if (!sick.isEmpty()) {
            return refuse(
                    RefusalCode.MEMBER_RUNNING,
                    failed,
                    why + " " + Amounts.list(sick) + Amounts.plural(sick.size(), " is", " are") + " down.",
                    Remedy.diagnose(new Address(sick.getFirst())));
        }
        return DataComparison.of(now.seen(), health) instanceof DataComparison.Different different
                ? refuse(RefusalCode.DATA_DIFFERS, failed, why + " But " + different.words() + ".", different.remedy())
                : refuse(
                        RefusalCode.MEMBER_RUNNING,
                        failed,
                        why,
                        Remedy.byHand("All members are healthy. Ask `health` for details."));
    }

    private static Optional<Refusal> refuseIfLearner(Member failed) {
        return failed.learner()
                ? refuse(
                        RefusalCode.WRONG_MEMBER_ROLE,
                        failed,
                        failed.where() + " is a learner, and I only replace voters.",
                        Remedy.ofCommand("If it is running, promote it.", BotCommand.promote(failed.address()))
                                .orCommand("If nobody needs it, remove it.", BotCommand.remove(failed.address())))
                : Optional.empty();
    }

    private static Optional<Refusal> refuseIfAnotherIsDown(ClusterHealth.Clear health, Member failed) {
        var others = health.voters().stream()
                .filter(member -> !member.id().equals(failed.id()))
                .filter(member -> !health.healthy(member))
                .toList();
        if (others.isEmpty()) {
            return Optional.empty();
        }
        var other = others.getFirst();
        var why = health.health().get(other.id()) instanceof ClusterHealth.Down(var reason) ? reason : "unknown";
        return refuse(
                RefusalCode.MEMBER_UNHEALTHY,
                failed,
                other.where() + " is down too: " + why + ". Only "
                        + health.quorum().tally() + ". etcd would refuse to add the new member while " + other.where()
                        + " is down.",
                Remedy.byHand(
                                other.started()
                                        ? "Bring " + other.where() + " back first."
                                        : "Start etcd on " + other.where() + " first.")
                        .orCommand(
                                "If both are lost, replace them in one plan.",
                                BotCommand.replace(
                                        Stream.of(failed.address(), other.address())
                                                .sorted()
                                                .toList(),
                                        List.of()))
                        .orCommand(
                                "To go on without " + other.where() + ", remove it.",
                                BotCommand.remove(other.address())));
    }

    private static Optional<Refusal> refuseIfAnotherDiverges(PlanContext now, Member failed) {
        return now.health().healthyVoters().stream()
                .filter(other -> !other.id().equals(failed.id()))
                .filter(other -> now.health().isOutsideMajority(other.id()))
                .findFirst()
                .flatMap(other -> refuse(
                        RefusalCode.DATA_DIFFERS,
                        failed,
                        other.where() + " also holds different data from the majority.",
                        Remedy.ofCommand("Stop etcd on " + other.where() + ".", BotCommand.stop(other.address()))
                                .thenCommand("Then remove it.", BotCommand.remove(other.address()))
                                .thenAskAgain()));
    }

    private static Optional<Refusal> checkQuorumGuard(PlanContext now, Member failed) {
        var health = now.health();
        var url = failed.peerUrls().getFirst();
        var moving = failed.id().equals(health.leader());
        var removal = moving
                ? Optional.<Refusal>empty()
                : refusalsFor(failed).checkMemberChange(new Change.RemoveMember(failed.id()), health, url);
        return removal.or(() -> objectionToRejoin(now, failed, url)
                .flatMap(objection -> refuse(
                        RefusalFactory.codeOf(objection),
                        failed,
                        "A new member could not join in its place. " + objection.why(),
                        Remedy.ofCommand(
                                "You can remove " + failed.where()
                                        + " without replacing it. Once that problem is fixed, `add member` brings"
                                        + " the host back.",
                                BotCommand.remove(failed.address())))));
    }

    /// Checks that the successor could be added. Otherwise the member is not removed.
    private static Optional<Guard.Objection> objectionToRejoin(PlanContext now, Member failed, Url url) {
        var left = now.health().without(failed.id());
        return Guard.objection(now.addMemberChange(url), hasDivergentData(now, failed) ? left.disarmed() : left, url);
    }

    private static Optional<Refusal> refuse(RefusalCode code, Member member, String why, Remedy remedy) {
        return Optional.of(refusalsFor(member).refuse(code, why, remedy));
    }

    static RefusalFactory refusalsFor(Member member) {
        return new RefusalFactory("I did not plan to replace " + member.where() + ".");
    }
}
