package dev.quorate.runbooks.steps;

import dev.quorate.core.assessment.hosts.RaftLogReplay;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.WalIdentity;
import dev.quorate.core.cluster.hosts.HostFocus;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.StartLock;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Check;
import dev.quorate.core.plan.ClusterCheck;
import dev.quorate.core.plan.HostCheck;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.RestartCheck;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Step;
import dev.quorate.core.plan.Undo;
import dev.quorate.core.text.Amounts;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// What a unit and a static pod share: systemd stops and starts both. The abstract methods are all that differs, also
/// for the runbooks that work only on hosts.
public sealed interface SystemdLauncher extends Launcher permits UnitLauncher, StaticPodLauncher {
    EtcdHost place();

    /// The title of the step that stops and masks the unit.
    String stopTitle();

    /// The title of the step after which a boot starts etcd, or no longer does.
    String bootTitle(boolean enables);

    /// Whether only an enabled etcd can be started, so that enabling it comes first.
    boolean startsOnlyIfEnabled();

    /// How long a start may take until etcd answers.
    int startSeconds();

    /// What undoes a start lock, beyond the undo of the stop before it.
    Undo undoLock(StartLock.Reason reason);

    /// Takes the mask off a locked etcd, so that its settings can be read and the units that require it can start.
    Step unmaskLocked(Risk risk);

    /// Lifts the mask of a host whose member is removed, so that `add member` finds it ready.
    Undo leaveWithoutMember();

    /// Whether etcd has to be restarted to take the override away from it.
    boolean restartsToDropOverride();

    /// Takes the override away from a running etcd. `serves` holds before, and after a restart.
    List<Step> dropOverride(UnitOverrides overrides, Url peerUrl, Check serves);

    /// Restarts a learner without the override. The undo is that of its first start.
    List<Step> restartWithoutOverride(UnitOverrides overrides, Url peerUrl, Check serves, Risk risk);

    /// What a stop costs the host beside etcd, for the card.
    Optional<String> warnOfStop();

    @Override
    default HostView.Reached host() {
        return place().host();
    }

    @Override
    default HostFocus focus() {
        return place().focus();
    }

    @Override
    default String memberName() {
        return place().unit().memberName();
    }

    default String unit() {
        return place().unit().name();
    }

    @Override
    default List<Step> stop(Check before) {
        return List.of(HostSteps.stopAndMask(place(), Risk.CHANGING, before));
    }

    @Override
    default List<Step> stopForRestart(Member member, Check before) {
        var at = address();
        return List.of(new Step(
                "Stop and mask " + unit() + " on " + at,
                Risk.CHANGING,
                at.value(),
                before,
                new Action.StopMember(at, unit(), member.id()),
                new HostCheck.Fenced(at, unit()),
                new Undo.By(
                        "start etcd on " + at + " again, if that is safe",
                        List.of(new Action.UnmaskAndStart(at, unit())),
                        new RestartCheck.Resumed(at, unit())),
                30));
    }

    @Override
    default List<Step> startAsUsual(Url peerUrl, WalIdentity log, Check before) {
        var answers = new ClusterCheck.Answers(address(), unit(), peerUrl);
        return List.of(
                HostSteps.unmaskWithoutUndo(place(), before, Risk.CHANGING),
                HostSteps.startEtcd(place(), peerUrl, Risk.CHANGING, holdsLog(log), answers, startSeconds()));
    }

    @Override
    default Planned planJoin(
            PlanContext now, RefusalFactory refusals, BootstrapSettings bootstrap, Function<JoinStart, Planned> plan) {
        var replay = RaftLogReplay.estimateForJoiner(address(), now.seen());
        return planRejoin(now.seen(), refusals, bootstrap, now.version(), replay, plan);
    }

    @Override
    default Planned planRejoin(
            ClusterState seen,
            RefusalFactory refusals,
            BootstrapSettings bootstrap,
            Version version,
            RaftLogReplay replay,
            Function<JoinStart, Planned> plan) {
        var lifted = QuotaOverride.ifNeeded(seen, place(), version, replay);
        return UnitOverrides.forJoining(refusals, place(), bootstrap, lifted, FileTimestamp.of(seen))
                .planOrRefuse(overrides -> plan.apply(
                        new SystemdJoin(this, overrides, bootstrap.own().getFirst())));
    }

    @Override
    default Planned planLoneStart(
            ClusterState seen,
            RefusalFactory refusals,
            Url peerUrl,
            boolean withSnapshot,
            Function<LoneStart, Planned> plan) {
        return UnitOverrides.forSingleStart(refusals, place(), withSnapshot, FileTimestamp.of(seen))
                .planOrRefuse(forced -> plan.apply(new SystemdLoneStart(this, forced, peerUrl, withSnapshot)));
    }

    @Override
    default Step stopForRebuild(Check before) {
        return HostSteps.stopAndMask(place(), Risk.DISASTER, before);
    }

    @Override
    default Step stopWithUniqueData(Check before) {
        return HostSteps.holdStopped(place(), Risk.DISASTER, before);
    }

    @Override
    default Check stoppedCheck() {
        return new HostCheck.Fenced(address(), unit());
    }

    @Override
    default long quota() {
        return place().unit().quota();
    }

    @Override
    default Optional<Version> rebuildVersion(ClusterState seen) {
        return StartingVersion.on(address(), seen).atLeast();
    }

    @Override
    default Optional<String> restoreTool() {
        return facts().restorer();
    }

    @Override
    default String describeFailure() {
        var unit = place().unit();
        if (unit.stopped()) {
            return unit() + (unit.activeState().equals("failed") ? " has failed." : " is stopped.");
        }
        var restarts =
                unit.restarts() > 0 ? " systemd has restarted it " + Amounts.count(unit.restarts(), "time") + "." : "";
        if (unit.crashLoops()) {
            return unit() + " keeps failing." + restarts;
        }
        var state = unit.running()
                ? " is running there, but its etcd does not work as a member of the cluster."
                : " is " + unit.activeState() + " (" + unit.subState() + ").";
        return unit() + state + restarts;
    }
}
