import dev.quorate.core.approval.Request;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.incident.IncidentEvent;
import dev.quorate.core.json.StoredJson;
import dev.quorate.core.run.Place;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunId;
import dev.quorate.core.run.RunState;
import dev.quorate.store.SqliteAuditRecord;
import dev.quorate.store.file.SigningKeyFile;
import dev.quorate.store.json.StrictJson;
import dev.quorate.store.table.OutboxTables;
import dev.quorate.store.table.RowSigner;
import dev.quorate.store.table.RunTables;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;

/// Fills a new store with a year of replacements, each with an incident. A run has 43 events and 64 KB. It is a copy
/// of the open replacement in a released store, with journal lines and an end. No run has a summary yet.
///
///     java -cp 'deploy/target/lib/*' AgedRecord.java RELEASED.db NEW.db CLUSTER CLUSTER_ID RUNS
final class AgedRecord {
    private static final int EVENTS_PER_RUN = 43;
    private static final StrictJson<RunEvent> EVENTS = new StrictJson<>(RunEvent.class, "the event");
    private static final StrictJson<IncidentEvent> INCIDENTS = new StrictJson<>(IncidentEvent.class, "the event");

    private record Event(Class<?> type, String body) {}

    private final RunTables tables;
    private final Handle transaction;
    private final String cluster;
    private final String clusterId;
    private final List<Event> model;

    private AgedRecord(RunTables tables, Handle transaction, String cluster, String clusterId, List<Event> model) {
        this.tables = tables;
        this.transaction = transaction;
        this.cluster = cluster;
        this.clusterId = clusterId;
        this.model = model;
    }

    public static void main(String[] arguments) throws IOException {
        var model = readModel(Path.of(arguments[0]));
        var file = Path.of(arguments[1]);
        SqliteAuditRecord.open(file).close();
        var signer = RowSigner.withKey(SigningKeyFile.readIfReadable(file).orElseThrow());
        var database = Jdbi.create("jdbc:sqlite:" + file);
        var tables = new RunTables(database, new OutboxTables(database, signer), signer, () -> 0);
        var runs = Integer.parseInt(arguments[4]);
        database.useTransaction(transaction -> {
            var record = new AgedRecord(tables, transaction, arguments[2], arguments[3], model);
            var last = Instant.now().minus(Duration.ofDays(1));
            for (var left = runs; left > 0; left--) {
                var at = last.minus(Duration.ofDays(365).dividedBy(runs).multipliedBy(left));
                record.addRepair(at.truncatedTo(ChronoUnit.SECONDS));
            }
        });
    }

    private static List<Event> readModel(Path released) {
        try (var audit = SqliteAuditRecord.openForReading(released)) {
            var run = audit.runs().getFirst();
            var events = new ArrayList<RunEvent>();
            audit.entries(run).forEach(entry -> events.add(entry.event()));
            var mark = ((RunEvent.Intended) events.getLast()).mark();
            var lines = Collections.nCopies(14, "etcd: applying the snapshot of the leader, please wait. ".repeat(3));
            while (events.size() < EVENTS_PER_RUN - 1) {
                events.add(new RunEvent.Heard(mark, new Address("10.0.1.2"), lines));
            }
            events.add(new RunEvent.Closed(RunState.DONE, "10.0.1.2 was replaced"));
            return events.stream()
                    .map(event -> new Event(event.getClass(), EVENTS.write("an event", event)))
                    .toList();
        }
    }

    private void addRepair(Instant at) {
        var compact = at.toString().replaceAll("[-:]", "");
        UnaryOperator<String> moved = body -> body.replace("prod-us", cluster)
                .replace("181c969f82c4656", clusterId)
                .replace("2026-11-22T02:11:20Z", at.toString())
                .replace("20261122T021120Z", compact);
        var before = requestIn(model.getFirst().body()).digest().hex();
        var digest = StoredJson.digestOfNew(
                        requestIn(moved.apply(model.getFirst().body())).plan())
                .hex();
        var brief = digest.substring(0, 8);
        var run = new RunId(compact.replace('T', '-').replace('Z', '-') + brief);
        var events = model.stream()
                .map(event -> new Event(event.type(), moved.apply(event.body()).replace(before, digest)));
        insert(run, cluster, digest, at, events.toList());
        var incident = List.<IncidentEvent>of(
                new IncidentEvent.Opened(cluster, "members", List.of("console:ops"), at),
                new IncidentEvent.PlanAsked(run, brief, "replace member 10.0.1.2 in " + cluster, "alice"),
                new IncidentEvent.Continued(),
                new IncidentEvent.Closed(at.plusSeconds(60), "healthy"));
        var bodies = incident.stream().map(event -> new Event(event.getClass(), INCIDENTS.write("an event", event)));
        insert(new RunId("incident-" + run), "incident/" + cluster, "", at, bodies.toList());
    }

    private static Request requestIn(String proposal) {
        return ((RunEvent.Proposed) EVENTS.read("the model", proposal)).request();
    }

    private void insert(RunId id, String owner, String digest, Instant at, List<Event> events) {
        RunTables.insertRun(transaction, id, owner, new Place("console:ops", ""), digest);
        for (var index = 0; index < events.size(); index++) {
            var event = events.get(index);
            tables.insertSealed(transaction, id, index + 1, at.plusSeconds(index), event.type(), event.body());
        }
    }
}
