package dev.quorate.runbooks.replace;

import dev.quorate.core.cluster.BotCommand;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Generation;
import dev.quorate.core.cluster.HostView;
import dev.quorate.core.cluster.Member;
import dev.quorate.core.cluster.Remedy;
import dev.quorate.core.cluster.Stray;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.ClusterCheck;
import dev.quorate.core.plan.DataCheck;
import dev.quorate.core.plan.Detail;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.plan.Step;
import dev.quorate.core.plan.Target;
import dev.quorate.runbooks.guards.DataLossGuards;
import dev.quorate.runbooks.guards.HostGuards;
import dev.quorate.runbooks.guards.LearnerPromotion;
import dev.quorate.runbooks.guards.LeftoverCleanupPlanner;
import dev.quorate.runbooks.guards.ManualProcedure;
import dev.quorate.runbooks.guards.PlanPipeline;
import dev.quorate.runbooks.guards.RootCauseGuards;
import dev.quorate.runbooks.steps.BuiltInRunbook;
import dev.quorate.runbooks.steps.EtcdHost;
import dev.quorate.runbooks.steps.JoinSteps;
import dev.quorate.runbooks.steps.PlanContext;
import dev.quorate.runbooks.steps.RefusalFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Replaces a failed voter on its own host, in the only order that works on every version: fence, remove, set
/// aside, add, join. Source: `Replace a failed etcd member on CoreOS Container Linux`, and etcd's runtime
/// reconfiguration (the order that always works: remove first, then add). The member's host stays the same and must
/// be reachable.
public final class ReplaceMember extends BuiltInRunbook {
    public ReplaceMember() {
        super(
                "replace-member",
                "replace member X:MEMBER",
                "remove a failed member, and bring it back empty on its host");
    }

    /// A healthy member may still hold other data than the others.
    @Override
    public Set<Detail> details() {
        return Set.of(Detail.HASHES);
    }

    @Override
    public Planned plan(Ask ask, ClusterState seen) {
        return StrayMemberPlanner.planIfStray(ask, seen)
                .orElseGet(() -> PlanPipeline.planWithQuorum(ask, seen, now -> switch (ask.target("X")
                        .in(now.health(), now.hostNames())) {
                    case Target.None(var refusal) ->
                        refuseRemovedMember(now, ask.target("X")).orElse(refusal);
                    case Target.One(var member) -> planFor(now, member);
                }));
    }

    /// A user who names a host whose member was removed by hand wants that member back.
    private static Optional<Refusal> refuseRemovedMember(PlanContext now, Target target) {
        return now.seen().hosts().stream()
                .filter(HostView.Reached.class::isInstance)
                .map(HostView.Reached.class::cast)
                .filter(host -> host.address().value().equals(target.word())
                        || host.facts().hostName().equalsIgnoreCase(target.word()))
                .findFirst()
                .flatMap(host -> {
                    var refusals = new RefusalFactory("I planned nothing for `" + target + "`.");
                    return new DataLossGuards(refusals, now)
                            .refuseIfUniqueData(host.address())
                            .or(() -> new RootCauseGuards(refusals, now.seen()).refuseRemovedMember(now, host));
                });
    }

    private static Planned planFor(PlanContext now, Member failed) {
        return LearnerPromotion.planIfLearnerReady(now, failed.address()).orElseGet(() -> planReplacement(now, failed));
    }

    private static Planned planReplacement(PlanContext now, Member failed) {
        var refusals = ReplacementGuards.refusalsFor(failed);
        var refusal = new DataLossGuards(refusals, now)
                .refuseIfUniqueData(failed.address())
                .or(() -> ReplacementGuards.findRefusal(now, failed))
                .or(() -> ManualProcedure.ifNoSshLogin(now.seen(), refusals)
                        .map(hands -> hands.replaceMember(now, failed)))
                .or(() -> LostHostGuard.findRefusal(now, refusals, failed));
        return refusal.isPresent()
                ? refusal.get()
                : LeftoverCleanupPlanner.planOnCleanHost(
                        now, failed.address(), refusals, place -> planOnHost(now, failed, place, refusals));
    }

