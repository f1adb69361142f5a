package dev.quorate.core.command;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.ClusterName;
import dev.quorate.core.cluster.KeyPattern;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.question.ChangesQuestion;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Reads the time after `changes` and its prefix: `30m`, `in the last hour`, `since 03:00`, `between 03:00 and 03:10`.
final class ChangesParser {
    private static final Pattern LENGTH =
            Pattern.compile("(?:(?:in|of|for|since) )?(?:the )?(?:(?:last|past) )?(.+?)(?: ago)?");
    private static final Pattern TIMES =
            Pattern.compile("(?i)(?:(?:since|from|between|after) )?(\\S+)(?: (?:(?:to|until|and) )?(\\S+))?");

    private ChangesParser() {}

    static ParsedCommand parse(Optional<KeyPattern> keys, CommandWords rest) {
        // A form joins the words with `_`.
        var text = MomentWords.join(String.join(" ", rest.words()).replace('_', ' '));
        var question = text.isEmpty()
                ? Optional.of(keys.isPresent() ? ChangesQuestion.ofLastDay(keys) : ChangesQuestion.LAST_HOUR)
                : readLength(keys, text).or(() -> readTimes(keys, text));
        if (question.isEmpty() || !rest.cluster().stream().allMatch(Address::isValid)) {
            return ParsedCommand.NotUnderstood.of(
                    RefusalCode.NOT_UNDERSTOOD,
                    "I do not understand that time. " + MomentWords.ONLY_UTC,
                    "Say `changes 30m`, `changes 03:00` or `changes 03:00 to 03:10`. A prefix goes before the time.",
                    List.of());
        }
        return new ParsedCommand.ClusterQuestion(
                question.get(), rest.cluster().map(ClusterName::new), Optional.empty());
    }

    private static Optional<ChangesQuestion> readLength(Optional<KeyPattern> keys, String text) {
        var found = LENGTH.matcher(text.toLowerCase(Locale.ROOT));
        if (!found.matches()) {
            return Optional.empty();
        }
        var length = found.group(1).matches("minute|hour|day|week") ? "1 " + found.group(1) : found.group(1);
        return DurationParser.parse(length).map(time -> new ChangesQuestion(keys, length, time, List.of()));
    }

    private static Optional<ChangesQuestion> readTimes(Optional<KeyPattern> keys, String text) {
        var found = TIMES.matcher(text.replaceFirst("(?<=:\\d\\d)-(?=\\d?\\d:\\d\\d(?::\\d\\d)?$)", " to "));
        if (!found.matches()) {
            return Optional.empty();
        }
        var times = Stream.of(found.group(1), found.group(2))
                .filter(Objects::nonNull)
                .toList();
        return times.stream().allMatch(word -> word.contains(":") && MomentWords.isMoment(word))
                ? Optional.of(new ChangesQuestion(keys, String.join(" ", times), Duration.ZERO, times))
                : Optional.empty();
    }
}
