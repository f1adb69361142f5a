package dev.quorate.deploy.record;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.core.notice.PlanPlainText;
import dev.quorate.core.notice.RunSummary;
import dev.quorate.core.notice.TextEscaper;
import dev.quorate.core.picture.PngImage;
import dev.quorate.core.picture.QuorumPicture;
import dev.quorate.core.port.store.AuditRecord;
import dev.quorate.core.port.store.AuditRecord.StoreException;
import dev.quorate.core.port.store.IncidentRecord;
import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunId;
import dev.quorate.core.run.RunProgress;
import dev.quorate.store.SqlAuditRecord;
import dev.quorate.store.table.SealedEvent;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Exports a run's record to be kept or read elsewhere. Every format escapes the text from people and hosts.
public final class RunExport {
    private static final Logger LOG = LoggerFactory.getLogger(RunExport.class);

    private final RunHistory history;
    private final RunProgress finalProgress;
    private final List<RunEntry> entries;
    private final List<SealedEvent> sealed;
    private final UnaryOperator<String> redactor;
    private final ExportMarkup markup;
    private final List<IncidentExport> incidents = new ArrayList<>();

    /// Both lists must hold all events of one run.
    public RunExport(List<RunEntry> entries, List<SealedEvent> sealed) {
        this(entries, sealed, UnaryOperator.identity());
    }

    /// For Markdown and HTML, `sealed` may be empty, and texts are redacted.
    RunExport(List<RunEntry> entries, List<SealedEvent> sealed, UnaryOperator<String> redactor) {
        this.redactor = redactor;
        markup = new ExportMarkup(redactor);
        this.history = RunHistory.of(entries);
        this.entries = List.copyOf(entries);
        this.finalProgress = RunProgress.of(entries);
        this.sealed = List.copyOf(sealed);
    }

    /// Lets Markdown and HTML tell of the incidents that the run was part of. One that cannot be read is left out.
    public RunExport withIncidents(IncidentRecord incidentRecord, AuditRecord auditRecord) {
        for (var id : incidentRecord.openDuring(finalProgress.run())) {
            try {
                incidents.add(new IncidentExport(IncidentHistory.read(id, incidentRecord, auditRecord), redactor));
            } catch (StoreException e) {
                LOG.warn("{} is left out of the export: {}", id, e.getMessage());
            }
        }
        return this;
    }

    /// Returns the input for `quorate record verify FILE`: every event as stored, with position, hashes and text.
    ObjectNode toJson() {
        return toJson(
                finalProgress.run(),
                finalProgress.digest().hex(),
                finalProgress.state().label(),
                sealed,
                history.toLines());
    }

    /// Like `toJson()`. For a run that this version cannot read, it has the reason instead of the text.
    public static ObjectNode toJson(SqlAuditRecord audit, RunId run) {
        try {
            return new RunExport(audit.entries(run), audit.listSealedEvents(run)).toJson();
        } catch (StoreException e) {
            return unreadableRunToJson(audit, run, e);
        }
    }

    static ObjectNode unreadableRunToJson(SqlAuditRecord audit, RunId run, StoreException unreadable) {
        var sealed = audit.listSealedEvents(run);
        if (sealed.isEmpty()) {
            throw unreadable;
        }
        return toJson(run, "", RunList.UNREADABLE, sealed, List.of(String.valueOf(unreadable.getMessage())));
    }

    static ObjectNode toJson(RunId run, String plan, String state, List<SealedEvent> sealed, List<String> text) {
        var end = sealed.getLast();
        var json = JsonNodeFactory.instance
                .objectNode()
                .put("format", ExportVerifier.FORMAT)
                .put("run", run.value())
                .put("plan", plan)
                .put("state", state);
        json.putObject("checkpoint").put("position", end.position()).put("head", end.head());
        var events = json.putArray("events");
        for (var event : sealed) {
            events.addObject()
                    .put("position", event.position())
                    .put("previous", event.previous())
                    .put("run", event.run())
                    .put("sequence", event.sequence())
                    .put("at", event.at())
                    .put("kind", event.kind())
                    .put("body", event.body())
                    .put("head", event.head());
        }
        text.forEach(json.putArray("text")::add);
        return json;
    }

    /// Puts text from others into code spans and blocks, where Markdown syntax has no effect.
    public List<String> toMarkdown() {
        return toMarkdown("#");
    }

