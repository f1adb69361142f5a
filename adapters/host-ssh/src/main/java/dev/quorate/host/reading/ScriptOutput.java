package dev.quorate.host.reading;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// What look.sh printed: pairs of a key and a value, each ended by NUL.
public record ScriptOutput(List<Pair> pairs) {
    public ScriptOutput {
        pairs = List.copyOf(pairs);
    }

    public record Pair(String key, String value) {}

    public static ScriptOutput parse(String out) {
        var pairs = new ArrayList<Pair>();
        var at = 0;
        while (at < out.length()) {
            var middle = out.indexOf('\0', at);
            var end = middle < 0 ? -1 : out.indexOf('\0', middle + 1);
            if (end < 0) {
                break;
            }
            pairs.add(new Pair(out.substring(at, middle), out.substring(middle + 1, end)));
            at = end + 1;
        }
        return new ScriptOutput(pairs);
    }

    /// Returns the rest of the first text that starts with `prefix`, or an empty string.
    public static String findAfterPrefix(Stream<String> texts, String prefix) {
        var found = texts.filter(text -> text.startsWith(prefix)).findFirst();
        return found.map(text -> text.substring(prefix.length())).orElse("");
    }

    public boolean has(String key) {
        return value(key).isPresent();
    }

    Optional<String> value(String key) {
        return values(key).stream().findFirst();
    }

    public String text(String key) {
        return value(key).orElse("");
    }

    public List<String> values(String key) {
        return pairs.stream()
                .filter(pair -> pair.key().equals(key))
                .map(Pair::value)
                .toList();
    }

    /// Returns the section, or a report without pairs if there is none.
    public ScriptOutput sectionOrEmpty(String key, String value) {
        return findSection(key, value).orElseGet(() -> new ScriptOutput(List.of()));
    }

    /// The part that begins with this key and value and ends before the next such key.
    Optional<ScriptOutput> findSection(String key, String value) {
        var start = pairs.indexOf(new Pair(key, value));
        if (start < 0) {
            return Optional.empty();
        }
        var end = start + 1;
        while (end < pairs.size() && !pairs.get(end).key().equals(key)) {
            end++;
        }
        return Optional.of(new ScriptOutput(pairs.subList(start + 1, end)));
    }
}
