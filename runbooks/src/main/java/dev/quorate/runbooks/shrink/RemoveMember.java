package dev.quorate.runbooks.shrink;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.safety.Change;
import dev.quorate.core.assessment.safety.Guard;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.past.Lineage;
import dev.quorate.core.cluster.versions.Generation;
import dev.quorate.core.detect.BlockingFindings;
import dev.quorate.core.detect.facts.HostFinder;
import dev.quorate.core.detect.facts.RemovalCheck;
import dev.quorate.core.detect.pod.ObservedPod;
import dev.quorate.core.detect.pod.PodRepairs;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Check;
import dev.quorate.core.plan.ClusterCheck;
import dev.quorate.core.plan.DataCheck;
import dev.quorate.core.plan.Detail;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.plan.Remarks;
import dev.quorate.core.plan.Step;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.runbooks.guards.DataLossGuards;
import dev.quorate.runbooks.guards.HostGuards;
import dev.quorate.runbooks.guards.HostWarnings;
import dev.quorate.runbooks.guards.LeftoverCleanupPlanner;
import dev.quorate.runbooks.guards.PlanPipeline;
import dev.quorate.runbooks.guards.PodAdvice;
import dev.quorate.runbooks.steps.BuiltInRunbook;
import dev.quorate.runbooks.steps.EtcdHost;
import dev.quorate.runbooks.steps.PlanContext;
import dev.quorate.runbooks.steps.RefusalFactory;
import dev.quorate.runbooks.steps.RemovalSteps;
import dev.quorate.runbooks.steps.VerifySteps;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Removes a member permanently: a healthy member of a healthy cluster, one that is down, a learner, or one that was
/// added and never started. Its host is retired if it is reachable; a dead member's host may be gone.
public final class RemoveMember extends BuiltInRunbook {
    public RemoveMember() {
        super("remove-member", "remove member X:MEMBER", "remove a member for good and retire its host");
    }

    /// A healthy member may still hold other data than the others.
    @Override
    public Set<Detail> details() {
        return Set.of(Detail.HASHES);
    }

    /// A repair that was interrupted leaves an idle learner, and that blocks the repair of every other member.
    @Override
    public PodFit fitOnPods(Ask ask, ClusterState seen) {
        var isIdleLearner = HostFinder.findMeant(seen, ask.target("X")).stream()
                .flatMap(host -> ObservedPod.at(host, seen).stream())
                .anyMatch(pod -> !pod.host().isUp()
                        && pod.host().member().filter(Member::learner).isPresent());
        return isIdleLearner ? PodFit.CHANGES_PODS_OR_ADVISES : PodFit.NONE;
    }

    @Override
    public Remedy adviseOnPods(Ask ask, ClusterState seen) {
        return new PodAdvice(seen).forPod(ask.target("X"), PodRepairs::remove);
    }

    @Override
    public Planned plan(Ask ask, ClusterState seen) {
        return PlanPipeline.planWithQuorum(ask, seen, now -> now.planForTarget(RemoveMember::planFor));
    }

    private static Planned planFor(PlanContext now, Member member) {
        var refusals = new RefusalFactory("I did not plan to remove " + member.where() + ".");
        var data = new DataLossGuards(refusals, now);
        var refusal = data.refuseIfUniqueData(member.address())
                .or(() -> BlockingFindings.findRunningDefrag(member.address(), now.seen())
                        .map(refusals::forCause))
                .or(() -> new RemovalCheck(now.seen(), now.health(), member).findRefusal(refusals.what()))
                .or(() -> checkQuorumGuard(now, refusals, member))
                .or(() -> now.health().healthy(member) ? data.refuseIfDataDiffers(member) : Optional.empty());
        return refusal.isPresent() ? refusal.get() : planByHost(now, refusals, member);
    }

    private static Planned planByHost(PlanContext now, RefusalFactory refusals, Member member) {
        var at = member.address();
        if (now.seen().facts(at).map(HostView.Facts::owner).orElse(null)
                instanceof HostView.Foreign(var manager, _)) {
            return refusals.foreignManager(at, manager);
        }
        return now.seen()
                .host(at)
                .flatMap(EtcdHost::of)
                .filter(_ -> !sharesItsHost(now, member))
                .map(place -> planOnHost(now, refusals, member, place))
                .orElseGet(() -> planWithoutHost(now, refusals, member));
    }

