package dev.quorate.core.runner;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.hosts.ElectionTimeout;
import dev.quorate.core.assessment.members.BlockedMember;
import dev.quorate.core.assessment.safety.Change;
import dev.quorate.core.assessment.safety.Guard;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.HostView.UnitFacts;
import dev.quorate.core.cluster.hosts.Supervisor;
import dev.quorate.core.cluster.members.Alarm;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.past.Lineage;
import dev.quorate.core.detect.BlockingFindings;
import dev.quorate.core.finding.FindingText;
import dev.quorate.core.fingerprint.Fingerprint;
import dev.quorate.core.fingerprint.FingerprintReader;
import dev.quorate.core.gate.ResolvedCall;
import dev.quorate.core.notice.HealthText;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Check;
import dev.quorate.core.plan.Effects;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.RestartCheck;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Step;
import dev.quorate.core.plan.Undo;
import dev.quorate.core.plan.Verdict;
import dev.quorate.core.run.Mark;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// One step of a plan, forward or back: its actions, its postcondition, and the guards' verdict on it. Pure.
record StepAttempt(Plan plan, Mark mark) {
    /// A command on a host starts only on our signal, so none starts after its connection is gone
    /// (docs/reference/hosts.md). One that has started is safe to repeat; this wait only lets it finish.
    private static final Duration HOST_COMMAND_WAIT = Duration.ofSeconds(2);

    Step step() {
        return plan.step(mark.step());
    }

    /// Whether the way back has nothing to do here.
    boolean hasNothingToUndo() {
        return mark.isUndo() && step().undo() instanceof Undo.NotNeeded;
    }

    /// Whether the step only reads.
    boolean isReadOnly() {
        return !mark.isUndo() && !step().changes();
    }

    /// How long the postcondition must hold without a break.
    Duration requiredHoldTime() {
        return isReadOnly() ? step().after().lasting() : Duration.ZERO;
    }

    List<Action> actions() {
        return mark.isUndo() && step().undo() instanceof Undo.By(_, var actions, _)
                ? actions
                : List.of(step().action());
    }

    /// Returns the actions to execute now. For a defragmentation, they depend on the observation.
    List<Action> actions(ClusterState seen) {
        return asDefragment().map(one -> one.actionsIn(seen)).orElseGet(this::actions);
    }

    private Optional<Action.Defragment> asDefragment() {
        return action().as(Action.Defragment.class).filter(_ -> !mark.isUndo());
    }

    /// Whether a member answers nothing while the action lasts, however long we have waited for it.
    boolean blocksMember() {
        return effects().pace() == Effects.Pace.BLOCKS_MEMBER;
    }

    Action action() {
        return actions().getFirst();
    }

    private Effects effects() {
        return action().effects();
    }

    /// Whether it is done. The postcondition counts only in the cluster that was approved.
    Verdict verify(ClusterState seen) {
        return checkIfSameCluster(
                seen,
                state -> findUnstartedUnit(state, UnitFacts::stopped)
                        .orElseGet(() -> checkProcess(postcondition().on(state), state)));
    }

    /// Whether it is done, after the action has reported success.
    Verdict verifyAfterSuccess(ClusterState seen) {
        return checkIfSameCluster(
                seen,
                state -> findUnstartedUnit(state, unit -> unit.activeState().equals("inactive"))
                        .orElseGet(() -> checkProcess(postcondition().onceConfirmed(state), state)));
    }

    private Verdict checkProcess(Verdict postcondition, ClusterState seen) {
        if (mark.isUndo() || postcondition instanceof Verdict.Not) {
            return postcondition;
        }
        return StrayProcess.findAfter(effects(), seen)
                .map(stray -> Verdict.not(stray.describe()))
                .orElse(postcondition);
    }

    private Verdict checkIfSameCluster(ClusterState seen, Function<ClusterState, Verdict> check) {
        return ClusterHealth.of(seen) instanceof ClusterHealth.Clear clear && !isApproved(clear.id())
                ? Verdict.never("the endpoints answer as cluster " + clear.id() + " now, not as " + plan.clusterId())
                : check.apply(seen);
    }

    /// An undo lifts the mask before it asks the gate, so a unit without a mask does not prove that it was started.
    /// A unit that has failed counts as started only once the start is confirmed: a stop can leave it so too.
    private Optional<Verdict> findUnstartedUnit(ClusterState seen, Predicate<UnitFacts> isStopped) {
        return actions().stream()
                .map(Action::effects)
                .filter(effects -> mark.isUndo() && effects.resumes())
                .flatMap(effects -> effects.host().flatMap(seen::unit).stream())
                .filter(unit -> isStopped.test(unit) && !unit.awaitsManifest())
                .findFirst()
                .map(unit -> Verdict.not(unit.name() + " is stopped"));
    }

