package dev.quorate.host.reading;

import dev.quorate.core.cluster.hosts.DependentUnits;
import dev.quorate.core.cluster.hosts.DependentUnits.Kind;
import dev.quorate.core.cluster.hosts.DependentUnits.State;
import dev.quorate.host.script.ScriptArguments;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// Reads the output of dependents.sh: one block of `systemctl show` for each unit, that of etcd first.
record DependentsParser(UnitProperties etcd, Map<String, UnitProperties> units) {
    private static final List<String> STOP_PROPERTIES =
            List.of("RequiredBy", "RequisiteOf", "BoundBy", "ConsistsOf", "PropagatesStopTo");
    private static final List<String> START_PROPERTIES = List.of("RequiredBy", "BoundBy");
    private static final int MAX_UNITS = 64;

    record UnitProperties(String block) {
        String readProperty(String property) {
            return ScriptOutput.findAfterPrefix(block.lines(), property + "=");
        }

        List<String> readUnitNames(List<String> properties) {
            return properties.stream()
                    .flatMap(property -> Arrays.stream(readProperty(property).split(" ", -1)))
                    .filter(name -> !name.isEmpty())
                    .map(name -> name.replace("\"", "").replace("\\\\", "\\"))
                    .toList();
        }

        Kind kind() {
            if (!readProperty("Id").endsWith(".service")) {
                return Kind.PASSIVE;
            }
            if (readUnitNames(List.of("TriggeredBy")).stream().anyMatch(name -> name.endsWith(".timer"))) {
                return Kind.SCHEDULED;
            }
            return readProperty("Type").equals("oneshot") ? Kind.ONESHOT : Kind.DAEMON;
        }

        /// A unit whose start waits for that of etcd is inactive, and has a job.
        State state() {
            var active = readProperty("ActiveState");
            var hasJob = readProperty("Job").matches("[1-9].*");
            if (active.equals("active") || active.equals("reloading")) {
                return State.RUNNING;
            }
            if (active.equals("activating") || (hasJob && !active.equals("deactivating"))) {
                return State.STARTING;
            }
            return active.equals("failed") ? State.FAILED : State.STOPPED;
        }
    }

    static DependentUnits parse(String text) {
        var blocks = Arrays.stream(text.split("\n\n", -1))
                .limit(MAX_UNITS + 1)
                .map(UnitProperties::new)
                .toList();
        var units = blocks.stream()
                .skip(1)
                .filter(unit -> ScriptArguments.isAnyUnit(unit.readProperty("Id")))
                .collect(Collectors.toMap(unit -> unit.readProperty("Id"), unit -> unit, (first, _) -> first));
        return new DependentsParser(blocks.getFirst(), units).collectDependents();
    }

    private DependentUnits collectDependents() {
        var all = findReachable(STOP_PROPERTIES, STOP_PROPERTIES);
        var bound = findReachable(List.of("BoundBy"), STOP_PROPERTIES);
        var starting = findReachable(START_PROPERTIES, START_PROPERTIES);
        return new DependentUnits(
                all.stream()
                        .filter(units::containsKey)
                        .map(name -> new DependentUnits.Unit(
                                name,
                                findUnit(name).kind(),
                                findUnit(name).state(),
                                findUnit(name).readProperty("UnitFileState").startsWith("enabled"),
                                bound.contains(name),
                                starting.contains(name)))
                        .toList(),
                !etcd.readProperty("Id").isEmpty() && units.keySet().containsAll(all));
    }

    /// Follows the properties `first` from etcd's unit, and then the properties `further`.
    private Set<String> findReachable(List<String> first, List<String> further) {
        var own = etcd.readProperty("Id");
        var found = new TreeSet<String>();
        var open = new ArrayDeque<>(etcd.readUnitNames(first));
        while (!open.isEmpty()) {
            var name = open.remove();
            if (!name.equals(own) && found.add(name)) {
                open.addAll(findUnit(name).readUnitNames(further));
            }
        }
        return found;
    }

    private UnitProperties findUnit(String name) {
        return units.getOrDefault(name, new UnitProperties(""));
    }
}
