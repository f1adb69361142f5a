package dev.quorate.deploy.setup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.quorate.core.cluster.Address;
import dev.quorate.deploy.yaml.SavedText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The hosts of the groups that have `etcd` in their name, from an inventory in INI or YAML of at most 1 MiB.
final class AnsibleInventory {
    private static final int LARGEST = 1 << 20;
    private static final Pattern GROUP = Pattern.compile("(?m)^\\s*\\[([\\w.-]+)(:\\w+)?]");

    private final Map<String, List<String>> hosts = new LinkedHashMap<>();
    private final Map<String, List<String>> children = new LinkedHashMap<>();

    /// The keys are `HOST NAME`.
    private final Map<String, String> variables = new HashMap<>();

    private AnsibleInventory() {}

    static List<String> addresses(Path file) throws CannotSetUp {
        var inventory = new AnsibleInventory();
        try {
            if (!Files.isRegularFile(file) || Files.size(file) > LARGEST) {
                throw new CannotSetUp(file + " is no file of at most 1 MiB; name the inventory's list of hosts");
            }
            var text = SavedText.withoutByteOrderMark(Files.readString(file));
            if (GROUP.matcher(text).find()) {
                inventory.ini(text);
            } else {
                new YAMLMapper().readTree(text).forEachEntry(inventory::yaml);
            }
        } catch (IOException _) {
            throw new CannotSetUp(file + " cannot be read as INI or YAML in UTF-8; name an endpoint instead");
        }
        var found = inventory.ofEtcd();
        if (found.isEmpty()) {
            throw new CannotSetUp(file + " has no host in a group with etcd in its name; name an endpoint instead");
        }
        return found;
    }

    private void ini(String text) {
        List<String> names = new ArrayList<>();
        for (var line : text.lines()
                .map(one -> one.replaceFirst("(^|\\s)[#;].*", "").strip())
                .filter(one -> !one.isEmpty())
                .toList()) {
            var group = GROUP.matcher(line);
            if (group.find()) {
                names = ":vars".equals(group.group(2))
                        ? new ArrayList<>()
                        : of(group.group(2) == null ? hosts : children, group.group(1));
                continue;
            }
            var words = line.replaceAll("[\"']", "").split("\\s+", -1);
            names.add(words[0]);
            Stream.of(words)
                    .map(word -> word.split("=", 2))
                    .filter(parts -> parts.length == 2)
                    .forEach(parts -> variables.put(words[0] + " " + parts[0], parts[1]));
        }
    }

    private void yaml(String group, JsonNode content) {
        content.path("hosts").forEachEntry((host, own) -> {
            of(hosts, group).add(host);
            own.forEachEntry((name, value) -> variables.put(host + " " + name, value.asText()));
        });
        content.path("children").forEachEntry((child, below) -> {
            of(children, group).add(child);
            yaml(child, below);
        });
    }

    private List<String> ofEtcd() {
        var ahead = Stream.concat(hosts.keySet().stream(), children.keySet().stream())
                .filter(name -> name.toLowerCase(Locale.ROOT).contains("etcd"))
                .collect(Collectors.toCollection(ArrayDeque::new));
        var groups = new LinkedHashSet<String>();
        while (!ahead.isEmpty()) {
            var group = ahead.pop();
            if (groups.add(group)) {
                ahead.addAll(of(children, group));
            }
        }
        return groups.stream()
                .flatMap(group -> of(hosts, group).stream())
                .map(this::address)
                .distinct()
                .toList();
    }

    /// The first host of a range is enough, because the cluster names the others. A port there is that of SSH.
    private String address(String host) {
        return Stream.of("access_ip", "ip", "ansible_host")
                .map(name -> variables.getOrDefault(host + " " + name, ""))
                .filter(Address::isValid)
                .findFirst()
                .orElseGet(() -> host.replaceAll("\\[(\\w+):[\\w:]+]", "$1").replaceFirst("^([^:]+):\\d+$", "$1"));
    }

    private static List<String> of(Map<String, List<String>> lists, String group) {
        return lists.computeIfAbsent(group, _ -> new ArrayList<>());
    }
}
