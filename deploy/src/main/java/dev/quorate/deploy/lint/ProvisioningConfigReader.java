package dev.quorate.deploy.lint;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.core.settings.SettingNames;
import dev.quorate.runbooks.provision.EtcdConfigSection;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// The etcd units in a cloud-config, a Container Linux Config, an Ignition or a Butane configuration: those under
/// `systemd`, the drop-in that `etcd:` compiles to, and the files that the configuration writes.
record ProvisioningConfigReader(String label, JsonNode root) {
    /// The keys of the transpiler's section for etcd 3.1, without those of etcd 2 (its `config/types/etcd.go`).
    private static final Set<String> ETCD_KEYS = Set.of("""
        version name data_dir wal_dir snapshot_count heartbeat_interval election_timeout listen_peer_urls
        listen_client_urls max_snapshots max_wals cors initial_advertise_peer_urls initial_cluster
        initial_cluster_state initial_cluster_token advertise_client_urls discovery discovery_srv discovery_fallback
        discovery_proxy strict_reconfig_check auto_compaction_retention proxy proxy_failure_wait
        proxy_refresh_interval proxy_dial_timeout proxy_write_timeout proxy_read_timeout ca_file cert_file key_file
        client_cert_auth trusted_ca_file auto_tls peer_ca_file peer_cert_file peer_key_file peer_client_cert_auth
        peer_trusted_ca_file peer_auto_tls debug log_package_levels force_new_cluster metrics log_output
        """.strip().split("\\s", -1));

    ParsedHostFile read() {
        var parts = new LinkedHashMap<String, List<UnitFile>>();
        var report = new LintReport(label, new ArrayList<>());
        ProvisioningFormat.of(root).check(root, report);
        readEtcdSection().ifPresent(section -> {
            var dropIn = section.toDropIn();
            addUnitFile(parts, EtcdConfigSection.UNIT, dropIn.name(), dropIn.contents());
            checkEtcdKeys(report);
        });
        cloudConfigDropIn().ifPresent(text -> addUnitFile(parts, "etcd2.service", "20-cloudinit.conf", text));
        var environmentFiles = new ArrayList<EnvironmentFile>();
        for (var file : EmbeddedFile.listIn(root)) {
            if (file.text().isEmpty() && file.path().contains("etcd")) {
                report.warn(
                        file.path() + " is remote or compressed, and was not checked",
                        "if it has settings, name the file itself too");
            }
            file.text().ifPresent(text -> {
                file.findUnitName().ifPresent(unit -> addUnitFile(parts, unit, file.name(), text));
                if (!text.startsWith("#!") && EnvironmentFile.isEnvironmentFile(text)) {
                    environmentFiles.add(new EnvironmentFile(label + ", " + file.path(), file.name(), text));
                }
            });
        }
        for (var unit : readEitherKey(root, "systemd", "coreos").path("units")) {
            var name = unit.path("name").asText();
            if (name.startsWith("etcd")) {
                addUnit(parts, name, unit);
            }
        }
        var units = parts.entrySet().stream()
                .map(entry -> SystemdUnit.of(label + ", " + entry.getKey(), entry.getKey(), entry.getValue()))
                .toList();
        return new ParsedHostFile(units, environmentFiles, report.lines());
    }

    /// The drop-in that coreos-cloudinit makes of `coreos: etcd2:`.
    private Optional<String> cloudConfigDropIn() {
        return Optional.of(root.path("coreos").path("etcd2"))
                .filter(JsonNode::isObject)
                .map(section -> section.propertyStream()
                        .map(key -> "Environment=\"" + SettingNames.toVariable(key.getKey()) + "="
                                + key.getValue().asText() + "\"")
                        .collect(Collectors.joining("\n", "[Service]\n", "\n")));
    }

    private static JsonNode readEitherKey(JsonNode node, String key, String cloudConfigKey) {
        return node.path(node.has(key) ? key : cloudConfigKey);
    }

    private Optional<EtcdConfigSection> readEtcdSection() {
        var etcd = root.path("etcd");
        if (!etcd.isObject()) {
            return Optional.empty();
        }
        var entries = new ArrayList<EtcdConfigSection.Setting>();
        etcd.forEachEntry((key, value) -> {
            if (!key.equals("version")) {
                entries.add(new EtcdConfigSection.Setting(key, value.asText(), value.isTextual()));
            }
        });
        return Optional.of(new EtcdConfigSection(
                Optional.of(etcd.path("version").asText()).filter(text -> !text.isEmpty()), entries));
    }

    private void addUnitFile(Map<String, List<UnitFile>> parts, String unit, String name, String contents) {
        var unitFile = new UnitFile(
                label + ", " + unit + " " + name, name, UnitFile.Directory.ETC, UnitFileContent.parse(contents));
        parts.computeIfAbsent(unit, _ -> new ArrayList<>()).add(unitFile);
    }

    private void addUnit(Map<String, List<UnitFile>> parts, String name, JsonNode unit) {
        var contents = readEitherKey(unit, "contents", "content").asText("");
        if (!contents.isEmpty()) {
            addUnitFile(parts, name, name, contents);
        }
        for (var dropIn : readEitherKey(unit, "dropins", unit.has("drop_ins") ? "drop_ins" : "drop-ins")) {
            if (!dropIn.has("contents_local")) {
                var text = readEitherKey(dropIn, "contents", "content").asText();
                addUnitFile(parts, name, dropIn.path("name").asText(), text);
            }
        }
    }

    private void checkEtcdKeys(LintReport report) {
        root.path("etcd").forEachEntry((key, _) -> {
            if (!ETCD_KEYS.contains(key)) {
                report.warn(
                        "etcd." + key + ": the transpiler knows no such key and leaves it out",
                        "correct it, or set the variable in a drop-in under systemd.units");
            }
        });
    }
}
