package dev.quorate.core.rehearsal;

import dev.quorate.core.cluster.hosts.DependentUnits;
import dev.quorate.core.cluster.hosts.DependentUnits.State;

/// A service with `Restart=always`, and with `Requires=` or `BindsTo=` on etcd's unit. Guarded by its cluster.
final class SimulatedDependentUnit {
    final boolean isBoundToEtcd;

    /// It exits at each start.
    boolean failsAtStart;

    State state = State.RUNNING;

    SimulatedDependentUnit(boolean isBoundToEtcd) {
        this.isBoundToEtcd = isBoundToEtcd;
    }

    void stopWithEtcd() {
        if (isBoundToEtcd && state == State.RUNNING) {
            state = State.STOPPED;
        }
    }

    /// A start that ignores requirements.
    void startIgnoringRequires(SimulatedHost host) {
        if (state != State.RUNNING && (!isBoundToEtcd || host.shouldRun)) {
            state = failsAtStart ? State.FAILED : State.RUNNING;
        }
    }

    DependentUnits.Unit toUnitFacts(String name) {
        return new DependentUnits.Unit(name, DependentUnits.Kind.DAEMON, state, true, isBoundToEtcd, true);
    }
}
