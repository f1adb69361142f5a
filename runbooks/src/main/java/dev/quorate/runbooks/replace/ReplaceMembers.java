package dev.quorate.runbooks.replace;

import dev.quorate.core.assessment.health.DataComparison;
import dev.quorate.core.assessment.safety.Change;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.detect.BlockingFindings;
import dev.quorate.core.detect.SharedHostGuard;
import dev.quorate.core.detect.facts.RemovalCheck;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Detail;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.plan.Target;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.runbooks.guards.DataLossGuards;
import dev.quorate.runbooks.guards.LearnerPromotion;
import dev.quorate.runbooks.guards.PlanPipeline;
import dev.quorate.runbooks.guards.PodAdvice;
import dev.quorate.runbooks.guards.RootCauseGuards;
import dev.quorate.runbooks.shrink.RemoveMember;
import dev.quorate.runbooks.steps.BuiltInRunbook;
import dev.quorate.runbooks.steps.PlanContext;
import dev.quorate.runbooks.steps.RefusalFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Replaces dead voters in one plan, each on its own host or on a new one. The grammar also brings
/// `replace member X with Y` and `replace member X,Y` here.
public final class ReplaceMembers extends BuiltInRunbook {
    public ReplaceMembers() {
        super(
                "replace-members",
                "replace members X:MEMBERS [with Y:MEMBERS]",
                "replace dead members, also on new hosts");
    }

    @Override
    public Set<Detail> details() {
        return Set.of(Detail.HASHES);
    }

    /// A pod cannot move to another host.
    @Override
    public PodFit fitOnPods(Ask ask, ClusterState seen) {
        return ask.targets("Y").isEmpty() ? PodFit.CHANGES_PODS : PodFit.NONE;
    }

    @Override
    public Remedy adviseOnPods(Ask ask, ClusterState seen) {
        return new PodAdvice(seen).replace(ask.target("X"));
    }

    @Override
    public Planned plan(Ask ask, ClusterState seen) {
        return ask.targets("X").size() == 1 && ask.targets("Y").isEmpty()
                ? new ReplaceMember().plan(ask, seen)
                : PlanPipeline.planWithQuorum(ask, seen, ReplaceMembers::plan);
    }

    private static Planned plan(PlanContext now) {
        var dead = new ArrayList<Member>();
        for (var target : now.ask().targets("X")) {
            switch (target.in(now.health(), now.hostNames())) {
                case Target.None(var refusal) -> {
                    return refusal;
                }
                case Target.One(var member) -> dead.add(member);
            }
        }
        var refusals = new RefusalFactory("I did not plan to replace "
                + dead.stream().map(Member::where).collect(Collectors.joining(" and ")) + ".");
        var hosts = now.ask().targets("Y").isEmpty()
                ? dead.stream().map(Member::address).toList()
                : now.ask().targets("Y").stream().map(now::resolveHost).toList();
        var refusal = checkArguments(refusals, dead, hosts)
                .or(() -> firstRefusal(dead, member -> refuseUnlessDead(now, refusals, member, hosts)))
                .or(() -> firstRefusal(
                        dead, member -> new DataLossGuards(refusals, now).refuseIfUniqueData(member.address())))
                .or(() -> new RootCauseGuards(refusals, now.seen()).checkCluster())
                .or(() -> refuseIfOthersDown(now, refusals, dead))
                .or(() -> new LearnerPromotion(now, refusals).refusePendingLearner())
                .or(() -> checkQuorumGuard(now, refusals, dead))
                .or(() -> refusals.refuseWithoutLogin(now.seen()))
                .or(() -> firstRefusal(hosts, host -> refuseUnconfiguredHost(now, refusals, host)));
        return refusal.isPresent() ? refusal.get() : new MultiReplacePlanner(now, refusals, dead, hosts).plan();
    }

    private static <T> Optional<Refusal> firstRefusal(List<T> all, Function<T, Optional<Refusal>> guard) {
        return all.stream().flatMap(one -> guard.apply(one).stream()).findFirst();
    }

