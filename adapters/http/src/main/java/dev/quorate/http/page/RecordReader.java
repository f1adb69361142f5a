package dev.quorate.http.page;

import dev.quorate.core.incident.IncidentId;
import dev.quorate.core.notice.IncidentSummary;
import dev.quorate.core.port.store.IncidentRecord;
import dev.quorate.core.run.Mark;
import dev.quorate.core.run.RunEntry;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// Runs and incidents in the words of `quorate record`. `run` holds all events of one run.
public interface RecordReader {

    /// One line about an event, and the step that it belongs to.
    record EventLine(RunEntry entry, Optional<Mark> step, String line) {}

    /// One line of an incident's timeline.
    record TimelineLine(Instant at, String text) {}

    /// `timeline` also has the votes and results of the incident's plans, the oldest first.
    record IncidentReport(IncidentSummary summary, List<TimelineLine> timeline) {
        public IncidentReport {
            timeline = List.copyOf(timeline);
        }
    }

    List<EventLine> describeEvents(List<RunEntry> run);

    /// Masks every text from people, plans and hosts with the given function.
    String toMarkdown(List<RunEntry> run, UnaryOperator<String> mask);

    /// The same as one page that needs no server.
    String toHtml(List<RunEntry> run, UnaryOperator<String> mask);

    /// The post-mortem of an incident that exists.
    String toMarkdown(IncidentId incident, UnaryOperator<String> mask);

    String toHtml(IncidentId incident, UnaryOperator<String> mask);

    IncidentRecord incidents();

    /// The incident must exist.
    IncidentReport describeIncident(IncidentId id);
}
