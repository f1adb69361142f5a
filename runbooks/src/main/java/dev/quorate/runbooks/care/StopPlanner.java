package dev.quorate.runbooks.care;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.Copies;
import dev.quorate.core.assessment.health.DataComparison;
import dev.quorate.core.assessment.health.RetiredHosts;
import dev.quorate.core.assessment.health.SplitBrain;
import dev.quorate.core.assessment.members.Stray;
import dev.quorate.core.assessment.members.StrayHosts;
import dev.quorate.core.assessment.safety.Arithmetic;
import dev.quorate.core.assessment.safety.Change;
import dev.quorate.core.assessment.safety.Guard;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.StartLock;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.past.Lineage;
import dev.quorate.core.cluster.past.PlannedStop;
import dev.quorate.core.detect.members.ListDifference;
import dev.quorate.core.fingerprint.Fingerprint;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Check;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.plan.Remarks;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Step;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.core.text.Amounts;
import dev.quorate.runbooks.guards.HostGuards;
import dev.quorate.runbooks.guards.LeftoverCleanupPlanner;
import dev.quorate.runbooks.recover.ClusterWithoutQuorum;
import dev.quorate.runbooks.steps.EtcdHost;
import dev.quorate.runbooks.steps.HostSteps;
import dev.quorate.runbooks.steps.PlanContext;
import dev.quorate.runbooks.steps.RefusalFactory;
import dev.quorate.runbooks.steps.StartingVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Decides what the stop of etcd on one host does to the cluster, and whether it may do that.
///
/// A stop that takes the quorum from clients has no end in sight, so it has the risk DISASTER. It is planned only
/// where the data is in doubt, or where the cluster is too small to spare any member.
record StopPlanner(Ask ask, ClusterState seen, RefusalFactory refusals, Address host) {
    Planned plan() {
        var refusal = refuseByQuorum();
        return refusal.isPresent() ? refusal.get() : EtcdHost.planOnHost(host, seen, refusals, this::planOnHost);
    }

    private Planned planOnHost(EtcdHost place) {
        var unit = place.unit();
        if (unit.isStartLocked() && unit.stopped()) {
            return refusals.refuse(
                    RefusalCode.NOTHING_TO_DO,
                    "etcd on " + host + " is stopped already, and its start is locked.",
                    Remedy.diagnose());
        }
        var guards = new HostGuards(refusals, seen, place);
        var cleanup = unit.masked()
                ? new LeftoverCleanupPlanner(ask, seen).plan(List.of(host), members())
                : Optional.<Planned>empty();
        return cleanup.or(guards::checkUnitCanBeStopped)
                .or(guards::checkDataDirectory)
                .or(() -> guards.checkClientPort(seen.endpoints()))
                .or(() -> refuseUnseenQuorum(unit.running()))
                .orElseGet(() -> plan(place));
    }

    private Optional<Refusal> refuseByQuorum() {
        if (!(ClusterHealth.of(seen) instanceof ClusterHealth.Clear health)) {
            return Optional.empty();
        }
        return findObjection(health)
                .filter(objection -> objection.reason() != Guard.Reason.OUTAGE && !isDataInDoubt(health))
                .map(objection -> MemberRestart.refuseWhileOneIsDown(
                        new PlanContext(ask, seen, health),
                        refusals,
                        RefusalFactory.codeOf(objection),
                        objection.why(),
                        objection.remedy()));
    }

    private Optional<Guard.Objection> findObjection(ClusterHealth.Clear health) {
        return healthyVoter().flatMap(voter -> Guard.objectionToStop(voter, health));
    }

    /// A member that does not answer me may still vote.
    private Optional<Refusal> refuseUnseenQuorum(boolean mayRun) {
        var mayVote = switch (ClusterHealth.of(seen)) {
            case ClusterHealth.Clear health -> !health.quorum().holds();
            case ClusterHealth.NoQuorum _ -> !Copies.growing(seen).isEmpty();
            case ClusterHealth.Blind _ ->
                SplitBrain.detect(seen).isEmpty() && healthBesideOddList().isEmpty();
        };
        return refusals.refuseIf(
                mayVote && mayRun,
                RefusalCode.QUORUM_AT_RISK,
                "I cannot see all members, so the quorum may depend on " + host + ".",
                Remedy.diagnose().withCaution("Stop nothing."));
    }

    private Plan plan(EtcdHost place) {
        var risk = risk();
        var steps = new ArrayList<Step>();
        if (risk != Risk.DISASTER && ClusterHealth.of(seen) instanceof ClusterHealth.Clear health) {
            var now = new PlanContext(ask, seen, health);
            healthyVoter()
                    .filter(voter -> now.canMoveLeader() && now.isOrMayBecomeLeader(voter))
                    .ifPresent(voter -> steps.add(now.moveLeaderFrom(voter)));
        }
        steps.add(healthyVoter()
                .map(voter -> HostSteps.stopVoter(place, voter, new Check.Anything(), risk))
                .orElseGet(() -> HostSteps.stopAndMask(place, risk, new Check.Anything())));
        steps.add(HostSteps.lockStart(place, lockReason(), risk));
        steps.add(place.launcher().unmaskLocked(risk));
        var remarks = new Remarks.Builder();
        describeEffect(remarks);
        remarks.add(Remark.Kind.DETAIL, "Its data stays in " + place.dataDirectory() + ".");
        if (lockReason() == StartLock.Reason.REQUESTED) {
            remarks.add(describeQuiet());
        }
        return new Plan(
                "stop member " + host + " in " + ask.cluster(),
                ask,
                clusterId(place),
                StartingVersion.on(place.address(), seen).describe(),
                seen.at(),
                Fingerprint.of(seen),
                members(),
                List.of(place.focus()),
                remarks.build(),
                steps);
    }

