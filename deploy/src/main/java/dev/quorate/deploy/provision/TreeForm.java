package dev.quorate.deploy.provision;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.deploy.check.CheckLine;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The four kinds of configuration that write units, and the keys that each knows. They look alike, and a key of one
/// is left out by another.
enum TreeForm {
    BUTANE("Butane", "name enabled mask contents contents_local dropins", "name contents contents_local"),
    IGNITION("Ignition", "name enable enabled mask contents dropins", "name contents"),
    CONTAINER_LINUX("Container Linux Config", "name enable enabled mask contents dropins", "name contents"),
    CLOUD_CONFIG("cloud-config", "name runtime enable content command mask drop-ins drop_ins", "name content");

    private static final String BUTANE_TOP =
            "variant version ignition storage systemd passwd kernel_arguments boot_device grub metadata openshift";
    private static final String BUTANE_FILE = "path overwrite contents append mode user group";
    private static final String BUTANE_CONTENTS = "compression source inline local http_headers verification";

    private final String title;
    private final String ofUnit;
    private final String ofDropIn;

    TreeForm(String title, String ofUnit, String ofDropIn) {
        this.title = title;
        this.ofUnit = ofUnit;
        this.ofDropIn = ofDropIn;
    }

    static TreeForm of(JsonNode root) {
        if (root.has("variant")) {
            return BUTANE;
        }
        if (root.path("ignition").has("version")) {
            return IGNITION;
        }
        return root.has("coreos") ? CLOUD_CONFIG : CONTAINER_LINUX;
    }

    String title(JsonNode root) {
        return this == IGNITION
                ? title + " " + root.path("ignition").path("version").asText()
                : title;
    }

    /// Judges only what concerns etcd.
    List<CheckLine> findings(String label, JsonNode root) {
        var findings = new ArrayList<CheckLine>();
        if (this == BUTANE) {
            findings.addAll(butane(label, root));
        }
        var top = root.path(this == CLOUD_CONFIG ? "coreos" : "systemd");
        if (this != CLOUD_CONFIG) {
            findings.addAll(unknown(label + ", systemd", top, "units"));
        }
        var third = this == IGNITION
                && root.path("ignition").path("version").asText().startsWith("3");
        for (var unit : top.path("units")) {
            var name = unit.path("name").asText();
            if (!name.startsWith("etcd")) {
                continue;
            }
            var where = label + ", " + name;
            findings.addAll(unknown(where, unit, third ? ofUnit.replace("enable ", "") : ofUnit));
            if (!name.contains(".")) {
                findings.add(CheckLine.fail(where + ": a unit's name needs its ending", "write " + name + ".service"));
            }
            Stream.of("dropins", "drop-ins", "drop_ins")
                    .flatMap(key -> unit.path(key).valueStream())
                    .forEach(dropIn -> findings.addAll(dropIn(where, dropIn)));
            if (unit.has("contents_local")) {
                findings.add(local(where, unit));
            }
        }
        return findings;
    }

    private List<CheckLine> dropIn(String unit, JsonNode dropIn) {
        var name = dropIn.path("name").asText();
        var findings = new ArrayList<>(unknown(unit + " " + name, dropIn, ofDropIn));
        if (!name.endsWith(".conf")) {
            findings.add(CheckLine.fail(
                    unit + " " + name + ": systemd reads only drop-ins that end in .conf", "add that ending"));
        }
        if (dropIn.has("contents_local")) {
            findings.add(local(unit + " " + name, dropIn));
        }
        return findings;
    }

    private static CheckLine local(String where, JsonNode node) {
        return CheckLine.warn(
                where + ": " + node.path("contents_local").asText() + " was not checked", "name that file too");
    }

    private List<CheckLine> butane(String label, JsonNode root) {
        var findings = new ArrayList<>(unknown(label, root, BUTANE_TOP));
        if (!root.path("version").asText().matches("\\d+\\.\\d+\\.\\d+.*")) {
            findings.add(CheckLine.fail(
                    label + ": Butane refuses a file without a valid version", "write one, as in version: 1.0.0"));
        }
        for (var file : root.path("storage").path("files")) {
            var where = label + ", " + file.path("path").asText();
            if (file.path("path").asText().contains("etcd")) {
                findings.addAll(unknown(where, file, BUTANE_FILE));
                findings.addAll(unknown(where, file.path("contents"), BUTANE_CONTENTS));
                if (file.path("contents").isTextual()) {
                    findings.add(CheckLine.fail(
                            where + ": Butane refuses a text directly under contents", "put it under contents.inline"));
                }
            }
        }
        return findings;
    }

    private List<CheckLine> unknown(String where, JsonNode node, String keys) {
        var known = List.of(keys.split(" ", -1));
        return node.propertyStream()
                .map(entry -> entry.getKey())
                .filter(key -> !known.contains(key))
                .map(key -> CheckLine.fail(
                        where + ": " + title + " knows no key " + key + " and leaves it out",
                        meant(key, known).map(one -> "write " + one).orElse("use only " + String.join(", ", known))))
                .toList();
    }

    private static Optional<String> meant(String key, List<String> known) {
        return known.stream()
                .filter(one -> one.equalsIgnoreCase(key) || Spelling.isSlip(one, key))
                .findFirst();
    }
}
