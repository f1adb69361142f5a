package dev.quorate.core.cluster;

/// A unit of systemd that runs etcd, as a program or in a container of docker or podman.
public record SystemdUnit(HostView.UnitFacts unit) implements HostSupervisor {
    @Override
    public boolean isParked() {
        return false;
    }
}