    /// A recovery or a restore may begin by stopping members that answer under another id than the one that it ends
    /// with. The undo of a restore brings that id back.
    private boolean isApproved(ClusterId id) {
        var mayAnswerAtStart = new FingerprintReader(plan.fingerprint()).isServedBy(id)
                || !plan.hostsBySplitSide().isEmpty();
        Predicate<Effects> startsPlannedId = effects -> effects.quorum() instanceof Change.StandAlone
                || (plan.makesItAnew() && !mark.isUndo() && effects.runsUnit());
        var soFar = plan.steps().stream().limit(mark.step()).map(Step::effects);
        return id.equals(plan.clusterId())
                || plan.onlyStops()
                || (mayAnswerAtStart && soFar.noneMatch(startsPlannedId));
    }

    private Check postcondition() {
        return mark.isUndo() && step().undo() instanceof Undo.By(_, _, var undone) ? undone : step().after();
    }

    /// Returns the guards' objection, without a final period. NOSPACE is a reason not to plan an add, but etcd
    /// carries one out, and a recovery has to.
    Optional<String> findObjection(ClusterState seen) {

        if (!mark.isUndo() && step().before() instanceof RestartCheck.ComesBack check) {
            var obstacle = BlockingFindings.findRestartBlocker(check.host(), seen);
            if (obstacle.isPresent()) {
                return Optional.of(
                        "I did not stop " + check.host() + ". " + obstacle.get().summary() + " "
                                + FindingText.firstCure(obstacle.get()).replaceFirst("\\.$", ""));
            }
        }
        var health = ClusterHealth.of(seen);
        if (isUnguarded(health)) {
            return Optional.empty();
        }
        if (mayStopHiddenVoter(seen)) {
            return Optional.of("the cluster has a quorum with members that do not answer me, and "
                    + effects().host().orElseThrow() + " may be one of them");
        }
        return health instanceof ClusterHealth.Clear clear
                ? askGuard(actions(seen).getFirst(), clear).map(objection -> withoutPeriod(objection.why()))
                : Optional.of(HealthText.explainUnclearHealth(seen));
    }

    /// Whether the step may act in this state without a quorum and without the guard's consent.
    boolean isUnguarded(ClusterHealth health) {
        return isExemptFromGuards() || completesStop() || bringsHostBack() || isStillApprovedOutage(health);
    }

    Optional<Guard.Objection> askGuard(Action action, ClusterHealth.Clear health) {
        var change = ResolvedCall.guardedChange(action, health);
        return Guard.objection(change, health.disarmed(Alarm.Kind.NOSPACE), ownPeerUrl(health))
                .filter(objection -> !isAnnouncedOutage(objection));
    }

    private boolean isAnnouncedOutage(Guard.Objection objection) {
        return objection.reason() == Guard.Reason.OUTAGE && !mark.isUndo() && plan.causesOutage(step());
    }

    /// Once `stop member` has stopped etcd, the rest is right whatever the cluster does.
    private boolean completesStop() {
        return plan.onlyStops() && effects().host().isPresent() && !effects().stops();
    }

    private boolean mayStopHiddenVoter(ClusterState seen) {
        var running = effects().host().flatMap(seen::supervisor).filter(Supervisor::running);
        return effects().stops()
                && ClusterHealth.of(seen) instanceof ClusterHealth.Clear health
                && !health.quorum().holds()
                && running.isPresent();
    }

    private static String withoutPeriod(String sentence) {
        return sentence.substring(0, sentence.length() - 1);
    }

    /// The guards skip host actions in a cluster without quorum, and the one add that costs a lone voter its quorum.
    /// These steps have their own preconditions.
    private boolean isExemptFromGuards() {
        return step().risk() == Risk.DISASTER
                && (effects().host().isPresent() || effects().quorum() instanceof Change.AddVoter);
    }

    /// A plan that was approved for a cluster without a quorum, or for a split one, works on hosts while that state
    /// lasts. Its own checks protect the data. After a lone start, a missing quorum is a new fault.
    private boolean isStillApprovedOutage(ClusterHealth health) {
        var hasServed = plan.steps().subList(0, mark.step() - 1).stream()
                .anyMatch(step -> step.effects().quorum() instanceof Change.StandAlone);
        return effects().host().isPresent()
                && !(hasServed && removesMemberOrData())
                && !(health instanceof ClusterHealth.Clear)
                && (isSplitWithoutQuorumOver(health)
                        || new FingerprintReader(plan.fingerprint()).hasSameClusterAs(Fingerprint.ofHealth(health)));
    }

