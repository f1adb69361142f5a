package dev.quorate.deploy.provision;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A unit as the given files describe it: its own file if given, then its drop-ins by file name.
///
/// - `label`: its name in the report about the whole unit
/// - `variables`: variables from outside its parts, which override their `Environment=`
/// - `command`: the command, if something other than `ExecStart=` starts etcd
/// - `complete`: no other file adds settings, so what is not set has etcd's default
record HostUnit(
        String label,
        String name,
        List<Part> parts,
        Map<String, String> variables,
        List<String> command,
        boolean complete) {
    HostUnit(String label, String name, List<Part> parts) {
        this(label, name, parts, Map.of(), List.of(), false);
    }

    HostUnit {
        parts = parts.stream()
                .sorted(Comparator.comparing(Part::isDropIn)
                        .thenComparing(Part::name)
                        .thenComparing(Part::place))
                .toList();
    }

    /// Creates a unit for settings that come without unit files.
    static HostUnit of(String label, Map<String, String> variables, List<String> command) {
        return new HostUnit(label, label, List.of(), variables, command, true);
    }

    /// The paths after `EnvironmentFile=`, in systemd's order.
    List<String> environmentFiles() {
        var paths = new ArrayList<String>();
        for (var entry : read().stream()
                .flatMap(part -> part.text().all("EnvironmentFile").stream())
                .toList()) {
            if (entry.value().isEmpty()) {
                paths.clear();
            } else {
                paths.add(entry.value().replaceFirst("^-", ""));
            }
        }
        paths.addAll(Computed.containerFiles(this));
        return paths;
    }

    /// Returns the unit with the variables of those files that it names.
    HostUnit with(List<EnvironmentFile> files) {
        var all = new HashMap<>(variables);
        environmentFiles()
                .forEach(path -> files.stream()
                        .filter(file -> file.isNamedBy(path))
                        .findFirst()
                        .ifPresent(file -> all.putAll(file.variables())));
        var given = environmentFiles().stream().allMatch(path -> files.stream().anyMatch(file -> file.isNamedBy(path)));
        return new HostUnit(
                label,
                name,
                parts,
                all,
                command,
                given
                        && (complete
                                || (isWhole()
                                        && read().stream()
                                                .anyMatch(part -> !part.text()
                                                        .all("ExecStart")
                                                        .isEmpty()))));
    }

    boolean isWhole() {
        return parts.stream().anyMatch(part -> !part.isDropIn());
    }

    /// Returns the part with the same name that overrides this one in systemd.
    Optional<Part> hiding(Part part) {
        return parts.stream()
                .filter(other ->
                        other.name().equals(part.name()) && other.place().compareTo(part.place()) > 0)
                .findFirst();
    }

    /// Returns the parts that systemd reads.
    List<Part> read() {
        return parts.stream().filter(part -> hiding(part).isEmpty()).toList();
    }
}
