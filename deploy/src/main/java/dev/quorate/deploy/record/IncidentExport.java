package dev.quorate.deploy.record;

import dev.quorate.core.incident.IncidentEvent;
import dev.quorate.core.incident.IncidentId;
import dev.quorate.core.notice.TextEscaper;
import dev.quorate.core.port.store.AuditRecord.StoreException;
import dev.quorate.core.run.RunId;
import dev.quorate.journal.SqlJournal;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/// The post-mortem of a whole incident: its facts, its timeline, what the rooms read, and then each of its plans.
public final class IncidentExport {
    private final IncidentHistory history;
    private final Markup markup;

    IncidentExport(IncidentHistory history, UnaryOperator<String> veil) {
        this.history = history;
        markup = new Markup(veil);
    }

    public static List<String> markdown(SqlJournal journal, IncidentId id) {
        var export = of(journal, id);
        var lines = new ArrayList<>(export.markdown("#"));
        for (var run : export.runs(journal)) {
            lines.add("");
            lines.addAll(run.markdown("##"));
        }
        return lines;
    }

    public static List<String> html(SqlJournal journal, IncidentId id) {
        var export = of(journal, id);
        var body = new ArrayList<>(export.html(1));
        export.runs(journal).forEach(run -> body.addAll(run.html(2)));
        return Markup.page(export.history.name(), body);
    }

    /// Returns the input for `quorate record verify FILE`: the incident's events as stored, and an export of each
    /// plan.
    public static List<String> json(SqlJournal journal, IncidentId id) {
        var asRun = new RunId(id.value());
        IncidentHistory history;
        try {
            history = IncidentHistory.read(id, journal.incidents(), journal);
        } catch (StoreException e) {
            return List.of(RunExport.asStored(journal, asRun, e).toPrettyString());
        }
        var state = history.incident().isOpen() ? "open" : "over";
        var json = RunExport.json(asRun, "", state, journal.sealed(asRun), history.lines())
                .put("format", RecordFile.INCIDENT_FORMAT);
        var plans = json.putArray("plans");
        history.incident().plans().forEach(plan -> plans.add(RunExport.json(journal, plan.run())));
        return List.of(json.toPrettyString());
    }

    private static IncidentExport of(SqlJournal journal, IncidentId id) {
        return new IncidentExport(IncidentHistory.read(id, journal.incidents(), journal), UnaryOperator.identity());
    }

    private List<RunExport> runs(SqlJournal journal) {
        return history.runs().stream()
                .map(run -> new RunExport(run, journal.sealed(run.getFirst().run())))
                .toList();
    }

    /// The incident without the details of its plans. `heading` is the mark of its first heading.
    List<String> markdown(String heading) {
        var lines = new ArrayList<>(List.of(heading + " " + TextEscaper.escapeLabel(history.name()), ""));
        lines.addAll(markup.factsAsMarkdown(history.summary().facts()));
        lines.addAll(List.of("", heading + "# Timeline", ""));
        history.timeline()
                .forEach(moment -> lines.add("- " + Times.second(moment.at()) + " " + markup.code(moment.text())));
        lines.addAll(List.of("", "<details><summary>What the rooms read</summary>", ""));
        messages().forEach(line -> lines.add("    " + line));
        lines.addAll(List.of("", "</details>"));
        return lines;
    }

    /// Like `markdown`. `level` is that of its first heading.
    List<String> html(int level) {
        var lines = new ArrayList<>(List.of(Markup.heading(level, history.name()) + "<dl>"));
        lines.addAll(markup.factsAsHtml(history.summary().facts()));
        lines.add("</dl>" + Markup.heading(level + 1, "Timeline") + "<table><tr><th>UTC</th><th>What</th></tr>");
        history.timeline()
                .forEach(moment -> lines.add("<tr><td>" + Times.second(moment.at()) + "</td><td>"
                        + markup.html(moment.text()) + "</td></tr>"));
        lines.add("</table><details><summary>What the rooms read</summary>");
        lines.addAll(Markup.preformatted(messages()));
        lines.add("</details>");
        return lines;
    }

    private List<String> messages() {
        var lines = new ArrayList<String>();
        for (var told : history.incident().eventsOf(IncidentEvent.Diagnosed.class)) {
            lines.add(Times.second(told.at()));
            told.event()
                    .text()
                    .lines()
                    .map(markup.redactor())
                    .map(TextEscaper::escapeLine)
                    .forEach(line -> lines.add("  " + line));
        }
        return lines;
    }
}
