package dev.quorate.core.snapshot;

import com.google.common.collect.Comparators;
import dev.quorate.core.cluster.snapshots.Snapshot;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Which scheduled snapshots stay: the `last` ones, and the newest of each of so many hours, days, weeks, months and
/// years. Only periods with a snapshot count, so nothing expires while none is taken. Periods are in UTC, and a week
/// begins on Monday. One snapshot may serve several tiers.
public record RetentionPolicy(int last, int hourly, int daily, int weekly, int monthly, int yearly) {

    public static RetentionPolicy keepLast(int count) {
        return new RetentionPolicy(count, 0, 0, 0, 0, 0);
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

    /// The most snapshots that `select` returns.
    public int maxSnapshots() {
        return last + hourly + daily + weekly + monthly + yearly;
    }

    /// How old the oldest snapshot gets before it expires, if one is taken `every` so often.
    public Duration maxAge(Duration every) {
        var reach = every.multipliedBy(last);
        for (var tier : tiers()) {
            if (tier.count() > 0) {
                // The present period takes one slot, and of the oldest only the end is kept.
                var step = Comparators.max(every, tier.unit().getDuration());
                reach = Comparators.max(
                        reach, step.multipliedBy(tier.count() - 1L).plus(every));
            }
        }
        return reach;
    }

    /// Returns `the last 4, 7 daily, 4 weekly`.
    public String describe() {
        return Stream.concat(
                        Stream.of("the last " + last).filter(_ -> last > 0),
                        tiers().stream().filter(tier -> tier.count() > 0).map(tier -> tier.count() + " " + tier.word()))
                .collect(Collectors.joining(", "));
    }

    private List<Tier> tiers() {
        return List.of(
                new Tier(hourly, "hourly", ChronoUnit.HOURS, at -> at.truncatedTo(ChronoUnit.HOURS)),
                new Tier(daily, "daily", ChronoUnit.DAYS, OffsetDateTime::toLocalDate),
                new Tier(
                        weekly,
                        "weekly",
                        ChronoUnit.WEEKS,
                        at -> at.toLocalDate().with(DayOfWeek.MONDAY)),
                new Tier(monthly, "monthly", ChronoUnit.MONTHS, YearMonth::from),
                new Tier(yearly, "yearly", ChronoUnit.YEARS, OffsetDateTime::getYear));
    }

    private record Tier(int count, String word, ChronoUnit unit, Function<OffsetDateTime, Object> period) {}
}