    private String describeQuiet() {
        return "I call nobody about " + host + " for " + Amounts.inWords(PlannedStop.QUIET_TIME)
                + " after the stop, or until it is started or replaced. I still call for another member, a lost quorum"
                + " and lost data. If you need longer, say `quiet member " + host + " 8h on " + ask.cluster() + "`.";
    }

    private StartLock.Reason lockReason() {
        var isMember = !new RetiredHosts(seen).isRetiredByPlan(host)
                && StrayHosts.in(seen)
                        .filter(stray -> stray.hosts().contains(host))
                        .isEmpty()
                && members().seats().stream().anyMatch(seat -> seat.address().equals(host));
        return isMember ? StartLock.Reason.REQUESTED : StartLock.Reason.RETIRED;
    }

    private Risk risk() {
        var needsOverride = switch (ClusterHealth.of(seen)) {
            case ClusterHealth.Clear health -> findObjection(health).isPresent();
            case ClusterHealth.NoQuorum _ -> false;
            case ClusterHealth.Blind _ -> seen.isServingAt(host) && health().isEmpty();
        };
        return needsOverride ? Risk.DISASTER : Risk.CHANGING;
    }

    private void describeEffect(Remarks.Builder remarks) {
        switch (ClusterHealth.of(seen)) {
            case ClusterHealth.Clear _ -> {
                var after = healthyVoter()
                        .map(voter -> members().apply(new Change.Stop(voter.id())))
                        .orElseGet(this::members)
                        .quorum();
                if (!after.holds()) {
                    remarks.add(
                            Remark.Kind.WARNING,
                            "The cluster loses its quorum. Clients can neither read nor write until a member is"
                                    + " started again.");
                } else if (healthyVoter().isEmpty()) {
                    remarks.add("etcd on " + host + " gives no vote now, so the quorum stays as it is: " + after.tally()
                            + ".");
                } else {
                    remarks.add(
                            Remark.Kind.DETAIL,
                            "The cluster keeps its quorum. Afterwards " + after.tally() + ", and "
                                    + (after.failureTolerance() == 0
                                            ? "one more failure stops it."
                                            : "it can lose " + after.failureTolerance() + " more."));
                }
            }
            case ClusterHealth.NoQuorum _ ->
                remarks.add("I see no quorum now. After this plan, " + host + " cannot help to form one.");
            case ClusterHealth.Blind _ -> {
                if (isStray()) {
                    remarks.add("etcd on " + host + " runs apart from the cluster, so the quorum stays as it is: "
                            + members().quorum().tally() + ". What clients wrote to " + host
                            + " is not in the cluster.");
                } else if (healthBesideOddList().isPresent()) {
                    remarks.add("Only " + host + " has another member list. The cluster keeps its quorum without it: "
                            + members().quorum().tally() + ".");
                } else if (seen.isServingAt(host)) {
                    remarks.add(
                            Remark.Kind.WARNING,
                            "The hosts form several clusters. The one on " + host
                                    + " serves clients, and may lose its quorum.");
                } else {
                    remarks.add("etcd on " + host + " serves no clients now.");
                }
            }
        }
    }

    private boolean isStray() {
        return healthBesideStray().isPresent();
    }

    /// Returns the health of the cluster, if this host runs another one beside it.
    private Optional<ClusterHealth.Clear> healthBesideStray() {
        return StrayHosts.in(seen)
                .filter(stray -> stray.hosts().contains(host))
                .map(StrayHosts::health)
                .or(() -> Stray.in(seen)
                        .filter(stray -> stray.host().equals(host))
                        .map(Stray::health));
    }

    /// Returns the health of the cluster without this host, if the member list differs only here.
    private Optional<ClusterHealth.Clear> healthBesideOddList() {
        var rest = seen.withoutEndpointsOn(List.of(host));
        var isOdd = ListDifference.in(seen).flatMap(ListDifference::findOddHost).equals(Optional.of(host));
        return isOdd
                        && ClusterHealth.of(rest) instanceof ClusterHealth.Clear health
                        && health.quorum().holds()
                ? Optional.of(health)
                : Optional.empty();
    }

    private Optional<ClusterHealth.Clear> health() {
        return ClusterHealth.of(seen) instanceof ClusterHealth.Clear health
                ? Optional.of(health)
                : healthBesideStray().or(this::healthBesideOddList);
    }

    private Arithmetic members() {
        return health().map(Arithmetic::of).orElseGet(() -> new ClusterWithoutQuorum(seen).votingSeats());
    }

    /// Only an undo needs it, to judge the start.
    private ClusterId clusterId(EtcdHost place) {
        return health().map(ClusterHealth.Clear::id)
                .filter(seen.lineage()::accepts)
                .or(() -> new ClusterWithoutQuorum(seen).clusterId())
                .or(() -> Lineage.logOn(place.host()))
                .orElse(new ClusterId(0));
    }

    private Optional<Member> healthyVoter() {
        return ClusterHealth.of(seen) instanceof ClusterHealth.Clear health
                ? health.healthyVoters().stream()
                        .filter(voter -> voter.isAt(host))
                        .findFirst()
                : Optional.empty();
    }

    /// Whether the cluster has lost data, or its members disagree. Then the data comes before the quorum.
    private boolean isDataInDoubt(ClusterHealth.Clear health) {
        var copies = new Copies(seen, health);
        return copies.lost().isPresent()
                || !copies.unique().isEmpty()
                || DataComparison.of(seen, health) instanceof DataComparison.Different;
    }
}
