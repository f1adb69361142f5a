package dev.quorate.core.rehearsal;

import dev.quorate.core.cluster.DependentUnits;
import dev.quorate.core.cluster.DependentUnits.State;

/// A service with `Restart=always`, and with `Requires=` or `BindsTo=` on etcd's unit. Guarded by its cluster.
final class SimulatedDependentUnit {
    final boolean bound;

    /// It exits at each start.
    boolean broken;

    State state = State.RUNNING;

    SimulatedDependentUnit(boolean bound) {
        this.bound = bound;
    }

    void stopWithEtcd() {
        if (bound && state == State.RUNNING) {
            state = State.STOPPED;
        }
    }

    /// A start that ignores requirements.
    void startAlone(SimulatedHost host) {
        if (state != State.RUNNING && (!bound || host.wanted)) {
            state = broken ? State.FAILED : State.RUNNING;
        }
    }

    /// A start by a boot or by `Restart=`. It starts etcd too, and fails for good if that is masked.
    void restart(SimulatedHost host) {
        host.wanted = !host.masked;
        state = host.masked || broken ? State.FAILED : State.RUNNING;
    }

    DependentUnits.Unit toUnitFacts(String name) {
        return new DependentUnits.Unit(name, DependentUnits.Kind.DAEMON, state, true, bound, true);
    }
}