    /// The stop of a stray newcomer leaves the real cluster, which has no quorum until that host joins.
    private boolean isSplitWithoutQuorumOver(ClusterHealth health) {
        return plan.fingerprint().isSplit()
                && plan.risk() != Risk.DISASTER
                && !plan.start().quorum().holds()
                && health instanceof ClusterHealth.NoQuorum;
    }

    /// Whether the step stops a member or moves its data away.
    private boolean removesMemberOrData() {
        return actions().stream().anyMatch(action -> action.effects().stops()) || setsDataAside();
    }

    boolean setsDataAside() {
        return actions().stream()
                .anyMatch(action -> action.as(Action.SetAside.class).isPresent());
    }

    /// Whether this undo would give up what a restore has put on a host.
    boolean undoesRestore() {
        return mark.isUndo() && plan.makesItAnew() && removesMemberOrData();
    }

    /// Whether clients may have written to the restored cluster. It needs a leader for that, and each election leaves
    /// an entry of a later term in the logs. `seen` must hold the stored data.
    boolean hasRestoreServed(ClusterState seen) {
        return (ClusterHealth.of(seen) instanceof ClusterHealth.Clear health
                        && health.id().equals(plan.clusterId()))
                || seen.hosts().stream()
                        .filter(host -> Lineage.logOn(host).equals(Optional.of(plan.clusterId())))
                        .flatMap(host -> host.data().stream())
                        .anyMatch(data -> data.end().map(end -> end.term() > 1).orElse(!data.damaged()));
    }

    /// An undo or a restart restores a host even without a quorum, because its voter may be the missing one.
    private boolean bringsHostBack() {
        return (mark.isUndo() || plan.bringsBack(mark.step()))
                && effects().host().isPresent()
                && !effects().stops()
                && effects().quorum() instanceof Change.Free;
    }

    /// Returns the peer URL of the plan's own new member: the one added last up to this step, or else the first to be
    /// added. A plan that adds none may promote an existing one. Otherwise returns a voter's URL, which matches no
    /// learner.
    private Url ownPeerUrl(ClusterHealth.Clear now) {
        return addedPeerUrls(plan.steps().subList(0, mark.step()))
                .reduce((_, later) -> later)
                .or(() -> addedPeerUrls(plan.steps()).findFirst())
                .or(this::promotedPeerUrl)
                .orElseGet(() -> now.voters().getFirst().peerUrls().getFirst());
    }

    private Optional<Url> promotedPeerUrl() {
        return plan.steps().stream()
                .flatMap(step ->
                        step.effects().quorum() instanceof Change.Promote(var url) ? Stream.of(url) : Stream.empty())
                .findFirst();
    }

    private static Stream<Url> addedPeerUrls(List<Step> steps) {
        return steps.stream().flatMap(step -> step.action().adds().stream());
    }

    /// Returns how long observations must show that the action has not happened before it counts as not done.
    Duration noEffectTimeout(ClusterState seen) {
        return effects().host().isPresent()
                ? HOST_COMMAND_WAIT
                : ElectionTimeout.longestOn(seen.hosts()).lateCallWait();
    }

    /// Checks whether this observation could show that the action has not happened. A call to etcd needs a clear
    /// ClusterHealth; a command on a host needs a view of that host.
    boolean canObserveEffect(ClusterState seen) {
        return effects()
                .host()
                .map(host -> seen.facts(host).isPresent())
                .orElseGet(() -> ClusterHealth.of(seen) instanceof ClusterHealth.Clear health
                        && asDefragment().stream().allMatch(one -> isDefragTargetIdle(one, seen, health)));
    }

    private static boolean isDefragTargetIdle(Action.Defragment one, ClusterState seen, ClusterHealth.Clear health) {
        return health.member(one.member()).filter(health::healthy).isPresent()
                && !BlockedMember.endpoints(seen).contains(one.endpoint());
    }

    /// Reports that the unit was started, although the step is not verified: a started unit does not mean that its
    /// member answers. A unit in a crash loop counts as started.
    Optional<String> describeStartedUnit(ClusterState seen) {
        var supervisor = effects().host().flatMap(seen::supervisor);
        return effects()
                .starts()
                .filter(start -> supervisor
                        .filter(found -> found.hasStarted(start.unit()))
                        .isPresent())
                .map(start -> start.unit() + " was started");
    }
}
