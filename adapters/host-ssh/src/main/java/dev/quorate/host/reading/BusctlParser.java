package dev.quorate.host.reading;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// Reads what `busctl call` prints: a D-Bus signature and then the values, as busctl(1) describes them for parameters.
/// Every systemd prints this form; `--json` came with 240, and RHEL 8 has 239.
final class BusctlParser {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    /// D-Bus allows no deeper nesting.
    private static final int MAX_DEPTH = 64;

    private static final String ESCAPE_LETTERS = "abfnrtv\\\"'";
    private static final String ESCAPE_VALUES = "\007\b\f\n\r\t\013\\\"'";

    private static final Pattern NUMBER = Pattern.compile("-?\\d{1,20}");

    private final String text;
    private int position;

    private BusctlParser(String text) {
        this.text = text;
    }

    /// Returns the properties in a reply to GetAll, with structures as arrays; empty for any other text.
    static Optional<Map<String, JsonNode>> parseProperties(String text) {
        try {
            var reply = new BusctlParser(text);
            if (!reply.readWord().equals("a{sv}")) {
                return Optional.empty();
            }
            var properties = new HashMap<String, JsonNode>();
            reply.readValue("a{sv}", 0)
                    .forEach(entry -> properties.put(entry.path(0).asText(), entry.path(1)));
            return text.substring(reply.position).isBlank() ? Optional.of(properties) : Optional.empty();
        } catch (IllegalArgumentException | IndexOutOfBoundsException _) {
            return Optional.empty();
        }
    }

    private JsonNode readValue(String type, int depth) {
        if (depth > MAX_DEPTH) {
            throw new IllegalArgumentException("nested too deeply");
        }
        return switch (type.charAt(0)) {
            case 's', 'o', 'g' -> NODES.textNode(readString());
            case 'b' -> NODES.booleanNode(readWord().equals("true"));
            case 'y', 'n', 'q', 'i', 'u', 'x', 't', 'h' -> parseNumber(readWord());
            case 'd' -> NODES.textNode(readWord());
            case 'v' -> readValue(readWord(), depth + 1);
            case 'a' -> readArray(type.substring(1), depth + 1);
            case '(', '{' -> readStructure(type.substring(1, type.length() - 1), depth + 1);
            default -> throw new IllegalArgumentException("no type of D-Bus");
        };
    }

    private static JsonNode parseNumber(String word) {
        if (!NUMBER.matcher(word).matches()) {
            throw new IllegalArgumentException("no number of 64 bits");
        }
        return NODES.numberNode(new BigInteger(word));
    }

    private JsonNode readArray(String type, int depth) {
        var elements = NODES.arrayNode();
        for (var left = Integer.parseInt(readWord()); left > 0; left--) {
            elements.add(readValue(type, depth));
        }
        return elements;
    }

    /// A structure has at least one field, so each element of an array uses up some text.
    private JsonNode readStructure(String types, int depth) {
        var fields = NODES.arrayNode();
        var from = 0;
        do {
            var to = findTypeEnd(types, from);
            fields.add(readValue(types.substring(from, to), depth));
            from = to;
        } while (from < types.length());
        return fields;
    }

    private static int findTypeEnd(String types, int from) {
        var open = 0;
        var end = from;
        char code;
        do {
            code = types.charAt(end++);
            open += code == '(' || code == '{' ? 1 : code == ')' || code == '}' ? -1 : 0;
        } while (open > 0 || code == 'a');
        return end;
    }

    private String readWord() {
        skipBlanks();
        var from = position;
        while (position < text.length() && !Character.isWhitespace(text.charAt(position))) {
            position++;
        }
        return text.substring(from, position);
    }

    /// A string has the escapes of C, with three octal digits for each byte that is not printable ASCII.
    private String readString() {
        skipBlanks();
        if (text.charAt(position++) != '"') {
            throw new IllegalArgumentException("no string");
        }
        var bytes = new ByteArrayOutputStream();
        for (var next = text.charAt(position++); next != '"'; next = text.charAt(position++)) {
            bytes.write(next == '\\' ? readEscape() : next);
        }
        return bytes.toString(StandardCharsets.UTF_8);
    }

    private int readEscape() {
        var named = ESCAPE_LETTERS.indexOf(text.charAt(position));
        position += named < 0 ? 3 : 1;
        return named < 0 ? Integer.parseInt(text, position - 3, position, 8) : ESCAPE_VALUES.charAt(named);
    }

    private void skipBlanks() {
        while (text.charAt(position) == ' ') {
            position++;
        }
    }
}
