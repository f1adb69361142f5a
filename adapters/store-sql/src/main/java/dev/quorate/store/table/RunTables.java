package dev.quorate.store.table;

import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.incident.IncidentId;
import dev.quorate.core.json.CoreTypeIntrospector;
import dev.quorate.core.port.store.AuditRecord;
import dev.quorate.core.port.store.AuditRecord.StoreException;
import dev.quorate.core.run.AuditCheckpoint;
import dev.quorate.core.run.Place;
import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunId;
import dev.quorate.store.json.EventCodec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;

/// The tables `run` and `run_event` and every statement on them, in the SQL that SQLite and PostgreSQL share. Database
/// exceptions pass through unchanged; the class that opened the database interprets them.
public final class RunTables {
    /// Conditions on the table `run`, as `r`.
    public static final String IS_INCIDENT = "r.id like '" + IncidentId.PREFIX + "%'";

    static final String IS_RUN = "not " + IS_INCIDENT;

    private final Jdbi database;
    private final OutboxTables outboxEntries;
    private final SealTable seals;
    private final RowSigner signatures;
    private final LongSupplier lastDelivery;
    private final EventCodec codec = new EventCodec();
    private final Map<ClusterName, Listing> lastListings = new ConcurrentHashMap<>();

    /// - `newest`: the last row of the table before `runs` were read, if it had any
    private record Listing(List<RunId> newest, List<RunId> runs) {}

    /// - `lastDelivery`: supplies the number of the latest started delivery
    public RunTables(Jdbi database, OutboxTables outboxEntries, RowSigner signatures, LongSupplier lastDelivery) {
        this.database = database;
        this.outboxEntries = outboxEntries;
        this.seals = new SealTable(database, signatures);
        this.signatures = signatures;
        this.lastDelivery = lastDelivery;
    }

    /// Writes the event and its outbox entries atomically.
    public RunEntry append(RunEntry entry, AuditRecord.NoticeFactory about) {
        var body = codec.write(entry.run(), entry.sequence(), entry.event());
        database.useTransaction(transaction -> {
            requireNextSequence(transaction, entry.run(), entry.sequence());
            if (entry.event() instanceof RunEvent.Proposed(var request, var place, _)) {
                if (entry.sequence() != 1) {
                    throw refusalException(entry, "a run is proposed once");
                }
                var cluster = request.plan().ask().cluster().value();
                insertRun(
                        transaction,
                        entry.run(),
                        cluster,
                        place,
                        request.digest().hex());
            } else if (entry.sequence() == 1) {
                throw refusalException(entry, "a run begins with its proposal");
            }
            var type = entry.event().getClass();
            var sealed = insertSealed(transaction, entry.run(), entry.sequence(), entry.at(), type, body);
            var told = entry.event() instanceof RunEvent.Closed
                    ? SealTable.addRunHash(transaction, entry.run().value(), sealed)
                    : sealed;
            outboxEntries.insert(transaction, entry.at(), about.createFor(told));
        });
        return entry;
    }

    public static void requireNextSequence(Handle transaction, RunId run, long sequence) {
        var last = transaction
                .select("select coalesce(max(sequence), 0) from run_event where run_id = ?", run.value())
                .mapTo(Long.class)
                .one();
        if (last != sequence - 1) {
            throw new StoreException(EventCodec.describeEvent(run, sequence) + " should follow " + (sequence - 1)
                    + ", but the last one written is " + last + ": another bot is executing this run");
        }
    }

    private static StoreException refusalException(RunEntry entry, String why) {
        return new StoreException(EventCodec.describeEvent(entry.run(), entry.sequence()) + " cannot be `"
                + CoreTypeIntrospector.kebabCaseName(entry.event().getClass()) + "`: " + why);
    }

    public static void insertRun(Handle transaction, RunId run, String cluster, Place place, String digest) {
        var insert = """
            insert into run (id, number, cluster, place_room, place_thread, digest)
            select ?, coalesce(max(number), 0) + 1, ?, ?, ?, ? from run\
            """;
        transaction.execute(insert, run.value(), cluster, place.room(), place.thread(), digest);
    }

