package dev.quorate.core.cluster.hosts;

import dev.quorate.core.cluster.pods.PodFacts;
import dev.quorate.core.cluster.pods.PodRepairFacts;

/// The pod of a StatefulSet. etcd runs in its own container or, during a repair, in an ephemeral one.
public record StatefulSetPod(PodFacts pod) implements Supervisor {
    @Override
    public String name() {
        return pod.name();
    }

    @Override
    public boolean running() {
        return pod.isRunning() || pod.repair().joinContainers().anyMatch(PodRepairFacts.Ephemeral::isRunning);
    }

    /// The StatefulSet follows a deleted pod with a new one, so that is not stopped.
    @Override
    public boolean stopped() {
        return fenced()
                && pod.repair().isHoldSeen()
                && !pod.isRunning()
                && pod.repair().joinContainers().allMatch(PodRepairFacts.Ephemeral::hasEnded);
    }

    @Override
    public boolean fenced() {
        return pod.template().isHeld() && pod.liveUid().isPresent();
    }

    @Override
    public boolean hasStarted(String container) {
        return container.equals(pod.template().container())
                ? !fenced()
                : pod.repair().joinContainers().anyMatch(one -> one.name().startsWith(container) && !one.hasEnded());
    }

    /// Whether the next start would drop all other members from the list.
    public boolean forcesNewCluster() {
        return pod.template()
                .setting("ETCD_FORCE_NEW_CLUSTER")
                .filter(value -> !value.equals("false"))
                .isPresent();
    }

    @Override
    public String describeState() {
        var status = pod.status().orElse(null);
        if (status == null || status.deleted().isPresent()) {
            return status == null ? "does not exist" : "is terminating";
        }
        if (status.node().isEmpty()) {
            return "waits for a node"
                    + status.unschedulable().map(why -> " (" + why + ")").orElse("");
        }
        var join = pod.repair().joinContainers().reduce((_, later) -> later);
        if (join.isPresent()) {
            return "is held, and its container " + join.get().name() + " "
                    + describe(join.get().state());
        }
        return stopped() ? "is held" : "has a container that " + describe(status.state());
    }

    /// Returns the state of a container as a predicate: `waits (ErrImagePull)`.
    public static String describe(PodFacts.State state) {
        return switch (state) {
            case PodFacts.Running _ -> "runs";
            case PodFacts.Waiting(var reason, _) -> reason.isEmpty() ? "has not started" : "waits (" + reason + ")";
            case PodFacts.Exited exit -> "has ended with the code " + exit.code();
        };
    }
}
