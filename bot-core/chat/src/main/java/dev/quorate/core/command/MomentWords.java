package dev.quorate.core.command;

import dev.quorate.core.cluster.snapshots.RestorePoint;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Times and revisions as people type them and as the bot prints them. Each becomes the one word that
/// [RestorePoint#parse] reads.
public final class MomentWords {

    static final String UNREADABLE = "I do not understand that time.";

    static final String EXAMPLES = "Write it like `30 minutes ago`, `03:02`, `yesterday 14:00`, `15:25 CET` or"
            + " `2026-12-30 15:25 +02:00`. A time without a zone is in UTC.";

    private static final Pattern REVISION = Pattern.compile("(?i)(?<!\\S)rev(?:ision)? ?(\\d{1,18})(?!\\S)");

    private static final Pattern AGO = Pattern.compile(
            "(?i)(?<!\\S)(?:(?:about|around) )?((?:\\d[\\d.]{0,9} ?[wdhms][a-z]{0,6} ?){1,5}|(?:half )?[a-z]{1,7}"
                    + " (?:minute|hour|day|week)s? )ago(?!\\S)");

    private static final String DAY = "\\d{4}-\\d\\d-\\d\\d|today|yesterday";

    /// Go prints the abbreviation of a zone after its offset.
    private static final Pattern CLOCK = Pattern.compile("(?i)(?<!\\S)(?:(?<day>" + DAY + ")(?:[T-]| (?:at )?))?"
            + "(?<time>\\d?\\d(?::\\d\\d(?::\\d\\d(?:\\.\\d{1,9})?)?|(?= ?[ap]\\.?m)))(?: ?(?<half>[ap])\\.?m\\.?)?"
            + "(?: ?(?:UTC|GMT)?(?<sign>[+-])(?<hours>\\d\\d?)(?::?(?<minutes>\\d\\d))?(?: (?-i:[A-Z]{2,3}T|UTC))?"
            + "| ?(?<zone>UTC|(?!lost|at )[a-z]{2,3}T|MSK))?(?: (?<laterDay>today|yesterday))?(?!\\S)");

    private static final Pattern WORD_PARTS =
            Pattern.compile("(?i)((?:" + DAY + ")[T-])?(\\d\\d?(?=:|[ap]m)[\\d:.]*+)([ap]m)?(.*)");

    /// A time of day with any zone, or an hour with `am` or `pm`. A file's name ends in another way.
    private static final Pattern ANY_TIME = Pattern.compile("(?i)(?<!\\S)(?:(?:" + DAY + ")[T-])?\\d?\\d"
            + "(?::\\d\\d(?:[:.]\\d++){0,2}[a-z]{0,5}(?:[+-][\\d:]++)?| ?[ap]\\.?m)(?!\\S)");

    private static final Pattern TIME_WORD = Pattern.compile(
            "(?i)(?<!\\S)(?:ago|" + DAY + "|now|last|this|tonight|\\d{1,6} ?(?:[smhdw]|min\\w*|hours?|days?))(?!\\S)");

    private MomentWords() {}

    /// Returns the text with one word for each moment: `rev 12` becomes `12`, and `03:02 UTC` becomes `03:02`.
    static String join(String text) {
        var plain = REVISION.matcher(text.strip().replaceAll("\\s+", " ")).replaceAll("$1");
        return CLOCK.matcher(AGO.matcher(plain).replaceAll(MomentWords::joinAgo))
                .replaceAll(MomentWords::joinClock);
    }

    private static String joinAgo(MatchResult found) {
        var words = found.group(1).toLowerCase(Locale.ROOT).replaceFirst("^a minute", "1m");
        var inDigits = Character.isDigit(words.charAt(0)) ? Optional.of(words) : DurationParser.findFirst(words);
        return inDigits.flatMap(DurationParser::parse)
                .filter(_ -> DurationParser.findAmbiguity(found.group(1)).isEmpty())
                .map(length -> length.toString().substring("PT".length()).toLowerCase(Locale.ROOT) + "-ago")
                .orElse(Matcher.quoteReplacement(found.group()));
    }

    /// `02:00-03:00` is also a span of time, so that is an offset only after a date, and every offset loses its colon.
    private static String joinClock(MatchResult found) {
        if (found.group().matches("(?i)(?![\\d-]{10}T).*\\d-\\d\\d?:\\d\\d.*") && "-".equals(found.group("sign"))) {
            return found.group();
        }
        var day = found.group("day") == null ? found.group("laterDay") : found.group("day");
        var zone = found.group("sign") == null
                ? Objects.requireNonNullElse(found.group("zone"), "")
                : found.group("sign")
                        + (found.group("hours").length() == 1 ? "0" : "")
                        + found.group("hours")
                        + Objects.requireNonNullElse(found.group("minutes"), "00");

        return (day == null ? "" : day + (day.contains("-") ? "T" : "-"))
                + found.group("time")
                + (found.group("half") == null ? "" : found.group("half") + "m")
                + (zone.matches("(?i)UTC|GMT|[+-]0000") ? "" : zone);
    }

    /// Returns the two ends of a span. In `yesterday 14:00 to 14:10 CET`, the day and the zone count for both. Returns
    /// nothing where that would be a guess, as for `2 to 3pm` and `yesterday 23:50 to 00:10`.
    static List<String> completeEachOther(String start, String end) {
        var first = WORD_PARTS.matcher(start);
        var last = WORD_PARTS.matcher(end);
        if (!first.matches() || !last.matches()) {
            var isNumberBesideTime = start.matches("\\d{1,3}") && !end.matches("\\d+") && isMoment(end);
            var isTimeBesideNumber = end.matches("\\d{1,3}") && !start.matches("\\d+") && isMoment(start);
            return isNumberBesideTime || isTimeBesideNumber ? List.of() : List.of(start, end);
        }

        var words = List.of(complete(first, last), complete(last, first));
        var sharesDay = (first.group(1) == null) != (last.group(1) == null);
        var sharesHalf = (first.group(3) == null) != (last.group(3) == null);
        return sharesHalf || (sharesDay && toTime(words.getLast()).isBefore(toTime(words.getFirst())))
                ? List.of()
                : words;
    }

    private static String complete(Matcher word, Matcher other) {
        var day = word.group(1) == null ? Objects.requireNonNullElse(other.group(1), "") : "";
        return day + word.group() + (word.group(4).isEmpty() ? other.group(4) : "");
    }

    private static Instant toTime(String word) {
        return RestorePoint.parse(word, Instant.EPOCH).orElse(null) instanceof RestorePoint.AtTime(var time)
                ? time
                : Instant.MIN;
    }

    /// Returns the one word, if the whole text is a moment.
    public static Optional<String> toWord(String text) {
        return Optional.of(join(text)).filter(MomentWords::isMoment);
    }

    static boolean isMoment(String word) {
        return RestorePoint.parse(word, Instant.EPOCH).isPresent();
    }

    /// Whether the words may be meant as a time, and are more or other than one moment. The number in `2 nights back`
    /// must not be taken for a revision. A form joins the words with `_`.
    static boolean isUnreadableTime(List<String> words) {
        if (words.isEmpty() || (words.size() == 1 && isMoment(words.getFirst()))) {
            return false;
        }
        var start =
                String.join(" ", words.subList(0, Math.min(3, words.size()))).replace('_', ' ');
        return ANY_TIME.matcher(start).find()
                || (!words.getFirst().contains(".db")
                        && TIME_WORD.matcher(start).find())
                || (words.size() > 1 && isMoment(words.getFirst()));
    }
}
