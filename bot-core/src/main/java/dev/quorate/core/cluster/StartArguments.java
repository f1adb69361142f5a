package dev.quorate.core.cluster;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Reads etcd's flags out of an ExecStart.
final class StartArguments {
    private static final Pattern BRACED = Pattern.compile("\\$\\{(\\w+)}");
    private static final Pattern WORD = Pattern.compile("(?:[^\\s\"']++|\"[^\"]*+\"|'[^']*+')++");

    private StartArguments() {}

    /// Expands variables by the rules of systemd.service(5): `$NAME` as a word of its own becomes the words of
    /// that variable, none where it is not set, and `${NAME}` becomes its value wherever it stands. The text
    /// after `sh -c` becomes its words.
    static List<String> expanded(List<String> words, Map<String, String> environment) {
        var text = shellText(words);
        return Stream.iterate(0, at -> at < words.size(), at -> at + 1)
                .flatMap(at -> at == text
                        ? unquoted(braced(words.get(at), environment))
                        : words.get(at).matches("\\$[^{$].*")
                                ? unquoted(
                                        environment.getOrDefault(words.get(at).substring(1), ""))
                                : Stream.of(braced(words.get(at), environment)))
                .toList();
    }

    /// Where the words of a command for a shell stand: after `sh -c`; -1 where no shell is asked.
    static int shellText(List<String> words) {
        return words.size() > 2 && isShell(words.getFirst()) && words.get(1).matches("-[a-z]*c") ? 2 : -1;
    }

    static boolean isShell(String word) {
        return word.matches("(?:.*/)?(?:ba|da)?sh");
    }

    private static String braced(String word, Map<String, String> environment) {
        return BRACED.matcher(word)
                .replaceAll(name -> Matcher.quoteReplacement(environment.getOrDefault(name.group(1), "")));
    }

    private static Stream<String> unquoted(String value) {
        return WORD.matcher(value).results().map(word -> word.group().replaceAll("[\"']", ""));
    }

    /// The value of `--flag=value` or `--flag value`, with one dash or two; the last one wins, as in etcd.
    /// Empty for a switch that ends the line.
    static Optional<String> ofFlag(List<String> arguments, String flag) {
        Optional<String> found = Optional.empty();
        for (var i = 0; i < arguments.size(); i++) {
            var argument = dashed(arguments.get(i));
            if (argument.startsWith(flag + "=")) {
                found = Optional.of(argument.substring(flag.length() + 1));
            } else if (argument.equals(flag)) {
                found = Optional.of(i + 1 < arguments.size() ? arguments.get(i + 1) : "");
            }
        }
        return found;
    }

    private static String dashed(String argument) {
        return argument.startsWith("-") && !argument.startsWith("--") ? "-" + argument : argument;
    }

    /// A setting from the command line, else from the environment: those of the container where there is one.
    static Optional<String> of(HostView.UnitFacts unit, String flag, String variable) {
        var environment = unit.container().map(Container::environment).orElse(unit.environment());
        return ofFlag(
                        expanded(unit.container().map(Container::command).orElse(unit.arguments()), environment),
                        "--" + flag)
                .or(() -> Optional.ofNullable(environment.get(variable)));
    }
}
