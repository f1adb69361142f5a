package dev.quorate.deploy.lint;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.core.settings.TypoSuggestions;
import java.util.List;
import java.util.stream.Stream;

/// The four kinds of configuration that write units, and the keys that each knows. They look alike, and a key of one
/// is left out by another.
enum ProvisioningFormat {
    BUTANE("Butane", "name enabled mask contents contents_local dropins", "name contents contents_local"),
    IGNITION("Ignition", "name enable enabled mask contents dropins", "name contents"),
    CONTAINER_LINUX("Container Linux Config", "name enable enabled mask contents dropins", "name contents"),
    CLOUD_CONFIG("cloud-config", "name runtime enable content command mask drop-ins drop_ins", "name content");

    private static final String BUTANE_TOP_KEYS =
            "variant version ignition storage systemd passwd kernel_arguments boot_device grub metadata openshift";
    private static final String BUTANE_FILE_KEYS = "path overwrite contents append mode user group";
    private static final String BUTANE_CONTENT_KEYS = "compression source inline local http_headers verification";

    private final String title;
    private final String unitKeys;
    private final String dropInKeys;

    ProvisioningFormat(String title, String unitKeys, String dropInKeys) {
        this.title = title;
        this.unitKeys = unitKeys;
        this.dropInKeys = dropInKeys;
    }

    static ProvisioningFormat of(JsonNode root) {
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

    /// Checks only what concerns etcd.
    void check(JsonNode root, LintReport report) {
        if (this == BUTANE) {
            checkButane(root, report);
        }
        var top = root.path(this == CLOUD_CONFIG ? "coreos" : "systemd");
        if (this != CLOUD_CONFIG) {
            checkKeys(top, "units", report.withLabel(report.label() + ", systemd"));
        }
        var isIgnition3 = this == IGNITION
                && root.path("ignition").path("version").asText().startsWith("3");
        for (var unit : top.path("units")) {
            var name = unit.path("name").asText();
            if (!name.startsWith("etcd")) {
                continue;
            }
            var atUnit = report.withLabel(report.label() + ", " + name);
            checkKeys(unit, isIgnition3 ? unitKeys.replace("enable ", "") : unitKeys, atUnit);
            if (!name.contains(".")) {
                atUnit.fail("a unit's name needs its ending", "write " + name + ".service");
            }
            Stream.of("dropins", "drop-ins", "drop_ins")
                    .flatMap(key -> unit.path(key).valueStream())
                    .forEach(dropIn -> checkDropIn(dropIn, atUnit));
            warnOfLocalContents(unit, atUnit);
        }
    }

    private void checkDropIn(JsonNode dropIn, LintReport atUnit) {
        var name = dropIn.path("name").asText();
        var report = atUnit.withLabel(atUnit.label() + " " + name);
        checkKeys(dropIn, dropInKeys, report);
        if (!name.endsWith(".conf")) {
            report.fail("systemd reads only drop-ins that end in .conf", "add that ending");
        }
        warnOfLocalContents(dropIn, report);
    }

    private static void warnOfLocalContents(JsonNode node, LintReport report) {
        if (node.has("contents_local")) {
            report.warn(node.path("contents_local").asText() + " was not checked", "name that file too");
        }
    }

    private void checkButane(JsonNode root, LintReport report) {
        checkKeys(root, BUTANE_TOP_KEYS, report);
        if (!root.path("version").asText().matches("\\d+\\.\\d+\\.\\d+.*")) {
            report.fail("Butane refuses a file without a valid version", "write one, as in version: 1.0.0");
        }
        for (var file : root.path("storage").path("files")) {
            var path = file.path("path").asText();
            if (path.contains("etcd")) {
                var atFile = report.withLabel(report.label() + ", " + path);
                checkKeys(file, BUTANE_FILE_KEYS, atFile);
                checkKeys(file.path("contents"), BUTANE_CONTENT_KEYS, atFile);
                if (file.path("contents").isTextual()) {
                    atFile.fail("Butane refuses a text directly under contents", "put it under contents.inline");
                }
            }
        }
    }

    private void checkKeys(JsonNode node, String keys, LintReport report) {
        var known = List.of(keys.split(" ", -1));
        node.forEachEntry((key, _) -> {
            if (!known.contains(key)) {
                var instead = TypoSuggestions.suggest(key, known)
                        .map("write "::concat)
                        .orElse("use only " + String.join(", ", known));
                report.fail(title + " knows no key " + key + " and leaves it out", instead);
            }
        });
    }
}
