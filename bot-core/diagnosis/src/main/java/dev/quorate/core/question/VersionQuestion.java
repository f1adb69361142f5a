package dev.quorate.core.question;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.finding.Question;
import dev.quorate.core.finding.Report;
import dev.quorate.core.finding.Report.Row;
import dev.quorate.core.plan.Detail;
import dev.quorate.core.plan.Phrase;
import dev.quorate.core.plan.Planner;
import dev.quorate.core.plan.Target;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// `version`: the version of etcd that each member runs.
record VersionQuestion() implements Question {
    @Override
    public Phrase phrase() {
        return Phrase.of("version");
    }

    @Override
    public String summary() {
        return "the version of etcd on each member";
    }

    @Override
    public Set<Detail> details() {
        return Set.of();
    }

    @Override
    public Report answer(Optional<Target> member, ClusterState seen, Planner planner) {
        var versions = seen.answered().stream()
                .map(view -> view.status().version())
                .distinct()
                .sorted()
                .map(Object::toString)
                .toList();
        if (versions.isEmpty()) {
            var headline = Row.headline("I cannot read the version of " + seen.name() + ".");
            return Report.of(List.of(headline, Row.text("No member answers."))).offering(List.of("diagnose"));
        }
        var rows = new ArrayList<>(
                List.of(Row.headline(seen.name() + " runs etcd " + String.join(" and ", versions) + ".")));
        seen.answered()
                .forEach(view -> rows.add(
                        Row.columns(seen.nameOf(view) + "  " + view.status().version())));
        rows.addAll(listSilentMembers(seen));
        return Report.of(rows);
    }

    static List<Row> listSilentMembers(ClusterState seen) {
        return seen.endpoints().stream()
                .filter(EndpointView.Silent.class::isInstance)
                .map(view -> Row.columns(seen.nameOf(view) + "  no answer"))
                .toList();
    }
}
