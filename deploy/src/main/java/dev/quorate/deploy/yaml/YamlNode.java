package dev.quorate.deploy.yaml;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/// A YAML value with its line number. Scalars stay text, because an 18-digit ID is not a number.
sealed interface YamlNode {
    int line();

    /// `blank` is true if nothing was written after the colon.
    record Scalar(int line, String text, boolean blank) implements YamlNode {}

    record Sequence(int line, List<YamlNode> nodes) implements YamlNode {
        public Sequence {
            nodes = List.copyOf(nodes);
        }
    }

    /// Keys in the order of the file.
    record Mapping(int line, SequencedMap<String, MappingEntry> keys) implements YamlNode {
        public Mapping {
            keys = new LinkedHashMap<>(keys);
        }
    }

    /// Holds the key's own line, because its value may start further down.
    ///
    /// - `inherited`: whether it was written under `defaults`
    record MappingEntry(int line, YamlNode value, boolean inherited) {}
}
