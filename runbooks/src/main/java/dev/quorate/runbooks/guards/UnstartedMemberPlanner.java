package dev.quorate.runbooks.guards;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.TrustedMemberList;
import dev.quorate.core.assessment.members.UnstartedMember;
import dev.quorate.core.assessment.safety.Arithmetic;
import dev.quorate.core.assessment.safety.Change;
import dev.quorate.core.assessment.safety.StartRequest;
import dev.quorate.core.assessment.safety.StartSafety;
import dev.quorate.core.assessment.safety.StartVerdict;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.detect.facts.HostSettings;
import dev.quorate.core.detect.members.JoinAdvice;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.plan.Remarks;
import dev.quorate.core.plan.Step;
import dev.quorate.core.plan.Target;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.runbooks.steps.EtcdHost;
import dev.quorate.runbooks.steps.JoinSteps;
import dev.quorate.runbooks.steps.PlanContext;
import dev.quorate.runbooks.steps.RefusalFactory;
import dev.quorate.runbooks.steps.VerifySteps;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Joins a member that somebody has added and that has never started. The member list stays as it is, so this also
/// works when the member's absence has cost the quorum.
public record UnstartedMemberPlanner(Ask ask, JoinAdvice advice) {
    /// Empty unless the target names the host of such a member.
    public static Optional<Planned> planIfUnstarted(Ask ask, ClusterState seen, Target target) {
        return seen.hosts().stream()
                .flatMap(host -> JoinAdvice.at(host.address(), seen).stream())
                .filter(advice -> isNamed(advice.unstarted(), target.word()))
                .findFirst()
                .map(advice -> PlanPipeline.planAndReview(
                        seen,
                        observed -> JoinAdvice.at(advice.unstarted().host(), observed)
                                .map(again -> new UnstartedMemberPlanner(ask, again))
                                .orElseThrow()
                                .plan()));
    }

    private static boolean isNamed(UnstartedMember unstarted, String word) {
        var host = unstarted.seen().host(unstarted.host()).orElseThrow();
        return Stream.of(
                        host.address().value(),
                        host.seen().orElseThrow().hostName(),
                        unstarted.member().id().hex())
                .anyMatch(word::equalsIgnoreCase);
    }

    private UnstartedMember unstarted() {
        return advice.unstarted();
    }

    private Member member() {
        return unstarted().member();
    }

    private Url peerUrl() {
        return member().peerUrls().getFirst();
    }

    private Planned plan() {
        var seen = unstarted().seen();
        var host = unstarted().host();
        var refusals = new RefusalFactory("I did not plan to let " + host + " join.");
        var health = findHealth();
        if (health.isEmpty()) {
            return refusals.refuseUnclearCluster(seen);
        }
        var now = new PlanContext(ask, seen, health.get());
        return LeftoverCleanupPlanner.planOnCleanHost(now, host, refusals, place -> {
            var refusal = checkCluster(now, refusals).or(() -> checkHost(place, refusals));
            var others = now.health().without(member().id()).members();
            return refusal.isPresent()
                    ? refusal.get()
                    : PlanPipeline.planJoin(
                            now, refusals, place.launcher(), others, peerUrl(), joining -> plan(now, joining));
        });
    }

    /// Without a quorum, the members that answer count as healthy, because they vote as soon as this one does. Empty
    /// if the start would give no quorum.
    private Optional<ClusterHealth.Clear> findHealth() {
        var rest = unstarted().rest();
        if (ClusterHealth.of(rest) instanceof ClusterHealth.Clear health) {
            return Optional.of(health);
        }
        if (ClusterHealth.of(rest) instanceof ClusterHealth.Blind
                || rest.answered().isEmpty()) {
            return Optional.empty();
        }
        var listed = TrustedMemberList.of(rest).members();
        var states = new TreeMap<MemberId, ClusterHealth.Health>();
        for (var one : listed) {
            states.put(
                    one.id(),
                    rest.answeringAs(one.id())
                            .<ClusterHealth.Health>map(view -> new ClusterHealth.Healthy(
                                    view.evidence(),
                                    view.status().version(),
                                    view.status().appliedIndex()))
                            .orElse(new ClusterHealth.Down("it does not answer")));
        }
        var status = rest.answered().getFirst().status();
        var health = new ClusterHealth.Clear(
                status.clusterId(),
                listed,
                MemberId.NOBODY,
                status.term(),
                status.revision(),
                List.of(),
                states,
                Set.of());
        var after = Arithmetic.of(health).apply(new Change.Start(peerUrl())).quorum();
        return member().voter() && after.holds() ? Optional.of(health) : Optional.empty();
    }

