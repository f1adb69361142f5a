package dev.quorate.deploy.ansible;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;

/// Reads an inventory in YAML or JSON: Ansible's own form, and the one that `ansible-inventory --list` prints. That
/// one has lists of names, and the hosts' variables under `_meta`.
record YamlInventoryReader(Path file, InventoryGroups groups) {
    private static final int MAX_DEPTH = 50;

    void read(JsonNode root) throws InventoryException {
        if (root.path("plugin").isTextual()) {
            throw InventoryFiles.needsAnsibleError(file, "configures an inventory plugin");
        }
        for (var group : root.properties()) {
            if (!group.getKey().equals("_meta")) {
                readGroup(group.getKey(), group.getValue(), 0);
            }
        }
        for (var host : root.path("_meta").path("hostvars").properties()) {
            groups.hostVariables(host.getKey()).putAll(toMap(host.getValue()));
        }
    }

    private void readGroup(String name, JsonNode content, int depth) throws InventoryException {
        if (depth > MAX_DEPTH) {
            throw new InventoryException(
                    file + " nests groups more than " + MAX_DEPTH + " deep. Correct its `children`.");
        }
        groups.declareGroup(name);
        if (content.isArray()) {
            readHosts(name, content);
        }
        for (var part : content.properties()) {
            switch (part.getKey()) {
                case "hosts" -> readHosts(name, part.getValue());
                case "children" -> {
                    for (var child : readNamedEntries(name, part.getValue()).entrySet()) {
                        readGroup(child.getKey(), child.getValue(), depth + 1);
                        groups.addChild(name, child.getKey());
                    }
                }
                case "vars" -> {
                    for (var variable : part.getValue().properties()) {
                        groups.setVariable(name, variable.getKey(), variable.getValue());
                    }
                }
                default -> {}
            }
        }
    }

    private void readHosts(String group, JsonNode hosts) throws InventoryException {
        for (var host : readNamedEntries(group, hosts).entrySet()) {
            if (host.getValue().isTextual() || host.getValue().isArray()) {
                throw new InventoryException(file + ": the variables of " + host.getKey()
                        + " are not a mapping. Write NAME: VALUE, one in each line below the host.");
            }
            groups.addHosts(group, HostPattern.of(host.getKey(), file.toString()), toMap(host.getValue()));
        }
    }

    /// A mapping, a list of names, or one name.
    private Map<String, JsonNode> readNamedEntries(String group, JsonNode node) throws InventoryException {
        var named = toMap(node);
        if (node.isTextual()) {
            named.put(node.asText(), MissingNode.getInstance());
        }
        if (node.isArray()) {
            for (var item : node) {
                if (!item.isTextual()) {
                    throw new InventoryException(file + ": the group " + group
                            + " has a list where Ansible needs a mapping. Remove the dashes.");
                }
                named.put(item.asText(), MissingNode.getInstance());
            }
        }
        return named;
    }

    static Map<String, JsonNode> toMap(JsonNode node) {
        var entries = new LinkedHashMap<String, JsonNode>();
        node.forEachEntry(entries::put);
        return entries;
    }
}
