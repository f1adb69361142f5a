package dev.quorate.core.port.memory;

import dev.quorate.core.incident.Incident;
import dev.quorate.core.incident.IncidentEntry;
import dev.quorate.core.incident.IncidentId;
import dev.quorate.core.port.store.AuditRecord.StoreException;
import dev.quorate.core.port.store.IncidentRecord;
import dev.quorate.core.run.RunId;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The incidents of a record in memory.
final class MemoryIncidentRecord implements IncidentRecord {
    private final Map<IncidentId, Incident> incidents = new LinkedHashMap<>();

    @Override
    public synchronized void append(IncidentEntry entry) {
        var before = entries(entry.incident());
        if (entry.sequence() != before.size() + 1) {
            throw new StoreException("event " + entry.sequence() + " of " + entry.incident() + " is not the next");
        }
        incidents.put(
                entry.incident(),
                new Incident(Stream.concat(before.stream(), Stream.of(entry)).toList()));
    }

    @Override
    public synchronized List<IncidentEntry> entries(IncidentId incident) {
        var known = incidents.get(incident);
        return known == null ? List.of() : known.entries();
    }

    @Override
    public List<IncidentId> all() {
        return findMatching(_ -> true).reversed();
    }

    @Override
    public List<IncidentId> ofCluster(String cluster) {
        return findMatching(incident -> incident.opened().cluster().equals(cluster))
                .reversed();
    }

    @Override
    public List<IncidentId> openDuring(RunId run) {
        return findMatching(incident ->
                incident.requestedPlans().stream().anyMatch(plan -> plan.run().equals(run)));
    }

    @Override
    public List<IncidentId> activeSince(Instant time) {
        return findMatching(
                incident -> incident.isOpen() || incident.lastEventAt().isAfter(time));
    }

    private synchronized List<IncidentId> findMatching(Predicate<Incident> wanted) {
        return incidents.values().stream().filter(wanted).map(Incident::id).toList();
    }
}
