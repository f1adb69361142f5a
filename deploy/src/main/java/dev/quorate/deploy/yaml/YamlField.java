package dev.quorate.deploy.yaml;

import dev.quorate.core.command.DurationParser;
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
public record YamlField(Path file, String keyPath, int line, Node node, Mistakes mistakes, boolean inherited) {
    /// A variable of a shell, Kubernetes or a template, or a specifier of systemd, and the rest of that name.
    private static final Pattern VARIABLE =
            Pattern.compile("(\\$\\{[^}/]*+}|\\$\\(\\w++\\)|\\$[A-Za-z_]\\w*+|\\{\\{[^}/]*+}}|^%[A-Za-z](?=/))[^/]*+");

    private static final Set<String> LOOPBACK = Set.of("localhost", "127.0.0.1", "[::1]");

    /// The whole of a YAML text.
    public static YamlField root(Path file, String text, Mistakes mistakes) {
        return new YamlField(
                file, "", 1, YamlText.read(file.toString(), SavedText.withoutByteOrderMark(text)), mistakes, false);
    }

    /// `what` ends in what to write instead.
    public InvalidValue wrong(String what) {
        return new InvalidValue(file + ":" + line + ": "
                + (keyPath.isEmpty() ? "" : keyPath + (inherited ? Defaults.MARK : "") + ": ") + what);
    }

    /// Keeps the mistakes of `part` for the end, and goes on with `instead`, so that they hide no other.
    public <T> T orElse(Supplier<T> part, T instead) {
        try {
            return part.get();
        } catch (InvalidValue complaint) {
            mistakes.add(complaint);
            return instead;
        }
    }

    /// A mistake that does not keep the rest from being read.
    public void note(String what) {
        mistakes.add(wrong(what));
    }

    /// Returns the keys below, ignoring letter case. Reports any key that is not in `allowed`.
    public Section section(List<String> allowed) {
        var written = section("keys: " + String.join(", ", allowed)).values();
        var known = new LinkedHashMap<String, YamlField>();
        written.forEach((key, value) -> {
            var meant = key.toLowerCase(Locale.ROOT);
            if (!allowed.contains(meant)) {
                value.note("unknown key; write one of " + String.join(", ", allowed));
            } else if (known.putIfAbsent(meant, value) != null) {
                value.note("the key " + meant + " is here twice; keep one");
            }
        });
        return new Section(this, known, known.size() < written.size());
    }

    /// The keys below, whatever they are called. Nothing after the colon counts as no keys.
    public Section section(String wanted) {
        var values = new LinkedHashMap<String, YamlField>();
        switch (node) {
            case Node.Keys keys -> keys.keys().forEach((key, at) -> values.put(key, below(key, at)));
            case Node.Scalar(_, _, var blank) when blank -> {}
            case Node.Scalar _, Node.Items _ -> throw wrong("expected a section; write " + wanted);
        }
        return new Section(this, values, false);
    }

    /// Returns the value of one key below, ignoring letter case and all other keys.
    public Optional<YamlField> find(String key) {
        return node instanceof Node.Keys keys
                ? keys.keys().entrySet().stream()
                        .filter(one -> one.getKey().equalsIgnoreCase(key))
                        .map(one -> below(one.getKey(), one.getValue()))
                        .findFirst()
                : Optional.empty();
    }

    private YamlField below(String key, Node.Key at) {
        return new YamlField(
                file,
                keyPath.isEmpty() ? key : keyPath + "." + key,
                at.line(),
                at.value(),
                mistakes,
                inherited || at.inherited());
    }

    /// Returns the items of a list that must not be empty.
    public List<YamlField> items(String example) {
        if (!(node instanceof Node.Items(_, var nodes)) || nodes.isEmpty()) {
            throw wrong("expected a list with at least one item; write " + example);
        }
        return IntStream.range(0, nodes.size())
                .mapToObj(i -> new YamlField(
                        file, keyPath + "[" + i + "]", nodes.get(i).line(), nodes.get(i), mistakes, inherited))
                .toList();
    }

