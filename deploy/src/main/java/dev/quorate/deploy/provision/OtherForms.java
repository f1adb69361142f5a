package dev.quorate.deploy.provision;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.core.cluster.DroppedFlags;
import dev.quorate.deploy.check.Finding;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Settings of etcd that stand in no service of systemd: its own configuration file, a static pod, a quadlet.
record OtherForms(String label) {
    private static final List<String> OWN_KEYS =
            List.of("data-dir", "listen-client-urls", "listen-peer-urls", "initial-cluster");

    Optional<Read> in(JsonNode root) {
        if (root.path("kind").asText().equals("Pod")) {
            return root.path("spec")
                    .path("containers")
                    .valueStream()
                    .filter(container -> container.path("name").asText().startsWith("etcd"))
                    .findFirst()
                    .map(this::pod);
        }
        return OWN_KEYS.stream().anyMatch(root::has) ? Optional.of(configuration(root)) : Optional.empty();
    }

    private Read pod(JsonNode container) {
        var variables = new HashMap<String, String>();
        container
                .path("env")
                .forEach(one -> variables.put(
                        one.path("name").asText(), one.path("value").asText("${valueFrom}")));
        var command = new ArrayList<>(List.of("etcd"));
        // kubelet fills in $(NAME), so such a value is as open as ${NAME} in a unit.
        Stream.of("command", "args")
                .flatMap(key -> container.path(key).valueStream())
                .forEach(word -> command.add(word.asText().replaceAll("\\$\\((\\w+)\\)", "\\${$1}")));
        return read("static pod", variables, command);
    }

    private Read configuration(JsonNode root) {
        var command = new ArrayList<>(List.of("etcd"));
        command.addAll(flags("--", root));
        command.addAll(flags("--", root.path("client-transport-security")));
        command.addAll(flags("--peer-", root.path("peer-transport-security")));
        return read("etcd's own configuration file", Map.of(), command);
    }

    /// etcd ignores a key that it has dropped. That does harm only with discovery.
    private static List<String> flags(String prefix, JsonNode block) {
        return block.propertyStream()
                .filter(key -> !key.getValue().asText("").isEmpty())
                .filter(key -> key.getKey().equals("discovery")
                        || Arrays.stream(DroppedFlags.values()).noneMatch(dropped -> dropped.has(key.getKey())))
                .map(key -> prefix + key.getKey() + "=" + key.getValue().asText())
                .toList();
    }

    /// `[Container]` has the variables of a service, and `Exec=` for the command.
    Read quadlet(UnitText text) {
        var entries = text.entries().stream()
                .filter(entry -> entry.section().equals("Container"))
                .flatMap(entry -> switch (entry.key()) {
                    case "Environment", "EnvironmentFile" ->
                        Stream.of(new UnitText.Entry(entry.line(), "Service", entry.key(), entry.value()));
                    case "Exec" ->
                        Stream.of(new UnitText.Entry(entry.line(), "Service", "ExecStart", "etcd " + entry.value()));
                    default -> Stream.empty();
                })
                .toList();
        var parts = entries.isEmpty()
                ? List.<Part>of()
                : List.of(new Part(label, "etcd.service", Part.Place.ETC, new UnitText(entries, text.faults())));
        return new Read(List.of(new HostUnit(label, label, parts)), List.of(Finding.ok(label + ": podman quadlet")));
    }

    private Read read(String kind, Map<String, String> variables, List<String> command) {
        return new Read(List.of(HostUnit.of(label, variables, command)), List.of(Finding.ok(label + ": " + kind)));
    }
}
