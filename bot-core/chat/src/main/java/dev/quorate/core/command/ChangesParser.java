package dev.quorate.core.command;

import dev.quorate.core.cluster.keys.KeyPattern;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.keyvalue.ChangeKind;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.question.ChangesQuestion;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/// Reads the time after `changes` and its prefix: `30m`, `in the last hour`, `since 03:00`, `between 03:00 and 03:10`.
/// `only deleted` may follow.
final class ChangesParser {
    private static final Pattern LENGTH =
            Pattern.compile("(?:(?:in|of|for|since) )?(?:the )?(?:(?:last|past) )?(.+?)(?: ago)?");
    private static final Pattern TIMES =
            Pattern.compile("(?i)(?:(?:since|from|between|after) )?(\\S+)(?: (?:(?:to|until|and) )?(\\S+))?");

    private ChangesParser() {}

    static ParsedCommand parse(String line, CommandWords words) {
        var split = KeysParser.splitChanges(line);
        var keys = split.map(KeysParser.Split::keys);
        var rest =
                split.map(found -> CommandWords.of(found.line())).orElse(words).dropFirst(1);
        // A form joins the words with `_`.
        var parts = String.join(" ", rest.words()).replace('_', ' ').split("(?i)(?:^| )only ", 2);
        var text = parts[0];
        var question = text.isEmpty()
                ? Optional.of(keys.isPresent() ? ChangesQuestion.ofLastDay(keys) : ChangesQuestion.LAST_HOUR)
                : readLength(keys, text).or(() -> readTimes(keys, text));
        if (parts.length == 2) {
            question = question.flatMap(all -> ChangeKind.parse(parts[1]).map(all::limitedTo));
        }

        if (question.isEmpty() || !rest.cluster().stream().allMatch(Address::isValid)) {
            return ParsedCommand.NotUnderstood.of(
                    RefusalCode.NOT_UNDERSTOOD,
                    MomentWords.UNREADABLE,
                    "Say `changes 30m`, `changes yesterday 14:00` or `changes 15:00 to 15:10 CET`. A prefix goes"
                            + " before the time, and `only deleted`, `only overwritten` or `only created` after it.",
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
        return DurationParser.parse(length)
                .map(time -> new ChangesQuestion(keys, length, time, List.of(), Optional.empty()));
    }

    private static Optional<ChangesQuestion> readTimes(Optional<KeyPattern> keys, String text) {
        var span = text.replaceFirst("(?i) (?:to|until) now$", "")
                .replaceFirst("^(?![^ ]*\\dT)(.*)(?<=:\\d\\d)-(?=\\d?\\d:\\d\\d(?::\\d\\d)?(?: [A-Za-z]+)?$)", "$1 to ")
                .replaceFirst("(?i)^yesterday$", "yesterday 00:00 to today 00:00")
                .replaceFirst("(?i)^(?:since )?(today|yesterday)$", "$1 00:00");
        var found = TIMES.matcher(MomentWords.join(span));
        if (!found.matches()) {
            return Optional.empty();
        }
        var times = found.group(2) == null
                ? List.of(found.group(1))
                : MomentWords.completeEachOther(found.group(1), found.group(2));
        return !times.isEmpty() && times.stream().allMatch(word -> !word.matches("\\d+") && MomentWords.isMoment(word))
                ? Optional.of(
                        new ChangesQuestion(keys, String.join(" ", times), Duration.ZERO, times, Optional.empty()))
                : Optional.empty();
    }
}
