package dev.quorate.http.page;

import dev.quorate.core.run.RunEntry;
import java.util.List;
import java.util.function.UnaryOperator;

/// A run in the words of `quorate record`. `run` holds all events of one run.
public interface RunFormatter {

    /// One line about an event.
    record EventLine(RunEntry entry, String line) {}

    List<EventLine> describeEvents(List<RunEntry> run);

    /// Masks every text from people, plans and hosts with the given function.
    String toMarkdown(List<RunEntry> run, UnaryOperator<String> mask);

    /// The same as one page that needs no server.
    String toHtml(List<RunEntry> run, UnaryOperator<String> mask);
}