    private static Optional<Refusal> checkArguments(RefusalFactory refusals, List<Member> dead, List<Address> hosts) {
        if (Set.copyOf(dead).size() < dead.size() || Set.copyOf(hosts).size() < hosts.size()) {
            return Optional.of(refusals.refuse(
                    RefusalCode.INVALID_ARGUMENT, "A member or a host is named twice.", "Name each once."));
        }
        return refusals.refuseIf(
                dead.size() != hosts.size(),
                RefusalCode.INVALID_ARGUMENT,
                "Each member needs exactly one host after `with`.",
                "Name as many hosts as members, separated by commas. A member's own host may be one of them.");
    }

    private static Optional<Refusal> refuseUnlessDead(
            PlanContext now, RefusalFactory refusals, Member member, List<Address> hosts) {
        var at = member.address();
        if (member.learner()) {
            return Optional.of(refusals.refuse(
                    RefusalCode.WRONG_MEMBER_ROLE,
                    at + " is a learner, and I only replace voters.",
                    Remedy.ofCommand(BotCommand.remove(at))));
        }
        if (now.seen().answeringAs(member.id()).isPresent()) {
            return Optional.of(refusals.refuse(
                    RefusalCode.MEMBER_RUNNING,
                    at + " is running, and this command only replaces members that are down.",
                    now.ask().targets("Y").size() == 1 && now.health().healthy(member)
                            ? Remedy.ofCommand(
                                    "To move a healthy member to another host, use `move member`."
                                            + " It adds the new host first.",
                                    BotCommand.move(at, hosts.getFirst()))
                            : Remedy.diagnose(at)));
        }
        var check = new RemovalCheck(now.seen(), now.health(), member);
        var refusal = BlockingFindings.findRunningDefrag(at, now.seen())
                .map(refusals::forCause)
                .or(() -> check.findRefusal(refusals.what()))
                .or(() -> hosts.contains(at) ? check.refuseBlockedSuccessor(refusals.what()) : Optional.empty());
        return refusal.or(() -> refusals.refuseIf(
                member.started() && !RemoveMember.mayHaveEndpoint(now, member),
                RefusalCode.NOT_CONFIGURED,
                "My configuration has no endpoint for " + at
                        + ", so I cannot check whether that member is still running.",
                RemoveMember.adviseEndpoint(now, member)));
    }

    /// etcd adds no member while a voter is down.
    private static Optional<Refusal> refuseIfOthersDown(PlanContext now, RefusalFactory refusals, List<Member> dead) {
        return now.health().voters().stream()
                .filter(voter -> !now.health().healthy(voter) && !dead.contains(voter))
                .findFirst()
                .map(other -> refusals.refuse(
                        RefusalCode.MEMBER_UNHEALTHY,
                        other.where() + " is down too, and no member can join until it is back or removed.",
                        "Ask " + BotCommand.diagnose(other.address())
                                + ". If it is lost too, add it to the comma-separated list of members to"
                                + " replace."));
    }

    private static Optional<Refusal> checkQuorumGuard(PlanContext now, RefusalFactory refusals, List<Member> dead) {
        var left = now.health();
        for (var member : MultiReplacePlanner.inOrderOfRemoval(dead)) {
            var refusal = refusals.checkMemberChange(
                    new Change.RemoveMember(member.id()),
                    left,
                    member.peerUrls().getFirst());
            if (refusal.isPresent()) {
                return refusal;
            }
            left = left.without(member.id());
        }
        return DataComparison.of(now.seen(), now.health()) instanceof DataComparison.Different different
                ? Optional.of(refusals.refuse(
                        RefusalCode.DATA_DIFFERS,
                        "The healthy members hold different data: " + different.describeDetails() + ".",
                        different.remedy()))
                : Optional.empty();
    }

    private static Optional<Refusal> refuseUnconfiguredHost(PlanContext now, RefusalFactory refusals, Address host) {
        return SharedHostGuard.refuseIfOnSharedHost(host, now.seen())
                .or(() -> refusals.refuseIf(
                        now.seen().host(host).isEmpty(),
                        RefusalCode.NOT_CONFIGURED,
                        host + " is not in my configuration, and I connect only to configured hosts.",
                        Remedy.beforeAskingAgain(
                                Remedy.describeAddHost(host, now.seen().name()))));
    }
}
