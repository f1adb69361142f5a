package dev.quorate.deploy.ansible;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;

/// Reads an inventory in YAML or JSON: Ansible's own form, and the one that `ansible-inventory --list` prints. That one
/// has lists of names, and the hosts' variables under `_meta`.
record TreeInventory(Path file, Groups groups) {
    private static final int DEEPEST = 50;

    void read(JsonNode root) throws BadInventory {
        if (root.path("plugin").isTextual()) {
            throw InventoryFiles.dynamic(file, "configures an inventory plugin");
        }
        for (var group : root.properties()) {
            if (!group.getKey().equals("_meta")) {
                group(group.getKey(), group.getValue(), 0);
            }
        }
        for (var host : root.path("_meta").path("hostvars").properties()) {
            groups.own(host.getKey()).putAll(entries(host.getValue()));
        }
    }

    private void group(String name, JsonNode content, int depth) throws BadInventory {
        if (depth > DEEPEST) {
            throw new BadInventory(file + " nests groups more than " + DEEPEST + " deep. Correct its `children`.");
        }
        groups.declare(name);
        if (content.isArray()) {
            hosts(name, content);
        }
        for (var part : content.properties()) {
            switch (part.getKey()) {
                case "hosts" -> hosts(name, part.getValue());
                case "children" -> {
                    for (var child : named(name, part.getValue()).entrySet()) {
                        group(child.getKey(), child.getValue(), depth + 1);
                        groups.addChild(name, child.getKey());
                    }
                }
                case "vars" -> {
                    for (var variable : part.getValue().properties()) {
                        groups.set(name, variable.getKey(), variable.getValue());
                    }
                }
                default -> {}
            }
        }
    }

    private void hosts(String group, JsonNode hosts) throws BadInventory {
        for (var host : named(group, hosts).entrySet()) {
            if (host.getValue().isTextual() || host.getValue().isArray()) {
                throw new BadInventory(file + ": the variables of " + host.getKey()
                        + " are not a mapping. Write NAME: VALUE, one in each line below the host.");
            }
            groups.addHosts(group, HostPattern.of(host.getKey(), file.toString()), entries(host.getValue()));
        }
    }

    /// A mapping, a list of names, or one name.
    private Map<String, JsonNode> named(String group, JsonNode node) throws BadInventory {
        var named = entries(node);
        if (node.isTextual()) {
            named.put(node.asText(), MissingNode.getInstance());
        }
        if (node.isArray()) {
            for (var item : node) {
                if (!item.isTextual()) {
                    throw new BadInventory(file + ": the group " + group
                            + " has a list where Ansible needs a mapping. Remove the dashes.");
                }
                named.put(item.asText(), MissingNode.getInstance());
            }
        }
        return named;
    }

    static Map<String, JsonNode> entries(JsonNode node) {
        var entries = new LinkedHashMap<String, JsonNode>();
        node.forEachEntry(entries::put);
        return entries;
    }
}