    private boolean hasQuorum() {
        return ClusterHealth.of(unstarted().rest()) instanceof ClusterHealth.Clear;
    }

    private Optional<Refusal> checkCluster(PlanContext now, RefusalFactory refusals) {
        var start = new StartSafety(
                unstarted().rest(),
                StartRequest.asNewMember(
                        unstarted().host(),
                        now.health().id(),
                        now.health().voters().size()));
        if (start.checkListedAsNew().orElse(null) instanceof StartVerdict.Unknown(var why, var remedy)) {
            return Optional.of(refusals.refuse(RefusalCode.DATA_AT_RISK, why, remedy));
        }
        return member().learner() ? checkPromotion(now, refusals) : Optional.empty();
    }

    /// Asks as if the learner had caught up.
    private Optional<Refusal> checkPromotion(PlanContext now, RefusalFactory refusals) {
        var health = now.health();
        var states = new TreeMap<>(health.health());
        health.healthyVoters().stream()
                .map(voter -> health.health().get(voter.id()))
                .findFirst()
                .ifPresent(healthy -> states.put(member().id(), healthy));
        var then = health.withHealth(states).withAgreeing(Set.of());
        return refusals.checkMemberChange(new Change.Promote(peerUrl()), then, peerUrl());
    }

    private Optional<Refusal> checkHost(EtcdHost place, RefusalFactory refusals) {
        var seen = unstarted().seen();
        var guards = new HostGuards(refusals, seen, place);
        return new RootCauseGuards(refusals, seen)
                .checkHost(place)
                .or(guards::checkUnit)
                .or(guards::checkDataDirectory)
                .or(() -> guards.checkClientPort(seen.endpoints()))
                .or(() -> checkListensAsListed(place, refusals))
                .or(guards::checkSpace);
    }

    private Optional<Refusal> checkListensAsListed(EtcdHost place, RefusalFactory refusals) {
        return ListenUrlValidator.explainUnreachable(place.unit(), peerUrl())
                .map(problem -> refusals.refuse(
                        RefusalCode.HOST_NOT_READY,
                        place.unit().name() + " on " + place.address() + " " + problem + ".",
                        Remedy.beforeAskingAgain(
                                HostSettings.of(place.address(), unstarted().seen())
                                        .locate("listen-peer-urls")
                                        .change("correct")
                                        .toSentence(place.address()))));
    }

    private Plan plan(PlanContext now, JoinSteps joining) {
        var steps = new ArrayList<Step>();
        if (ClusterHealth.of(unstarted().seen()) instanceof ClusterHealth.Clear) {
            steps.add(now.snapshotStep());
        }
        steps.addAll(joining.joinAsAdded(unstarted()));
        var healthy = now.health().healthyVoters().size() + 1;
        steps.add(VerifySteps.votersHealthy(ask, healthy, 120));
        steps.addAll(joining.cleanUpAfterSettling());
        var host = unstarted().host();
        return now.plan(
                "join member " + host + " in " + ask.cluster(),
                List.of(joining.place().focus()),
                remarks(now, steps),
                steps);
    }

    private Remarks remarks(PlanContext now, List<Step> steps) {
        var host = unstarted().host();
        var remarks = new Remarks.Builder();
        if (unstarted().data() == UnstartedMember.Data.STRAY) {
            remarks.add(Remark.aboutHost(
                    host.value(),
                    Remark.Kind.LOSES_WRITES,
                    "Writes that only " + host + " has will be missing from the cluster. Clients have written them to"
                            + " the cluster of one that runs there. This plan moves that data aside, and does not"
                            + " delete it."));
        }
        remarks.add(host + " is in the member list, but has never joined. It gets its data from the others."
                + (hasQuorum() ? "" : " The quorum returns as soon as it has started."));
        var stops = steps.stream().filter(step -> step.effects().stops()).count();
        if (!hasQuorum() && stops > 1) {
            remarks.add(
                    Remark.Kind.WARNING,
                    "I restart " + host + " after it has joined. Reads and writes fail again during a restart.");
        }
        now.health().downVoters().stream()
                .filter(other -> !other.equals(member()))
                .forEach(other -> remarks.add(
                        other.where() + " stays down and still counts as a voter. Ask `diagnose` afterwards."));
        now.forecast(steps).warning().ifPresent(remarks::add);
        remarks.addAll(HostWarnings.of(now.seen()));
        return remarks.build();
    }
}
