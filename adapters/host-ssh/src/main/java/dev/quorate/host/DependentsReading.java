package dev.quorate.host;

import dev.quorate.core.cluster.DependentUnits;
import dev.quorate.core.cluster.DependentUnits.Kind;
import dev.quorate.core.cluster.DependentUnits.State;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// Reads the output of dependents.sh: one block of `systemctl show` for each unit, that of etcd first.
record DependentsReading(Shown etcd, Map<String, Shown> units) {
    private static final List<String> STOPS =
            List.of("RequiredBy", "RequisiteOf", "BoundBy", "ConsistsOf", "PropagatesStopTo");
    private static final List<String> STARTS = List.of("RequiredBy", "BoundBy");
    private static final int MOST_UNITS = 64;

    record Shown(String block) {
        String value(String property) {
            return block.lines()
                    .filter(line -> line.startsWith(property + "="))
                    .map(line -> line.substring(property.length() + 1))
                    .findFirst()
                    .orElse("");
        }

        List<String> names(List<String> properties) {
            return properties.stream()
                    .flatMap(property -> Arrays.stream(value(property).split(" ", -1)))
                    .filter(name -> !name.isEmpty())
                    .map(name -> name.replace("\"", "").replace("\\\\", "\\"))
                    .toList();
        }

        Kind kind() {
            if (!value("Id").endsWith(".service")) {
                return Kind.PASSIVE;
            }
            if (names(List.of("TriggeredBy")).stream().anyMatch(name -> name.endsWith(".timer"))) {
                return Kind.SCHEDULED;
            }
            return value("Type").equals("oneshot") ? Kind.ONESHOT : Kind.DAEMON;
        }

        /// A unit whose start waits for that of etcd is inactive, and has a job.
        State state() {
            var active = value("ActiveState");
            var hasJob = value("Job").matches("[1-9].*");
            if (active.equals("active") || active.equals("reloading")) {
                return State.RUNNING;
            }
            if (active.equals("activating") || (hasJob && !active.equals("deactivating"))) {
                return State.STARTING;
            }
            return active.equals("failed") ? State.FAILED : State.STOPPED;
        }
    }

    static DependentUnits read(String text) {
        var blocks = Arrays.stream(text.split("\n\n", -1))
                .limit(MOST_UNITS + 1)
                .map(Shown::new)
                .toList();
        var units = blocks.stream()
                .skip(1)
                .filter(unit -> ScriptArguments.isDependent(unit.value("Id")))
                .collect(Collectors.toMap(unit -> unit.value("Id"), unit -> unit, (first, _) -> first));
        return new DependentsReading(blocks.getFirst(), units).dependents();
    }

    private DependentUnits dependents() {
        var all = reached(STOPS, STOPS);
        var bound = reached(List.of("BoundBy"), STOPS);
        var starting = reached(STARTS, STARTS);
        return new DependentUnits(
                all.stream()
                        .filter(units::containsKey)
                        .map(name -> new DependentUnits.Unit(
                                name,
                                shown(name).kind(),
                                shown(name).state(),
                                shown(name).value("UnitFileState").startsWith("enabled"),
                                bound.contains(name),
                                starting.contains(name)))
                        .toList(),
                !etcd.value("Id").isEmpty() && units.keySet().containsAll(all));
    }

    /// Follows the properties `first` from etcd's unit, and then the properties `further`.
    private Set<String> reached(List<String> first, List<String> further) {
        var own = etcd.value("Id");
        var found = new TreeSet<String>();
        var open = new ArrayDeque<>(etcd.names(first));
        while (!open.isEmpty()) {
            var name = open.remove();
            if (!name.equals(own) && found.add(name)) {
                open.addAll(shown(name).names(further));
            }
        }
        return found;
    }

    private Shown shown(String name) {
        return units.getOrDefault(name, new Shown(""));
    }
}
