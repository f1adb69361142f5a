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
final class IniInventoryReader {
    private static final Pattern SECTION = Pattern.compile("\\[([^:\\]\\s]++)(?::(\\w++))?]\\s*+(?:[#;].*+)?");
    private static final Pattern CHILD = Pattern.compile("([^:\\]\\s]++)\\s*+(?:[#;].*+)?");

    /// What Python takes for a string, a number or `None`. Only after these is `#` a comment.
    private static final Pattern LITERAL = Pattern.compile(
            "(?:'((?:[^'\\\\]++|\\\\.)*+)'|\"((?:[^\"\\\\]++|\\\\.)*+)\"|(0|[1-9]\\d*+)|None)\\s*+(?:#.*+)?");

    private final InventoryGroups groups;
    private final Set<String> declaredGroups;
    private final Map<String, String> mentionedGroups = new LinkedHashMap<>();
    private String group = "ungrouped";
    private String sectionKind = "hosts";
    private String location = "";

    private IniInventoryReader(InventoryGroups groups) {
        this.groups = groups;
        this.declaredGroups = new HashSet<>(groups.names());
    }

    static boolean hasSection(String text) {
        return text.lines().anyMatch(line -> SECTION.matcher(line.strip()).matches());
    }

    static void read(Path file, String text, InventoryGroups groups) throws InventoryException {
        var ini = new IniInventoryReader(groups);
        var lines = text.lines().map(String::strip).toList();
        for (var at = 0; at < lines.size(); at++) {
            ini.location = file + ":" + (at + 1);
            ini.readLine(lines.get(at));
        }
        for (var mention : ini.mentionedGroups.entrySet()) {
            if (!ini.declaredGroups.contains(mention.getKey())) {
                throw new InventoryException(mention.getValue() + ": there is no group " + mention.getKey()
                        + ", so Ansible refuses this file too. Correct the name, or add [" + mention.getKey() + "].");
            }
        }
    }

    private void readLine(String line) throws InventoryException {
        if (line.isEmpty() || line.startsWith("#") || line.startsWith(";")) {
            return;
        }
        var section = SECTION.matcher(line);
        if (section.matches()) {
            readSectionHeader(section.group(1), section.group(2) == null ? "hosts" : section.group(2));
        } else if (line.startsWith("[") && line.endsWith("]")) {
            throw syntaxError("not a section. Write [GROUP], without spaces.");
        } else if (sectionKind.equals("hosts")) {
            readHostLine(line);
        } else if (sectionKind.equals("children")) {
            readChildGroup(line);
        } else {
            var parts = line.split("=", 2);
            if (parts.length < 2) {
                throw syntaxError("not a variable. Write NAME=VALUE.");
            }
            groups.setVariable(group, parts[0].strip(), parseValue(parts[1].strip()));
        }
    }

    private void readSectionHeader(String name, String type) throws InventoryException {
        group = name;
        sectionKind = type;
        if (!type.matches("hosts|children|vars")) {
            throw syntaxError("an unknown kind of section. Write [GROUP], [GROUP:children] or [GROUP:vars].");
        }
        if (type.equals("vars")) {
            mentionedGroups.putIfAbsent(name, location);
        } else {
            declaredGroups.add(name);
        }
        groups.declareGroup(name);
    }

    private void readChildGroup(String line) throws InventoryException {
        var child = CHILD.matcher(line);
        if (!child.matches()) {
            throw syntaxError("not a group. Write one name in each line.");
        }
        mentionedGroups.putIfAbsent(child.group(1), location);
        groups.addChild(group, child.group(1));
    }

    private void readHostLine(String line) throws InventoryException {
        var words = ShellWords.split(line, true).orElseThrow(() -> syntaxError("a quote is not closed. Close it."));
        var variables = new HashMap<String, JsonNode>();
        for (var word : words.subList(1, words.size())) {
            var parts = word.split("=", 2);
            if (parts.length < 2) {
                throw syntaxError(
                        "a word after the host is not NAME=VALUE. Put a value with spaces in quotes, and write no"
                                + " space around the =.");
            }
            variables.put(parts[0], parseValue(parts[1]));
        }
        groups.addHosts(group, HostPattern.of(words.getFirst(), location), variables);
    }

    private static JsonNode parseValue(String text) {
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

    private InventoryException syntaxError(String what) {
        return new InventoryException(location + ": " + what);
    }
}
