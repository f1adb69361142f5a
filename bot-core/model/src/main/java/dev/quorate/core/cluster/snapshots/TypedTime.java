package dev.quorate.core.cluster.snapshots;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads the one word for a time: `30m-ago`, or a time of day with an optional day before it and zone after it.
final class TypedTime {

    private static final Pattern AGO = Pattern.compile("((?:\\d{1,9}[hms]){1,3})-ago");

    private static final Pattern CLOCK =
            Pattern.compile("(?:(?<date>\\d{4}-\\d\\d-\\d\\d)t|(?<day>today|yesterday)-)?(?<hour>\\d?\\d)(?=:|[ap]m)"
                    + "(?<rest>:\\d\\d(?::\\d\\d(?:\\.\\d{1,9})?)?)?(?<half>[ap]m)?(?<zone>[a-z]{1,4}|[+-]\\d{4})?");

    private TypedTime() {}

    static Optional<Instant> parse(String word, Instant now) {
        var lower = word.toLowerCase(Locale.ROOT);
        var ago = AGO.matcher(lower);
        var clock = CLOCK.matcher(lower);
        try {
            if (ago.matches()) {
                return Optional.of(now.minus(Duration.parse("PT" + ago.group(1))));
            }
            return clock.matches() ? Optional.of(toInstant(clock, now)) : Optional.empty();
        } catch (DateTimeException _) {
            return Optional.empty();
        }
    }

    private static Instant toInstant(Matcher clock, Instant now) {
        var zone = clock.group("zone") == null ? ZoneOffset.UTC : toOffset(clock.group("zone"));
        var time = toLocalTime(clock);
        if (clock.group("date") != null) {
            return LocalDate.parse(clock.group("date")).atTime(time).toInstant(zone);
        }
        if (clock.group("day") != null) {
            var daysBack = clock.group("day").equals("today") ? 0 : 1;
            return LocalDate.ofInstant(now, zone)
                    .minusDays(daysBack)
                    .atTime(time)
                    .toInstant(zone);
        }

        var earliest = now.minus(Duration.ofHours(12));
        var sameDay = LocalDate.ofInstant(earliest, zone).atTime(time).toInstant(zone);
        return sameDay.isBefore(earliest) ? sameDay.plus(Duration.ofDays(1)) : sameDay;
    }

    private static LocalTime toLocalTime(Matcher clock) {
        var hour = Integer.parseInt(clock.group("hour"));
        if (clock.group("half") != null) {
            if (hour < 1 || hour > 12) {
                throw new DateTimeException("no hour of a 12-hour clock");
            }
            hour = hour % 12 + (clock.group("half").equals("pm") ? 12 : 0);
        }
        return LocalTime.parse(
                (hour < 10 ? "0" : "") + hour + (clock.group("rest") == null ? ":00" : clock.group("rest")));
    }

    /// Abbreviations that stand for several zones, such as `CST` and `IST`, are left out on purpose.
    private static ZoneOffset toOffset(String zone) {
        return switch (zone) {
            case "z", "utc", "gmt", "wet" -> ZoneOffset.UTC;
            case "cet", "west", "bst" -> ZoneOffset.ofHours(1);
            case "cest", "eet" -> ZoneOffset.ofHours(2);
            case "eest", "msk" -> ZoneOffset.ofHours(3);
            case "sgt", "hkt" -> ZoneOffset.ofHours(8);
            case "jst", "kst" -> ZoneOffset.ofHours(9);
            case "aest" -> ZoneOffset.ofHours(10);
            case "aedt" -> ZoneOffset.ofHours(11);
            case "brt" -> ZoneOffset.ofHours(-3);
            case "edt" -> ZoneOffset.ofHours(-4);
            case "est", "cdt" -> ZoneOffset.ofHours(-5);
            case "mdt" -> ZoneOffset.ofHours(-6);
            case "mst", "pdt" -> ZoneOffset.ofHours(-7);
            case "pst" -> ZoneOffset.ofHours(-8);
            default -> ZoneOffset.of(zone);
        };
    }
}
