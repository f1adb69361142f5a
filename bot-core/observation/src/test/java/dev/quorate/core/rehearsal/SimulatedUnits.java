package dev.quorate.core.rehearsal;

import dev.quorate.core.cluster.hosts.DependentUnits;
import dev.quorate.core.cluster.hosts.DependentUnits.State;
import java.util.List;
import java.util.Objects;

/// Gives every host of a simulated cluster a unit that depends on etcd.
public final class SimulatedUnits {
    private final SimulationState world;
    private final String name;

    /// `bound` chooses `BindsTo=` in place of `Requires=`.
    public SimulatedUnits(SimulatedCluster cluster, String name, boolean bound) {
        this.name = name;
        world = cluster.world;
        world.hosts.forEach(host -> host.dependents.put(name, new SimulatedDependentUnit(bound)));
    }

    public List<State> states() {
        return world.hosts.stream().map(host -> on(host).state).toList();
    }

    public void stop(int number) {
        on(world.hosts.get(number - 1)).state = State.STOPPED;
    }

    public void failsToStart(int number, boolean fails) {
        on(world.hosts.get(number - 1)).failsAtStart = fails;
    }

    /// Ends its process, which systemd then restarts.
    public void crash(int number) {
        var host = world.hosts.get(number - 1);
        restart(on(host), host);
        world.runUntilStable();
    }

    /// A start by a boot or by `Restart=`. It starts etcd too, and fails for good if that is masked.
    static void restart(SimulatedDependentUnit unit, SimulatedHost host) {
        host.shouldRun = !host.masked && !host.isLocked();
        unit.state = host.masked || unit.failsAtStart ? DependentUnits.State.FAILED : DependentUnits.State.RUNNING;
    }

    private SimulatedDependentUnit on(SimulatedHost host) {
        return Objects.requireNonNull(host.dependents.get(name));
    }
}
