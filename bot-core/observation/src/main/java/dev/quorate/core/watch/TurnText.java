package dev.quorate.core.watch;

import dev.quorate.core.detect.Findings;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Report;
import dev.quorate.core.incident.Incident;
import dev.quorate.core.incident.IncidentEvent;
import dev.quorate.core.notice.IncidentSummary;
import dev.quorate.core.notice.Recap;
import dev.quorate.core.text.Amounts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The words with which a chat is told the turns of an incident. [IncidentText] has those that a terminal gets too.
final class TurnText {
    private static final int MAX_CAUSES = 3;

    private TurnText() {}

    static String headlineOf(Report report) {
        return report.rows().getFirst().text();
    }

    /// The headline, and the first causes.
    static String summarize(Report report) {
        var causes = report.findings().stream()
                .filter(FaultFinder::countsAsFault)
                .filter(finding -> !Findings.isLostQuorum(finding))
                .map(Finding::summary)
                .limit(MAX_CAUSES);
        return Stream.concat(Stream.of(headlineOf(report)), causes).distinct().collect(Collectors.joining(" "));
    }

    static String describeState(Report report, Optional<Incident> incident) {
        var owner = incident.filter(Incident::isOpen)
                .filter(Incident::isAcknowledged)
                .map(IncidentText::describeOwner);
        return headlineOf(report) + owner.map(" "::concat).orElse("");
    }

    /// Puts sentences below the headline, because the report ends with the thing to do.
    static Report addBelowHeadline(Report report, List<String> sentences) {
        var rows = new ArrayList<>(report.rows());
        if (!sentences.isEmpty()) {
            rows.add(1, Report.Row.text(String.join(" ", sentences)));
        }
        return report.withRows(rows);
    }

    /// Adds the incident's id to the sentence about its time.
    static Report nameIncident(Report open, Incident incident) {
        var rows = new ArrayList<>(open.rows());
        rows.set(
                1,
                Report.Row.text("Incident " + incident.id().shortId() + ": "
                        + rows.get(1).text()));
        return open.withRows(rows);
    }

    /// Says what a change of service means for clients, because the report tells only how things stand.
    static List<String> describeChange(Standing before, Standing now, Optional<Incident> incident) {
        if (before.service() == now.service() || incident.isEmpty()) {
            return List.of();
        }
        if (now.isServing()) {
            return new IncidentSummary(incident.get(), List.of()).recap().impact();
        }
        return now.phase() == Standing.Phase.UNDER_REPAIR
                ? List.of(now.service().describe())
                : List.of();
    }

    static String describeCallDelay() {
        return "I have called nobody this time. I will if it lasts "
                + Amounts.duration(FaultEscalator.RELAPSE_CALL_DELAY) + ".";
    }

    static String describeFlapping() {
        return "This fault keeps coming back. From now on I post a state that you have seen before only when it has"
                + " lasted " + Amounts.duration(TurnHistory.SETTLE_TIME) + ". The first alarm shows the present state,"
                + " and I call you in its thread for each outage.";
    }

    /// Empty for an event that is no person's doing.
    static Optional<String> describeResponse(IncidentEvent event) {
        if (event instanceof IncidentEvent.Acknowledged(var person, _, var note)) {
            return Optional.of(person + " has taken this incident" + (note.isEmpty() ? "." : ": \"" + note + "\""));
        }
        return event instanceof IncidentEvent.PlanAsked(_, var plan, var title, var asker)
                ? Optional.of(asker + " asked for plan " + plan + ": " + title + ".")
                : Optional.empty();
    }

    static Report reportAllClear(String headline, IncidentSummary summary) {
        var recap = summary.recap();
        var rows = new ArrayList<>(List.of(Report.Row.headline(headline)));
        Stream.of(Recap.Part.STATE, Recap.Part.IMPACT, Recap.Part.REPAIR, Recap.Part.CAUSE, Recap.Part.DATA)
                .map(recap::toLine)
                .map(Report.Row::text)
                .forEach(rows::add);
        if (!recap.leftToDo().isEmpty()) {
            rows.add(Report.Row.text("For what is left to do, say `brief " + summary.shortId() + "`."));
        }
        return Report.of(rows).judging(true);
    }
}
