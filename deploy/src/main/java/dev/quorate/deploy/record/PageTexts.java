package dev.quorate.deploy.record;

import dev.quorate.core.port.store.Store;
import dev.quorate.core.run.RunEntry;
import dev.quorate.http.page.RunTexts;
import java.util.List;
import java.util.function.UnaryOperator;

/// Gives the web page the words of `quorate record`. It gets no JSON, which holds the units' settings.
public record PageTexts(Store store) implements RunTexts {

    @Override
    public List<Told> history(List<RunEntry> run) {
        return RunHistory.of(run).told();
    }

    @Override
    public String markdown(List<RunEntry> run, UnaryOperator<String> veil) {
        return String.join("\n", export(run, veil).markdown()) + "\n";
    }

    @Override
    public String html(List<RunEntry> run, UnaryOperator<String> veil) {
        return String.join("\n", export(run, veil).html()) + "\n";
    }

    private RunExport export(List<RunEntry> run, UnaryOperator<String> veil) {
        return new RunExport(run, List.of(), veil).withIncidents(store.incidents(), store.journal());
    }
}
