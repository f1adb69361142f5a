package dev.quorate.core.cluster.hosts;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// The systemd units that a plain `systemctl stop` of etcd's unit would stop too, directly or through others.
/// systemd forgets a stopped unit that nothing refers to, so such a unit may be missing.
///
/// - `complete`: false if there are more than were read
public record DependentUnits(List<Unit> units, boolean complete) {
    public static final DependentUnits NONE = new DependentUnits(List.of(), true);

    public DependentUnits {
        units = List.copyOf(units);
    }

    public enum Kind {
        DAEMON,
        /// A service whose start runs a command to its end.
        ONESHOT,
        /// A service that a timer starts, and that ends by itself.
        SCHEDULED,
        /// A target, socket, timer or mount.
        PASSIVE
    }

    public enum State {
        RUNNING,
        /// In a crash loop, or waiting for etcd.
        STARTING,
        STOPPED,
        FAILED
    }

    /// - `bound`: whether `BindsTo=` stops it with etcd, which no job mode prevents
    /// - `startsEtcd`: whether each start of it, even an automatic restart, starts etcd's unit too
    public record Unit(String name, Kind kind, State state, boolean enabled, boolean bound, boolean startsEtcd) {
        public boolean isUp() {
            return state == State.RUNNING || state == State.STARTING;
        }

        /// Whether it is up, may go down while etcd is stopped, and would not have ended by itself.
        public boolean needsRestartAfterEtcd() {
            return switch (kind) {
                case DAEMON -> isUp();
                case ONESHOT, PASSIVE -> bound && state == State.RUNNING;
                case SCHEDULED -> false;
            };
        }
    }

    public Optional<Unit> findUnit(String name) {
        return units.stream().filter(unit -> unit.name().equals(name)).findFirst();
    }

    public List<String> listNames(Predicate<Unit> which) {
        return units.stream().filter(which).map(Unit::name).toList();
    }

    /// Returns the services that start an unmasked etcd whenever they start.
    public List<String> listEtcdStarters() {
        return listNames(unit -> unit.startsEtcd() && unit.kind() != Kind.PASSIVE);
    }
}
