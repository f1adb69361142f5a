package dev.quorate.core.command;

import dev.quorate.core.cluster.ClusterName;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/// Reads what follows `quiet`: `prod 2h`, `for 90 minutes on prod`, `1h30m`, `prod off`.
final class QuietWords {

    private static final String UNIT = "(d|days?|h|hrs?|hours?|m|mins?|minutes?|s|secs?|seconds?)";
    private static final Pattern PART = Pattern.compile("(\\d{1,6}) ?" + UNIT + "(?![a-z])");
    private static final Pattern TIME = Pattern.compile("(?:for )?(?:" + PART + " ?){1,3}|off|0");

    private QuietWords() {}

    static ParsedCommand parse(Words rest) {
        var words = rest.words();
        for (var named = 0; named <= Math.min(rest.cluster().isPresent() ? 0 : 1, words.size()); named++) {
            var time = String.join(" ", words.subList(named, words.size())).toLowerCase(Locale.ROOT);
            if (TIME.matcher(time).matches()) {
                var cluster = named == 0 ? rest.cluster() : Optional.of(words.getFirst());
                return new ParsedCommand.Quiet(cluster.map(ClusterName::new), length(time), rest.reason());
            }
        }
        // A bare word may be talk among people.
        return ParsedCommand.NotUnderstood.of(
                        "`quiet` needs a time.", "Say `quiet 2h`, `quiet CLUSTER 30m`, or `quiet off`.", List.of())
                .asCommand(false);
    }

    /// Returns the first time in a text in lower case, as `quiet` takes it.
    static Optional<String> timeIn(String text) {
        return PART.matcher(text)
                .results()
                .findFirst()
                .map(part -> part.group(1) + part.group(2).charAt(0));
    }

    private static Duration length(String time) {
        return PART.matcher(time)
                .results()
                .map(part -> unit(part.group(2).charAt(0)).multipliedBy(Long.parseLong(part.group(1))))
                .reduce(Duration.ZERO, Duration::plus);
    }

    private static Duration unit(char letter) {
        return Duration.ofSeconds(letter == 'd' ? 86_400 : letter == 'h' ? 3600 : letter == 'm' ? 60 : 1);
    }
}
