package dev.quorate.core.command;

import dev.quorate.core.cluster.RestorePoint;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// Times and revisions as people type them and as the bot prints them. Each becomes the one word that
/// [RestorePoint#parse] reads.
public final class MomentWords {
    static final String ONLY_UTC = "I read times only in UTC, on a 24-hour clock.";

    private static final Pattern REVISION = Pattern.compile("(?i)(?<!\\S)rev(?:ision)? ?(\\d{1,18})(?!\\S)");
    private static final Pattern DATE = Pattern.compile("(?<!\\S)(\\d{4}-\\d\\d-\\d\\d) (?=\\d?\\d:\\d\\d)");
    private static final Pattern UTC = Pattern.compile("(?i)(:\\d\\d(?:\\.\\d{1,9})?) ?(?:UTC|GMT|\\+00:?00)(?!\\S)");

    /// A time of day with any zone, or an hour with `am` or `pm`. A file's name ends in another way.
    private static final Pattern ANY_TIME = Pattern.compile("(?i)(?<!\\S)(?:[\\d-]{10}T)?\\d?\\d"
            + "(?::\\d\\d(?:[:.]\\d++){0,2}[a-z]{0,5}(?:[+-][\\d:]++)?| ?[ap]\\.?m)(?!\\S)");

    private MomentWords() {}

    /// Returns the text with one word for each moment: `rev 12` becomes `12`, and `03:02 UTC` becomes `03:02`.
    static String join(String text) {
        var plain = REVISION.matcher(text.strip().replaceAll("\\s+", " ")).replaceAll("$1");
        return UTC.matcher(DATE.matcher(plain).replaceAll("$1T")).replaceAll("$1");
    }

    /// Returns the one word, if the whole text is a moment.
    public static Optional<String> toWord(String text) {
        return Optional.of(join(text)).filter(MomentWords::isMoment);
    }

    static boolean isMoment(String word) {
        return RestorePoint.parse(word, Instant.EPOCH).isPresent();
    }

    /// Whether the words begin with a time, and are more or other than one time in UTC. A form joins them with `_`.
    static boolean isUnreadableTime(List<String> words) {
        var start = String.join(" ", words.subList(0, Math.min(2, words.size())));
        return ANY_TIME.matcher(start.replace('_', ' ')).find() && !(words.size() == 1 && isMoment(start));
    }
}