    /// `heading` is the mark of its first heading.
    List<String> toMarkdown(String heading) {
        var section = heading + "# ";
        var lines = new ArrayList<>(List.of(heading + " Run " + finalProgress.run(), "", markup.codeSpan(title()), ""));
        lines.addAll(markup.factsAsMarkdown(new RunSummary(finalProgress).facts()));
        for (var incident : incidents) {
            lines.add("");
            lines.addAll(incident.toMarkdown(heading + "#"));
        }
        lines.addAll(List.of("", section + "Phases (UTC)", ""));
        RunPhase.of(entries, finalProgress.request().plan())
                .forEach(phase -> lines.add("- " + phase.formatStart() + ", " + phase.formatSeconds() + ": "
                        + markup.codeSpan(phase.what())));
        var picture = QuorumPicture.of(entries);
        lines.addAll(List.of("", section + "Quorum", "", "![The quorum through the run](" + toDataUrl(picture) + ")"));
        lines.addAll(List.of("", markup.codeSpan(picture.altText()), "", section + "The plan", ""));
        planLines().forEach(line -> lines.add("    " + line));
        lines.addAll(List.of(
                "", section + "What happened", "", "<details><summary>Every event, and the journal</summary>", ""));
        eventLines().forEach(line -> lines.add("    " + line));
        lines.addAll(List.of("", "</details>", "", section + "Record", ""));
        runSummaryLines().forEach(fact -> lines.add("- " + fact));
        return lines;
    }

    private String title() {
        return finalProgress.request().plan().title() + ": " + finalProgress.stateLabel();
    }

    private static String toDataUrl(PngImage picture) {
        return "data:image/png;base64," + Base64.getEncoder().encodeToString(picture.png());
    }

    /// Returns one self-contained page that loads nothing and runs no script.
    public List<String> toHtml() {
        return ExportMarkup.htmlPage("Run " + finalProgress.run(), toHtml(1));
    }

    /// The page's body. `level` is that of its first heading.
    List<String> toHtml(int level) {
        var lines = new ArrayList<>(List.of(
                ExportMarkup.htmlHeading(level, redactor.apply(title())),
                "<p>" + Timestamps.formatToSecond(history.firstEntry().at()) + "</p><dl>"));
        lines.addAll(markup.factsAsHtml(new RunSummary(finalProgress).facts()));
        lines.add("</dl>");
        incidents.forEach(incident -> lines.addAll(incident.toHtml(level + 1)));
        lines.add(ExportMarkup.htmlHeading(level + 1, "Phases")
                + "<table><tr><th>UTC</th><th>Took</th><th>What</th></tr>");
        RunPhase.of(entries, finalProgress.request().plan())
                .forEach(phase -> lines.add("<tr><td>" + phase.formatStart() + "</td><td>" + phase.formatSeconds()
                        + "</td><td>" + ExportMarkup.escapeHtml(redactor.apply(phase.what())) + "</td></tr>"));
        var picture = QuorumPicture.of(entries);
        lines.add("</table>" + ExportMarkup.htmlHeading(level + 1, "Quorum") + "<figure><img alt=\""
                + ExportMarkup.escapeHtml(picture.altText()) + "\" src=\"" + toDataUrl(picture) + "\"></figure>");
        lines.add("<details><summary>The plan</summary>");
        lines.addAll(ExportMarkup.preformatted(planLines()));
        lines.add("</details><details><summary>What happened: every event, and the journal</summary>");
        lines.addAll(ExportMarkup.preformatted(eventLines()));
        lines.add("</details>" + ExportMarkup.htmlHeading(level + 1, "Run " + finalProgress.run()) + "<ul>");
        runSummaryLines().forEach(fact -> lines.add("<li>" + ExportMarkup.escapeHtml(fact) + "</li>"));
        lines.add("</ul>");
        return lines;
    }

    private List<String> runSummaryLines() {
        var asked = (RunEvent.Proposed) history.firstEntry().event();
        var facts = new ArrayList<>(List.of(
                "State: " + finalProgress.stateLabel(),
                "Plan: " + finalProgress.digest().hex(),
                "Cluster: " + finalProgress.request().plan().ask().cluster() + ", id "
                        + finalProgress.request().plan().clusterId(),
                "Asked by " + TextEscaper.escapeLabel(finalProgress.request().asker()) + " in "
                        + TextEscaper.escapeLabel(asked.place().room()) + " at "
                        + Timestamps.formatToMilli(history.firstEntry().at())));
        if (!sealed.isEmpty()) {
            var end = sealed.getLast();
            facts.add("Record: " + sealed.size() + " events at positions "
                    + sealed.getFirst().position() + " to " + end.position() + ", head " + end.head());
        }
        return facts;
    }

    private List<String> planLines() {
        var card = PlanPlainText.of(finalProgress.request().plan());
        return card.lines().map(redactor).map(TextEscaper::escapeLine).toList();
    }

    private List<String> eventLines() {
        return history.eventLines().stream().map(redactor).toList();
    }
}