    public AuditCheckpoint insertSealed(
            Handle transaction, RunId run, long sequence, Instant at, Class<?> event, String body) {
        var kind = CoreTypeIntrospector.kebabCaseName(event);
        var insert = "insert into run_event (run_id, sequence, at, kind, body) values (?, ?, ?, ?, ?)";
        transaction.execute(insert, run.value(), sequence, at.toString(), kind, body);
        return seals.sealEvent(transaction, run.value(), sequence, at.toString(), kind, body, lastDelivery.getAsLong());
    }

    /// An open run must end with an event that a bot or [dev.quorate.store.StoreSigner] wrote. Otherwise deleting the
    /// last events of a forged run from before the key would let it continue.
    public List<RunEntry> readEntries(RunId run) {
        var rows = readStoredEvents(run);
        var entries = new ArrayList<RunEntry>();
        for (var row : rows) {
            entries.add(row.toEntry(entries.size() + 1, codec));
        }
        var isOpen = !entries.isEmpty() && !(entries.getLast().event() instanceof RunEvent.Closed);
        requireSigned(run, rows, isOpen ? entries.size() : 0);
        return List.copyOf(entries);
    }

    public List<StoredEvent> readStoredEvents(RunId run) {
        return database.withHandle(handle -> handle.createQuery("""
            select e.sequence, e.at, e.kind, e.body, r.digest
            from run_event e join run r on r.id = e.run_id
            where e.run_id = :run order by e.sequence\
            """)
                .bind("run", run.value())
                .map((row, _) -> new StoredEvent(
                        run,
                        row.getLong("sequence"),
                        row.getString("at"),
                        row.getString("kind"),
                        row.getString("body"),
                        row.getString("digest")))
                .list());
    }

    /// Rejects events that no bot wrote, because votes are events and permit a run.
    public void requireSigned(RunId run, List<StoredEvent> rows) {
        requireSigned(run, rows, 0);
    }

    private void requireSigned(RunId run, List<StoredEvent> rows, long mustBeWritten) {
        if (!signatures.hasKey()) {
            return;
        }
        var heads = seals.readEventChecks(run.value(), mustBeWritten);
        for (var row : rows) {
            if (!heads.getOrDefault(row.sequence(), _ -> false).test(row)) {
                throw new StoreException(EventCodec.describeEvent(run, row.sequence()) + SealTable.FORGED_SUFFIX);
            }
        }
    }

    public List<RunId> listRuns() {
        return queryIds("select id from run r where " + IS_RUN + " order by number desc");
    }

    /// Each poll of the watch asks, so the whole table is read only after this cluster has got a new run.
    public List<RunId> listRuns(ClusterName cluster) {
        var newest = queryIds("select id from run order by number desc limit 1");
        var last = lastListings.get(cluster);
        var runs = last != null && (last.newest().equals(newest) || hasOnlyOthersAfter(last.newest(), cluster))
                ? last.runs()
                : List.copyOf(queryIds(
                        "select id from run r where cluster = ? and " + IS_RUN + " order by number desc",
                        cluster.value()));
        lastListings.put(cluster, new Listing(newest, runs));
        return runs;
    }

    /// False also if the row is gone, as after a failover to a database that lags.
    private boolean hasOnlyOthersAfter(List<RunId> row, ClusterName cluster) {
        var query = "select id from run where number >= (select number from run where id = ?)"
                + " and (id = ? or cluster = ?)";
        return row.stream()
                .anyMatch(id ->
                        queryIds(query, id.value(), id.value(), cluster.value()).equals(row));
    }

    public List<RunId> findRunsByDigest(String digest) {
        return queryIds(
                "select id from run where substr(digest, 1, ?) = ? order by number desc", digest.length(), digest);
    }

    public List<RunId> listOpenRuns() {
        return queryIds("""
            select r.id from run r join run_event e on e.run_id = r.id
            where e.sequence = (select max(sequence) from run_event where run_id = r.id) and e.kind <> 'closed'
            and %s order by r.number\
            """.formatted(IS_RUN));
    }

    private List<RunId> queryIds(String query, Object... arguments) {
        return database.withHandle(handle -> handle.select(query, arguments)
                .mapTo(String.class)
                .map(RunId::new)
                .list());
    }

    public List<RunHeading> listHeadings() {
        return database.withHandle(handle -> handle.createQuery(RunHeading.QUERY)
                .map((row, _) -> RunHeading.of(row))
                .list());
    }
}
