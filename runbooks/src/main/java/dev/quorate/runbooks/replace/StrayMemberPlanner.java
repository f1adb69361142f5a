package dev.quorate.runbooks.replace;

import dev.quorate.core.assessment.members.Stray;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.fingerprint.Fingerprint;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.ClusterCheck;
import dev.quorate.core.plan.CureCheck;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.plan.Remarks;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Target;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.runbooks.guards.HostGuards;
import dev.quorate.runbooks.guards.HostWarnings;
import dev.quorate.runbooks.guards.PlanPipeline;
import dev.quorate.runbooks.guards.RootCauseGuards;
import dev.quorate.runbooks.steps.EtcdHost;
import dev.quorate.runbooks.steps.HostSteps;
import dev.quorate.runbooks.steps.JoinSteps;
import dev.quorate.runbooks.steps.PlanContext;
import dev.quorate.runbooks.steps.VerifySteps;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Replaces a member whose host runs a cluster of its own. That etcd is stopped first, because nothing else can be
/// done while the endpoints answer as two clusters.
record StrayMemberPlanner(Ask ask, ClusterState seen, Stray stray) {

    /// Empty unless the request names such a member.
    static Optional<Planned> planIfStray(Ask ask, ClusterState seen) {
        return Stray.in(seen)
                .filter(stray -> ask.target("X")
                        .in(stray.health(), new PlanContext(ask, stray.rest(), stray.health()).hostNames())
                        .equals(new Target.One(stray.member())))
                .map(stray ->
                        PlanPipeline.planWithQuorum(ask, stray.rest(), new StrayMemberPlanner(ask, seen, stray)::plan));
    }

    private Planned plan(PlanContext now) {
        var member = stray.member();
        var refusals = ReplacementGuards.refusalsFor(member);
        if (!stray.canRejoin()) {
            return refusals.refuse(
                    RefusalCode.CLUSTER_MISMATCH,
                    stray.host() + " runs a cluster of its own, and its data may be the one to keep. " + stray.words(),
                    Remedy.diagnose(stray.host()).withCaution("Delete nothing."));
        }
        var url = member.peerUrls().getFirst();
        return EtcdHost.planOnHost(stray.host(), stray.rest(), refusals, place -> {
            var guards = new HostGuards(refusals, stray.rest(), place);
            var refusal = ReplacementGuards.findRefusal(now, member)
                    .or(guards::checkUnit)
                    .or(guards::checkDataDirectory)
                    .or(guards::checkSpace)
                    .or(() -> new RootCauseGuards(refusals, stray.rest()).checkHost(place));
            var others = now.health().without(member.id()).members();
            return refusal.isPresent()
                    ? refusal.get()
                    : PlanPipeline.planJoin(
                            now, refusals, place.launcher(), others, url, joining -> plan(now, place, joining));
        });
    }

    private Plan plan(PlanContext now, EtcdHost place, JoinSteps joining) {
        var at = stray.host();
        var notAhead = new CureCheck.NotAhead(at);
        var steps = new ArrayList<>(List.of(
                HostSteps.holdStopped(place, Risk.CHANGING, notAhead),
                VerifySteps.waitUntil(ask, "Compare the revision on " + at + " with the others", notAhead, 60),
                now.snapshotStep(),
                now.removeMember(
                        stray.member(),
                        new ClusterCheck.StillDown(stray.member().id()))));
        steps.addAll(joining.joinAsReplacement());
        steps.add(now.verifyHealth(now.health().voters().size()));
        steps.addAll(joining.cleanUpSteps());
        var remarks = new Remarks.Builder();
        remarks.add(at + " runs a cluster of its own. " + stray.words());
        remarks.add(
                Remark.Kind.DATA_RISK,
                "Anything that clients wrote to " + at + " since it left the cluster will not be in the cluster."
                        + " This plan moves its data aside, and does not delete it."
                        + " If somebody restored a snapshot there on purpose,"
                        + " ask them before you approve.");
        remarks.addAll(HostWarnings.of(stray.rest()));
        var plan = now.plan(
                "replace member " + at + " in " + ask.cluster(),
                List.of(joining.place().focus()),
                remarks.build(),
                steps);
        // The run begins in the state that was really seen, with the stray answering.
        return plan.withAsk(ask).withFingerprint(Fingerprint.of(seen));
    }
}
