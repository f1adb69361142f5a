package dev.quorate.deploy.yaml;

import java.util.LinkedHashMap;
import java.util.regex.Pattern;

/// Merges one section under each of several others, whatever its keys mean. Sections are merged key by key. A value or
/// a list replaces the default as a whole, and `none` removes it. Every value keeps its own line.
public final class Defaults {
    /// An error message has this after the key path, if the value was inherited from `defaults`.
    static final String MARK = " (from defaults)";

    private static final Pattern INHERITED_PATH = Pattern.compile(": \\S+" + Pattern.quote(MARK));

    private Defaults() {}

    /// Returns `entries` with `defaults` merged under each entry.
    public static YamlField under(YamlField entries, YamlField defaults) {
        if (!(entries.node() instanceof Node.Keys written)) {
            return entries;
        }
        var keys = new LinkedHashMap<String, Node.Key>();
        written.keys()
                .forEach((name, at) -> keys.put(name, new Node.Key(at.line(), merged(at.value(), defaults.node()))));
        return new YamlField(
                entries.file(),
                entries.keyPath(),
                entries.line(),
                new Node.Keys(written.line(), keys),
                entries.mistakes(),
                false);
    }

    /// Removes the key path from an error about an inherited value, so that one wrong default is reported only once.
    public static String withoutHeir(String complaint) {
        return INHERITED_PATH.matcher(complaint).replaceFirst("");
    }

    private static Node merged(Node own, Node standard) {
        if (!(standard instanceof Node.Keys defaults)) {
            return own;
        }
        return switch (own) {
            case Node.Keys written -> merged(written, defaults);
            case Node.Scalar(var line, _, var blank)
            when blank -> merged(new Node.Keys(line, new LinkedHashMap<>()), defaults);
            case Node.Scalar _, Node.Items _ -> own;
        };
    }

    private static Node merged(Node.Keys own, Node.Keys defaults) {
        var keys = new LinkedHashMap<>(own.keys());
        defaults.keys()
                .forEach((key, standard) -> own.keys().keySet().stream()
                        .filter(key::equalsIgnoreCase)
                        .findFirst()
                        .ifPresentOrElse(
                                written -> keys.computeIfPresent(
                                        written,
                                        (_, at) -> isNone(at.value())
                                                ? null
                                                : new Node.Key(at.line(), merged(at.value(), standard.value()))),
                                () -> keys.put(key, new Node.Key(standard.line(), standard.value(), true))));
        return new Node.Keys(own.line(), keys);
    }

    private static boolean isNone(Node node) {
        return node instanceof Node.Scalar(_, var text, _) && text.equalsIgnoreCase("none");
    }
}
