package dev.quorate.core.cluster.hosts;

/// What keeps a member's etcd running: a systemd unit, kubelet with a static pod, or the pod of a StatefulSet. The
/// runner, the start gate and the checks ask it for the state of etcd, and need not know which of them it is.
public sealed interface Supervisor permits HostSupervisor, StatefulSetPod {
    /// The name of the unit or of the pod.
    String name();

    /// Whether a process of etcd runs.
    boolean running();

    /// Whether etcd is down and will stay down. One that waits for its next restart is not stopped.
    boolean stopped();

    /// Whether a mask or a hold keeps etcd from its usual start.
    boolean fenced();

    /// Whether the start of this unit or container has been made, however etcd has fared since.
    boolean hasStarted(String unit);

    /// Returns the state as the rest of a sentence that begins with its name: `is inactive (dead)`.
    String describeState();
}
