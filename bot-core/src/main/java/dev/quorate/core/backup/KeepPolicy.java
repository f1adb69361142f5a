package dev.quorate.core.backup;

import dev.quorate.core.cluster.Snapshot;
import java.time.DayOfWeek;
import java.time.OffsetDateTime;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.List;
import java.util.function.Function;

/// Which scheduled snapshots stay: the `last` ones, and the newest of each of so many hours, days, weeks, months and
/// years. Only periods with a snapshot count, so nothing expires while none is taken. Periods are in UTC, and a week
/// begins on Monday. One snapshot may serve several tiers.
public record KeepPolicy(int last, int hourly, int daily, int weekly, int monthly, int yearly) {

    public static KeepPolicy last(int count) {
        return new KeepPolicy(count, 0, 0, 0, 0, 0);
    }

    /// Returns those that stay, in the same order, and always the first. The order is trusted over the dates: a wrong
    /// date takes one place in each tier, and ages out like any other.
    public List<Snapshot> select(List<Snapshot> newestFirst) {
        var kept = new HashSet<>(newestFirst.stream().limit(Math.max(1, last)).toList());
        for (var tier : tiers()) {
            var periods = new HashSet<Object>();
            for (var one : newestFirst) {
                if (periods.size() < tier.count()
                        && periods.add(tier.period().apply(one.at().atOffset(ZoneOffset.UTC)))) {
                    kept.add(one);
                }
            }
        }
        return newestFirst.stream().filter(kept::contains).toList();
    }

    private List<Tier> tiers() {
        return List.of(
                new Tier(hourly, at -> at.truncatedTo(ChronoUnit.HOURS)),
                new Tier(daily, OffsetDateTime::toLocalDate),
                new Tier(weekly, at -> at.toLocalDate().with(DayOfWeek.MONDAY)),
                new Tier(monthly, YearMonth::from),
                new Tier(yearly, OffsetDateTime::getYear));
    }

    private record Tier(int count, Function<OffsetDateTime, Object> period) {}
}
