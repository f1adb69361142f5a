package dev.quorate.core.runner;

import dev.quorate.core.approval.Permit;
import dev.quorate.core.assessment.safety.StartVerdict;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.gate.Safeguard;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Mask;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.HostPort.ActionResult;
import dev.quorate.core.port.SnapshotReader;
import dev.quorate.core.run.Mark;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// Passes the actions of a run to [ClusterPorts], each once, and stops at the first one that does not succeed. It
/// lets no action that can start etcd through without the gate.
record ActionExecutor(Permit permit, ManagedCluster managed, StartCheck gate) {

    interface StartCheck {
        /// Returns the verdict that keeps the action from running now, if there is one. `current` is the
        /// observation that the step has just taken, unless something was changed since.
        Optional<StartVerdict> findObjection(Mark mark, Action action, Optional<ClusterState> current)
                throws InterruptedException;
    }

    sealed interface Result {}

    /// The outcome of the last action that was sent.
    record Sent(ActionResult acted) implements Result {}

    /// The gate has refused this action. Those before it have succeeded.
    record Blocked(Action action, StartVerdict verdict) implements Result {
        Address host() {
            return action.effects().host().orElseThrow();
        }
    }

    /// The result includes the host's state right after the last action, if that host is in the focus. `saving`
    /// receives the progress of a snapshot download.
    Result execute(
            Mark mark,
            List<Action> actions,
            ClusterState seen,
            Duration deadline,
            SnapshotReader.TransferListener saving)
            throws InterruptedException {
        var notes = new ArrayList<String>();
        Optional<HostView> view = Optional.empty();
        var current = Optional.of(seen);
        for (var action : withUnmaskFirst(actions, seen)) {
            var objection = action.effects().mayStartEtcd()
                    ? gate.findObjection(mark, action, current)
                    : Optional.<StartVerdict>empty();
            if (objection.isPresent()) {
                lockIfStopped(action.effects().host().orElseThrow(), seen, deadline);
                return new Blocked(action, objection.get());
            }
            var actionResult = managed.ports().execute(permit, action, seen, deadline, saving);
            if (!(actionResult.outcome() instanceof CallOutcome.Done(var said))) {
                return new Sent(actionResult);
            }
            notes.addAll(said);
            view = actionResult.view();
            current = Optional.empty();
        }
        return new Sent(new ActionResult(new CallOutcome.Done(notes), view));
    }

    /// Locks a start that the gate has refused, so that no playbook makes it. The host is observed first, because a
    /// lock would end a pod that somebody has started meanwhile.
    private void lockIfStopped(Address host, ClusterState seen, Duration deadline) {
        var focus = permit.plan().focus().stream()
                .filter(known -> known.address().equals(host))
                .findFirst();
        var unit = managed.reader().hosts().observe(host, focus, deadline).unit();
        if (focus.isPresent()
                && unit.filter(found -> found.stopped() && !found.isStartLocked())
                        .isPresent()) {
            var _ = managed.ports().execute(permit, Safeguard.lock(focus.get()), seen, deadline, _ -> true);
        }
    }

    /// Unmasks a unit before the gate is asked about its start, because a masked unit shows neither its settings
    /// nor its version. Lifting a mask starts nothing.
    private List<Action> withUnmaskFirst(List<Action> actions, ClusterState seen) {
        Predicate<Address> isLoaded =
                host -> seen.unit(host).stream().anyMatch(unit -> !unit.masked() && !unit.needsReload());
        var all = new ArrayList<Action>();
        for (var action : actions) {
            action.as(Action.UnmaskAndStart.class)
                    .filter(start -> actions.size() > 1 || !isLoaded.test(start.host()))
                    .ifPresent(start -> all.add(new Action.UnmaskAndReload(start.host(), start.unit())));
            action.as(Action.Starts.class)
                    .filter(start ->
                            seen.unit(start.host()).filter(Mask::isOurs).isPresent())
                    .ifPresent(start -> all.add(new Action.UnmaskAndReload(start.host(), start.unit())));
            all.add(action);
        }
        return all;
    }
}
