package dev.quorate.deploy.lint;

import dev.quorate.core.cluster.hosts.Container;
import dev.quorate.core.cluster.hosts.ContainerRun;
import dev.quorate.core.settings.ExecStartArguments;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The variables and commands that systemd computes from a unit's files. An empty assignment resets all earlier ones,
/// even those in a unit file that was not given.
///
/// - `startsTakenBack`: there was an empty `ExecStart=`
/// - `starts`: the argument lists of ExecStart, with `$ETCD_OPTS` replaced if the files define it
record EffectiveUnit(
        SortedMap<String, String> environment,
        List<List<String>> starts,
        boolean startsTakenBack,
        Optional<Container> container) {
    static EffectiveUnit of(SystemdUnit unit) {
        var effectiveUnit = mergeUnitFiles(unit);
        var containerRun = effectiveUnit.findContainerRun();
        return containerRun
                .map(run -> effectiveUnit.asSeenInContainer(run, unit))
                .orElse(effectiveUnit);
    }

    private static EffectiveUnit mergeUnitFiles(SystemdUnit unit) {
        var builder = new Builder();
        unit.effectiveFiles().forEach(unitFile -> unitFile.text().entries().forEach(builder::addEntry));
        builder.environment.putAll(unit.variables());
        var effectiveUnit = builder.build();
        return unit.command().isEmpty()
                ? effectiveUnit
                : new EffectiveUnit(effectiveUnit.environment, List.of(unit.command()), false, Optional.empty());
    }

    private Optional<ContainerRun> findContainerRun() {
        return starts.size() == 1 ? ContainerRun.of(starts.getFirst()) : Optional.empty();
    }

    /// The files that `docker run` or `podman run` takes variables from.
    static List<String> containerEnvFiles(SystemdUnit unit) {
        return mergeUnitFiles(unit).findContainerRun().stream()
                .flatMap(run -> run.values("--env-file"))
                .toList();
    }

    /// Only what is handed into a container reaches etcd. What holds the data need not be a path, so each source
    /// counts as one.
    private EffectiveUnit asSeenInContainer(ContainerRun run, SystemdUnit unit) {
        var variables = new TreeMap<String, String>();
        run.values("--env-host").forEach(_ -> variables.putAll(environment));
        run.values("--env-file").forEach(_ -> variables.putAll(unit.variables()));
        variables.putAll(run.variables(environment));
        var mounts = run.mounts();
        mounts.replaceAll((_, source) -> source.isEmpty() ? "" : "/" + source);
        if (run.words().subList(0, run.imageAt()).stream()
                        .anyMatch(word -> word.matches("--volumes-from.*|--pod.*|.*subpath=.*"))
                || mounts.keySet().stream().anyMatch(UnitSettings::hasPlaceholder)) {
            mounts.put("/", "/");
        }
        return new EffectiveUnit(
                variables,
                List.of(Stream.concat(Stream.of("etcd"), run.command().stream()).toList()),
                startsTakenBack,
                Optional.of(new Container(
                        run.engine(), run.image(), run.command(), variables, mounts, List.of(), "", List.of())));
    }

    /// systemd ignores any word of `Environment=` that is not an assignment.
    static boolean isAssignment(String word) {
        return word.matches("(?s)[A-Za-z_]\\w*+=.*");
    }

    /// Strips the prefixes that tell systemd how to start a command.
    static String stripExecPrefixes(String word) {
        return word.replaceFirst("^[-@:+!|]+", "");
    }

    private static final class Builder {
        private final SortedMap<String, String> environment = new TreeMap<>();
        private final List<String> unsetVariables = new ArrayList<>();
        private final List<String> starts = new ArrayList<>();
        private boolean startsTakenBack;

        void addEntry(UnitFileContent.Entry entry) {
            if (entry.isServiceKey("Environment")) {
                addEnvironment(entry.value());
            } else if (entry.isServiceKey("UnsetEnvironment")) {
                unsetVariables.addAll(SystemdWords.ofAssignments(entry.value()).words());
            } else if (entry.isServiceKey("ExecStart")) {
                addExecStart(entry.value());
            }
        }

        private void addEnvironment(String value) {
            if (value.isEmpty()) {
                environment.clear();
            }
            for (var word : SystemdWords.ofAssignments(value).words()) {
                var equals = word.indexOf('=');
                if (isAssignment(word)) {
                    SystemdSpecifiers.resolve(word)
                            .ifPresent(text -> environment.put(text.substring(0, equals), text.substring(equals + 1)));
                }
            }
        }

        private void addExecStart(String value) {
            if (value.isEmpty()) {
                starts.clear();
                startsTakenBack = true;
            } else {
                starts.add(value);
            }
        }

        EffectiveUnit build() {
            environment
                    .entrySet()
                    .removeIf(entry -> unsetVariables.contains(entry.getKey())
                            || unsetVariables.contains(entry.getKey() + "=" + entry.getValue()));
            var commands = starts.stream()
                    .map(this::parseCommand)
                    .flatMap(Optional::stream)
                    .toList();
            return new EffectiveUnit(environment, commands, startsTakenBack, Optional.empty());
        }

        /// Returns empty if systemd drops the command.
        private Optional<List<String>> parseCommand(String value) {
            var split = SystemdWords.ofCommand(value);
            var arguments = new ArrayList<String>();
            for (var word : split.words()) {
                var text = SystemdSpecifiers.resolve(word);
                if (text.isEmpty()) {
                    return Optional.empty();
                }
                arguments.addAll(expandVariable(text.get()));
            }
            if (split.broken() || arguments.isEmpty()) {
                return Optional.empty();
            }
            arguments.set(0, stripExecPrefixes(arguments.getFirst()));
            return Optional.of(unwrapShell(arguments));
        }

        /// Takes etcd and its flags out of `sh -c "... etcd FLAGS"`.
        private List<String> unwrapShell(List<String> arguments) {
            if (ExecStartArguments.indexOfShellText(arguments) < 0) {
                return arguments;
            }
            var inner = SystemdWords.ofCommand(arguments.get(2)).words().stream()
                    .dropWhile(word -> !word.matches("([^=]*/)?etcd2?"))
                    .flatMap(word -> expandVariable(word).stream())
                    .toList();
            return inner.isEmpty() ? arguments : inner;
        }

        /// Expands a variable that is a whole word into the words of its value.
        private List<String> expandVariable(String word) {
            var value = word.startsWith("$") ? environment.get(word.substring(1)) : null;
            return value == null ? List.of(word) : SystemdWords.ofCommand(value).words();
        }
    }
}
