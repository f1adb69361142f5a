package dev.quorate.runbooks.move;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.members.Spares;
import dev.quorate.core.assessment.safety.Change;
import dev.quorate.core.assessment.safety.Guard;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.detect.BlockingFindings;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Check;
import dev.quorate.core.plan.ClusterCheck;
import dev.quorate.core.plan.Detail;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.plan.Step;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.runbooks.guards.DataLossGuards;
import dev.quorate.runbooks.guards.HostGuards;
import dev.quorate.runbooks.guards.HostWarnings;
import dev.quorate.runbooks.guards.JoinPlanner;
import dev.quorate.runbooks.guards.LeftoverCleanupPlanner;
import dev.quorate.runbooks.guards.PlanPipeline;
import dev.quorate.runbooks.steps.BuiltInRunbook;
import dev.quorate.runbooks.steps.EtcdHost;
import dev.quorate.runbooks.steps.JoinSteps;
import dev.quorate.runbooks.steps.PlanContext;
import dev.quorate.runbooks.steps.RefusalFactory;
import dev.quorate.runbooks.steps.RemovalSteps;
import dev.quorate.runbooks.steps.VerifySteps;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Moves a healthy voter to another host without ever lowering the failure tolerance. The new member joins as a
/// learner and is promoted, leadership is moved if necessary, and the old member is removed last.
public final class MoveMember extends BuiltInRunbook {
    public MoveMember() {
        super(
                "move-member",
                "move member X:MEMBER to ADDRESS:ADDRESS",
                "move a healthy voter; the new host joins first");
    }

    /// The old member is healthy, but its data may still differ from that of the others.
    @Override
    public Set<Detail> details() {
        return Set.of(Detail.HASHES);
    }

    @Override
    public Planned plan(Ask ask, ClusterState seen) {
        return PlanPipeline.planWithQuorum(ask, seen, now -> now.planForTarget(MoveMember::planFor));
    }

    private static Planned planFor(PlanContext now, Member old) {
        var address = now.ask().address("ADDRESS");
        if (old.isAt(address)) {
            return refuseSameHost(now, old);
        }
        var refusals = new RefusalFactory("I did not plan to move " + old.where() + " to " + address + ".");
        var upgrade = Guard.duringUpgrade(new Change.RemoveMember(old.id()), now.health());
        if (upgrade.isPresent()) {
            return refusals.refuse(
                    RefusalFactory.codeOf(upgrade.get()),
                    upgrade.get().why(),
                    upgrade.get().remedy());
        }
        if (old.learner()) {
            return refusals.refuse(
                    RefusalCode.WRONG_MEMBER_ROLE,
                    old.where() + " is a learner, and I only move voters.",
                    Remedy.ofCommand("Remove it.", BotCommand.remove(old.address()))
                            .thenCommand("Then add the new host.", Spares.commandToAdd(address, now.seen())));
        }
        if (!now.health().healthy(old)) {
            var why = now.health().health().get(old.id()) instanceof ClusterHealth.Down down ? down.why() : "unknown";
            return refusals.refuse(
                    RefusalCode.MEMBER_UNHEALTHY,
                    old.where() + " is not healthy: " + why + ".",
                    Remedy.ofCommand(BotCommand.diagnose(old.address()))
                            .orCommand(
                                    "If it is dead for good, replace it with the new host.",
                                    BotCommand.replace(old.address(), address)));
        }
        if (now.nextLeader(old).isEmpty()) {
            return refusals.refuse(
                    RefusalCode.QUORUM_AT_RISK,
                    old.where() + " is the only healthy voter, so no other member can take over as leader yet.",
                    Remedy.ofCommand("Add the new host.", Spares.commandToAdd(address, now.seen()))
                            .thenCommand(
                                    "When that is done, remove the old member.", BotCommand.remove(old.address())));
        }
        return LeftoverCleanupPlanner.planOnCleanHost(now, old.address(), refusals, place -> {
            var refusal = new DataLossGuards(refusals, now)
                    .refuseIfDataDiffers(old)
                    .or(() -> new HostGuards(refusals, now.seen(), place).checkMemberHost(old, now.health()));
            var planner = new JoinPlanner(now, refusals, address);
            return refusal.isPresent()
                    ? refusal.get()
                    : planner.planJoin(Optional.empty(), joining -> plan(now, old, place, joining));
        });
    }

    /// Every name and address of a host stands for that host, also one that it has only just got.
    private static Refusal refuseSameHost(PlanContext now, Member member) {
        var refusals =
                new RefusalFactory("I did not plan to move " + member.where() + ", because you named its own host.");
        return BlockingFindings.findHostBlocker(member.address(), now.seen())
                .map(refusals::forCause)
                .orElseGet(() -> refusals.refuse(
                        RefusalCode.INVALID_ARGUMENT,
                        "A member can only be moved to another host.",
                        Remedy.byHand("To give the member another address on this host, write that into its listen"
                                        + " and advertise URLs.")
                                .thenCommand(
                                        "Then correct the member list.", BotCommand.fixPeerUrl(member.address()))));
    }

    private static Plan plan(PlanContext now, Member old, EtcdHost place, JoinSteps joining) {
        var voters = now.health().voters().size();
        var all = new ClusterCheck.AllHealthy(voters + 1, now.health().revision());
        Check stranger = new ClusterCheck.NobodyAt(joining.peerUrl());
        var steps = new ArrayList<Step>();
        steps.add(now.snapshotStepBefore(old));
        steps.addAll(joining.place().stop(stranger));
        steps.addAll(joining.joinAsVoter());
        steps.add(now.verifyHealth(voters + 1));
        steps.addAll(joining.cleanUpSteps());
        steps.add(VerifySteps.compareData(now.ask(), voters + 1));
        steps.addAll(new RemovalSteps(now, old, Optional.of(place)).removeLeader(all));
        steps.add(now.verifyHealth(voters));
        return now.plan(
                "move member " + old.where() + " to " + joining.place().address() + " in "
                        + now.ask().cluster(),
                List.of(joining.place().focus(), place.focus()),
                HostWarnings.of(now.seen()),
                steps);
    }
}
