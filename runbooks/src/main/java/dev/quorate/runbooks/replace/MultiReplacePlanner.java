package dev.quorate.runbooks.replace;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.safety.Arithmetic;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.versions.Generation;
import dev.quorate.core.plan.Check;
import dev.quorate.core.plan.ClusterCheck;
import dev.quorate.core.plan.DataCheck;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.plan.Remarks;
import dev.quorate.core.plan.Step;
import dev.quorate.core.text.Amounts;
import dev.quorate.runbooks.guards.DataLossGuards;
import dev.quorate.runbooks.guards.HostGuards;
import dev.quorate.runbooks.guards.HostWarnings;
import dev.quorate.runbooks.guards.JoinPlanner;
import dev.quorate.runbooks.guards.LeftoverCleanupPlanner;
import dev.quorate.runbooks.guards.MemberGuards;
import dev.quorate.runbooks.guards.PlanPipeline;
import dev.quorate.runbooks.shrink.RemoveMember;
import dev.quorate.runbooks.steps.EtcdHost;
import dev.quorate.runbooks.steps.JoinSteps;
import dev.quorate.runbooks.steps.Launcher;
import dev.quorate.runbooks.steps.PlanContext;
import dev.quorate.runbooks.steps.RefusalFactory;
import dev.quorate.runbooks.steps.RemovalSteps;
import dev.quorate.runbooks.steps.SequentialJoinPlanner;
import dev.quorate.runbooks.steps.VerifySteps;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The plan in which dead voters leave and as many hosts join. All leave first: removing a dead voter never lowers
/// the failure tolerance, and etcd refuses an add while one is listed. Then the hosts join one at a time.
///
/// - `hosts`: where the successors run. A dead member's own host is reused; its other hosts are retired
record MultiReplacePlanner(PlanContext now, RefusalFactory refusals, List<Member> dead, List<Address> hosts) {

    /// A voter that never started blocks every other change.
    static List<Member> inOrderOfRemoval(List<Member> dead) {
        return dead.stream().sorted(Comparator.comparing(Member::started)).toList();
    }

    Planned plan() {
        var touched = Stream.concat(hosts.stream(), dead.stream().map(Member::address))
                .toList();
        var left = now.health();
        for (var member : dead) {
            left = left.without(member.id());
        }
        var turns = new SequentialJoinPlanner(new PlanContext(now.ask(), now.seen(), left), hosts);
        return new LeftoverCleanupPlanner(now.ask(), now.seen())
                .plan(touched, Arithmetic.of(now.health()))
                .or(() -> dead.stream()
                        .flatMap(member -> checkRetirement(member).stream())
                        .findFirst())
                .orElseGet(() -> turns.plan(this::planJoin, joinings -> plan(turns, joinings)));
    }

    private Planned planJoin(PlanContext later, Address host, Function<JoinSteps, Planned> next) {
        return deadMemberOn(host)
                .map(member -> planOnOwnHost(later, member, next))
                .orElseGet(() -> new JoinPlanner(later, refusals, host).planJoin(Optional.empty(), next));
    }

    private Planned planOnOwnHost(PlanContext later, Member member, Function<JoinSteps, Planned> next) {
        var url = member.peerUrls().getFirst();
        Supplier<Launcher> place = () -> Launcher.at(url.address(), now.seen());
        return LostHostGuard.findRefusal(now, refusals, member)
                .or(() -> refusals.checkMemberChange(later.addMemberChange(url), later.health(), url))
                .map(Planned.class::cast)
                .or(() -> MemberGuards.findObstacle(now, url.address(), refusals))
                .or(() -> MemberGuards.of(now, refusals, place.get()).checkReplacement(member))
                .orElseGet(() -> PlanPipeline.planJoin(
                        later, refusals, place.get(), later.health().members(), url, next));
    }

    private Optional<Member> deadMemberOn(Address host) {
        return dead.stream().filter(member -> member.address().equals(host)).findFirst();
    }

    /// Returns the old host of a member that moves, if it can be worked on and holds the member's data or none.
    private Optional<EtcdHost> findHostToRetire(Member member) {
        return now.seen()
                .host(member.address())
                .flatMap(EtcdHost::of)
                .filter(place -> !hosts.contains(place.address()))
                .filter(place -> new HostGuards(refusals, now.seen(), place)
                        .checkUnitRunsMember(member.peerUrls().getFirst())
                        .isEmpty())
                .filter(_ -> !RemoveMember.sharesItsHost(now, member));
    }

    private Optional<Refusal> checkRetirement(Member member) {
        if (now.seen().facts(member.address()).map(HostView.Facts::owner).orElse(null)
                instanceof HostView.Foreign(var manager, _)) {
            return Optional.of(refusals.foreignManager(member.address(), manager));
        }
        return findHostToRetire(member)
                .flatMap(place -> new HostGuards(refusals, now.seen(), place).checkMemberHost(member, now.health()));
    }

