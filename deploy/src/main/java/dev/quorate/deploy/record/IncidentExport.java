package dev.quorate.deploy.record;

import dev.quorate.core.incident.IncidentEvent;
import dev.quorate.core.incident.IncidentId;
import dev.quorate.core.notice.TextEscaper;
import dev.quorate.core.port.store.AuditRecord.StoreException;
import dev.quorate.core.run.RunId;
import dev.quorate.store.SqlAuditRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/// The post-mortem of a whole incident: its facts, its timeline, what the rooms read, and then each of its plans.
public final class IncidentExport {
    private final IncidentHistory history;
    private final ExportMarkup markup;

    IncidentExport(IncidentHistory history, UnaryOperator<String> redactor) {
        this.history = history;
        markup = new ExportMarkup(redactor);
    }

    public static List<String> toMarkdown(SqlAuditRecord audit, IncidentId id) {
        var export = of(audit, id);
        var lines = new ArrayList<>(export.toMarkdown("#"));
        for (var run : export.readRunExports(audit)) {
            lines.add("");
            lines.addAll(run.toMarkdown("##"));
        }
        return lines;
    }

    public static List<String> toHtml(SqlAuditRecord audit, IncidentId id) {
        var export = of(audit, id);
        var body = new ArrayList<>(export.toHtml(1));
        export.readRunExports(audit).forEach(run -> body.addAll(run.toHtml(2)));
        return ExportMarkup.htmlPage(export.history.title(), body);
    }

    /// Returns the input for `quorate record verify FILE`: the incident's events as stored, and an export of each
    /// plan.
    public static List<String> toJson(SqlAuditRecord audit, IncidentId id) {
        var asRun = new RunId(id.value());
        IncidentHistory history;
        try {
            history = IncidentHistory.read(id, audit.incidents(), audit);
        } catch (StoreException e) {
            return List.of(RunExport.unreadableRunToJson(audit, asRun, e).toPrettyString());
        }
        var state = history.incident().isOpen() ? "open" : "over";
        var json = RunExport.toJson(asRun, "", state, audit.listSealedEvents(asRun), history.toLines())
                .put("format", ExportVerifier.INCIDENT_FORMAT);
        var plans = json.putArray("plans");
        history.incident().requestedPlans().forEach(plan -> plans.add(RunExport.toJson(audit, plan.run())));
        return List.of(json.toPrettyString());
    }

    private static IncidentExport of(SqlAuditRecord audit, IncidentId id) {
        return new IncidentExport(IncidentHistory.read(id, audit.incidents(), audit), UnaryOperator.identity());
    }

    private List<RunExport> readRunExports(SqlAuditRecord audit) {
        return history.runs().stream()
                .map(run ->
                        new RunExport(run, audit.listSealedEvents(run.getFirst().run())))
                .toList();
    }

    /// The incident without the details of its plans. `heading` is the mark of its first heading.
    List<String> toMarkdown(String heading) {
        var lines = new ArrayList<>(List.of(heading + " " + TextEscaper.escapeLabel(history.title()), ""));
        lines.addAll(markup.factsAsMarkdown(history.summary().facts()));
        lines.addAll(List.of("", heading + "# Timeline", ""));
        for (var entry : history.buildTimeline()) {
            lines.add("- " + Timestamps.formatToSecond(entry.at()) + " " + markup.codeSpan(entry.text()));
        }
        lines.addAll(List.of("", "<details><summary>Messages posted in the chat</summary>", ""));
        postedMessages().forEach(line -> lines.add("    " + line));
        lines.addAll(List.of("", "</details>"));
        return lines;
    }

    /// Like `toMarkdown`. `level` is that of its first heading.
    List<String> toHtml(int level) {
        var lines = new ArrayList<>(List.of(ExportMarkup.htmlHeading(level, history.title()) + "<dl>"));
        lines.addAll(markup.factsAsHtml(history.summary().facts()));
        lines.add("</dl>" + ExportMarkup.htmlHeading(level + 1, "Timeline")
                + "<table><tr><th>UTC</th><th>What</th></tr>");
        history.buildTimeline()
                .forEach(timelineEntry -> lines.add("<tr><td>" + Timestamps.formatToSecond(timelineEntry.at())
                        + "</td><td>" + markup.htmlText(timelineEntry.text()) + "</td></tr>"));
        lines.add("</table><details><summary>Messages posted in the chat</summary>");
        lines.addAll(ExportMarkup.preformatted(postedMessages()));
        lines.add("</details>");
        return lines;
    }

    private List<String> postedMessages() {
        var lines = new ArrayList<String>();
        for (var diagnosed : history.incident().eventsOf(IncidentEvent.Diagnosed.class)) {
            lines.add(Timestamps.formatToSecond(diagnosed.at()));
            var posted = diagnosed.event().text().lines();
            posted.map(markup.redactor()).map(TextEscaper::escapeLine).forEach(line -> lines.add("  " + line));
        }
        return lines;
    }
}
