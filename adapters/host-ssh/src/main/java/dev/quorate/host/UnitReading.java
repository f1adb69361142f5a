package dev.quorate.host;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.quorate.core.cluster.HostView.ConfigFile;
import dev.quorate.core.cluster.HostView.DropIn;
import dev.quorate.core.cluster.HostView.UnitFacts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// A unit's properties, read from systemd's bus. Each value is exact; none is parsed from prose.
final class UnitReading {
    private final Map<String, JsonNode> unit;

    private UnitReading(Map<String, JsonNode> unit) {
        this.unit = unit;
    }

    /// Returns empty if `reply` is not the output of `busctl call ... GetAll`.
    static Optional<UnitReading> of(String reply) {
        return BusReply.properties(reply).map(UnitReading::new);
    }

    boolean isInstalled() {
        return !text("LoadState").equals("not-found");
    }

    /// The path of the configuration file that a start would read, by flag or variable.
    Optional<String> configFile(List<String> settings) {
        return facts(List.of(), settings, Optional.empty(), List.of()).setting("ETCD_CONFIG_FILE");
    }

    /// Returns how the unit's last run ended. systemd reports `timeout` for both a slow start and a slow stop. Only a
    /// start timeout counts here, recognized by the unit never having been ready.
    String result() {
        var result = text("Result");
        var wasReady = value("ActiveEnterTimestampMonotonic").asLong()
                > value("ExecMainStartTimestampMonotonic").asLong();
        return result.equals("timeout") && wasReady ? "" : result;
    }

    /// Returns how long systemd waits for a start, or 0 for no limit, which systemd reports as the maximum value.
    long startSeconds() {
        var micros = value("TimeoutStartUSec");
        return micros.canConvertToLong() ? micros.asLong() / 1_000_000 : 0;
    }

    /// `settings`: the contents of the unit's environment files, in the order in which systemd reads them.
    UnitFacts facts(
            List<DropIn> dropIns, List<String> settings, Optional<ConfigFile> config, List<DropIn> settingsOfOurs) {
        var computes = !text("LoadState").equals("masked");
        return new UnitFacts(
                text("Id"),
                text("FragmentPath"),
                text("User"),
                text("LoadState"),
                text("ActiveState"),
                text("SubState"),
                text("Restart"),
                value("NRestarts").asInt(),
                value("NeedDaemonReload").asBoolean(),
                dropIns,
                computes ? texts(value("DropInPaths")) : List.of(),
                computes ? environment(settings) : new TreeMap<>(),
                computes ? environmentFiles() : List.of(),
                computes ? arguments() : List.of(),
                value("MainPID").asLong(),
                enablement(),
                computes ? config : Optional.empty(),
                settingsOfOurs);
    }

    /// A quadlet's unit is `generated` whether a boot starts it or not.
    private String enablement() {
        if (!text("UnitFileState").equals("generated") && !text("SourcePath").endsWith(".container")) {
            return text("UnitFileState");
        }
        return value("WantedBy").isEmpty() ? "disabled" : "enabled";
    }

    /// Returns when the unit became active, in seconds since the boot.
    long activeSinceSeconds() {
        return value("ActiveEnterTimestampMonotonic").asLong() / 1_000_000;
    }

    private SortedMap<String, String> environment(List<String> settings) {
        var environment = new TreeMap<String, String>();
        texts(value("Environment")).forEach(assignment -> put(environment, assignment));
        settings.forEach(file -> environment.putAll(SettingsFile.read(file)));
        texts(value("UnsetEnvironment")).forEach(name -> unset(environment, name));
        return environment;
    }

    private static void put(Map<String, String> environment, String assignment) {
        var sign = assignment.indexOf('=');
        if (sign > 0) {
            environment.put(assignment.substring(0, sign), assignment.substring(sign + 1));
        }
    }

    /// `NAME` unsets the variable whatever its value; `NAME=value` only if it has that value.
    private static void unset(Map<String, String> environment, String name) {
        var sign = name.indexOf('=');
        if (sign < 0) {
            environment.remove(name);
        } else {
            environment.remove(name.substring(0, sign), name.substring(sign + 1));
        }
    }

    private List<String> environmentFiles() {
        return value("EnvironmentFiles")
                .valueStream()
                .map(file -> file.path(0).asText())
                .toList();
    }

    /// ExecStart is a list of (program, argv, ...). Variables in it are not expanded.
    private List<String> arguments() {
        var start = value("ExecStart").path(0);
        var arguments = new ArrayList<>(texts(start.path(1)));
        if (!arguments.isEmpty()) {
            arguments.set(0, start.path(0).asText());
        }
        return arguments;
    }

    private JsonNode value(String name) {
        return unit.getOrDefault(name, MissingNode.getInstance());
    }

    private String text(String name) {
        return value(name).asText();
    }

    private static List<String> texts(JsonNode array) {
        return array.valueStream().map(JsonNode::asText).toList();
    }
}
