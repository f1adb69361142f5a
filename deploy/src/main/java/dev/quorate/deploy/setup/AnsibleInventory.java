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
import java.util.stream.Stream;

/// The hosts of the group of etcd, from an inventory in INI or YAML of at most 1 MiB.
final class AnsibleInventory {
    private static final int LARGEST = 1 << 20;
    private static final Pattern GROUP = Pattern.compile("(?m)^\\s*\\[([\\w.-]+)(:\\w+)?]");

    private static final Pattern RANGE = Pattern.compile("\\[(\\d{1,6}|[a-z]):(\\d{1,6}|[a-z])(?::([1-9]\\d?))?]");

    private final Map<String, List<String>> hosts = new LinkedHashMap<>();
    private final Map<String, List<String>> children = new LinkedHashMap<>();

    /// The keys are `HOST NAME`.
    private final Map<String, String> variables = new HashMap<>();

    private AnsibleInventory() {}

    static List<String> addresses(Path file) throws CannotSetUp {
        var inventory = new AnsibleInventory();
        try {
            if (!Files.isRegularFile(file) || Files.size(file) > LARGEST) {
                throw new CannotSetUp(file
                        + " is not a file, or is larger than 1 MiB. Name the inventory file that lists the hosts.");
            }
            var text = SavedText.withoutByteOrderMark(Files.readString(file));
            if (GROUP.matcher(text).find()) {
                inventory.ini(text);
            } else {
                new YAMLMapper().readTree(text).forEachEntry(inventory::yaml);
            }
        } catch (IOException _) {
            throw new CannotSetUp(
                    file + " is not valid INI or YAML in UTF-8. Name a member instead, with --endpoints HOST.");
        }
        var found = inventory.ofEtcd(file);
        if (found.isEmpty()) {
            throw new CannotSetUp(file
                    + " has no host in a group whose name contains etcd. Name a member instead, with"
                    + " --endpoints HOST.");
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

    /// The usual names come first. Among other groups with `etcd` in their name none is guessed: that could be
    /// staging.
    private List<String> ofEtcd(Path file) throws CannotSetUp {
        var named = Stream.concat(hosts.keySet().stream(), children.keySet().stream())
                .filter(name -> name.toLowerCase(Locale.ROOT).contains("etcd"))
                .distinct()
                .toList();
        var usual = named.stream()
                .filter(name -> name.matches("(?i)etcd([_-]cluster)?"))
                .toList();
        var clusters = (usual.isEmpty() ? named : usual)
                .stream()
                        .map(this::hostsOf)
                        .filter(list -> !list.isEmpty())
                        .distinct()
                        .toList();
        if (clusters.size() > 1) {
            throw new CannotSetUp(file + " has several etcd groups (" + String.join(", ", named)
                    + "). Name a member of the right one instead, with --endpoints HOST.");
        }
        return clusters.isEmpty() ? List.of() : clusters.getFirst();
    }

    private List<String> hostsOf(String top) {
        var ahead = new ArrayDeque<>(List.of(top));
        var groups = new LinkedHashSet<String>();
        while (!ahead.isEmpty()) {
            var group = ahead.pop();
            if (groups.add(group)) {
                ahead.addAll(of(children, group));
            }
        }
        return groups.stream()
                .flatMap(group -> of(hosts, group).stream())
                .flatMap(this::addresses)
                .distinct()
                .limit(Discovery.MOST_ENDPOINTS)
                .toList();
    }

    /// A port after a host is that of SSH.
    private Stream<String> addresses(String host) {
        return Stream.of("access_ip", "ip", "ansible_host")
                .map(name -> variables.getOrDefault(host + " " + name, ""))
                .filter(Address::isValid)
                .findFirst()
                .map(Stream::of)
                .orElseGet(() -> expanded(host).map(one -> one.replaceFirst("^([^:]+):\\d+$", "$1")));
    }

    /// As in `db[01:03]` and `db-[a:c]`. The first host may be the one that is dead.
    private static Stream<String> expanded(String host) {
        var range = RANGE.matcher(host);
        if (!range.find()) {
            return Stream.of(host);
        }
        var first = range.group(1);
        var radix = Character.isDigit(first.charAt(0)) ? 10 : 36;
        var last = Integer.parseInt(
                range.group(2), Character.isDigit(range.group(2).charAt(0)) ? 10 : 36);
        var step = range.group(3) == null ? 1 : Integer.parseInt(range.group(3));
        return Stream.iterate(Integer.parseInt(first, radix), at -> at <= last, at -> at + step)
                .limit(Discovery.MOST_ENDPOINTS)
                .map(at -> Integer.toString(at, radix))
                .map(name -> host.substring(0, range.start())
                        + "0".repeat(Math.max(0, first.length() - name.length()))
                        + name
                        + host.substring(range.end()))
                .map(name -> RANGE.matcher(name).replaceAll("$1"));
    }

    private static List<String> of(Map<String, List<String>> lists, String group) {
        return lists.computeIfAbsent(group, _ -> new ArrayList<>());
    }
}
