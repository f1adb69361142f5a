package dev.quorate.core.question;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.finding.Question;
import dev.quorate.core.finding.Report;
import dev.quorate.core.plan.Detail;
import dev.quorate.core.plan.Phrase;
import dev.quorate.core.plan.Planner;
import dev.quorate.core.plan.Target;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/// A question that is not quite the one that was asked. Its answer begins with a line that says how the two relate.
public record PrefacedQuestion(Question question, Function<ClusterState, String> firstLine) implements Question {
    @Override
    public Phrase phrase() {
        return question.phrase();
    }

    @Override
    public String summary() {
        return question.summary();
    }

    @Override
    public Set<Detail> details() {
        return question.details();
    }

    @Override
    public boolean isConfidential() {
        return question.isConfidential();
    }

    @Override
    public boolean samplesTwice() {
        return question.samplesTwice();
    }

    @Override
    public Report answer(Optional<Target> member, ClusterState seen, Planner planner) {
        var report = question.answer(member, seen, planner);
        return report.withRows(Stream.concat(Stream.of(Report.Row.text(firstLine.apply(seen))), report.rows().stream())
                .toList());
    }

    @Override
    public Optional<Report> followUp(
            Optional<Target> member, ClusterState first, ClusterState second, Planner planner) {
        return question.followUp(member, first, second, planner);
    }
}
