package dev.quorate.core.cluster;

/// kubelet, which runs etcd from a manifest on its host. `unit` has kubelet's files, and the pod's state.
public record StaticPod(HostView.UnitFacts unit) implements HostSupervisor {
    @Override
    public boolean isParked() {
        return !unit.startsAtBoot();
    }
}
