package dev.quorate.deploy.yaml;

import dev.quorate.core.command.DurationParser;
import dev.quorate.core.command.TypoMatcher;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// One value in the file and its key path, such as `people.alice.groups` in line 12. Each accessor returns a typed
/// value or throws an error that says what to write.
///
/// - `inherited`: whether the value comes from `defaults`; `line` is then the line there
public record YamlField(Path file, String keyPath, int line, YamlNode node, ConfigErrors mistakes, boolean inherited) {
    /// A variable of a shell, Kubernetes or a template, or a specifier of systemd, and the rest of that name.
    private static final Pattern VARIABLE =
            Pattern.compile("(\\$\\{[^}/]*+}|\\$\\(\\w++\\)|\\$[A-Za-z_]\\w*+|\\{\\{[^}/]*+}}|^%[A-Za-z](?=/))[^/]*+");

    private static final Set<String> LOOPBACK = Set.of("localhost", "127.0.0.1", "[::1]");

    /// The whole of a YAML text.
    public static YamlField root(Path file, String text, ConfigErrors configErrors) {
        var node = ConfigYamlParser.parse(file.toString(), text);
        return new YamlField(file, "", 1, node, configErrors, false);
    }

    /// `what` ends in what to write instead.
    public ConfigException error(String what) {
        return new ConfigException(file + ":" + line + ": "
                + (keyPath.isEmpty() ? "" : keyPath + (inherited ? YamlDefaults.INHERITED_SUFFIX : "") + ": ") + what);
    }

    /// Keeps the mistakes of `part` for the end, and goes on with `fallback`, so that they hide no other.
    public <T> T readOrElse(Supplier<T> part, T fallback) {
        try {
            return part.get();
        } catch (ConfigException complaint) {
            mistakes.add(complaint);
            return fallback;
        }
    }

    /// A mistake that does not keep the rest from being read.
    public void recordError(String what) {
        mistakes.add(error(what));
    }

    /// Returns the keys below, ignoring letter case. Reports any key that is not in `allowed`.
    public YamlSection asSection(List<String> allowed) {
        var written = asSection("keys: " + String.join(", ", allowed)).values();
        var known = new LinkedHashMap<String, YamlField>();
        written.forEach((key, value) -> {
            var meant = key.toLowerCase(Locale.ROOT);
            if (!allowed.contains(meant)) {
                value.recordError(TypoMatcher.findNearest(key, allowed)
                        .map(near -> "unknown key; did you mean `" + near + "`?")
                        .orElseGet(() -> "unknown key; write one of " + String.join(", ", allowed)));
            } else if (known.putIfAbsent(meant, value) != null) {
                value.recordError("the key " + meant + " is here twice; keep one");
            }
        });
        return new YamlSection(this, known, known.size() < written.size());
    }

    /// The keys below, whatever they are called. Nothing after the colon counts as no keys.
    public YamlSection asSection(String wanted) {
        var values = new LinkedHashMap<String, YamlField>();
        switch (node) {
            case YamlNode.Mapping mapping -> mapping.keys().forEach((key, at) -> values.put(key, childField(key, at)));
            case YamlNode.Scalar(_, _, var blank) when blank -> {}
            case YamlNode.Scalar _, YamlNode.Sequence _ -> throw error("expected a section; write " + wanted);
        }
        return new YamlSection(this, values, false);
    }

    /// Returns the value of one key below, ignoring letter case and all other keys.
    public Optional<YamlField> find(String key) {
        return node instanceof YamlNode.Mapping mapping
                ? mapping.keys().entrySet().stream()
                        .filter(one -> one.getKey().equalsIgnoreCase(key))
                        .map(one -> childField(one.getKey(), one.getValue()))
                        .findFirst()
                : Optional.empty();
    }

    private YamlField childField(String key, YamlNode.MappingEntry at) {
        var childPath = keyPath.isEmpty() ? key : keyPath + "." + key;
        return new YamlField(file, childPath, at.line(), at.value(), mistakes, inherited || at.inherited());
    }

    /// Returns the items of a list that must not be empty.
    public List<YamlField> asList(String example) {
        if (!(node instanceof YamlNode.Sequence(_, var nodes)) || nodes.isEmpty()) {
            throw error("expected a list with at least one item; write " + example);
        }
        return IntStream.range(0, nodes.size())
                .mapToObj(i -> new YamlField(
                        file, keyPath + "[" + i + "]", nodes.get(i).line(), nodes.get(i), mistakes, inherited))
                .toList();
    }

