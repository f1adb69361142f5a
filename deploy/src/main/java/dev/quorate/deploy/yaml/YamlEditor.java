package dev.quorate.deploy.yaml;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLParser;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Adds keys to a section of a YAML text, or an item to a list, and leaves every other character as it is. The
/// result is parsed again, and must mean what the text meant, with only that addition.
public final class YamlEditor {

    private static final String NAME = "the configuration";

    private final String text;

    private YamlEditor(String text) {
        this.text = text;
    }

    /// Returns the text with `lines` at the end of the section, or empty if the section has a shape that cannot be
    /// edited, or has one of the keys already. A section in braces takes only a single line.
    ///
    /// - `section`: the keys that lead to it, in any letter case
    /// - `lines`: keys in block style, not indented, with any comments; or `- "item"`, to append it to a list
    public static Optional<String> add(String text, List<String> section, List<String> lines) {
        try {
            var expected = toValue(ConfigYamlParser.parse(NAME, text), section, String.join("\n", lines));
            return new YamlEditor(text)
                    .insert(section, lines)
                    .filter(edited ->
                            toValue(ConfigYamlParser.parse(NAME, edited)).equals(expected));
        } catch (IOException | ConfigException _) {
            return Optional.empty();
        }
    }

    private Optional<String> insert(List<String> section, List<String> lines) throws IOException {
        try (var parser = new YAMLFactory().createParser(text)) {
            parser.nextToken();
            for (var key : section) {
                if (!enter(parser, key)) {
                    return Optional.empty();
                }
            }
            var start = offsetOf(parser.currentTokenLocation());
            if (parser.currentToken() == JsonToken.START_ARRAY) {
                return Optional.of(appendToList(parser, start, lines.getFirst()));
            }
            if (!text.startsWith("{", start)) {
                return Optional.of(insertIntoBlock(start, lines));
            }
            parser.skipChildren();
            return lines.size() == 1
                    ? Optional.of(insertIntoBraces(offsetOf(parser.currentTokenLocation()), lines.getFirst()))
                    : Optional.empty();
        }
    }

    /// Moves from the start of a section to the start of the section below `key`.
    private static boolean enter(YAMLParser parser, String key) throws IOException {
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            var isWanted = parser.currentName().equalsIgnoreCase(key);
            var value = parser.nextToken();
            if (isWanted) {
                return value == JsonToken.START_OBJECT || value == JsonToken.START_ARRAY;
            }
            parser.skipChildren();
        }
        return false;
    }

    /// The parser counts columns in code points.
    private int offsetOf(JsonLocation location) {
        var offset = 0;
        for (var line = 1; line < location.getLineNr(); line++) {
            offset = endOfLine(offset);
        }
        var rest = text.codePointCount(offset, text.length());
        return text.offsetByCodePoints(offset, Math.min(rest, location.getColumnNr() - 1));
    }

    /// Returns the offset after the line break.
    private int endOfLine(int offset) {
        var lineBreak = text.indexOf('\n', offset);
        return lineBreak < 0 ? text.length() : lineBreak + 1;
    }

    /// The section ends with its last line that is indented like its first key. A comment further left belongs to
    /// what follows, unless more keys of the section come after it.
    private String insertIntoBlock(int firstKey, List<String> lines) {
        var indent = indentAt(firstKey);
        var end = endOfLine(firstKey);
        for (var at = end; at < text.length(); at = endOfLine(at)) {
            var line = text.substring(at, endOfLine(at));
            if (!line.isBlank() && line.startsWith(indent)) {
                end = endOfLine(at);
            } else if (!line.isBlank() && !line.strip().startsWith("#")) {
                break;
            }
        }
        return insertAfterLine(end, lines.stream().map(indent::concat).collect(Collectors.joining(lineBreak())));
    }

    private String appendToList(YAMLParser parser, int start, String item) throws IOException {
        var lastItem = start;
        while (parser.nextToken() == JsonToken.VALUE_STRING) {
            lastItem = offsetOf(parser.currentTokenLocation());
        }
        if (text.startsWith("[", start)) {
            return insertIntoBraces(offsetOf(parser.currentTokenLocation()), item.replaceFirst("^- ", ""));
        }
        return insertAfterLine(endOfLine(lastItem), indentAt(text.lastIndexOf('-', start)) + item);
    }

    /// `end` is the offset after that line's break, if it has one.
    private String insertAfterLine(int end, String added) {
        var before = text.substring(0, end);
        return before + (before.endsWith("\n") ? added + lineBreak() : lineBreak() + added) + text.substring(end);
    }

    private String indentAt(int offset) {
        return " ".repeat(offset - (text.lastIndexOf('\n', offset) + 1));
    }

    private String lineBreak() {
        return text.contains("\r\n") ? "\r\n" : "\n";
    }

    private String insertIntoBraces(int closingBrace, String line) {
        var before = text.substring(0, closingBrace).stripTrailing();
        var separator = before.endsWith("{") ? "" : before.endsWith(",") ? " " : ", ";
        return before + separator + line + text.substring(before.length());
    }

    /// Returns the value that `node` would have with the keys of `added` in the section.
    private static Object toValue(YamlNode node, List<String> section, String added) {
        if (section.isEmpty() && node instanceof YamlNode.Sequence list) {
            var items = ConfigYamlParser.parse(NAME, added) instanceof YamlNode.Sequence more
                    ? more.nodes()
                    : List.<YamlNode>of();
            return Stream.concat(list.nodes().stream(), items.stream())
                    .map(YamlEditor::toValue)
                    .toList();
        }
        var values = entriesOf(node);
        if (section.isEmpty()) {
            values.putAll(entriesOf(ConfigYamlParser.parse(NAME, added)));
        } else if (node instanceof YamlNode.Mapping mapping) {
            mapping.keys().forEach((key, entry) -> {
                if (key.equalsIgnoreCase(section.getFirst())) {
                    values.put(key, toValue(entry.value(), section.subList(1, section.size()), added));
                }
            });
        }
        return values;
    }

    /// Returns the node without its line numbers.
    private static Object toValue(YamlNode node) {
        return switch (node) {
            case YamlNode.Scalar scalar -> scalar.text();
            case YamlNode.Sequence sequence ->
                sequence.nodes().stream().map(YamlEditor::toValue).toList();
            case YamlNode.Mapping _ -> entriesOf(node);
        };
    }

    private static Map<String, Object> entriesOf(YamlNode node) {
        var values = new HashMap<String, Object>();
        if (node instanceof YamlNode.Mapping mapping) {
            mapping.keys().forEach((key, entry) -> values.put(key, toValue(entry.value())));
        }
        return values;
    }
}
