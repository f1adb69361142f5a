package dev.quorate.core.incident;

import dev.quorate.core.text.Utc;
import java.time.Instant;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Formats the times of one incident or run. They have their date if its events lie on more than one, because a time
/// of day alone is then ambiguous.
///
/// - `dates`: those of its events, in UTC
public record TimeFormat(Set<String> dates) {

    public TimeFormat {
        dates = Set.copyOf(dates);
    }

    public static TimeFormat of(Stream<Instant> events) {
        return new TimeFormat(events.map(Utc::date).collect(Collectors.toSet()));
    }

    public String format(Instant at) {
        return dates.equals(Set.of(Utc.date(at))) ? Utc.clock(at) : Utc.day(at);
    }
}