    /// Returns why the member should not be rebuilt on its own host.
    static Optional<Refusal> checkHost(PlanContext now, Member failed, EtcdHost place, RefusalFactory refusals) {
        var guards = new HostGuards(refusals, now.seen(), place);
        return new RootCauseGuards(refusals, now.seen())
                .checkHost(place)
                .or(guards::checkUnit)
                .or(guards::checkDataDirectory)
                .or(() -> guards.checkWalOwner(failed.id(), now.health().id())
                        .filter(_ -> !Stray.isCovered(now.seen(), now.health(), place.address())))
                .or(() -> guards.checkUnitRunsMember(failed.peerUrls().getFirst())
                        .map(refusal -> failed.started() ? refusal : refuseWrongPeerUrl(failed, refusals)))
                .or(guards::checkSpace);
    }

    /// A replacement keeps the peer URL, and here that URL is the mistake.
    private static Refusal refuseWrongPeerUrl(Member member, RefusalFactory refusals) {
        return refusals.refuse(
                RefusalCode.MEMBER_UNHEALTHY,
                "The member was added with the peer URL " + member.peerUrls().getFirst()
                        + " and has never started. etcd on " + member.where() + " does not listen for peers there.",
                Remedy.ofCommand(
                        "Remove that member from the member list, and use `add member` for " + member.where()
                                + " afterwards.",
                        BotCommand.remove(member.id())));
    }

    private static Planned planOnHost(PlanContext now, Member failed, EtcdHost place, RefusalFactory refusals) {
        var refusal = checkHost(now, failed, place, refusals);
        if (refusal.isPresent()) {
            return refusal.get();
        }
        var others = now.health().members().stream()
                .filter(member -> !member.id().equals(failed.id()))
                .toList();
        var url = failed.peerUrls().getFirst();
        return PlanPipeline.planJoin(now, refusals, place, others, url, joining -> plan(now, failed, joining));
    }

    private static Plan plan(PlanContext now, Member failed, JoinSteps joining) {
        var steps = ReplacementGuards.hasDivergentData(now, failed)
                ? removeThenStop(now, failed, joining)
                : stopThenRemove(now, failed, joining);
        steps.addAll(joining.joinAsReplacement());
        steps.add(now.verifyHealth(now.health().voters().size()));
        steps.addAll(joining.cleanUpSteps());
        return now.plan(
                "replace member " + joining.place().address() + " in "
                        + now.ask().cluster(),
                List.of(joining.place().focus()),
                ReplacementRemarks.of(now, failed, joining.place()),
                steps);
    }

    private static List<Step> stopThenRemove(PlanContext now, Member failed, JoinSteps joining) {
        var down = new ClusterCheck.StillDown(failed.id());
        var steps = new ArrayList<Step>();
        steps.add(now.snapshotStep());
        if (now.isLeader(failed) && now.generation() == Generation.V3) {
            steps.add(now.moveLeaderFrom(failed));
        }
        steps.add(joining.stopAndMask(down));
        if (now.isLeader(failed) && now.generation() == Generation.V2) {
            steps.add(now.waitUntilAnotherLeads(failed));
        }
        steps.add(now.removeMember(
                failed,
                new DataCheck.DownWithoutMore(failed.id(), joining.place().address())));
        return steps;
    }

    /// Removes the member before stopping it. Only a running member's data can be compared, and the comparison is
    /// repeated right before the point of no return.
    private static List<Step> removeThenStop(PlanContext now, Member divergent, JoinSteps joining) {
        var steps = new ArrayList<Step>();
        steps.add(now.snapshotStep());
        if (now.isOrMayBecomeLeader(divergent)) {
            steps.add(now.moveLeaderFrom(divergent));
        }
        steps.add(now.removeMember(divergent, new DataCheck.OutsideMajority(divergent.id())));
        if (now.health().isCorrupt()) {
            steps.add(now.disarmCorrupt(now.health().agreeing().size()));
        }
        steps.add(joining.stopAndMask(new ClusterCheck.Absent(divergent.id())).forGood());
        return steps;
    }
}
