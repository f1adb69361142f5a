package dev.quorate.core.cluster.hosts;

import dev.quorate.core.cluster.hosts.HostView.UnitFacts;
import dev.quorate.core.text.Amounts;
import java.util.List;
import java.util.Optional;

/// A supervisor on a host with systemd. `unit` is etcd's own unit, or that of kubelet.
public sealed interface HostSupervisor extends Supervisor permits SystemdUnit, StaticPod {
    UnitFacts unit();

    /// Whether etcd cannot start because its manifest is outside kubelet's folder. A unit is never parked.
    boolean isParked();

    /// The one file with all of etcd's settings. Empty if they are spread over the files of a unit.
    Optional<String> settingsFile();

    /// The commands after which the next start sees edited settings.
    List<String> reloadCommands();

    /// The container of docker or podman that the unit's own command runs. It may have a network of its own.
    Optional<Container> unitContainer();

    /// Whether an edit of the settings needs no command, and restarts etcd at once.
    default boolean restartsOnEdit() {
        return reloadCommands().isEmpty();
    }

    @Override
    default String name() {
        return unit().name();
    }

    @Override
    default boolean running() {
        return unit().running();
    }

    @Override
    default boolean stopped() {
        return unit().stopped();
    }

    @Override
    default boolean fenced() {
        return unit().masked();
    }

    @Override
    default boolean hasStarted(String started) {
        return name().equals(started) && (running() || unit().crashLoops());
    }

    @Override
    default String describeState() {
        var restarts = unit().restarts();
        return "is " + unit().activeState() + " (" + unit().subState() + ")"
                + (restarts > 0 ? ", restarted " + Amounts.count(restarts, "time") : "");
    }
}
