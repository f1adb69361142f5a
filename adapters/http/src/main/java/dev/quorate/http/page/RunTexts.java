package dev.quorate.http.page;

import dev.quorate.core.run.Entry;
import java.util.List;
import java.util.function.UnaryOperator;

/// A run in the words of `quorate record`. `run` holds all events of one run.
public interface RunTexts {

    /// One line about an event.
    record Told(Entry entry, String line) {}

    List<Told> history(List<Entry> run);

    /// Masks every text from people, plans and hosts with the given function.
    String markdown(List<Entry> run, UnaryOperator<String> veil);

    /// The same as one page that needs no server.
    String html(List<Entry> run, UnaryOperator<String> veil);
}