    /// Returns the items of a list, or this value if it is no list.
    public List<YamlField> oneOrMore(String example) {
        return node instanceof Node.Items ? items(example) : List.of(this);
    }

    /// Returns the texts of a list that must not be empty or contain duplicates.
    public List<String> texts(String example) {
        var texts = new ArrayList<String>();
        for (var item : items(example)) {
            var text = item.text(example);
            if (texts.contains(text)) {
                throw item.wrong(text + " is in this list twice; keep one");
            }
            texts.add(text);
        }
        return texts;
    }

    public String text(String example) {
        if (node instanceof Node.Scalar(_, var text, var blank) && !blank && !text.isBlank()) {
            if (text.matches("(?s)\\s*[\\u2018-\\u201e].*")) {
                throw wrong("curly quotes, as copied from a web page; write \"straight\" ones");
            }
            return text.replace('\u00a0', ' ').strip();
        }
        throw wrong("expected a single value; write " + example);
    }

    public boolean isList() {
        return node instanceof Node.Items;
    }

    public boolean isSection() {
        return node instanceof Node.Keys;
    }

    public boolean flag() {
        return switch (text("true or false").toLowerCase(Locale.ROOT)) {
            case "true", "yes", "on" -> true;
            case "false", "no", "off" -> false;
            default -> throw wrong("not a boolean; write true or false");
        };
    }

    public int number(int least, int most) {
        var wanted = "a number from " + least + " to " + most;
        var text = text(wanted);
        if (!text.matches("[0-9]{1,9}") || Integer.parseInt(text) < least || Integer.parseInt(text) > most) {
            throw wrong("not " + wanted + "; write one");
        }
        return Integer.parseInt(text);
    }

    /// `wanted` describes the bounds for the error message.
    public Duration duration(Duration least, Duration most, String wanted) {
        var text = text(wanted);
        // Nobody means months for a setting that ends at a day.
        var ambiguity = DurationParser.findAmbiguity(text).filter(_ -> most.toDays() > 1);
        if (ambiguity.isPresent()) {
            throw wrong(ambiguity.get());
        }
        var time = DurationParser.parse(text).orElseThrow(() -> wrong("not a duration; write " + wanted));
        if (time.compareTo(least) < 0 || time.compareTo(most) > 0) {
            throw wrong("too short or too long; write " + wanted);
        }
        return time;
    }

    /// A path; a relative one starts at the folder of the file.
    public Path path(String example) {
        return path(text(example), example);
    }

    public Path path(String text, String example) {
        if (text.matches("~[\\w.-]*(/.*)?")) {
            throw wrong("~ is a different folder for each user; write the full path");
        }
        try {
            var variable = VARIABLE.matcher(text);
            // An earlier release took such a name literally, and may have its store there.
            if (variable.find() && !Files.exists(besideFile(text.substring(0, variable.end())))) {
                throw wrong("variables are not expanded, so " + variable.group(1)
                        + " would be taken as a name; write the full path");
            }
            return besideFile(text);
        } catch (InvalidPathException e) {
            throw wrong("not a path; write " + example);
        }
    }

    private Path besideFile(String text) {
        var folder = file.toAbsolutePath().getParent();
        return (folder == null ? Path.of(text) : folder.resolve(text)).normalize();
    }

    /// Allows the unencrypted scheme only on this machine, for tests and proxies. Elsewhere it would expose a token.
    public String url(String scheme, String plain) {
        var example = scheme + "://HOST/PATH";
        var text = text(example);
        var uri = uri(text).orElseThrow(() -> wrong("not a URL; write " + example));
        if (uri.getHost() == null || uri.getScheme() == null || uri.getRawUserInfo() != null) {
            throw wrong("not a URL; write " + example);
        }
        if (uri.getScheme().equals(scheme) || (uri.getScheme().equals(plain) && LOOPBACK.contains(uri.getHost()))) {
            return text;
        }
        throw wrong(plain + " is for loopback only; write " + example);
    }

    private static Optional<URI> uri(String text) {
        try {
            return Optional.of(new URI(text));
        } catch (URISyntaxException e) {
            return Optional.empty();
        }
    }
}
