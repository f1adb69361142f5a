package dev.quorate.deploy.lint;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.core.cluster.hosts.ContainerRun;
import dev.quorate.core.settings.ExecStartArguments;
import dev.quorate.deploy.check.CheckLine;
import dev.quorate.host.reading.EnvironmentFileParser;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Reads the settings of etcd in files other than systemd units: its own configuration file, a static pod, a
/// quadlet, a script.
record NonUnitFileReader(String label) {

    Optional<ParsedHostFile> readTree(JsonNode root) {
        if (root.path("kind").asText().equals("Pod")) {
            var containers = root.path("spec").path("containers").valueStream();
            return containers
                    .filter(container -> container.path("name").asText().startsWith("etcd"))
                    .findFirst()
                    .map(container -> readStaticPod(root.path("spec"), container));
        }
        if (!EtcdConfigFile.isEtcdConfig(root)) {
            return Optional.empty();
        }
        var report = new LintReport(label, new ArrayList<>());
        report.ok("etcd's own configuration file");
        var command = new EtcdConfigFile(root, report).command();
        return Optional.of(
                new ParsedHostFile(List.of(SystemdUnit.of(label, Map.of(), command)), List.of(), report.lines()));
    }

    /// Reads it as the `podman run` that would do the same.
    private ParsedHostFile readStaticPod(JsonNode spec, JsonNode container) {
        var command = new ArrayList<>(List.of("podman", "run"));
        for (var variable : container.path("env")) {
            var value = variable.path("value").asText("${valueFrom}");
            command.add("--env=" + variable.path("name").asText() + "=" + value);
        }
        for (var mount : container.path("volumeMounts")) {
            var lasting = spec.path("volumes").valueStream().filter(volume -> !volume.has("emptyDir"));
            if (lasting.anyMatch(volume -> volume.path("name").equals(mount.path("name")))) {
                command.add("--volume=volume:" + mount.path("mountPath").asText());
            }
        }
        command.add(container.path("image").asText("etcd"));
        // kubelet expands $(NAME), so such a value is unresolved here, like ${NAME} in a unit.
        Stream.of("command", "args")
                .flatMap(key -> container.path(key).valueStream())
                .forEach(word -> command.add(word.asText().replaceAll("\\$\\((\\w+)\\)", "\\${$1}")));
        return toParsedFile("static pod", Map.of(), command);
    }

    /// Takes the variables that it exports, and the last command that starts etcd or a container.
    Optional<ParsedHostFile> readScript(String text) {
        var lines = text.replaceAll("\\\\\r?\n", " ")
                .lines()
                .map(String::strip)
                .filter(line -> !line.startsWith("#"))
                .toList();
        var variables = EnvironmentFileParser.parse(lines.stream()
                .filter(line -> line.startsWith("export ETCD_"))
                .map(line -> line.substring("export ".length()))
                .collect(Collectors.joining("\n")));
        return lines.reversed().stream()
                .map(line -> SystemdWords.ofCommand(line).words().stream()
                        .dropWhile(word -> word.matches("exec|\\w+=.*"))
                        .toList())
                .filter(words -> !words.isEmpty()
                        && (ExecStartArguments.isEtcd(words.getFirst())
                                || ContainerRun.of(words).isPresent()))
                .findFirst()
                .map(command -> toParsedFile("script", variables, command));
    }

    /// Reads it as the service that podman generates.
    ParsedHostFile readQuadlet(UnitFileContent text) {
        var entries = new ArrayList<UnitFileContent.Entry>();
        var values = new HashMap<String, String>();
        var volumes = new StringBuilder();
        for (var entry : text.entries()) {
            switch (entry.section() + "." + entry.key()) {
                case "Container.Environment",
                        "Container.EnvironmentFile",
                        "Service.ExecStartPre",
                        "Service.ExecStopPost" ->
                    entries.add(new UnitFileContent.Entry(entry.line(), "Service", entry.key(), entry.value()));
                case "Container.Volume", "Container.Mount", "Container.Pod" ->
                    volumes.append(" --" + entry.key().toLowerCase(Locale.ROOT) + "=" + entry.value());
                case "Container.PodmanArgs" -> volumes.append(" " + entry.value());
                default -> values.put(entry.key(), entry.value());
            }
        }
        var execs = text.entries().stream().filter(entry -> entry.key().equals("Exec"));
        var line = execs.mapToInt(UnitFileContent.Entry::line).max().orElse(1);
        var command = "podman run --env-host" + volumes + " " + values.getOrDefault("Image", "etcd") + " "
                + values.getOrDefault("Exec", "");
        entries.add(new UnitFileContent.Entry(line, "Service", "ExecStart", command));
        var unitFile = new UnitFile(
                label, "etcd.service", UnitFile.Directory.ETC, new UnitFileContent(entries, text.faults()));
        return new ParsedHostFile(
                List.of(SystemdUnit.of(label, label, List.of(unitFile))),
                List.of(),
                List.of(CheckLine.ok(label + ": podman quadlet")));
    }

    private ParsedHostFile toParsedFile(String kind, Map<String, String> variables, List<String> command) {
        return new ParsedHostFile(
                List.of(SystemdUnit.of(label, variables, command)),
                List.of(),
                List.of(CheckLine.ok(label + ": " + kind)));
    }
}
