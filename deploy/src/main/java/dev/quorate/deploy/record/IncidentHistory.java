package dev.quorate.deploy.record;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.core.incident.Incident;
import dev.quorate.core.incident.IncidentEvent;
import dev.quorate.core.incident.IncidentId;
import dev.quorate.core.notice.IncidentSummary;
import dev.quorate.core.notice.RunRecap;
import dev.quorate.core.port.store.AuditRecord;
import dev.quorate.core.port.store.IncidentRecord;
import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.text.TextEscaper;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// Everything that happened in one incident: its own events, and the decisions and results of its plans.
///
/// - `runs`: the entries of each plan that can be read
public record IncidentHistory(Incident incident, List<List<RunEntry>> runs) {

    /// `event` is the name of its kind.
    record TimelineEntry(Instant at, String event, String text) {}

    public IncidentHistory {
        runs = List.copyOf(runs);
    }

    /// A plan that cannot be read keeps only its line in the incident.
    public static IncidentHistory read(IncidentId id, IncidentRecord incidents, AuditRecord auditRecord) {
        var incident = new Incident(incidents.entries(id));
        var runs = incident.requestedPlans().stream().map(plan -> readEntries(plan, auditRecord));
        return new IncidentHistory(
                incident, runs.filter(entries -> !entries.isEmpty()).toList());
    }

    private static List<RunEntry> readEntries(IncidentEvent.PlanAsked plan, AuditRecord auditRecord) {
        try {
            return auditRecord.entries(plan.run());
        } catch (AuditRecord.StoreException _) {
            return List.of();
        }
    }

    IncidentSummary summary() {
        return new IncidentSummary(incident, runs.stream().map(RunRecap::of).toList());
    }

    List<TimelineEntry> buildTimeline() {
        var read = runs.stream().map(run -> run.getFirst().run()).toList();
        var times = summary().timeFormat();
        // An assessment only repeats its diagnosis as values.
        var own = incident.entries().stream()
                .filter(entry -> !(entry.event() instanceof IncidentEvent.Assessed))
                .filter(entry -> !(entry.event() instanceof IncidentEvent.PlanAsked plan && read.contains(plan.run())))
                .map(entry -> new TimelineEntry(
                        entry.at(),
                        entry.event().getClass().getSimpleName(),
                        IncidentSummary.describeEntry(entry, times)));
        return Stream.concat(own, runs.stream().flatMap(IncidentHistory::listPlanEvents))
                .sorted(Comparator.comparing(TimelineEntry::at))
                .toList();
    }

    /// The steps and the hosts' output stay in the run's own part.
    private static Stream<TimelineEntry> listPlanEvents(List<RunEntry> run) {
        var plan = RunProgress.of(run.subList(0, 1)).digest().brief();
        return RunHistory.of(run).linesForPage().stream()
                .filter(eventLine -> !RunHistory.isAboutStep(eventLine.entry().event()))
                .map(eventLine -> new TimelineEntry(
                        eventLine.entry().at(),
                        eventLine.entry().event().getClass().getSimpleName(),
                        (eventLine.entry().event() instanceof RunEvent.Proposed ? "" : "Plan " + plan + ": ")
                                + TextEscaper.escapeLine(eventLine.line())));
    }

    /// The facts, then one line for each moment.
    public List<String> toLines() {
        var lines = new ArrayList<>(List.of(incident.id() + " - " + summary().describeState()));
        summary().facts().forEach((name, text) -> lines.add(name + ": " + TextEscaper.escapeLine(text)));
        lines.add("");
        buildTimeline().forEach(entry -> lines.add(Timestamps.formatToMilli(entry.at()) + "  " + entry.text()));
        return lines;
    }

    public List<ObjectNode> toJson() {
        return buildTimeline().stream()
                .map(entry -> toJson(incident, entry.at(), entry.text()).put("event", entry.event()))
                .toList();
    }

    /// The fields that each line of `--json` about an incident has.
    static ObjectNode toJson(Incident incident, Instant at, String text) {
        return RunList.newJsonLine("incident", incident.isOpen() ? "open" : "over", text)
                .put("at", at.toString())
                .put("incident", incident.id().value())
                .put("cluster", incident.opened().cluster());
    }
}
