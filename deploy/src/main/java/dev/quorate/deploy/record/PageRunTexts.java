package dev.quorate.deploy.record;

import dev.quorate.core.incident.IncidentId;
import dev.quorate.core.port.store.IncidentRecord;
import dev.quorate.core.port.store.Store;
import dev.quorate.core.postmortem.Postmortem;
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
        return String.join("\n", PostmortemExport.ofRun(run, source()).toMarkdown(redactor)) + "\n";
    }

    @Override
    public String toHtml(List<RunEntry> run, UnaryOperator<String> redactor) {
        return String.join("\n", PostmortemExport.ofRun(run, source()).toHtml(redactor)) + "\n";
    }

    @Override
    public String toMarkdown(IncidentId incident, UnaryOperator<String> redactor) {
        return String.join("\n", PostmortemExport.ofIncident(incident, source()).toMarkdown(redactor)) + "\n";
    }

    @Override
    public String toHtml(IncidentId incident, UnaryOperator<String> redactor) {
        return String.join("\n", PostmortemExport.ofIncident(incident, source()).toHtml(redactor)) + "\n";
    }

    @Override
    public IncidentRecord incidents() {
        return store.incidents();
    }

    @Override
    public IncidentReport describeIncident(IncidentId id) {
        var summary = source().read(id);
        var timeline = Postmortem.of(summary).timeline().stream().map(row -> new TimelineLine(row.at(), row.text()));
        return new IncidentReport(summary, timeline.toList());
    }

    private PostmortemExport.Source source() {
        return new PostmortemExport.Source(store.auditRecord(), store.incidents(), _ -> List.of());
    }
}