    private Plan plan(SequentialJoinPlanner turns, List<JoinSteps> joinings) {
        var steps = new ArrayList<>(List.of(now.snapshotStep()));
        steps.addAll(removalSteps(joinings));
        steps.addAll(turns.steps(
                joinings,
                joining -> deadMemberOn(joining.place().address()).isEmpty()
                        ? joining.joinAsNewHost()
                        : replaceInPlace(joining)));
        var places = Stream.concat(
                joinings.stream().map(JoinSteps::place),
                dead.stream().flatMap(member -> findHostToRetire(member).map(EtcdHost::launcher).stream()));
        return now.plan(title(), places.map(Launcher::focus).toList(), remarks(joinings), steps);
    }

    /// A volume that cannot be read is given up only after the removals, and one at a time.
    private static List<Step> replaceInPlace(JoinSteps joining) {
        var steps = new ArrayList<Step>();
        if (joining.place().abandonsData()) {
            joining.place()
                    .stop(new ClusterCheck.NobodyAt(joining.peerUrl()))
                    .forEach(step -> steps.add(step.forGood()));
        }
        steps.addAll(joining.joinAsReplacement());
        return steps;
    }

    /// Every reused host is stopped and compared before the first removal, so that a surprise on the second one comes
    /// while nothing is lost.
    private List<Step> removalSteps(List<JoinSteps> joinings) {
        var steps = new ArrayList<Step>();
        var readable = joinings.stream()
                .map(JoinSteps::place)
                .filter(place -> !place.abandonsData())
                .toList();
        readable.forEach(place -> deadMemberOn(place.address())
                .ifPresent(member -> steps.addAll(place.stop(new ClusterCheck.StillDown(member.id())))));
        var order = inOrderOfRemoval(dead);
        order.stream()
                .skip(1)
                .forEach(member -> steps.add(VerifySteps.waitUntil(
                        now.ask(),
                        "Verify that " + member.where() + " can be removed too",
                        removableCheck(member, readable),
                        30)));
        order.forEach(member -> steps.addAll(new RemovalSteps(now, member, findHostToRetire(member))
                .removeFollower(removableCheck(member, readable))));
        return steps;
    }

    /// The log of etcd 2 cannot be read until its unit is stopped, and a retired one is stopped after the removal.
    private Check removableCheck(Member member, List<Launcher> stopped) {
        var isReadable = stopped.stream().map(Launcher::address).anyMatch(member.address()::equals)
                || (findHostToRetire(member).isPresent() && now.generation() == Generation.V3);
        return isReadable
                ? new DataCheck.DownWithoutMore(member.id(), member.address())
                : new ClusterCheck.StillDown(member.id());
    }

    private String title() {
        var isInPlace = hosts.stream().allMatch(host -> deadMemberOn(host).isPresent());
        return "replace member " + dead.stream().map(Member::where).collect(Collectors.joining(","))
                + (isInPlace
                        ? ""
                        : " with " + hosts.stream().map(Address::value).collect(Collectors.joining(",")))
                + " in " + now.ask().cluster();
    }

    private Remarks remarks(List<JoinSteps> joinings) {
        var remarks = new Remarks.Builder();
        for (var member : dead) {
            if (now.health().health().get(member.id()) instanceof ClusterHealth.Down(var why)) {
                remarks.add(Remark.aboutHost(
                        member.where(), Remark.Kind.MEMBER_DOWN, member.where() + " is down: " + why + "."));
            }
            DataLossGuards.warnOfUnconfirmedWrites(now, member, "The old data is not deleted.")
                    .ifPresent(remarks::add);
            if (!hosts.contains(member.address()) && findHostToRetire(member).isEmpty()) {
                remarks.add("I cannot stop etcd on " + member.where() + " or compare its data.");
            }
        }
        var newcomers = hosts.stream()
                .filter(host -> deadMemberOn(host).isEmpty())
                .map(Address::value)
                .toList();
        if (!newcomers.isEmpty()) {
            remarks.add(
                    Remark.Kind.DETAIL,
                    "Afterwards, update the endpoints in your clients and in my configuration: add "
                            + Amounts.list(newcomers) + ", and remove "
                            + dead.stream()
                                    .filter(member -> !hosts.contains(member.address()))
                                    .map(Member::where)
                                    .collect(Collectors.joining(" and "))
                            + ".");
        }
        remarks.addAll(new Remarks(joinings.stream()
                .flatMap(joining -> joining.place().remarks().all().stream())
                .distinct()
                .toList()));
        remarks.addAll(HostWarnings.of(now.seen()));
        return remarks.build();
    }
}
