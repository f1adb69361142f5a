package dev.quorate.deploy.record;

import dev.quorate.core.port.store.Store;
import dev.quorate.core.run.RunEntry;
import dev.quorate.http.page.RunFormatter;
import java.util.List;
import java.util.function.UnaryOperator;

/// Gives the web page the words of `quorate record`. It gets no JSON, which holds the units' settings.
public record PageRunTexts(Store store) implements RunFormatter {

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

    private RunExport export(List<RunEntry> run, UnaryOperator<String> redactor) {
        return new RunExport(run, List.of(), redactor).withIncidents(store.incidents(), store.auditRecord());
    }
}
