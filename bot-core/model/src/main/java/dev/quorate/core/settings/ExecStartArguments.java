package dev.quorate.core.settings;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Reads etcd's flags out of an ExecStart.
public final class ExecStartArguments {
    private static final Pattern BRACED_VARIABLE = Pattern.compile("\\$\\{(\\w+)}");
    private static final Pattern WORD = Pattern.compile("(?:[^\\s\"']++|\"[^\"]*+\"|'[^']*+')++");

    private static final Pattern SHELL = Pattern.compile("(?:.*/)?(?:ba|da)?sh");

    private ExecStartArguments() {}

    /// Expands variables by the rules of systemd.service(5). `$NAME` as a separate word becomes the words of that
    /// variable, or none if it is unset. `${NAME}` becomes its value anywhere. The text after `sh -c` is split into
    /// words.
    public static List<String> expandVariables(List<String> words, Map<String, String> environment) {
        var text = indexOfShellText(words);
        if (text < 0 && words.stream().noneMatch(word -> word.contains("$"))) {
            return words;
        }
        return Stream.iterate(0, at -> at < words.size(), at -> at + 1)
                .flatMap(at -> at == text
                        ? splitAndUnquote(expandBraces(words.get(at), environment))
                        : words.get(at).matches("\\$[^{$].*")
                                ? splitAndUnquote(
                                        environment.getOrDefault(words.get(at).substring(1), ""))
                                : Stream.of(expandBraces(words.get(at), environment)))
                .toList();
    }

    /// Returns the index of the command text after `sh -c`; -1 if there is none.
    public static int indexOfShellText(List<String> words) {
        return words.size() > 2 && isShell(words.getFirst()) && words.get(1).matches("-[a-z]*c") ? 2 : -1;
    }

    public static boolean isShell(String word) {
        return word.endsWith("sh") && SHELL.matcher(word).matches();
    }

    private static String expandBraces(String word, Map<String, String> environment) {
        return BRACED_VARIABLE
                .matcher(word)
                .replaceAll(name -> Matcher.quoteReplacement(environment.getOrDefault(name.group(1), "")));
    }

    private static Stream<String> splitAndUnquote(String value) {
        return WORD.matcher(value).results().map(word -> word.group().replaceAll("[\"']", ""));
    }

    /// The value of `--flag=value` or `--flag value`, with one dash or two; the last one wins, as in etcd.
    /// Empty for a switch that ends the line.
    public static Optional<String> findFlagValue(List<String> arguments, String flag) {
        Optional<String> found = Optional.empty();
        for (var i = 0; i < arguments.size(); i++) {
            var argument = withTwoDashes(arguments.get(i));
            if (argument.startsWith(flag + "=")) {
                found = Optional.of(argument.substring(flag.length() + 1));
            } else if (argument.equals(flag)) {
                found = Optional.of(i + 1 < arguments.size() ? arguments.get(i + 1) : "");
            }
        }
        return found;
    }

    private static String withTwoDashes(String argument) {
        return argument.startsWith("-") && !argument.startsWith("--") ? "-" + argument : argument;
    }

    /// Returns the names of the flags among these words, without dashes.
    public static List<String> listFlags(List<String> words) {
        return words.stream()
                .filter(word -> word.matches("(?s)--?[a-z][\\w-]*(=.*)?"))
                .map(word -> word.replaceFirst("^--?", "").split("=", 2)[0])
                .distinct()
                .toList();
    }

    /// Whether the word after this bootstrap flag is its value: a switch has none.
    public static boolean takesValue(String flag) {
        return !flag.contains("discovery-insecure-");
    }

    /// Whether this program is etcd itself, and no wrapper.
    public static boolean isEtcd(String program) {
        return program.matches("(.*/)?etcd2?");
    }
}
