package dev.quorate.deploy.record;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.core.incident.Incident;
import dev.quorate.core.incident.IncidentId;
import dev.quorate.core.port.store.AuditRecord.StoreException;
import dev.quorate.core.port.store.IncidentRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// The incidents, newest first, one line each.
public final class IncidentList {
    private static final List<String> HEADINGS = List.of("TIME", "INCIDENT", "CLUSTER", "STATE", "TAKEN BY", "CAUSE");

    private final List<RunList.Row> rows = new ArrayList<>();

    /// It reads no further than the first incident that was opened before the filter's time.
    public IncidentList(IncidentRecord incidents, RunList.Filter filter) {
        for (var id : incidents.all()) {
            if (rows.size() == filter.limit()) {
                break;
            }
            try {
                var incident = new Incident(incidents.entries(id));
                if (incident.entries().getFirst().at().isBefore(filter.since())) {
                    break;
                }
                if (filter.cluster().stream().allMatch(incident.opened().cluster()::equalsIgnoreCase)) {
                    rows.add(toRow(incident));
                }
            } catch (StoreException e) {
                rows.add(unreadableRow(id, String.valueOf(e.getMessage())));
            }
        }
    }

    private static RunList.Row toRow(Incident incident) {
        var opened = incident.opened();
        var owner = incident.lastAcknowledgement().map(ack -> ack.event().person());
        var cause = incident.cause().orElseGet(incident::title);
        var json = IncidentHistory.toJson(incident, opened.since(), incident.title())
                .put("cause", incident.cause().orElse(null))
                .put("person", owner.orElse(null))
                .put("ended", incident.end().map(end -> end.since().toString()).orElse(null));
        var runs = json.putArray("runs");
        incident.requestedPlans().forEach(plan -> runs.add(plan.run().value()));
        var state = json.path("state").asText();
        var time = Timestamps.formatToSecond(opened.since());
        return RunList.Row.of(json, time, incident.id().value(), opened.cluster(), state, owner.orElse(""), cause);
    }

    private static RunList.Row unreadableRow(IncidentId id, String why) {
        var row = RunList.unreadableRow(id.value(), why);
        row.json().put("kind", "incident").putNull("run").put("incident", id.value());
        return row;
    }

    /// Empty if there is no incident. Otherwise it begins with an empty line, since it follows the list of runs.
    public List<String> toLines() {
        return rows.isEmpty()
                ? List.of()
                : Stream.concat(Stream.of(""), RunList.formatTable(HEADINGS, rows).stream())
                        .toList();
    }

    public List<ObjectNode> toJson() {
        return rows.stream().map(RunList.Row::json).toList();
    }
}