    private static Optional<Refusal> checkQuorumGuard(PlanContext now, RefusalFactory refusals, Member member) {
        if (member.voter() && now.health().voters().size() == 1) {
            return Optional.of(refusals.refuse(
                    RefusalCode.QUORUM_AT_RISK,
                    member.where() + " is the only voter.",
                    Remedy.ofCommand(
                            "A cluster needs at least one voter. To shut it down, stop its member.",
                            BotCommand.stop(member.address()))));
        }
        if (!now.isLeader(member)) {
            return checkQuorumGuard(now.health(), refusals, member);
        }
        return now.nextLeader(member)
                .map(heir -> checkLeaderStop(now, refusals, member)
                        .or(() -> checkQuorumGuard(now.health().withLeader(heir.id()), refusals, member)))
                .orElseGet(() -> Optional.of(refusals.refuse(
                        RefusalCode.QUORUM_AT_RISK,
                        member.where() + " is the leader, and no other voter can take over.",
                        "Bring back another voter first.")));
    }

    /// If leadership cannot be moved, the leader is stopped before its removal, so the cluster must be able to spare
    /// it.
    private static Optional<Refusal> checkLeaderStop(PlanContext now, RefusalFactory refusals, Member member) {
        var url = member.peerUrls().getFirst();
        return !now.canMoveLeader()
                ? Guard.objection(new Change.Stop(member.id()), now.health(), url)
                        .map(objection -> refusals.refuse(
                                RefusalFactory.codeOf(objection),
                                member.where() + " is the leader, and etcd " + now.version()
                                        + " cannot move leadership, so I would have to stop it first. "
                                        + objection.why(),
                                "Ask again when another member leads, or add a third member first."))
                : Optional.empty();
    }

    private static Optional<Refusal> checkQuorumGuard(
            ClusterHealth.Clear health, RefusalFactory refusals, Member member) {
        return refusals.checkMemberChange(
                new Change.RemoveMember(member.id()), health, member.peerUrls().getFirst());
    }

    private static Planned planOnHost(PlanContext now, RefusalFactory refusals, Member member, EtcdHost place) {
        var guards = new HostGuards(refusals, now.seen(), place);
        return LeftoverCleanupPlanner.planIfNeeded(now, place.address()).orElseGet(() -> {
            var refusal = guards.checkMemberHost(member, now.health());
            if (refusal.isPresent()) {
                return refusal.get();
            }
            return runsInAnotherUnit(guards, member)
                    ? planWithoutHost(now, refusals, member)
                    : plan(now, member, Optional.of(place));
        });
    }

    /// Whether the etcd on the member's host is another, healthy member. The entry is then a leftover or a typo, and
    /// that host must not be retired.
    public static boolean sharesItsHost(PlanContext now, Member member) {
        return !now.health().healthy(member)
                && now.health().members().stream()
                        .filter(now.health()::healthy)
                        .flatMap(other -> now.seen().answeringAs(other.id()).stream())
                        .anyMatch(view -> now.seen().nameOf(view).equals(member.address()));
    }

    /// Whether a unit other than the one found runs the member. One that never started may just have wrong settings.
    private static boolean runsInAnotherUnit(HostGuards guards, Member member) {
        return member.started()
                && guards.checkUnitRunsMember(member.peerUrls().getFirst()).isPresent();
    }

    private static Planned planWithoutHost(PlanContext now, RefusalFactory refusals, Member member) {
        if (now.health().healthy(member)) {
            return refusals.refuseWithoutLogin(now.seen())
                    .orElseGet(() -> refusals.refuse(
                            RefusalCode.MEMBER_RUNNING,
                            "etcd on " + member.where()
                                    + " is running, and I cannot work on its host. etcd would keep running there after"
                                    + " the removal.",
                            Remedy.beforeAskingAgain(
                                    "Make its host reachable for me (see `health`), or stop etcd there.")));
        }
        return member.started() && !mayHaveEndpoint(now, member)
                ? refusals.refuse(
                        RefusalCode.NOT_CONFIGURED,
                        "My configuration has no endpoint for " + member.where()
                                + ", so I cannot check whether that member is still running.",
                        adviseEndpoint(now, member))
                : plan(now, member, Optional.empty());
    }

    /// A member on a host that the bot knows has another port there, which only `endpoints` can name.
    public static Remedy adviseEndpoint(PlanContext now, Member member) {
        var seen = now.seen();
        var isKnown = seen.addresses().stream().anyMatch(member::isAt)
                || !seen.sharedHostsOf(member.address()).isEmpty();
        return Remedy.beforeAskingAgain(
                isKnown
                        ? "Add it to the cluster's `endpoints`, and run `quorate reload` on my machine."
                        : Remedy.describeAddHost(member.address(), seen.name()));
    }

