package dev.quorate.deploy.yaml;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/// A YAML value with its line number. Scalars stay text, because an 18-digit ID is not a number.
sealed interface Node {
    int line();

    /// `blank` is true if nothing was written after the colon.
    record Scalar(int line, String text, boolean blank) implements Node {}

    record Items(int line, List<Node> nodes) implements Node {
        public Items {
            nodes = List.copyOf(nodes);
        }
    }

    /// Keys in the order of the file.
    record Keys(int line, SequencedMap<String, Key> keys) implements Node {
        public Keys {
            keys = new LinkedHashMap<>(keys);
        }
    }

    /// Holds the key's own line, because its value may start further down.
    ///
    /// - `inherited`: whether it was written under `defaults`
    record Key(int line, Node value, boolean inherited) {
        Key(int line, Node value) {
            this(line, value, false);
        }
    }
}
