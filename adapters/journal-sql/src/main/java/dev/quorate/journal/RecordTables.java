package dev.quorate.journal;

import dev.quorate.core.cluster.ClusterName;
import dev.quorate.core.port.Inbox;
import dev.quorate.core.port.IncidentJournal;
import dev.quorate.core.port.Incoming;
import dev.quorate.core.port.Journal;
import dev.quorate.core.port.Outbox;
import dev.quorate.core.run.Checkpoint;
import dev.quorate.core.run.Entry;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunId;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jdbi.v3.core.Jdbi;

/// All tables of a record, accessed through a `DatabaseAccess`. The code is the same for every database.
final class RecordTables implements Journal {
    private final Jdbi database;
    private final Signatures signatures;
    private final DatabaseAccess guard;
    private final RunTables runs;
    private final OutboxTables outboxEntries;
    private final DeliveryTable deliveries;
    private final SealTable seals;
    /// The position up to which the record has been checked for events that no bot wrote.
    private long watched;

    RecordTables(Jdbi database, Signatures signatures, DatabaseAccess guard) {
        this.database = database;
        this.signatures = signatures;
        this.guard = guard;
        this.outboxEntries = new OutboxTables(database, signatures);
        this.deliveries = new DeliveryTable(database, signatures);
        this.runs = new RunTables(database, outboxEntries, signatures, deliveries::latest);
        this.seals = new SealTable(database, signatures);
    }

    /// Call this once before any other write; see Signing.
    ///
    /// - `meanwhile`: runs before each page, because signing can take a while
    void sign(String journal, SignedMarker marker, Runnable meanwhile) {
        var rows = new Signing.Rows() {
            @Override
            public Optional<Long> signEvents(long position) {
                return seals.sign(position);
            }

            @Override
            public void signTheRest() {
                deliveries.signAll();
                outboxEntries.signAll();
            }
        };
        new Signing(journal, database, signatures).begin(rows, marker, new Signing.Pages() {
            @Override
            public <T> T written(Supplier<T> page) {
                meanwhile.run();
                return guard.written(page);
            }
        });
    }

    @Override
    public Entry append(RunId run, long after, Instant at, RunEvent event, Notices about) {
        return guard.written(() -> runs.append(new Entry(run, after + 1, at, event), about));
    }

    @Override
    public List<Entry> entries(RunId run) {
        return guard.asked(() -> runs.entries(run));
    }

    @Override
    public List<RunId> runs() {
        return guard.asked(runs::runs);
    }

    @Override
    public List<RunId> runs(ClusterName cluster) {
        return guard.asked(() -> runs.runs(cluster));
    }

    @Override
    public List<RunId> open() {
        return guard.asked(runs::open);
    }

    IncidentJournal incidents(Consumer<Checkpoint> onWritten) {
        return new IncidentTables(database, runs, guard, onWritten);
    }

    Outbox outbox() {
        return new Outbox() {
            @Override
            public void put(Instant at, List<Outgoing> outgoing) {
                changed(() -> outboxEntries.put(at, outgoing));
            }

            @Override
            public List<OutboxEntry> waiting(String chat, long number, int atMost) {
                return guard.asked(() -> outboxEntries.waiting(chat, number, atMost));
            }

            @Override
            public void delivered(String chat, List<Long> numbers, Map<String, String> metadata) {
                changed(() -> outboxEntries.delivered(chat, numbers, metadata));
            }

            @Override
            public void keepNewest(String chat, int atMost) {
                changed(() -> outboxEntries.keepNewest(chat, atMost));
            }

            @Override
            public Optional<String> metadata(String chat, String key) {
                return guard.asked(() -> outboxEntries.metadata(chat, key));
            }

            @Override
            public boolean isOurs() {
                return guard.isOpen();
            }
        };
    }

    Undelivered undelivered(String chat) {
        return guard.asked(() -> outboxEntries.undelivered(chat));
    }

    Inbox inbox() {
        return new Inbox() {
            @Override
            public boolean keep(Incoming incoming, Instant at) {
                return guard.written(() -> deliveries.keep(incoming, at));
            }

            @Override
            public boolean begin(Incoming incoming) {
                var begun = guard.written(() -> deliveries.begin(incoming));
                begun.ifPresent(deliveries::hasBegun);
                return begun.isPresent();
            }

            @Override
            public void done(Incoming incoming) {
                changed(() -> deliveries.done(incoming));
            }

            @Override
            public List<Incoming> kept() {
                return guard.queryQuietly(deliveries::kept);
            }

            @Override
            public List<Left> left(Instant now) {
                return guard.written(() -> deliveries.left(now));
            }
        };
    }

    synchronized Verification verify(Optional<Checkpoint> witness) {
        var found = guard.asked(() -> new RecordVerifier(seals, signatures, witness).run());
        if (found instanceof Verification.Whole(var last)) {
            watched = last.position();
        }
        return found;
    }

    List<String> forgedDeliveries() {
        return deliveries.hasForged() ? guard.written(deliveries::forged) : List.of();
    }

    synchronized Optional<String> forgedEvent() {
        if (!signatures.isOn()) {
            return Optional.empty();
        }
        var marker = guard.queryQuietly(() -> seals.watch(watched));
        watched = marker.to();
        return marker.forged();
    }

    List<RunId> planned(String digest) {
        return guard.asked(() -> runs.planned(digest));
    }

    Checkpoint end() {
        return guard.asked(seals::end);
    }

    boolean has(Checkpoint event) {
        return guard.asked(() -> database.withHandle(handle -> SealTable.has(handle, event)));
    }

    Optional<Instant> read(Label label) {
        return guard.asked(() -> database.withHandle(label::read));
    }

    void acceptOlderCopy(Instant now) {
        changed(() -> database.useTransaction(transaction -> {
            Label.BACKUP.remove(transaction);
            Label.ACCEPTED.remove(transaction);
            Label.ACCEPTED.add(transaction, now);
        }));
    }

    List<RunHeading> headings() {
        return guard.asked(() -> runs.headings());
    }

    List<SealedEvent> sealed(RunId run) {
        return guard.asked(() -> seals.of(run.value()));
    }

    private void changed(Runnable change) {
        Supplier<Boolean> done = () -> {
            change.run();
            return true;
        };
        guard.written(done);
    }
}
