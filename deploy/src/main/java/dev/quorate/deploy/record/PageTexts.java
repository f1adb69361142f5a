package dev.quorate.deploy.record;

import dev.quorate.core.run.Entry;
import dev.quorate.http.page.RunTexts;
import java.util.List;
import java.util.function.UnaryOperator;

/// Gives the web page the words of `quorate record`. It gets no JSON, which holds the units' settings.
public record PageTexts() implements RunTexts {

    @Override
    public List<Told> history(List<Entry> run) {
        return RunHistory.of(run).told();
    }

    @Override
    public String markdown(List<Entry> run, UnaryOperator<String> veil) {
        return String.join("\n", new RunExport(run, List.of(), veil).markdown()) + "\n";
    }

    @Override
    public String html(List<Entry> run, UnaryOperator<String> veil) {
        return String.join("\n", new RunExport(run, List.of(), veil).html()) + "\n";
    }
}
