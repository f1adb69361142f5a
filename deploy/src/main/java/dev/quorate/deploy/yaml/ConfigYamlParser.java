package dev.quorate.deploy.yaml;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLParser;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;

/// Parses a YAML text into nodes with line numbers. Allows one document, at most 20 levels, and no anchors, aliases or
/// tags: they are hard to read at a glance, and a few bytes of them can expand to gigabytes.
final class ConfigYamlParser {
    private static final int MAX_DEPTH = 20;

    private final String name;
    private final YAMLParser parser;

    private ConfigYamlParser(String name, String text) throws IOException {
        this.name = name;
        this.parser = new YAMLFactory().createParser(text);
    }

    /// `name` is the file's name in error messages.
    static YamlNode parse(String name, String text) {
        refuseControlCharacters(name, text);
        PasteDamageCheck.findPasteFlaw(text).ifPresent(flaw -> {
            throw new ConfigException(name + ":" + flaw.line() + ": " + flaw.what() + "; " + flaw.instead());
        });
        try {
            return new ConfigYamlParser(name, text).readDocument();
        } catch (JacksonException malformed) {
            throw syntaxError(name, text, malformed);
        } catch (IOException impossible) {
            throw new IllegalStateException("reading a text needs no I/O", impossible);
        }
    }

    private YamlNode readDocument() throws IOException {
        if (parser.nextToken() == null) {
            throw new ConfigException(
                    name + ": is empty; run `quorate init`, or write at least store, clusters, people and chats");
        }
        var root = readNode(1);
        if (parser.nextToken() != null) {
            throw error("a second YAML document begins here; merge it into the first");
        }
        return root;
    }

    private YamlNode readNode(int depth) throws IOException {
        refuseAnchors();
        if (depth > MAX_DEPTH) {
            throw error("more than " + MAX_DEPTH + " levels deep; check the indentation and the brackets");
        }
        return switch (parser.currentToken()) {
            case START_OBJECT -> readMapping(depth);
            case START_ARRAY -> readSequence(depth);
            case VALUE_NULL -> new YamlNode.Scalar(currentLine(), "", true);
            default -> new YamlNode.Scalar(currentLine(), parser.getText(), false);
        };
    }

    private YamlNode readMapping(int depth) throws IOException {
        var line = currentLine();
        var keys = new LinkedHashMap<String, YamlNode.MappingEntry>();
        while (parser.nextToken() != JsonToken.END_OBJECT) {
            refuseAnchors();
            var key = parser.currentName();
            var keyLine = currentLine();
            var first = keys.get(key);
            if (first != null) {
                throw error("the key " + key + " is here twice, first in line " + first.line() + "; keep one");
            }
            parser.nextToken();
            keys.put(key, new YamlNode.MappingEntry(keyLine, readNode(depth + 1), false));
        }
        return new YamlNode.Mapping(line, keys);
    }

    private YamlNode readSequence(int depth) throws IOException {
        var line = currentLine();
        var nodes = new ArrayList<YamlNode>();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            nodes.add(readNode(depth + 1));
        }
        return new YamlNode.Sequence(line, nodes);
    }

    private void refuseAnchors() throws IOException {
        if (parser.isCurrentAlias() || parser.getObjectId() != null) {
            throw error("anchors (&) and aliases (*) are not supported; write the value out, in quotes if it begins"
                    + " with & or *");
        }
        if (parser.getTypeId() != null) {
            throw error("tags (!) are not supported; write the plain value, in quotes if it begins with !");
        }
    }

    private ConfigException error(String what) {
        return new ConfigException(name + ":" + currentLine() + ": " + what);
    }

    private int currentLine() {
        return parser.currentTokenLocation().getLineNr();
    }

    private static void refuseControlCharacters(String name, String text) {
        var line = 1;
        for (var at = 0; at < text.length(); at++) {
            var c = text.charAt(at);
            if (c == '\n') {
                line++;
            } else if (Character.isISOControl(c) && c != '\t' && c != '\r') {
                throw new ConfigException(
                        name + ":" + line + ": a control character, " + Character.getName(c) + "; remove it");
            }
        }
    }

    /// Reports the line, the column and the usual causes, which help more than SnakeYAML's tokens and block ends.
    private static ConfigException syntaxError(String name, String text, JacksonException malformed) {
        var where = malformed.getLocation();
        if (where == null) {
            return new ConfigException(name + ": not YAML; check brackets, quotes and indentation");
        }
        var line = Math.max(1, where.getLineNr());
        // The parser stops at the last word before a tab, which may be many lines above it.
        var tab = PasteDamageCheck.findIndentingTab(text).orElse(null);
        if (tab != null) {
            return new ConfigException(name + ":" + tab.line() + ":1: " + tab.what() + "; " + tab.instead());
        }
        return new ConfigException(name + ":" + line + ":" + Math.max(1, where.getColumnNr())
                + ": invalid YAML; check this line and those above for indentation, a space after each colon,"
                + " and closing quotes");
    }
}
