package dev.quorate.host.reading;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.quorate.core.cluster.hosts.HostView.ConfigFile;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;

/// A configuration file of etcd, read as etcd does: as YAML, whose keys are the names of the flags.
final class EtcdConfigParser {
    private static final YAMLMapper YAML = new YAMLMapper();
    /// look.sh prints at most this much of a file, and a truncated file is not parsed.
    private static final int MAX_BYTES = 65_536;

    private EtcdConfigParser() {}

    /// Parses the file. It has no settings if it is not a YAML mapping or is too long. A key without a value sets
    /// nothing.
    static ConfigFile parse(String path, String text) {
        var settings = new TreeMap<String, String>();
        try {
            if (text.getBytes(StandardCharsets.UTF_8).length < MAX_BYTES) {
                addSettings("", YAML.readTree(text), settings);
            }
        } catch (JsonProcessingException e) {
            settings.clear();
        }
        return new ConfigFile(path, text, settings);
    }

    private static void addSettings(String prefix, JsonNode block, Map<String, String> settings) {
        block.properties().forEach(entry -> {
            var key = prefix + entry.getKey();
            var value = entry.getValue();
            if (value.isObject()) {
                addSettings(key + ".", value, settings);
            } else if (!value.isNull()) {
                settings.put(key, value.isValueNode() ? value.asText() : value.toString());
            }
        });
    }
}
