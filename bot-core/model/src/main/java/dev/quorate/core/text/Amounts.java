package dev.quorate.core.text;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Locale;

/// Formats sizes, durations, plurals and lists for people. [Utc] formats points in time.
public final class Amounts {
    private Amounts() {}

    /// `512 KiB`, `40 MiB`, `2.0 GiB`.
    public static String bytes(long bytes) {
        if (bytes >= 1L << 30) {
            return String.format(Locale.ROOT, "%.1f GiB", bytes / (double) (1L << 30));
        }
        return bytes >= 1L << 20 ? Math.round(bytes / (double) (1L << 20)) + " MiB" : (bytes >> 10) + " KiB";
    }

    /// A measured time: `340 ms`, `4.2 s`, `12 s`, `3 min 20 s`, `1 h 5 min`. A negative one counts as none.
    public static String duration(Duration time) {
        if (time.toSeconds() < 1) {
            return time.isPositive() ? time.toMillis() + " ms" : "0 s";
        }
        if (time.toMinutes() < 1) {
            return String.format(Locale.ROOT, "%.1f s", time.toMillis() / 1000.0)
                    .replace(".0 ", " ");
        }
        return time.toHours() < 1
                ? time.toMinutes() + " min" + (time.toSecondsPart() == 0 ? "" : " " + time.toSecondsPart() + " s")
                : time.toHours() + " h " + time.toMinutesPart() + " min";
    }

    /// A pause of a member, always in seconds, as etcd's timeouts are: `0.4 s`, `75 s`. Plans hash this text.
    public static String seconds(Duration time) {
        return String.format(Locale.ROOT, time.toSeconds() < 10 ? "%.1f s" : "%.0f s", time.toMillis() / 1000.0);
    }

    /// An age or an estimate, in the largest unit of which there are two: `90 seconds`, `5 hours`, `3 days`.
    public static String roughly(Duration time) {
        if (time.toSeconds() < 1) {
            return "less than a second";
        }
        if (time.toHours() < 2) {
            return time.toMinutes() < 2 ? count(time.toSeconds(), "second") : count(time.toMinutes(), "minute");
        }
        return time.toDays() < 2
                ? count(time.toHours(), "hour")
                : count(time.plusHours(12).toDays(), "day");
    }

    /// A time that somebody has chosen, exactly, and as a command takes it: `1 hour 30 minutes`.
    public static String inWords(Duration time) {
        var parts = new ArrayList<String>();
        parts.add(count(time.toDays(), "day"));
        parts.add(count(time.toHoursPart(), "hour"));
        parts.add(count(time.toMinutesPart(), "minute"));
        parts.add(count(time.toSecondsPart(), "second"));
        parts.removeIf(part -> part.startsWith("0 "));
        return parts.isEmpty() ? "0 seconds" : String.join(" ", parts);
    }

    /// `1 member`, `2 members`.
    public static String count(long count, String noun) {
        return count(count, noun, noun + "s");
    }

    /// `1 copy`, `2 copies`.
    public static String count(long count, String one, String many) {
        return count + " " + plural(count, one, many);
    }

    /// Chooses the word that agrees with the count, such as `is` or `are`.
    public static String plural(long count, String one, String many) {
        return count == 1 ? one : many;
    }

    /// `a, b and c`.
    public static String list(Collection<?> items) {
        var words = items.stream().map(Object::toString).toList();
        return words.size() < 2
                ? String.join("", words)
                : String.join(", ", words.subList(0, words.size() - 1)) + " and " + words.getLast();
    }

    public static String groupThousands(long count) {
        return String.format(Locale.ROOT, "%,d", count);
    }
}
