package dev.quorate.runbooks.cure;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.Copies;
import dev.quorate.core.assessment.members.Stray;
import dev.quorate.core.assessment.members.Whereabouts;
import dev.quorate.core.assessment.safety.Arithmetic;
import dev.quorate.core.assessment.safety.Change;
import dev.quorate.core.assessment.safety.StartRequest;
import dev.quorate.core.assessment.safety.StartSafety;
import dev.quorate.core.assessment.safety.StartVerdict;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.past.Lineage;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.detect.start.StartGate;
import dev.quorate.core.fingerprint.Fingerprint;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Check;
import dev.quorate.core.plan.ClusterCheck;
import dev.quorate.core.plan.CureCheck;
import dev.quorate.core.plan.Forecast;
import dev.quorate.core.plan.HostCheck;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.plan.Remarks;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Step;
import dev.quorate.core.plan.Target;
import dev.quorate.core.plan.Undo;
import dev.quorate.core.plan.Verdict;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.runbooks.guards.HostGuards;
import dev.quorate.runbooks.guards.HostWarnings;
import dev.quorate.runbooks.guards.LeftoverCleanupPlanner;
import dev.quorate.runbooks.guards.PlanPipeline;
import dev.quorate.runbooks.recover.ClusterWithoutQuorum;
import dev.quorate.runbooks.steps.EtcdHost;
import dev.quorate.runbooks.steps.HostSteps;
import dev.quorate.runbooks.steps.PlanContext;
import dev.quorate.runbooks.steps.RefusalFactory;
import dev.quorate.runbooks.steps.StartingVersion;
import dev.quorate.runbooks.steps.VerifySteps;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// A member's host that is to be repaired so that its etcd starts from the data that it has, with or without a quorum.
///
/// - `members`: without a quorum, those whose etcd runs count as healthy, because they vote as soon as there are
///   enough
record HostRepair(
        Ask ask,
        ClusterState seen,
        RefusalFactory refusals,
        EtcdHost place,
        Url peerUrl,
        ClusterId cluster,
        Arithmetic members) {

    /// Finds the host that X names, and makes the plan if the host can be worked on. `verb` is as in "start etcd".
    static Planned planOnTargetHost(Ask ask, ClusterState seen, String verb, Function<HostRepair, Planned> plan) {
        var refusals = new RefusalFactory("I did not plan to " + verb + " on " + ask.target("X") + ".");
        return PlanPipeline.planAndReview(seen, observed -> switch (ClusterHealth.of(observed)) {
            case ClusterHealth.Blind _ ->
                Stray.in(observed)
                        .filter(Stray::lacksItsDisk)
                        .map(stray -> planForStray(ask, observed, stray, refusals, plan))
                        .orElseGet(() -> refusals.refuseUnclearCluster(observed));
            case ClusterHealth.Clear health -> planWithQuorum(new PlanContext(ask, observed, health), refusals, plan);
            case ClusterHealth.NoQuorum _ -> planWithoutQuorum(ask, observed, refusals, plan);
        });
    }

    /// A member that lists only itself founds a cluster of its own on the empty folder below its disk.
    private static Planned planForStray(
            Ask ask, ClusterState seen, Stray stray, RefusalFactory refusals, Function<HostRepair, Planned> plan) {
        var now = new PlanContext(ask, stray.rest(), stray.health());
        if (!stray.canRejoin() || !MemberResolver.resolve(now).equals(new Target.One(stray.member()))) {
            return refusals.refuse(
                    RefusalCode.CLUSTER_MISMATCH,
                    stray.host() + " runs a cluster of its own. " + stray.words(),
                    Remedy.unlessDiagnosed("Ask " + BotCommand.diagnose(stray.host()) + " first."));
        }
        return planForMember(now, seen, refusals, stray.host(), stray.member(), plan);
    }

    private static Planned planWithQuorum(
            PlanContext now, RefusalFactory refusals, Function<HostRepair, Planned> plan) {
        return switch (MemberResolver.resolve(now)) {
            case Target.None(var refusal) -> refusal;
            case Target.One(var member) -> {
                var host = Whereabouts.of(now.seen(), now.health().id(), member)
                        .map(Whereabouts::host)
                        .orElseGet(member::address);
                yield planForMember(now, now.seen(), refusals, host, member, plan);
            }
        };
    }

    /// `seen` is the whole observation, of which `now` leaves out a stray member.
    private static Planned planForMember(
            PlanContext now,
            ClusterState seen,
            RefusalFactory refusals,
            Address host,
            Member member,
            Function<HostRepair, Planned> plan) {
        return EtcdHost.planOnHost(host, seen, refusals, place -> {
            var url = member.peerUrls().getFirst();
            var members = Arithmetic.of(now.health());
            return new HostRepair(
                            now.ask(), seen, refusals, place, url, now.health().id(), members)
                    .planIfAllowed(plan);
        });
    }

    private static Planned planWithoutQuorum(
            Ask ask, ClusterState seen, RefusalFactory refusals, Function<HostRepair, Planned> plan) {
        var lost = new ClusterWithoutQuorum(seen);
        var named = Stream.concat(
                        lost.findHosts(ask.target("X")).stream(),
                        seen.hosts().stream()
                                .filter(host -> host.unit()
                                        .filter(unit -> unit.memberName().equalsIgnoreCase(ask.word("X")))
                                        .isPresent())
                                .map(HostView::address))
                .distinct()
                .toList();
        if (named.size() != 1) {
            return refusals.refuse(
                    named.isEmpty() ? RefusalCode.UNKNOWN_MEMBER : RefusalCode.AMBIGUOUS,
                    "`" + ask.target("X") + "` matches " + (named.isEmpty() ? "no host" : named.size() + " hosts")
                            + " of this cluster.",
                    "Use one of the addresses that `health` shows.");
        }
        return EtcdHost.planOnHost(named.getFirst(), seen, refusals, place -> {
            var id = lost.clusterId();
            if (id.isEmpty()) {
                return refusals.refuse(
                        RefusalCode.CLUSTER_MISMATCH,
                        "There is no quorum, and the hosts do not agree on a cluster id."
                                + " So I cannot tell whose data is on " + place.address() + ".",
                        Remedy.diagnose().withCaution("Start nothing."));
            }
            var members = countRunningAsHealthy(lost.votingSeats(), seen, place, id.get());
            return new HostRepair(ask, seen, refusals, place, lost.seatKey(place.address()), id.get(), members)
                    .planIfAllowed(plan);
        });
    }

    private static Arithmetic countRunningAsHealthy(
            Arithmetic members, ClusterState seen, EtcdHost place, ClusterId cluster) {
        return new Arithmetic(members.seats().stream()
                .map(seat -> new Arithmetic.Seat(
                        seat.id(),
                        seat.peerUrl(),
                        seat.where(),
                        seat.voter(),
                        !seat.address().equals(place.address()) && isRunning(seat, seen, cluster)))
                .toList());
    }

    /// An etcd that has begun anew under another cluster id gives no vote.
    private static boolean isRunning(Arithmetic.Seat seat, ClusterState seen, ClusterId cluster) {
        var host = seat.address();
        return seen.answeringAs(seat.id()).isPresent()
                || (seen.unit(host).filter(HostView.UnitFacts::running).isPresent()
                        && seen.host(host).flatMap(Lineage::logOn).equals(Optional.of(cluster)));
    }

    private Planned planIfAllowed(Function<HostRepair, Planned> plan) {
        var guards = new HostGuards(refusals, seen, place);
        return new LeftoverCleanupPlanner(ask, seen)
                .plan(List.of(address()), members)
                .or(() -> refuseHiddenQuorum()
                        .or(guards::checkUnit)
                        .or(guards::checkDataDirectory)
                        .or(() -> guards.checkClientPort(seen.endpoints()))
                        .or(guards::checkManifest))
                .orElseGet(() -> plan.apply(this));
    }

    /// Refuses if members that do not answer me are seen to vote. Only a quorum commits entries.
    private Optional<Refusal> refuseHiddenQuorum() {
        if (ClusterHealth.of(seen) instanceof ClusterHealth.Clear health
                && !health.quorum().holds()
                && place.unit().running()) {
            return Optional.of(refusals.refuse(
                    RefusalCode.MEMBER_RUNNING,
                    "The cluster has a quorum with members that do not answer me, and " + address()
                            + " may be one of them.",
                    Remedy.diagnose().withCaution("Stop nothing.")));
        }
        return Copies.growing(seen).stream()
                .findFirst()
                .map(host -> refusals.refuse(
                        RefusalCode.HAS_QUORUM,
                        "The data on " + host + " grew while I read it. So the cluster has a quorum and accepts writes,"
                                + " but I cannot reach it.",
                        Remedy.diagnose().withCaution("Stop nothing.")));
    }

    Address address() {
        return place.address();
    }

    private boolean isStray() {
        return ClusterHealth.of(seen) instanceof ClusterHealth.Blind;
    }

    /// Whether its etcd serves clients as a member of this cluster.
    boolean servesClients() {
        return !isStray() && !(new CureCheck.ServesNobody(address()).on(seen) instanceof Verdict.Holds);
    }

    /// Refuses while the data that would be compared is not the data on the member's disk.
    Optional<Refusal> refuseIfUnmounted() {
        return place.facts().symptoms().absentMounts().stream()
                .findFirst()
                .map(mount -> refusals.refuse(
                        RefusalCode.HOST_NOT_READY,
                        "The data disk of " + address() + " is not mounted at " + mount.directory() + ".",
                        Remedy.ofCommand(BotCommand.mountDisk(address()))));
    }

    StartVerdict startVerdict() {
        return StartGate.judge(
                StartRequest.toRejoin(address(), cluster, members.quorum().voters()), seen);
    }

    /// Stops and masks the unit. An undo leaves etcd stopped, because its data has not been compared.
    Step holdStoppedStep() {
        return HostSteps.holdStopped(
                place,
                Risk.CHANGING,
                isStray() ? new CureCheck.NotAhead(address()) : new CureCheck.ServesNobody(address()));
    }

    /// A repair of the held host. It stays done in a rollback, so that the next observation can read the member's
    /// data.
    Step repairStep(String title, Action action, Check after) {
        return new Step(
                title,
                Risk.CHANGING,
                address().value(),
                new HostCheck.Fenced(address(), place.unit().name()),
                action,
                after,
                new Undo.NotNeeded(),
                120);
    }

    Step unmaskStep() {
        return HostSteps.unmaskWithoutUndo(place, new Check.Anything(), Risk.CHANGING);
    }

    /// The last steps for a held host.
    List<Step> compareAndStartSteps() {
        return List.of(
                VerifySteps.waitUntil(
                        ask, "Compare the data on " + address() + " with the others", safeToStartCheck(), 60),
                unmaskStep(),
                startStep());
    }

    Step startStep() {
        return HostSteps.startEtcd(place, peerUrl, Risk.CHANGING, safeToStartCheck(), startedCheck(), 120);
    }

    private Check safeToStartCheck() {
        return new CureCheck.SafeToStart(address(), cluster, members.quorum().voters());
    }

    /// A member that starts without a quorum answers nobody, so only its process can be seen.
    private Check startedCheck() {
        if (!(ClusterHealth.of(seen) instanceof ClusterHealth.NoQuorum)) {
            return new ClusterCheck.Answers(address(), place.unit().name(), peerUrl);
        }
        var after = members.apply(new Change.Start(peerUrl)).quorum();
        return after.holds()
                ? new ClusterCheck.HealthyVoters(after.majority())
                : new HostCheck.Runs(address(), place.unit().name());
    }

    Plan plan(String title, List<Remark> own, List<Step> steps) {
        var remarks = new Remarks.Builder();
        own.forEach(remarks::add);
        warnOfCopy().ifPresent(warning -> remarks.add(Remark.Kind.WARNING, warning));
        var after = Forecast.of(members, steps).last();
        if (!after.holds()) {
            remarks.add("This plan alone does not bring the quorum back. Afterwards, only " + after.tally()
                    + ", and a quorum needs " + after.majority() + ".");
        }
        remarks.addAll(HostWarnings.of(seen));
        var version = seen.answered().stream()
                .map(view -> view.status().version())
                .min(Version::compareTo)
                .map(Version::toString)
                .orElseGet(StartingVersion.on(address(), seen)::describe);
        return new Plan(
                title + " in " + ask.cluster(),
                ask,
                cluster,
                version,
                seen.at(),
                Fingerprint.of(seen),
                members,
                List.of(place.focus()),
                remarks.build(),
                steps);
    }

    /// Nobody can see whether the original took more writes after the copy was made.
    private Optional<String> warnOfCopy() {
        var safety =
                StartSafety.toRejoin(seen, address(), cluster, members.quorum().voters());
        return safety.describeCopy()
                .filter(_ -> safety.verdict() instanceof StartVerdict.Safe)
                .map(extent -> "The data on " + address() + " is a copy, and has every write that I know of. " + extent
                        + " If etcd ran after the copy was made, its later writes are missing.");
    }
}
