package dev.quorate.core.cluster;

import dev.quorate.core.cluster.HostView.UnitFacts;

/// A supervisor on a host with systemd. `unit` is etcd's own unit, or that of kubelet.
public sealed interface HostSupervisor extends Supervisor permits SystemdUnit, StaticPod {
    UnitFacts unit();

    /// Whether etcd cannot start because its manifest is outside kubelet's folder. A unit is never parked.
    boolean isParked();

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
    default boolean forcesNewCluster() {
        return unit().forcesNewCluster();
    }

    @Override
    default String describeState() {
        var restarts = unit().restarts();
        return "is " + unit().activeState() + " (" + unit().subState() + ")"
                + (restarts > 0 ? ", restarted " + Amounts.count(restarts, "time") : "");
    }
}