    /// Returns the items of a list, or this value if it is no list.
    public List<YamlField> asOneOrMore(String example) {
        return node instanceof YamlNode.Sequence ? asList(example) : List.of(this);
    }

    /// Returns the texts of a list that must not be empty or contain duplicates.
    public List<String> asTexts(String example) {
        var texts = new ArrayList<String>();
        for (var item : asList(example)) {
            var text = item.asText(example);
            if (texts.contains(text)) {
                throw item.error(text + " is in this list twice; keep one");
            }
            texts.add(text);
        }
        return texts;
    }

    public String asText(String example) {
        if (node instanceof YamlNode.Scalar(_, var text, var blank) && !blank && !text.isBlank()) {
            if (text.matches("(?s)\\s*[\\u2018-\\u201e].*")) {
                throw error("curly quotes, as copied from a web page; write \"straight\" ones");
            }
            return text.replace('\u00a0', ' ').strip();
        }
        throw error("expected a single value; write " + example);
    }

    public boolean isList() {
        return node instanceof YamlNode.Sequence;
    }

    public boolean isSection() {
        return node instanceof YamlNode.Mapping;
    }

    public boolean isBoolean() {
        return asText("true or false").matches("(?i)true|yes|on|false|no|off");
    }

    public boolean asBoolean() {
        return switch (asText("true or false").toLowerCase(Locale.ROOT)) {
            case "true", "yes", "on" -> true;
            case "false", "no", "off" -> false;
            default -> throw error("not a boolean; write true or false");
        };
    }

    public int asInt(int min, int max) {
        var wanted = "a number from " + min + " to " + max;
        var text = asText(wanted);
        if (!text.matches("[0-9]{1,9}") || Integer.parseInt(text) < min || Integer.parseInt(text) > max) {
            throw error("not " + wanted + "; write one");
        }
        return Integer.parseInt(text);
    }

    /// `wanted` describes the bounds for the error message.
    public Duration asDuration(Duration min, Duration max, String wanted) {
        var time = DurationParser.parse(asText(wanted)).orElseThrow(() -> error("not a duration; write " + wanted));
        if (time.compareTo(min) < 0 || time.compareTo(max) > 0) {
            throw error("too short or too long; write " + wanted);
        }
        return time;
    }

    /// A path; a relative one starts at the folder of the file.
    public Path asPath(String example) {
        return asPath(asText(example), example);
    }

    public Path asPath(String text, String example) {
        if (text.matches("~[\\w.-]*(/.*)?")) {
            throw error("~ is a different folder for each user; write the full path");
        }
        try {
            var variable = VARIABLE.matcher(text);
            // A folder that really has such a name may hold the store, so it is accepted.
            if (variable.find() && !Files.exists(resolveRelative(text.substring(0, variable.end())))) {
                throw error("variables are not expanded, so " + variable.group(1)
                        + " would be taken as a name; write the full path");
            }
            return resolveRelative(text);
        } catch (InvalidPathException e) {
            throw error("not a path; write " + example);
        }
    }

    private Path resolveRelative(String text) {
        var folder = file.toAbsolutePath().getParent();
        return (folder == null ? Path.of(text) : folder.resolve(text)).normalize();
    }

    /// Allows the unencrypted scheme only on this machine, for tests and proxies. Elsewhere it would expose a token.
    public String asUrl(String scheme, String plainScheme) {
        var example = scheme + "://HOST/PATH";
        var text = asText(example);
        var uri = parseUri(text).orElseThrow(() -> error("not a URL; write " + example));
        if (uri.getHost() == null || uri.getScheme() == null || uri.getRawUserInfo() != null) {
            throw error("not a URL; write " + example);
        }
        if (uri.getScheme().equals(scheme)
                || (uri.getScheme().equals(plainScheme) && LOOPBACK.contains(uri.getHost()))) {
            return text;
        }
        throw error(plainScheme + " is for loopback only; write " + example);
    }

    private static Optional<URI> parseUri(String text) {
        try {
            return Optional.of(new URI(text));
        } catch (URISyntaxException e) {
            return Optional.empty();
        }
    }
}