    /// A silent endpoint that belongs to no other member counts too. The member list may know it by another name.
    public static boolean mayHaveEndpoint(PlanContext now, Member member) {
        return now.seen().asked(member)
                || now.seen().endpoints().stream()
                        .filter(view -> view instanceof EndpointView.Silent silent
                                && silent.lastMember().stream()
                                        .allMatch(last -> last.id().equals(member.id())
                                                || last.peerUrls().equals(member.peerUrls())))
                        .anyMatch(view -> now.health().members().stream()
                                .noneMatch(other -> now.seen().isEndpointOf(other, view)));
    }

    private static Plan plan(PlanContext now, Member member, Optional<EtcdHost> place) {
        var steps = new ArrayList<Step>();
        steps.add(now.snapshotStepBefore(member));
        if (now.health().healthy(member) && member.voter() && !DataLossGuards.isBehindMajority(now, member)) {
            steps.add(VerifySteps.compareData(
                    now.ask(), now.health().healthyVoters().size()));
        }
        steps.addAll(removalSteps(now, member, place));
        if (now.health().isCorrupt()) {
            steps.add(now.disarmCorrupt(now.health().agreeing().size()));
        }
        steps.add(now.verifyAfterRemoval(member));
        return now.plan(
                "remove member " + member.where() + " from " + now.ask().cluster(),
                place.map(EtcdHost::focus).stream().toList(),
                remarks(now, member, steps, place.isPresent()),
                steps);
    }

    private static List<Step> removalSteps(PlanContext now, Member member, Optional<EtcdHost> place) {
        var retiring = new RemovalSteps(now, member, place);
        var asApproved =
                now.health().healthy(member) ? stillBehindCheck(now, member) : stillDownCheck(now, member, place);
        return now.isOrMayBecomeLeader(member)
                ? retiring.removeLeader(asApproved)
                : retiring.removeFollower(asApproved);
    }

    private static Check stillBehindCheck(PlanContext now, Member member) {
        return DataLossGuards.isBehindMajority(now, member)
                ? new DataCheck.OutsideMajority(member.id())
                : new Check.Anything();
    }

    /// Compares the host's data once more, if the host can be inspected. Not for etcd 2: its log cannot be read
    /// while in use, and its unit is stopped only after the removal.
    private static Check stillDownCheck(PlanContext now, Member member, Optional<EtcdHost> place) {
        return place.filter(_ -> member.started() && now.generation() == Generation.V3)
                .<Check>map(host -> new DataCheck.DownWithoutMore(member.id(), host.address()))
                .orElseGet(() -> new ClusterCheck.StillDown(member.id()));
    }

    private static Remarks remarks(PlanContext now, Member member, List<Step> steps, boolean onHost) {
        var remarks = new Remarks.Builder();
        if (now.health().health().get(member.id()) instanceof ClusterHealth.Down(var why) && member.started()) {
            remarks.add(Remark.aboutHost(
                    member.where(), Remark.Kind.MEMBER_DOWN, member.where() + " is down: " + why + "."));
        }
        if (now.health().healthy(member) && !DataLossGuards.isBehindMajority(now, member)) {
            remarks.add(member.where() + " is healthy.");
        }
        DataLossGuards.warnOfUnconfirmedWrites(
                        now, member, "This plan moves the old data aside, and does not delete it.")
                .ifPresent(remarks::add);
        if (member.learner()) {
            remarks.add(member.where() + " is a learner and has no vote.");
        }
        if (now.seen().pod(member.address()).isPresent()) {
            remarks.add("I do not change its pod or its data. To make it a member again, ask "
                    + BotCommand.replace(member.address()) + " afterwards.");
        } else if (!onHost && !sharesItsHost(now, member)) {
            remarks.add("I cannot work on " + member.where()
                    + ", so I could not check whether it has writes that the other members lack."
                    + " Do not delete its data, and never start "
                    + (member.label().isPresent() ? "that member" : "etcd on that host") + " again.");
        }
        if (member.voter()) {
            now.forecast(steps).warning().ifPresent(remarks::add);
        }
        if (!member.started() && !Lineage.isFounder(member.id(), now.seen().hosts())) {
            remarks.add(member.where() + " was added and has never started.");
        }
        remarks.addAll(HostWarnings.of(now.seen()));
        return remarks.build();
    }
}
