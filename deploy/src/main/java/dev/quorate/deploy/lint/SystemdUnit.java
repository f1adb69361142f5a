package dev.quorate.deploy.lint;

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
record SystemdUnit(
        String label,
        String name,
        List<UnitFile> parts,
        Map<String, String> variables,
        List<String> command,
        boolean complete) {
    static SystemdUnit of(String label, String name, List<UnitFile> parts) {
        return new SystemdUnit(label, name, parts, Map.of(), List.of(), false);
    }

    SystemdUnit {
        parts = parts.stream()
                .sorted(Comparator.comparing(UnitFile::isDropIn)
                        .thenComparing(UnitFile::name)
                        .thenComparing(UnitFile::place))
                .toList();
    }

    /// Creates a unit for settings that come without unit files.
    static SystemdUnit of(String label, Map<String, String> variables, List<String> command) {
        return new SystemdUnit(label, label, List.of(), variables, command, true);
    }

    /// The paths after `EnvironmentFile=`, in systemd's order.
    List<String> environmentFiles() {
        var paths = new ArrayList<String>();
        for (var entry : findServiceEntries("EnvironmentFile")) {
            if (entry.value().isEmpty()) {
                paths.clear();
            } else {
                paths.add(entry.value().replaceFirst("^-", ""));
            }
        }
        paths.addAll(EffectiveUnit.containerEnvFiles(this));
        return paths;
    }

    /// Returns the unit with the variables of those files that it names.
    SystemdUnit withEnvironmentFiles(List<EnvironmentFile> files) {
        var all = new HashMap<>(variables);
        var allGiven = true;
        for (var path : environmentFiles()) {
            var given =
                    files.stream().filter(file -> file.matchesFileName(path)).findFirst();
            given.ifPresent(file -> all.putAll(file.parseVariables()));
            allGiven &= given.isPresent();
        }
        var startsItself = hasMainFile() && !findServiceEntries("ExecStart").isEmpty();
        return new SystemdUnit(label, name, parts, all, command, allGiven && (complete || startsItself));
    }

    List<UnitFileContent.Entry> findServiceEntries(String key) {
        return effectiveFiles().stream()
                .flatMap(unitFile -> unitFile.text().findServiceEntries(key).stream())
                .toList();
    }

    boolean hasMainFile() {
        return parts.stream().anyMatch(unitFile -> !unitFile.isDropIn());
    }

    /// Returns the part with the same name that overrides this one in systemd.
    Optional<UnitFile> findOverride(UnitFile unitFile) {
        return parts.stream()
                .filter(other ->
                        other.name().equals(unitFile.name()) && other.place().compareTo(unitFile.place()) > 0)
                .findFirst();
    }

    /// Returns the parts that systemd reads.
    List<UnitFile> effectiveFiles() {
        return parts.stream()
                .filter(unitFile -> findOverride(unitFile).isEmpty())
                .toList();
    }
}
