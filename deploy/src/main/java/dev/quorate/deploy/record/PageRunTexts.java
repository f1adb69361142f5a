package dev.quorate.deploy.record;

import dev.quorate.core.incident.IncidentId;
import dev.quorate.core.port.store.IncidentRecord;
import dev.quorate.core.port.store.Store;
import dev.quorate.core.run.RunEntry;
import dev.quorate.http.page.RecordReader;
import java.util.List;
import java.util.function.UnaryOperator;

/// Gives the web page the words of `quorate record`. It gets no JSON, which holds the units' settings.
public record PageRunTexts(Store store) implements RecordReader {

    @Override
    public List<EventLine> describeEvents(List<RunEntry> run) {
        return RunHistory.of(run).linesForPage();
    }

    @Override
    public String toMarkdown(List<RunEntry> run, UnaryOperator<String> redactor) {
        return String.join("\n", export(run, redactor).toMarkdown()) + "\n";
    }

    @Override
    public String toHtml(List<RunEntry> run, UnaryOperator<String> redactor) {
        return String.join("\n", export(run, redactor).toHtml()) + "\n";
    }

    @Override
    public IncidentRecord incidents() {
        return store.incidents();
    }

    @Override
    public IncidentReport describeIncident(IncidentId id) {
        var history = IncidentHistory.read(id, store.incidents(), store.auditRecord());
        var timeline = history.buildTimeline().stream().map(entry -> new TimelineLine(entry.at(), entry.text()));
        return new IncidentReport(history.summary(), timeline.toList());
    }

    private RunExport export(List<RunEntry> run, UnaryOperator<String> redactor) {
        return new RunExport(run, List.of(), redactor).withIncidents(store.incidents(), store.auditRecord());
    }
}
