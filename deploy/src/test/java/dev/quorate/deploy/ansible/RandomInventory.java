package dev.quorate.deploy.ansible;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.Collectors;

/// Writes a valid inventory in which a few variables are set at many levels, each time to another value.
final class RandomInventory {
    static final List<String> VARIABLES =
            List.of("ansible_host", "ansible_user", "ansible_port", "ip", "ansible_ssh_common_args");
    private static final List<String> HOSTS = List.of(
            "n1",
            "n2:2202",
            "n3",
            "n[1:4]",
            "db[08:11:2]",
            "db08:22",
            "kv-[a:c].example",
            "10.0.[1:2].[7:8]:2200",
            "fd00::7",
            "[fd00::8]:2208",
            "r[:1]",
            "N1");

    private final Random random;
    private final Path folder;
    private final List<String> groups = new ArrayList<>(List.of("etcd", "a", "B", "zone_1", "plane", "dc", "web"));
    private int values;

    RandomInventory(long seed, Path folder) {
        this.random = new Random(new SplittableRandom(seed).nextLong());
        this.folder = folder;
        Collections.shuffle(groups, random);
    }

    /// Returns the file or the folder to name.
    Path write(int form) throws IOException {
        for (var group : some(groups, 0.5)) {
            beside("group_vars/" + group);
        }
        beside("group_vars/all");
        for (var host : some(List.of("n1", "n2", "db10", "kv-b.example", "10.0.1.7"), 0.5)) {
            beside("host_vars/" + host);
        }
        if (form % 3 < 2) {
            return form % 3 == 0 ? save("hosts.ini", ini()) : save("hosts.yml", yaml());
        }
        save(pick("10-static", "30-static"), ini());
        save(pick("20-more.yaml", "more/hosts.yml"), yaml());
        for (var ignored : List.of("old.ini", "hosts.bak", "hosts~", ".hidden", "README.md")) {
            save(ignored, "[etcd]\nignored");
        }
        return folder;
    }

    private String ini() {
        var sections = new ArrayList<String>(List.of("[all:vars]\n" + iniVariables(false)));
        for (var group : groups) {
            sections.add("[" + group + "]" + pick("\n", "  # it's a group\n", "\n; none\n\n")
                    + hosts(group).stream()
                            .map(host -> pick("", "  ")
                                    + host
                                    + variables().entrySet().stream()
                                            .map(one -> pick(" ", "\t") + one.getKey() + "=" + quoted(one.getValue()))
                                            .collect(Collectors.joining())
                                    + pick("\n", " # ip=1.1.1.1\n", "#x\n"))
                            .collect(Collectors.joining()));
            sections.add("[" + group + ":vars]\n" + iniVariables(true));
            sections.add("[" + group + ":children]\n" + String.join(" # child\n", children(group)) + "\n");
        }
        Collections.shuffle(sections, random);
        return String.join("", sections);
    }

    private String iniVariables(boolean withPriority) {
        return (withPriority ? prioritized() : variables())
                .entrySet().stream()
                        .map(one -> one.getKey() + pick("=", " = ")
                                + pick(one.getValue(), "'" + one.getValue() + "'", "\"" + one.getValue() + "\"  # why")
                                + "\n")
                        .collect(Collectors.joining());
    }

    private String yaml() {
        var text = new StringBuilder("---\nall:\n  vars: &base " + flow(variables()) + "\n  children:\n");
        var anchors = new ArrayList<String>();
        for (var group : groups.reversed()) {
            text.append("    " + group + ":\n      vars: " + flow(prioritized()) + "\n      children:\n");
            children(group).forEach(child -> text.append("        " + child + ":\n"));
            if (!anchors.isEmpty() && random.nextInt(4) == 0) {
                text.append("      hosts: *" + anchors.get(random.nextInt(anchors.size())) + "\n");
                continue;
            }
            var hosts = hosts(group);
            text.append("      hosts:" + (hosts.isEmpty() ? "" : " &" + group) + "\n");
            for (var host : hosts) {
                text.append("        '" + host + "':\n" + pick("", "", "          <<: *base\n")
                        + block(variables()).indent(10));
            }
            if (!hosts.isEmpty()) {
                anchors.add(group);
            }
        }
        return text.toString();
    }

    private void beside(String name) throws IOException {
        for (var ending : some(List.of(".yml", ".yaml", ".json", ".txt"), 0.4)) {
            save(name + ending, pick(block(variables()), flow(variables())));
        }
        for (var file : some(List.of("/b.yml", "/a", "/c/d.yaml", "/e.yml~", "/f.bak", "/.g"), 0.1)) {
            save(name + file, block(variables()));
        }
    }

    private List<String> hosts(String group) {
        var hosts = new ArrayList<>(some(HOSTS, 0.25));
        hosts.addAll(group.equals("etcd") && !hosts.contains("n1") ? List.of("n1") : List.of());
        return hosts;
    }

    /// Only later groups, so that there is no circle.
    private List<String> children(String group) {
        return some(groups.subList(groups.indexOf(group) + 1, groups.size()), 0.3);
    }

    private Map<String, String> prioritized() {
        var variables = variables();
        some(List.of("ansible_group_priority"), 0.3).forEach(name -> variables.put(name, pick("0", "2", "10")));
        return variables;
    }

    private Map<String, String> variables() {
        var variables = new LinkedHashMap<String, String>();
        for (var name : some(VARIABLES, 0.2)) {
            values++;
            variables.put(
                    name,
                    switch (name) {
                        case "ansible_port" -> Integer.toString(2000 + values);
                        case "ansible_user" -> "user" + values;
                        case "ansible_ssh_common_args" -> "-o ProxyJump=me@gate" + values;
                        default -> "10.9." + values / 200 + "." + values % 200;
                    });
        }
        return variables;
    }

    private String block(Map<String, String> variables) {
        return variables.entrySet().stream()
                .map(one ->
                        one.getKey() + ": " + pick(quoted(one.getValue()), quoted(one.getValue()), one.getValue(), "")
                                + pick("\n", " # why\n"))
                .collect(Collectors.joining());
    }

    private static String flow(Map<String, String> variables) {
        return variables.entrySet().stream()
                .map(one -> "\"" + one.getKey() + "\": \"" + one.getValue() + "\"")
                .collect(Collectors.joining(", ", "{", "}"));
    }

    private String quoted(String value) {
        return pick("'" + value + "'", "\"" + value + "\"", value.contains(" ") ? "'" + value + "'" : value);
    }

    private Path save(String name, String text) throws IOException {
        Files.createDirectories(Objects.requireNonNull(folder.resolve(name).getParent()));
        return Files.writeString(folder.resolve(name), text.replace("\n", pick("\n", "\n", "\r\n")));
    }

    private List<String> some(List<String> all, double share) {
        return all.stream().filter(_ -> random.nextDouble() < share).toList();
    }

    private String pick(String... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
