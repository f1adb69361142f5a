package dev.quorate.store;

import dev.quorate.core.incident.IncidentEntry;
import dev.quorate.core.incident.IncidentEvent;
import dev.quorate.core.incident.IncidentId;
import dev.quorate.core.port.store.AuditRecord.StoreException;
import dev.quorate.core.port.store.IncidentRecord;
import dev.quorate.core.run.Place;
import dev.quorate.core.run.RunId;
import dev.quorate.store.json.EventCodec;
import dev.quorate.store.json.StrictJson;
import dev.quorate.store.table.RunTables;
import dev.quorate.store.upgrade.JsonUpgrades;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jdbi.v3.core.Jdbi;

/// The incidents. They share the tables of the runs, so one chain of hashes, the backups and `verify` cover both. Only
/// the id tells them apart, because the hashes cover it.
record IncidentTables(Jdbi database, RunTables rows, SqlAuditRecord record) implements IncidentRecord {
    /// Stands before the cluster's name, so that no incident is found among a cluster's runs.
    private static final String CLUSTER_PREFIX = "incident/";

    private static final StrictJson<IncidentEvent> JSON =
            new StrictJson<>(JsonUpgrades.MAPPER, IncidentEvent.class, "the event");

    @Override
    public void append(IncidentEntry entry) {
        var id = new RunId(entry.incident().value());
        var where = EventCodec.describeEvent(id, entry.sequence());
        if ((entry.sequence() == 1) != (entry.event() instanceof IncidentEvent.Opened)) {
            throw new StoreException(where + " cannot be written: an incident begins with its only opening");
        }
        var body = JSON.write(where, entry.event());
        var end = record.write(() -> database.inTransaction(transaction -> {
            RunTables.requireNextSequence(transaction, id, entry.sequence());
            if (entry.event() instanceof IncidentEvent.Opened opened) {
                RunTables.insertRun(transaction, id, CLUSTER_PREFIX + opened.cluster(), new Place("", ""), "");
            }
            return rows.insertSealed(
                    transaction, id, entry.sequence(), entry.at(), entry.event().getClass(), body);
        }));
        record.advanceBookmark(end);
    }

    @Override
    public List<IncidentEntry> entries(IncidentId incident) {
        var id = new RunId(incident.value());
        return record.query(() -> {
            var stored = rows.readStoredEvents(id);
            var entries = new ArrayList<IncidentEntry>();
            for (var row : stored) {
                var event = row.parseEvent(
                        entries.size() + 1, body -> JSON.read(EventCodec.describeEvent(id, row.sequence()), body));
                entries.add(new IncidentEntry(incident, row.sequence(), row.parseTime(), event));
            }
            rows.requireSigned(id, stored);
            if (entries.isEmpty()
                    ? incidentExists(incident)
                    : !(entries.getFirst().event() instanceof IncidentEvent.Opened)) {
                throw new StoreException(incident + " cannot be trusted: its opening is missing");
            }
            return List.copyOf(entries);
        });
    }

    private boolean incidentExists(IncidentId incident) {
        return !queryIds("and r.id = :id", Map.of("id", incident.value())).isEmpty();
    }

    @Override
    public List<IncidentId> all() {
        return record.query(() -> queryIds("order by r.number desc", Map.of()));
    }

    @Override
    public List<IncidentId> ofCluster(String cluster) {
        return record.query(() -> queryIds(
                "and r.cluster = :cluster order by r.number desc", Map.of("cluster", CLUSTER_PREFIX + cluster)));
    }

    @Override
    public List<IncidentId> openDuring(RunId run) {
        return record.query(() -> queryIds(
                """
                and r.cluster = (select :prefix || cluster from run where id = :run) and exists (
                    select 1 from run_event e where e.run_id = r.id and e.kind = 'plan-asked' and e.body like :quoted)
                order by r.number\
                """, Map.of("prefix", CLUSTER_PREFIX, "run", run.value(), "quoted", "%\"value\":\"" + run + "\"%")));
    }

    /// Times are compared as text, which is right to the second.
    @Override
    public List<IncidentId> activeSince(Instant time) {
        return record.query(() -> queryIds("""
            and exists (select 1 from run_event e where e.run_id = r.id and (e.kind <> 'closed' or e.at > :time)
                and e.sequence = (select max(sequence) from run_event where run_id = r.id))
            order by r.number\
            """, Map.of("time", time.toString())));
    }

    private List<IncidentId> queryIds(String rest, Map<String, String> values) {
        return database.withHandle(
                handle -> handle.createQuery("select r.id from run r where " + RunTables.IS_INCIDENT + " " + rest)
                        .bindMap(values)
                        .mapTo(String.class)
                        .map(IncidentId::new)
                        .list());
    }
}
