package dev.quorate.core.cluster.hosts;

import java.util.List;
import java.util.Optional;

/// A unit of systemd that runs etcd, as a program or in a container of docker or podman.
public record SystemdUnit(HostView.UnitFacts unit) implements HostSupervisor {
    public static Optional<SystemdUnit> of(HostView.UnitFacts unit) {
        return unit.supervisor() instanceof SystemdUnit found ? Optional.of(found) : Optional.empty();
    }

    @Override
    public boolean isParked() {
        return false;
    }

    @Override
    public Optional<String> settingsFile() {
        return unit.configFile().map(HostView.ConfigFile::path);
    }

    @Override
    public List<String> reloadCommands() {
        return List.of(UnitCommands.RELOAD);
    }

    @Override
    public Optional<Container> unitContainer() {
        return unit.container();
    }
}
