package dev.quorate.deploy.yaml;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.StringReader;
import java.math.BigDecimal;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.OptionalInt;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/// Reads the YAML of other programs, with the anchors and merge keys that Jackson passes over. An alias shares its
/// anchor's node, so the tree is never larger than the text. No tag creates an object.
public final class ThirdPartyYamlReader {
    /// A value that Ansible's vault has encrypted becomes an object with this key, as in Ansible's own JSON.
    public static final String ANSIBLE_VAULT_KEY = "__ansible_vault";

    private static final int MAX_DEPTH = 50;
    private static final int MAX_MERGED_KEYS = 1_000_000;
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    /// What a key that appears twice in one mapping means.
    public enum DuplicateKeys {
        REFUSED,
        LAST_WINS
    }

    /// The text is not YAML. It carries no word of the text, which may hold secrets.
    public static final class MalformedException extends Exception {
        private static final long serialVersionUID = 1;
        private final int line;

        private MalformedException(int line) {
            this.line = line;
        }

        public OptionalInt line() {
            return line > 0 ? OptionalInt.of(line) : OptionalInt.empty();
        }
    }

    private final DuplicateKeys duplicateKeys;
    private final IdentityHashMap<Node, JsonNode> convertedNodes = new IdentityHashMap<>();
    private int mergedKeyCount;

    private ThirdPartyYamlReader(DuplicateKeys duplicateKeys) {
        this.duplicateKeys = duplicateKeys;
    }

    /// Returns the first document, or a missing node if there is none.
    public static JsonNode read(String text, DuplicateKeys duplicateKeys) throws MalformedException {
        var options = new LoaderOptions();
        options.setCodePointLimit(text.length() + 1);
        options.setMaxAliasesForCollections(Integer.MAX_VALUE);
        options.setNestingDepthLimit(MAX_DEPTH);
        try {
            var documents = new Yaml(options).composeAll(new StringReader(text)).iterator();
            return documents.hasNext()
                    ? new ThirdPartyYamlReader(duplicateKeys).convertNode(documents.next(), 0)
                    : NODES.missingNode();
        } catch (MarkedYAMLException e) {
            throw new MalformedException(
                    e.getProblemMark() == null ? 0 : e.getProblemMark().getLine() + 1);
        } catch (YAMLException _) {
            throw new MalformedException(0);
        }
    }

    /// The depth also ends an anchor that contains itself.
    private JsonNode convertNode(Node node, int depth) throws MalformedException {
        var known = convertedNodes.get(node);
        if (known != null) {
            return known;
        }
        if (depth > MAX_DEPTH) {
            throw malformedAt(node);
        }
        JsonNode made;
        if (node instanceof MappingNode mapping) {
            made = convertMapping(mapping, depth);
        } else if (node instanceof SequenceNode sequence) {
            var items = NODES.arrayNode();
            for (var item : sequence.getValue()) {
                items.add(convertNode(item, depth + 1));
            }
            made = items;
        } else {
            made = convertScalar((ScalarNode) node);
        }
        convertedNodes.put(node, made);
        return made;
    }

    /// A mapping's own keys beat merged ones, and an earlier source beats a later one.
    private ObjectNode convertMapping(MappingNode mapping, int depth) throws MalformedException {
        var object = NODES.objectNode();
        var own = NODES.objectNode();
        var keys = new HashSet<String>();
        for (var entry : mapping.getValue()) {
            if (!(entry.getKeyNode() instanceof ScalarNode key)) {
                throw malformedAt(entry.getKeyNode());
            }
            var value = convertNode(entry.getValueNode(), depth + 1);
            if (key.getTag().equals(Tag.MERGE)) {
                for (var source : value.isArray() ? value.valueStream().toList().reversed() : List.of(value)) {
                    mergedKeyCount += source.size();
                    if (!(source instanceof ObjectNode more) || mergedKeyCount > MAX_MERGED_KEYS) {
                        throw malformedAt(key);
                    }
                    object.setAll(more);
                }
            } else if (keys.add(key.getValue()) || duplicateKeys == DuplicateKeys.LAST_WINS) {
                own.set(key.getValue(), value);
            } else {
                throw malformedAt(key);
            }
        }
        object.setAll(own);
        return object;
    }

    private static JsonNode convertScalar(ScalarNode scalar) {
        var text = scalar.getValue();
        var tag = scalar.getTag();
        if (tag.equals(Tag.NULL)) {
            return NODES.nullNode();
        }
        if (tag.equals(Tag.BOOL)) {
            return NODES.booleanNode(text.matches("(?i)true|yes|on"));
        }
        if (tag.equals(Tag.INT)) {
            try {
                return NODES.numberNode(Long.decode(text.replace("_", "")));
            } catch (NumberFormatException _) {
                return NODES.textNode(text);
            }
        }
        if (tag.equals(Tag.FLOAT) && text.matches("[-+]?\\d{1,30}(\\.\\d{1,30})?([eE][-+]?\\d{1,2})?")) {
            return new DecimalNode(new BigDecimal(text));
        }
        return tag.getValue().startsWith("!vault")
                ? NODES.objectNode().put(ANSIBLE_VAULT_KEY, "")
                : NODES.textNode(text);
    }

    private static MalformedException malformedAt(Node node) {
        return new MalformedException(node.getStartMark().getLine() + 1);
    }
}
