package dev.quorate.host.reading;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.quorate.core.cluster.hosts.HostView.ConfigFile;
import dev.quorate.core.cluster.hosts.HostView.DropIn;
import dev.quorate.core.cluster.hosts.HostView.UnitFacts;
import dev.quorate.core.cluster.hosts.StartLock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// A unit's properties, read from systemd's bus. Each value is exact; none is parsed from prose.
record UnitParser(Map<String, JsonNode> unit) {

    /// Returns empty if `reply` is not the output of `busctl call ... GetAll`.
    static Optional<UnitParser> of(String reply) {
        return BusctlParser.parseProperties(reply).map(UnitParser::new);
    }

    boolean isInstalled() {
        return !textProperty("LoadState").equals("not-found");
    }

    /// The path of the configuration file that a start would read, by flag or variable.
    Optional<String> findConfigFile(List<String> settings) {
        return toFacts(List.of(), settings, Optional.empty(), List.of()).setting("ETCD_CONFIG_FILE");
    }

    /// Returns how the unit's last run ended. systemd reports `timeout` for both a slow start and a slow stop. Only a
    /// start timeout counts here, recognized by the unit never having been ready.
    String lastResult() {
        var result = textProperty("Result");
        var wasReady = property("ActiveEnterTimestampMonotonic").asLong()
                > property("ExecMainStartTimestampMonotonic").asLong();
        return result.equals("timeout") && wasReady ? "" : result;
    }

    /// Returns how long systemd waits for a start, or 0 for no limit, which systemd reports as the maximum value.
    long startTimeoutSeconds() {
        var micros = property("TimeoutStartUSec");
        return micros.canConvertToLong() ? micros.asLong() / 1_000_000 : 0;
    }

    /// `settings`: the contents of the unit's environment files, in the order in which systemd reads them.
    UnitFacts toFacts(
            List<DropIn> dropIns, List<String> settings, Optional<ConfigFile> config, List<DropIn> botSettingsFiles) {
        var computes = !textProperty("LoadState").equals("masked");
        return new UnitFacts(
                textProperty("Id"),
                textProperty("FragmentPath"),
                textProperty("User"),
                textProperty("LoadState"),
                textProperty("ActiveState"),
                textProperty("SubState"),
                textProperty("Restart"),
                property("NRestarts").asInt(),
                property("NeedDaemonReload").asBoolean(),
                dropIns,
                computes ? readLoadedDropIns() : List.of(),
                computes ? buildEnvironment(settings) : new TreeMap<>(),
                computes ? environmentFiles() : List.of(),
                computes ? readExecStart() : List.of(),
                property("MainPID").asLong(),
                readEnablement(),
                computes ? config : Optional.empty(),
                botSettingsFiles,
                Optional.empty());
    }

    /// A start lock is no setting: a plan that lifts it expects the same drop-ins before and after.
    private List<String> readLoadedDropIns() {
        return toStrings(property("DropInPaths")).stream()
                .filter(path -> !StartLock.isLockFile(path))
                .toList();
    }

    /// A quadlet's unit is `generated` whether a boot starts it or not.
    private String readEnablement() {
        if (!textProperty("UnitFileState").equals("generated")
                && !textProperty("SourcePath").endsWith(".container")) {
            return textProperty("UnitFileState");
        }
        return property("WantedBy").isEmpty() ? "disabled" : "enabled";
    }

    /// Returns when the unit became active, in seconds since the boot.
    long activeSinceSeconds() {
        return property("ActiveEnterTimestampMonotonic").asLong() / 1_000_000;
    }

    private SortedMap<String, String> buildEnvironment(List<String> settings) {
        var environment = new TreeMap<String, String>();
        toStrings(property("Environment")).forEach(assignment -> assignVariable(environment, assignment));
        settings.forEach(file -> environment.putAll(EnvironmentFileParser.parse(file)));
        toStrings(property("UnsetEnvironment")).forEach(name -> unsetVariable(environment, name));
        return environment;
    }

    private static void assignVariable(Map<String, String> environment, String assignment) {
        var sign = assignment.indexOf('=');
        if (sign > 0) {
            environment.put(assignment.substring(0, sign), assignment.substring(sign + 1));
        }
    }

    /// `NAME` unsets the variable whatever its value; `NAME=value` only if it has that value.
    private static void unsetVariable(Map<String, String> environment, String name) {
        var sign = name.indexOf('=');
        if (sign < 0) {
            environment.remove(name);
        } else {
            environment.remove(name.substring(0, sign), name.substring(sign + 1));
        }
    }

    private List<String> environmentFiles() {
        return property("EnvironmentFiles")
                .valueStream()
                .map(file -> file.path(0).asText())
                .toList();
    }

    /// ExecStart is a list of (program, argv, ...). Variables in it are not expanded.
    private List<String> readExecStart() {
        var start = property("ExecStart").path(0);
        var arguments = new ArrayList<>(toStrings(start.path(1)));
        if (!arguments.isEmpty()) {
            arguments.set(0, start.path(0).asText());
        }
        return arguments;
    }

    private JsonNode property(String name) {
        return unit.getOrDefault(name, MissingNode.getInstance());
    }

    private String textProperty(String name) {
        return property(name).asText();
    }

    private static List<String> toStrings(JsonNode array) {
        return array.valueStream().map(JsonNode::asText).toList();
    }
}
