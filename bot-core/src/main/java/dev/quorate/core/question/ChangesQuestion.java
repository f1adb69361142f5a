package dev.quorate.core.question;

import dev.quorate.core.cluster.ClusterState;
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

/// `changes`: how many keys were written and deleted, where and when. Its answer comes from the change log, and
/// needs no observation.
///
/// - `period`: as a command takes it
/// - `length`: how far it reaches back from now, unless `times` has the start, and maybe the end
public record ChangesQuestion(String period, Duration length, List<String> times) implements Question {
    public static final ChangesQuestion LAST_HOUR = new ChangesQuestion("", Duration.ofHours(1), List.of());

    public ChangesQuestion {
        times = List.copyOf(times);
    }

    @Override
    public Phrase phrase() {
        return Phrase.of("changes SINCE:PERIOD?");
    }

    @Override
    public String summary() {
        return "keys written and deleted";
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
