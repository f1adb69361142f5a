package dev.quorate.core.runner;

import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Detail;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Undo;
import dev.quorate.core.run.RebootRecovery;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// All that a run may do although no step and no undo says so. Each follows from an approved action, and works only
/// on that action's host, unit, directory or member. docs/operating/security.md lists them.
enum Safeguard {
    /// Lifts the mask of a unit that the plan starts, so that its settings can be checked before the start.
    UNMASK_BEFORE_START,
    /// Masks an etcd that has to stay stopped, on a host where a dependent unit would start it.
    MASK_AGAINST_DEPENDENTS,
    /// After an abort, starts the dependent units that the plan names.
    START_DEPENDENTS_AFTER_ABORT,
    /// Sets aside what a reboot has put into a data directory that the plan had emptied.
    SET_ASIDE_AFTER_REBOOT,
    /// Gives the lead to the member that the plan names, before a leader is defragmented.
    MOVE_LEADER_BEFORE_DEFRAGMENTATION,
    /// Grants leases that hold no key, where a check of the plan asks whether writes work. It is no [Action].
    WRITE_TEST;

    /// Returns the actions of the plan's steps and of their undos.
    static Stream<Action> plannedActions(Plan plan) {
        return plan.steps().stream()
                .flatMap(step -> step.undo() instanceof Undo.By undo
                        ? Stream.concat(Stream.of(step.action()), undo.actions().stream())
                        : Stream.of(step.action()));
    }

    static Optional<Safeguard> find(Plan plan, Action action) {
        return Stream.of(values())
                .filter(safeguard -> plannedActions(plan).anyMatch(planned -> safeguard.follows(action, planned, plan)))
                .findFirst();
    }

    static boolean allowsWriteTest(Plan plan) {
        return plan.steps().stream()
                .flatMap(step -> Stream.of(step.before(), step.after()))
                .anyMatch(check -> check.details().contains(Detail.WRITES));
    }

    private boolean follows(Action action, Action planned, Plan plan) {
        return switch (this) {
            case UNMASK_BEFORE_START ->
                (planned instanceof Action.Starts start
                                && action.equals(new Action.UnmaskAndReload(start.host(), start.unit())))
                        || (planned instanceof Action.UnmaskAndStart(var host, var unit)
                                && action.equals(new Action.UnmaskAndReload(host, unit)));
            case MASK_AGAINST_DEPENDENTS ->
                planned instanceof Action.StartDependents(var host, _, _)
                        && plan.focus().stream()
                                .anyMatch(etcd -> etcd.address().equals(host)
                                        && action.equals(new Action.Fence(host, etcd.unit())));
            case START_DEPENDENTS_AFTER_ABORT ->
                planned instanceof Action.StartDependents start && action.equals(afterAbort(start));
            case SET_ASIDE_AFTER_REBOOT ->
                planned instanceof Action.SetAside(var host, var directory, var suffix)
                        && action instanceof Action.SetAside again
                        && again.equals(new Action.SetAside(host, directory, again.suffix()))
                        && again.suffix().startsWith(suffix + RebootRecovery.BOOT_INFIX);
            case MOVE_LEADER_BEFORE_DEFRAGMENTATION ->
                planned instanceof Action.Defragment(var member, _, var heir, _)
                        && action.equals(new Action.MoveLeader(member, heir));
            case WRITE_TEST -> false;
        };
    }

    /// Returns the start of all units that the step names, including those that the finished plan would leave
    /// stopped.
    static Action.StartDependents afterAbort(Action.StartDependents planned) {
        var units = Stream.concat(planned.units().stream(), planned.onlyAfterAbort().stream());
        return new Action.StartDependents(planned.host(), units.toList(), List.of());
    }
}
