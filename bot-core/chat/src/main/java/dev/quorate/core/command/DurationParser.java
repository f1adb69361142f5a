package dev.quorate.core.command;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Durations as people write them in the chat, the configuration and options: `1d`, `6 hours`, `1h30m`, `1.5h`.
public final class DurationParser {
    private static final String UNIT = "(w|weeks?|d|days?|h|hrs?|hours?|m|mins?|minutes?|s|secs?|seconds?)";
    private static final Pattern NUMBER_WITH_UNIT =
            Pattern.compile("(\\d{1,6}(?:\\.\\d{1,3})?) *" + UNIT + "(?![a-z])");
    private static final Pattern FULL_DURATION = Pattern.compile("(?:" + NUMBER_WITH_UNIT + " *){1,5}");

    /// Letter case is otherwise ignored, and configurations with `5M`, `10M` or `30M` for minutes must still load.
    private static final Pattern AMBIGUOUS_MONTHS = Pattern.compile("0*([1-46-9]|11|12) *M");

    private static final Map<String, Integer> NUMBER_WORDS = Map.ofEntries(
            Map.entry("(?:one|an?(?= (?:hour|day|week)))", 1),
            Map.entry("(?:two|couple(?: of)?)", 2),
            Map.entry("three", 3),
            Map.entry("four", 4),
            Map.entry("five", 5),
            Map.entry("six", 6),
            Map.entry("ten", 10),
            Map.entry("fifteen", 15),
            Map.entry("twenty", 20),
            Map.entry("thirty", 30));

    private DurationParser() {}

    /// Empty if the text is no duration. Where people could mean months, ask `findAmbiguity` first.
    public static Optional<Duration> parse(String text) {
        var lower = text.strip().toLowerCase(Locale.ROOT);
        return FULL_DURATION.matcher(lower).matches()
                ? NUMBER_WITH_UNIT
                        .matcher(lower)
                        .results()
                        .map(DurationParser::toDuration)
                        .reduce(Duration::plus)
                : Optional.empty();
    }

    /// Returns a clause for a text such as `1M`, which is a month to many programs.
    public static Optional<String> findAmbiguity(String text) {
        var match = AMBIGUOUS_MONTHS.matcher(text.strip());
        return match.matches()
                ? Optional.of(match.group() + " is ambiguous: M could mean minutes or months; write " + match.group(1)
                        + "m for minutes, or use h or d")
                : Optional.empty();
    }

    /// Returns the first duration in a sentence in lower case, in its short form.
    static Optional<String> findFirst(String text) {
        var inDigits = text.replaceAll("half (?:an )?hour", "30m");
        for (var number : NUMBER_WORDS.entrySet()) {
            inDigits = inDigits.replaceAll(
                    "\\b" + number.getKey() + "\\b", number.getValue().toString());
        }
        return NUMBER_WITH_UNIT
                .matcher(inDigits)
                .results()
                .findFirst()
                .map(part -> part.group(1) + part.group(2).charAt(0));
    }

    private static Duration toDuration(MatchResult part) {
        return Duration.ofSeconds(new BigDecimal(part.group(1))
                .multiply(BigDecimal.valueOf(secondsPer(part.group(2))))
                .longValue());
    }

    private static long secondsPer(String unit) {
        return List.of(1, 60, 3600, 86_400, 604_800).get("smhdw".indexOf(unit.charAt(0)));
    }
}
