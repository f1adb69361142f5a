package dev.quorate.core.gate;

import dev.quorate.core.cluster.hosts.Container;
import dev.quorate.core.cluster.hosts.HostFocus;
import dev.quorate.core.cluster.hosts.StartLock;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Detail;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Undo;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// All that a run may do although no step and no undo says so. Each follows from an approved action or from the card,
/// and works only on the host, unit, directory or member named there. docs/operating/security.md lists them.
public enum Safeguard {
    /// Lifts the mask of a unit that the plan starts, so that its settings can be checked before the start.
    UNMASK_BEFORE_START,
    /// Locks the start of an etcd that the plan stops or starts, if the gate refuses that start or an abort leaves it
    /// stopped.
    LOCK_UNSAFE_START,
    /// After an abort, starts the dependent units that the plan names.
    START_DEPENDENTS_AFTER_ABORT,
    /// Sets aside what a reboot has put into a data directory that the plan had emptied.
    SET_ASIDE_AFTER_REBOOT,
    /// Gives the lead to the member that the plan names, before a leader is defragmented.
    MOVE_LEADER_BEFORE_DEFRAGMENTATION,
    /// Stops and locks etcd on a host that the plan could not reach, if its card says so. See [ReturnedHostStopper].
    STOP_RETURNED_HOST,

    /// Grants leases that hold no key, where a check of the plan asks whether writes work. It is no [Action].
    WRITE_TEST;

    /// Stands between the planned suffix and the boot id, in the name of data that is set aside again.
    public static final String BOOT_INFIX = "-boot-";

    /// Whether the action is a step of this plan, the undo of a step, or a safeguard that follows from one of them.
    public static boolean covers(Plan plan, Action action) {
        return plannedActions(plan)
                .anyMatch(planned -> planned.equals(action)
                        || Stream.of(values()).anyMatch(safeguard -> safeguard.follows(action, planned, plan)));
    }

    private static Stream<Action> plannedActions(Plan plan) {
        return plan.steps().stream()
                .flatMap(step -> step.undo() instanceof Undo.By undo
                        ? Stream.concat(Stream.of(step.action()), undo.actions().stream())
                        : Stream.of(step.action()));
    }

    static boolean allowsWriteTest(Plan plan) {
        return plan.steps().stream()
                .flatMap(step -> Stream.of(step.before(), step.after()))
                .anyMatch(check -> check.details().contains(Detail.WRITES));
    }

    private boolean follows(Action action, Action planned, Plan plan) {
        return switch (this) {
            case UNMASK_BEFORE_START ->
                matches(
                                planned,
                                Action.Starts.class,
                                start -> action.equals(new Action.UnmaskAndReload(start.host(), start.unit())))
                        || matches(
                                planned,
                                Action.UnmaskAndStart.class,
                                start -> action.equals(new Action.UnmaskAndReload(start.host(), start.unit())));
            case LOCK_UNSAFE_START ->
                plan.focus().stream()
                        .anyMatch(etcd -> action.equals(lock(etcd)) && stopsOrStartsEtcdOn(etcd.address(), planned));
            case START_DEPENDENTS_AFTER_ABORT ->
                matches(planned, Action.StartDependents.class, start -> action.equals(afterAbort(start)));
            case SET_ASIDE_AFTER_REBOOT ->
                matches(planned, Action.SetAside.class, aside -> repeatsAfterBoot(aside, action));
            case MOVE_LEADER_BEFORE_DEFRAGMENTATION ->
                matches(
                        planned,
                        Action.Defragment.class,
                        one -> action.equals(new Action.MoveLeader(one.member(), one.heir())));
            case STOP_RETURNED_HOST -> plan.stopsOnReturn().stream().anyMatch(host -> isPartOfStop(action, host));
            case WRITE_TEST -> false;
        };
    }

    /// kubelet is started again for the node's other pods. Its lock keeps etcd's manifest away from it.
    private static boolean isPartOfStop(Action action, Address host) {
        var kinds = Stream.of(
                Action.Fence.class,
                Action.LockStart.class,
                Action.MoveManifest.class,
                Action.UnmaskAndReload.class,
                Action.StartDependents.class);
        return action.effects().host().equals(Optional.of(host))
                && (kinds.anyMatch(kind -> action.as(kind).isPresent())
                        || matches(action, Action.UnmaskAndStart.class, start -> Container.isKubelet(start.unit())));
    }

    private static <T extends Action> boolean matches(Action action, Class<T> kind, Predicate<T> condition) {
        return action.as(kind).filter(condition).isPresent();
    }

    public static Action.LockStart lock(HostFocus etcd) {
        return new Action.LockStart(etcd.address(), etcd.unit(), StartLock.Reason.UNSAFE);
    }

    public static boolean stopsOrStartsEtcdOn(Address host, Action action) {
        var effects = action.effects();
        return (effects.stops() || effects.mayStartEtcd()) && effects.host().equals(Optional.of(host));
    }

    private static boolean repeatsAfterBoot(Action.SetAside planned, Action action) {
        return matches(
                action,
                Action.SetAside.class,
                again -> again.host().equals(planned.host())
                        && again.dataDirectory().equals(planned.dataDirectory())
                        && again.suffix().startsWith(planned.suffix() + BOOT_INFIX));
    }

    /// Returns the start of all units that the step names, including those that the finished plan would leave
    /// stopped.
    public static Action.StartDependents afterAbort(Action.StartDependents planned) {
        var units = Stream.concat(planned.units().stream(), planned.onlyAfterAbort().stream());
        return new Action.StartDependents(planned.host(), units.toList(), List.of());
    }
}
