package dev.quorate.core.cluster.hosts;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A `docker run` or `podman run` command line: options, the image at `imageAt`, and the command after it.
public record ContainerRun(List<String> words, List<Map.Entry<String, String>> options, int imageAt) {
    /// The options without a value. All others take one.
    private static final Pattern VALUELESS_OPTION = Pattern.compile(
            "-[ditPq]+|--(rm|rmi|replace|detach|interactive|tty|init|privileged|quiet|read-only(-tmpfs)?|no-[a-z]+"
                    + "|publish-all|sig-proxy|oom-kill-disable|env-host|http-proxy|tls-verify|passwd|unsetenv-all)");

    public ContainerRun {
        words = List.copyOf(words);
        options = List.copyOf(options);
    }

    /// Parses a command line. Returns empty for anything but `docker run` or `podman run`.
    public static Optional<ContainerRun> of(List<String> words) {
        if (!words.contains("run") || !words.getFirst().matches("(.*/)?(docker|podman)")) {
            return Optional.empty();
        }
        var options = new ArrayList<Map.Entry<String, String>>();
        for (var at = words.indexOf("run") + 1; at < words.size(); at++) {
            var word = words.get(at);
            if (!word.startsWith("-")) {
                return Optional.of(new ContainerRun(words, options, at));
            }
            if (word.matches("(?s)-[evpu][^=].*")) {
                options.add(Map.entry(word.substring(0, 2), word.substring(2)));
            } else if (word.contains("=")) {
                options.add(Map.entry(word.split("=", 2)[0], word.split("=", 2)[1]));
            } else if (VALUELESS_OPTION.matcher(word).matches() || at + 1 == words.size()) {
                options.add(Map.entry(word, "true"));
            } else {
                options.add(Map.entry(word, words.get(++at)));
            }
        }
        return Optional.empty();
    }

    public String engine() {
        return words.getFirst().endsWith("docker") ? "docker" : "podman";
    }

    public String image() {
        return words.get(imageAt);
    }

    public List<String> command() {
        return words.subList(imageAt + 1, words.size());
    }

    /// The values of the options whose name fits this pattern.
    public Stream<String> values(String names) {
        return options.stream().filter(option -> option.getKey().matches(names)).map(Map.Entry::getValue);
    }

    public boolean detaches() {
        return values("--detach|-[itPq]*d[itPq]*").anyMatch("true"::equals);
    }

    public SortedMap<String, String> variables(Map<String, String> outside) {
        return variables(values("-e|--env"), outside);
    }

    /// Parses assignments. Quotes are literal, a bare name takes its value from `outside`, and the last value wins.
    public static SortedMap<String, String> variables(Stream<String> assignments, Map<String, String> outside) {
        var variables = new TreeMap<String, String>();
        assignments
                .map(line -> line.stripLeading().split("=", 2))
                .filter(parts -> parts[0].matches("\\w+"))
                .forEach(parts ->
                        variables.put(parts[0], parts.length == 2 ? parts[1] : outside.getOrDefault(parts[0], "")));
        return variables;
    }

    /// Maps each container path to a host path or a volume name.
    public SortedMap<String, String> mounts() {
        var mounts = new TreeMap<String, String>();
        values("-v|--volume")
                .map(volume -> volume.split(":", -1))
                .forEach(parts -> mounts.put(parts[parts.length > 1 ? 1 : 0], parts.length > 1 ? parts[0] : ""));
        values("--mount")
                .forEach(mount -> mounts.put(
                        readMountField(mount, "target|dst|destination"),
                        mount.contains("subpath=") ? "" : readMountField(mount, "source|src")));
        return mounts;
    }

    private static String readMountField(String mount, String names) {
        return Stream.of(mount.split(",", -1))
                .filter(field -> field.matches("(" + names + ")=.*"))
                .map(field -> field.split("=", 2)[1])
                .findFirst()
                .orElse("");
    }
}
