package dev.quorate.deploy.yaml;

import java.util.LinkedHashMap;
import java.util.regex.Pattern;

/// Merges one section under each of several others, whatever its keys mean. Sections are merged key by key. A value or
/// a list replaces the default as a whole, and `none` removes it. Every value keeps its own line.
public final class YamlDefaults {
    /// An error message has this after the key path, if the value was inherited from `defaults`.
    static final String INHERITED_SUFFIX = " (from defaults)";

    private static final Pattern INHERITED_PATH = Pattern.compile(": \\S+" + Pattern.quote(INHERITED_SUFFIX));

    private YamlDefaults() {}

    /// Returns `entries` with `defaults` merged under each entry.
    public static YamlField applyToEach(YamlField entries, YamlField defaults) {
        if (!(entries.node() instanceof YamlNode.Mapping written)) {
            return entries;
        }
        var keys = new LinkedHashMap<String, YamlNode.MappingEntry>();
        written.keys().forEach((name, at) -> keys.put(name, merge(at, defaults.node())));
        var merged = new YamlNode.Mapping(written.line(), keys);
        return new YamlField(entries.file(), entries.keyPath(), entries.line(), merged, entries.mistakes(), false);
    }

    /// Removes the key path from an error about an inherited value, so that one wrong default is reported only once.
    public static String stripInheritedPath(String complaint) {
        return INHERITED_PATH.matcher(complaint).replaceFirst("");
    }

    private static YamlNode.MappingEntry merge(YamlNode.MappingEntry own, YamlNode defaultValue) {
        return new YamlNode.MappingEntry(own.line(), merge(own.value(), defaultValue), false);
    }

    private static YamlNode merge(YamlNode own, YamlNode defaultValue) {
        if (!(defaultValue instanceof YamlNode.Mapping defaults)) {
            return own;
        }
        return switch (own) {
            case YamlNode.Mapping written -> merge(written, defaults);
            case YamlNode.Scalar(var line, _, var blank)
            when blank -> merge(new YamlNode.Mapping(line, new LinkedHashMap<>()), defaults);
            case YamlNode.Scalar _, YamlNode.Sequence _ -> own;
        };
    }

    private static YamlNode merge(YamlNode.Mapping own, YamlNode.Mapping defaults) {
        var keys = new LinkedHashMap<>(own.keys());
        defaults.keys().forEach((key, defaultValue) -> {
            var written =
                    own.keys().keySet().stream().filter(key::equalsIgnoreCase).findFirst();
            if (written.isPresent()) {
                keys.computeIfPresent(
                        written.get(), (_, at) -> isNone(at.value()) ? null : merge(at, defaultValue.value()));
            } else {
                keys.put(key, new YamlNode.MappingEntry(defaultValue.line(), defaultValue.value(), true));
            }
        });
        return new YamlNode.Mapping(own.line(), keys);
    }

    private static boolean isNone(YamlNode node) {
        return node instanceof YamlNode.Scalar(_, var text, _) && text.equalsIgnoreCase("none");
    }
}
