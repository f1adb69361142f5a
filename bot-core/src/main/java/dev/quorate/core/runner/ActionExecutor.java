package dev.quorate.core.runner;

import dev.quorate.core.approval.Permit;
import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.HostView;
import dev.quorate.core.cluster.StartVerdict;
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
record ActionExecutor(Permit permit, ClusterPorts ports, StartCheck gate) {

    interface StartCheck {
        /// Returns the verdict that keeps the action from running now, if there is one. `current` is the
        /// observation that the step has just taken, unless something was changed since.
        Optional<StartVerdict> findObjection(Mark mark, Action action, Optional<ClusterState> current)
                throws InterruptedException;

        /// Whether etcd has to be masked while this start is refused, so that no other unit starts it.
        boolean needsMask(Action.Starts start);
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
                action.as(Action.Starts.class)
                        .filter(gate::needsMask)
                        .ifPresent(start -> maskIfStopped(start, seen, deadline));
                return new Blocked(action, objection.get());
            }
            var actionResult = ports.execute(permit, action, seen, deadline, saving);
            if (!(actionResult.outcome() instanceof CallOutcome.Done(var said))) {
                return new Sent(actionResult);
            }
            notes.addAll(said);
            view = actionResult.view();
            current = Optional.empty();
        }
        return new Sent(new ActionResult(new CallOutcome.Done(notes), view));
    }

    /// Observes the host first, since a fence would stop an etcd that somebody has started meanwhile.
    private void maskIfStopped(Action.Starts start, ClusterState seen, Duration deadline) {
        var focus = permit.plan().focus().stream()
                .filter(known -> known.address().equals(start.host()))
                .findFirst();
        var view = ports.reader().hosts().observe(start.host(), focus, deadline);
        if (view.unit().filter(HostView.UnitFacts::stopped).isPresent()) {
            var _ = ports.execute(permit, new Action.Fence(start.host(), start.unit()), seen, deadline, _ -> true);
        }
    }

    /// A masked unit shows neither its settings nor its version, and the gate needs both. Lifting a mask starts
    /// nothing.
    private List<Action> withUnmaskFirst(List<Action> actions, ClusterState seen) {
        Predicate<Address> isLoaded =
                host -> seen.unit(host).stream().anyMatch(unit -> !unit.masked() && !unit.needsReload());
        var all = new ArrayList<Action>();
        for (var action : actions) {
            action.as(Action.UnmaskAndStart.class)
                    .filter(start -> actions.size() > 1 || !isLoaded.test(start.host()))
                    .ifPresent(start -> all.add(new Action.UnmaskAndReload(start.host(), start.unit())));
            action.as(Action.Starts.class)
                    .filter(start -> gate.needsMask(start)
                            && seen.unit(start.host()).filter(Mask::isOurs).isPresent())
                    .ifPresent(start -> all.add(new Action.UnmaskAndReload(start.host(), start.unit())));
            all.add(action);
        }
        return all;
    }
}
