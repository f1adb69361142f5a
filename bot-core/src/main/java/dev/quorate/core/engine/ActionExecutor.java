package dev.quorate.core.engine;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.HostFocus;
import dev.quorate.core.cluster.HostView;
import dev.quorate.core.cluster.StartVerdict;
import dev.quorate.core.observe.ElectionTimeout;
import dev.quorate.core.observe.Watched;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Effects;
import dev.quorate.core.port.EtcdCall;
import dev.quorate.core.port.HostPort.Acted;
import dev.quorate.core.port.Outcome;
import dev.quorate.core.port.SnapshotReader;
import dev.quorate.core.run.Mark;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Passes actions to the ports, each once. Stops at the first one that does not succeed. It is the only way to a host,
/// and lets no action that can start etcd through without the gate.
final class ActionExecutor {
    private final Watched cluster;

    private final Gate gate;

    interface Gate {
        /// Returns the verdict that keeps the action from running now, if there is one. `current` is the look that the
        /// step has just taken, unless something was changed since.
        Optional<StartVerdict> objection(Mark mark, Action action, Optional<ClusterState> current)
                throws InterruptedException;
    }

    ActionExecutor(Watched cluster, Gate gate) {
        this.cluster = cluster;
        this.gate = gate;
    }

    sealed interface Result {}

    /// The outcome of the last action that was sent.
    record Sent(Acted acted) implements Result {}

    /// The gate has refused this action. Those before it have succeeded.
    record Barred(Action action, StartVerdict verdict) implements Result {
        Address host() {
            return action.effects().host().orElseThrow();
        }
    }

    /// The result includes the host's state right after the last action, if that visit looked at the focus. `saving`
    /// receives the progress of a snapshot download.
    Result on(
            Mark mark,
            List<Action> actions,
            ClusterState seen,
            List<HostFocus> focus,
            Duration deadline,
            SnapshotReader.Transfer saving)
            throws InterruptedException {
        var notes = new ArrayList<String>();
        Optional<HostView> view = Optional.empty();
        var current = Optional.of(seen);
        for (var action : unmaskingFirst(actions, seen)) {
            var objection = action.effects().mayStartEtcd()
                    ? gate.objection(mark, action, current)
                    : Optional.<StartVerdict>empty();
            if (objection.isPresent()) {
                return new Barred(action, objection.get());
            }
            var acted = on(action, seen, focus, deadline, saving);
            if (!(acted.outcome() instanceof Outcome.Done(var said))) {
                return new Sent(acted);
            }
            notes.addAll(said);
            view = acted.view();
            current = Optional.empty();
        }
        return new Sent(new Acted(new Outcome.Done(notes), view));
    }

    /// A masked unit shows neither its settings nor its version, and the gate needs both. Lifting a mask starts
    /// nothing.
    private static List<Action> unmaskingFirst(List<Action> actions, ClusterState seen) {
        return actions.stream()
                .flatMap(action -> Stream.concat(
                        action.as(Action.UnmaskAndStart.class).stream()
                                .filter(start -> actions.size() > 1
                                        || seen.unit(start.host())
                                                .filter(unit -> !unit.masked() && !unit.needsReload())
                                                .isEmpty())
                                .map(start -> new Action.UnmaskAndReload(start.host(), start.unit())),
                        Stream.of(action)))
                .toList();
    }

    private Acted on(
            Action action,
            ClusterState seen,
            List<HostFocus> focus,
            Duration deadline,
            SnapshotReader.Transfer saving) {
        return switch (action) {
            case Action.Look _ -> Acted.blindly(new Outcome.Done(List.of()));
            case Action.OnHost onHost ->
                focus.stream()
                        .filter(known -> known.address().equals(onHost.host()))
                        .findFirst()
                        .map(known -> cluster.hosts().actAndLook(onHost, known, deadline))
                        .orElseGet(() -> Acted.blindly(cluster.hosts().act(onHost, deadline)));
            case Action.OnCluster onCluster ->
                Acted.blindly(
                        seen.health() instanceof ClusterHealth.Clear health
                                ? call(onCluster, seen, health, deadline, saving)
                                : new Outcome.Refused("I cannot see the cluster clearly right now"));
        };
    }

    private Outcome call(
            Action.OnCluster action,
            ClusterState seen,
            ClusterHealth.Clear health,
            Duration deadline,
            SnapshotReader.Transfer saving) {
        return Calls.of(action, seen, health)
                .map(found -> found.call() instanceof EtcdCall.Save save
                        ? cluster.etcd().save(save, found.via(), deadline, saving)
                        : cluster.etcd()
                                .call(
                                        found.call(),
                                        found.via(),
                                        action.effects().pace() == Effects.Pace.PROMPT
                                                ? ElectionTimeout.on(seen.hosts())
                                                        .forCall()
                                                : deadline))
                .orElseGet(() -> new Outcome.Refused("the member or the leader is missing"));
    }
}
