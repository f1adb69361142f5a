package dev.quorate.core.engine;

import dev.quorate.core.cluster.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.HostFocus;
import dev.quorate.core.cluster.HostView;
import dev.quorate.core.observe.ElectionTimeout;
import dev.quorate.core.observe.Watched;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Effects;
import dev.quorate.core.port.EtcdCall;
import dev.quorate.core.port.HostPort.Acted;
import dev.quorate.core.port.Outcome;
import dev.quorate.core.port.SnapshotReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Passes actions to the ports, each once. Stops at the first one that does not succeed.
final class ActionExecutor {
    private final Watched cluster;

    ActionExecutor(Watched cluster) {
        this.cluster = cluster;
    }

    /// The result includes the host's state right after the last action, if that visit looked at the focus. `saving`
    /// receives the progress of a snapshot download.
    Acted on(
            List<Action> actions,
            ClusterState seen,
            List<HostFocus> focus,
            Duration deadline,
            SnapshotReader.Transfer saving) {
        var notes = new ArrayList<String>();
        Optional<HostView> view = Optional.empty();
        for (var action : actions) {
            var acted = on(action, seen, focus, deadline, saving);
            if (!(acted.outcome() instanceof Outcome.Done(var said))) {
                return acted;
            }
            notes.addAll(said);
            view = acted.view();
        }
        return new Acted(new Outcome.Done(notes), view);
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
