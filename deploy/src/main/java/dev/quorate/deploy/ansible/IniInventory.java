package dev.quorate.deploy.ansible;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/// Reads an inventory in Ansible's INI. An error message names the line and does not quote it, because it may hold a
/// password.
final class IniInventory {
    private static final Pattern SECTION = Pattern.compile("\\[([^:\\]\\s]++)(?::(\\w++))?]\\s*+(?:[#;].*+)?");
    private static final Pattern CHILD = Pattern.compile("([^:\\]\\s]++)\\s*+(?:[#;].*+)?");

    /// What Python takes for a string, a number or `None`. Only after these is `#` a comment.
    private static final Pattern LITERAL = Pattern.compile(
            "(?:'((?:[^'\\\\]++|\\\\.)*+)'|\"((?:[^\"\\\\]++|\\\\.)*+)\"|(0|[1-9]\\d*+)|None)\\s*+(?:#.*+)?");

    private final Groups groups;
    private final Set<String> declared;
    private final Map<String, String> mentioned = new LinkedHashMap<>();
    private String group = "ungrouped";
    private String kind = "hosts";
    private String where = "";

    private IniInventory(Groups groups) {
        this.groups = groups;
        this.declared = new HashSet<>(groups.names());
    }

    static boolean hasSection(String text) {
        return text.lines().anyMatch(line -> SECTION.matcher(line.strip()).matches());
    }

    static void read(Path file, String text, Groups groups) throws BadInventory {
        var ini = new IniInventory(groups);
        var lines = text.lines().map(String::strip).toList();
        for (var at = 0; at < lines.size(); at++) {
            ini.where = file + ":" + (at + 1);
            ini.line(lines.get(at));
        }
        for (var mention : ini.mentioned.entrySet()) {
            if (!ini.declared.contains(mention.getKey())) {
                throw new BadInventory(mention.getValue() + ": there is no group " + mention.getKey()
                        + ", so Ansible refuses this file too. Correct the name, or add [" + mention.getKey() + "].");
            }
        }
    }

    private void line(String line) throws BadInventory {
        if (line.isEmpty() || line.startsWith("#") || line.startsWith(";")) {
            return;
        }
        var section = SECTION.matcher(line);
        if (section.matches()) {
            section(section.group(1), section.group(2) == null ? "hosts" : section.group(2));
        } else if (line.startsWith("[") && line.endsWith("]")) {
            throw wrong("not a section. Write [GROUP], without spaces.");
        } else if (kind.equals("hosts")) {
            hosts(line);
        } else if (kind.equals("children")) {
            child(line);
        } else {
            var parts = line.split("=", 2);
            if (parts.length < 2) {
                throw wrong("not a variable. Write NAME=VALUE.");
            }
            groups.set(group, parts[0].strip(), value(parts[1].strip()));
        }
    }

    private void section(String name, String type) throws BadInventory {
        group = name;
        kind = type;
        if (!type.matches("hosts|children|vars")) {
            throw wrong("an unknown kind of section. Write [GROUP], [GROUP:children] or [GROUP:vars].");
        }
        if (type.equals("vars")) {
            mentioned.putIfAbsent(name, where);
        } else {
            declared.add(name);
        }
        groups.declare(name);
    }

    private void child(String line) throws BadInventory {
        var child = CHILD.matcher(line);
        if (!child.matches()) {
            throw wrong("not a group. Write one name in each line.");
        }
        mentioned.putIfAbsent(child.group(1), where);
        groups.addChild(group, child.group(1));
    }

    private void hosts(String line) throws BadInventory {
        var words = ShellWords.of(line, true).orElseThrow(() -> wrong("a quote is not closed. Close it."));
        var variables = new HashMap<String, JsonNode>();
        for (var word : words.subList(1, words.size())) {
            var parts = word.split("=", 2);
            if (parts.length < 2) {
                throw wrong("a word after the host is not NAME=VALUE. Put a value with spaces in quotes, and write no"
                        + " space around the =.");
            }
            variables.put(parts[0], value(parts[1]));
        }
        groups.addHosts(group, HostPattern.of(words.getFirst(), where), variables);
    }

    private static JsonNode value(String text) {
        var literal = LITERAL.matcher(text);
        if (!literal.matches()) {
            return new TextNode(text);
        }
        for (var form = 1; form <= literal.groupCount(); form++) {
            if (literal.group(form) != null) {
                return new TextNode(literal.group(form).replaceAll("\\\\(['\"\\\\])", "$1"));
            }
        }
        return NullNode.getInstance();
    }

    private BadInventory wrong(String what) {
        return new BadInventory(where + ": " + what);
    }
}
