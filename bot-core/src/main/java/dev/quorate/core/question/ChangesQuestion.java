package dev.quorate.core.question;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.KeyPattern;
import dev.quorate.core.finding.Question;
import dev.quorate.core.finding.Report;
import dev.quorate.core.finding.Report.Row;
import dev.quorate.core.plan.Detail;
import dev.quorate.core.plan.Phrase;
import dev.quorate.core.plan.Planner;
import dev.quorate.core.plan.Target;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// `changes`: which keys were deleted and when, and without a prefix also how many were written. Its answer comes from
/// the change log, or else from etcd's history.
///
/// - `period`: as a command takes it; empty if none was named
/// - `length`: how far it reaches back from now, unless `times` has the start, and maybe the end
public record ChangesQuestion(Optional<KeyPattern> keys, String period, Duration length, List<String> times)
        implements Question {
    public static final ChangesQuestion LAST_HOUR =
            new ChangesQuestion(Optional.empty(), "", Duration.ofHours(1), List.of());

    public ChangesQuestion {
        times = List.copyOf(times);
    }

    /// For somebody who misses keys. They may have noticed that late, so it covers a day.
    public static ChangesQuestion ofLastDay(Optional<KeyPattern> keys) {
        return new ChangesQuestion(keys, keys.isPresent() ? "" : "1d", Duration.ofDays(1), List.of());
    }

    /// Returns what follows `changes` in the command.
    public String arguments() {
        return (keys.map(KeyPattern::word).orElse("") + " " + period).strip();
    }

    @Override
    public Phrase phrase() {
        return Phrase.of("changes PREFIX:KEYS? SINCE:PERIOD?");
    }

    @Override
    public String summary() {
        return "deleted keys, and how to get them back";
    }

    @Override
    public Set<Detail> details() {
        return Set.of();
    }

    @Override
    public boolean isConfidential() {
        return true;
    }

    /// An observation only tells which time the log covers.
    @Override
    public Report answer(Optional<Target> member, ClusterState seen, Planner planner) {
        return Report.of(seen.schedule().changeLog().describeSpans().stream()
                .map(Row::text)
                .toList());
    }
}
