package dev.quorate.store;

import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.port.store.AuditRecord;
import dev.quorate.core.port.store.Inbox;
import dev.quorate.core.port.store.IncidentRecord;
import dev.quorate.core.port.store.Outbox;
import dev.quorate.core.port.store.Store;
import dev.quorate.core.run.AuditCheckpoint;
import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunId;
import dev.quorate.store.file.RecordBookmark;
import dev.quorate.store.json.StrictJson;
import dev.quorate.store.table.DeliveryTable;
import dev.quorate.store.table.MetadataExpiry;
import dev.quorate.store.table.OutboxBacklog;
import dev.quorate.store.table.OutboxTables;
import dev.quorate.store.table.RecordVerification;
import dev.quorate.store.table.RecordVerifier;
import dev.quorate.store.table.RowSigner;
import dev.quorate.store.table.RunHeading;
import dev.quorate.store.table.RunTables;
import dev.quorate.store.table.SealTable;
import dev.quorate.store.table.SealedEvent;
import dev.quorate.store.table.StoreLabel;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jdbi.v3.core.Jdbi;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The audit record in a database, with the outbox and the inbox beside it. The tables are the same in every database.
/// A subclass decides whether they may be read or written now, and translates the database's errors.
///
/// Every refusal is a [StoreException] whose text is one sentence for a person; its cause is for the log.
public abstract sealed class SqlAuditRecord implements AuditRecord, AutoCloseable
        permits SqliteAuditRecord, PostgresqlAuditRecord, StandbyAuditRecord {
    private static final Logger LOG = LoggerFactory.getLogger(SqlAuditRecord.class);

    final Jdbi database;
    private final RowSigner signatures;
    private final RunTables runs;
    private final OutboxTables outboxTables;
    private final DeliveryTable deliveries;
    private final SealTable seals;
    private volatile Optional<RecordBookmark> bookmark = Optional.empty();

    /// The position up to which the record has been checked for events that no bot wrote.
    private long checkedUpTo;

    SqlAuditRecord(Jdbi database, RowSigner signatures) {
        this.database = database;
        this.signatures = signatures;
        this.outboxTables = new OutboxTables(database, signatures);
        this.deliveries = new DeliveryTable(database, signatures);
        this.runs = new RunTables(database, outboxTables, signatures, deliveries::lastStartedNumber);
        this.seals = new SealTable(database, signatures);
    }

    abstract <T> T query(Supplier<T> query);

    /// Runs a query whose failure has no further consequences.
    <T> T queryKeepingLease(Supplier<T> query) {
        return query(query);
    }

    /// Whether `write` would be allowed now, as far as this bot knows.
    abstract boolean isWritable();

    /// Applies a change atomically.
    abstract <T> T write(Supplier<T> change);

    /// Adds to the inbox or the outbox, which a standby bot may do too.
    <T> T writeToQueue(Supplier<T> change) {
        return write(change);
    }

    /// Copies all tables, as they were at one moment, into an empty SQLite file.
    abstract void copyInto(Path file) throws SQLException;

    @Override
    public RunEntry append(RunId run, long after, Instant at, RunEvent event, NoticeFactory notices) {
        var sealed = new AtomicReference<>(AuditCheckpoint.EMPTY);
        var entry = write(() -> runs.append(new RunEntry(run, after + 1, at, event), end -> {
            sealed.set(end);
            return notices.createFor(end);
        }));
        advanceBookmark(Objects.requireNonNull(sealed.get()));
        return entry;
    }

    @Override
    public List<RunEntry> entries(RunId run) {
        return query(() -> runs.readEntries(run));
    }

    @Override
    public List<RunId> runs() {
        return query(runs::listRuns);
    }

    @Override
    public List<RunId> runs(ClusterName cluster) {
        return query(() -> runs.listRuns(cluster));
    }

    @Override
    public List<RunId> openRuns() {
        return query(runs::listOpenRuns);
    }

    @Override
    public <T> Optional<T> readSummary(String name, Class<T> type) {
        var stored = outbox().metadata(OutboxTables.SUMMARY_OWNER, name);
        try {
            return stored.map(json -> new StrictJson<>(type, "the summary").read(name, json));
        } catch (StoreException e) {
            LOG.info("a summary is made again: {}", e.getMessage());
            return Optional.empty();
        }
    }

    @Override
    public <T> void saveSummary(String name, Class<T> type, T summary) {
        try {
            if (isWritable()) {
                var json = new StrictJson<>(type, "the summary").write(name, summary);
                outbox().markDelivered(OutboxTables.SUMMARY_OWNER, List.of(), Map.of(name, json));
            }
        } catch (StoreException e) {
            LOG.debug("the summary {} was not stored: {}", name, e.getMessage());
        }
    }

    /// Returns the runs whose plan digest starts with `digest`, newest first, including unreadable ones.
    public List<RunId> findRunsByDigest(String digest) {
        return query(() -> runs.findRunsByDigest(digest));
    }

    /// Returns the headings of all runs, newest first.
    public List<RunHeading> listHeadings() {
        return query(runs::listHeadings);
    }

    /// Returns the events of a run as they are stored.
    public List<SealedEvent> listSealedEvents(RunId run) {
        return query(() -> seals.listSealedEvents(run.value()));
    }

    /// Notes that the record has gone back in time, and that its open runs have been dealt with.
    public void acceptOlderCopy(Instant now) {
        write(returningTrue(() -> database.useTransaction(transaction -> {
            StoreLabel.BACKUP.remove(transaction);
            StoreLabel.ACCEPTED.remove(transaction);
            StoreLabel.ACCEPTED.add(transaction, now);
        })));
    }

    /// Returns when an older copy was last accepted.
    public Optional<Instant> olderCopyAcceptedAt() {
        return query(() -> database.withHandle(StoreLabel.ACCEPTED::read));
    }

    /// Returns when this copy was made, if it is a backup that no bot has accepted yet.
    public Optional<Instant> backedUpAt() {
        return query(() -> database.withHandle(StoreLabel.BACKUP::read));
    }

    /// Keeps the bookmark at the record's end from now on.
    public void attachBookmark(RecordBookmark mark) {
        bookmark = Optional.of(mark);
        mark.advanceTo(lastCheckpoint());
    }

    void advanceBookmark(AuditCheckpoint end) {
        bookmark.ifPresent(mark -> mark.advanceTo(end));
    }

    /// Returns the last event that this bot knows it has written.
    Optional<AuditCheckpoint> lastBookmark() {
        return bookmark.flatMap(RecordBookmark::lastSaved);
    }

    /// Returns the position and the head of the last event.
    public AuditCheckpoint lastCheckpoint() {
        return query(seals::lastCheckpoint);
    }

    /// Whether the record has this event, and so all that came before it.
    public boolean contains(AuditCheckpoint event) {
        return query(() -> database.withHandle(handle -> SealTable.contains(handle, event)));
    }

    public IncidentRecord incidents() {
        return new IncidentTables(database, runs, this);
    }

    public Outbox outbox() {
        return new Outbox() {
            @Override
            public void put(Instant at, List<Outgoing> outgoing) {
                writeToQueue(returningTrue(() -> outboxTables.enqueue(at, outgoing)));
            }

            @Override
            public List<OutboxEntry> pending(String chat, long number, int atMost) {
                return query(() -> outboxTables.listWaiting(chat, number, atMost));
            }

            @Override
            public void markDelivered(String chat, List<Long> numbers, Map<String, String> metadata) {
                write(returningTrue(() -> outboxTables.markDelivered(chat, numbers, metadata)));
            }

            @Override
            public void keepNewest(String chat, int atMost) {
                write(returningTrue(() -> outboxTables.deleteAllButNewest(chat, atMost)));
            }

            @Override
            public Optional<String> metadata(String chat, String key) {
                return query(() -> outboxTables.findMetadata(chat, key));
            }

            @Override
            public boolean isLeader() {
                return isWritable();
            }
        };
    }

    public OutboxBacklog countUndelivered(String chat) {
        return query(() -> outboxTables.countUndelivered(chat));
    }

    /// Deletes the old deliveries, and the old metadata of these chats.
    public void deleteExpired(List<String> chats, Instant now) {
        write(returningTrue(() -> {
            deliveries.deleteExpired(now);
            var open = runs.listOpenRuns();
            chats.forEach(chat -> new MetadataExpiry(database).deleteExpired(chat, open, now));
        }));
    }

    public Inbox inbox() {
        return new Inbox() {
            @Override
            public boolean add(IncomingMessage incoming, Instant at) {
                return writeToQueue(() -> deliveries.insertIfNew(incoming, at));
            }

            @Override
            public boolean claim(IncomingMessage incoming) {
                var begun = write(() -> deliveries.markStarted(incoming));
                begun.ifPresent(deliveries::rememberStarted);
                return begun.isPresent();
            }

            @Override
            public void markDone(IncomingMessage incoming) {
                write(() -> deliveries.markDone(incoming));
            }

            @Override
            public List<IncomingMessage> unclaimed() {
                return queryKeepingLease(deliveries::listPending);
            }

            @Override
            public List<UnfinishedMessage> unfinished(Instant now) {
                return write(() -> deliveries.listUnfinished(now));
            }
        };
    }

    /// Returns this record with its outbox and inbox. Disk space is included only if this machine can see it.
    public Store store() {
        return Store.of(this, outbox(), inbox()).withIncidents(incidents());
    }

    /// Verifies the whole record against its hashes and against a checkpoint that was kept elsewhere.
    public RecordVerification verify(Optional<AuditCheckpoint> witness) {
        return verifyAfter(0, witness);
    }

    synchronized RecordVerification verifyAfter(long position, Optional<AuditCheckpoint> witness) {
        var found = query(() -> new RecordVerifier(seals, signatures, witness).verifyAfter(position));
        if (found instanceof RecordVerification.Intact(var last)) {
            checkedUpTo = last.position();
        }
        return found;
    }

    RecordVerification verifyEvents(long from, long to) {
        return queryKeepingLease(() -> new RecordVerifier(seals, signatures, Optional.empty()).verifyEvents(from, to));
    }

    /// Returns one sentence for each chat message found since the last call that no bot stored. Such a message is
    /// ignored. Only the leader calls this.
    public List<String> reportForgedMessages() {
        return deliveries.hasForged() ? write(deliveries::reportForged) : List.of();
    }

    /// Describes the first event since the last call that no bot wrote. Such an event does not count, and nothing can
    /// be written after it.
    public synchronized Optional<String> findForgedEvent() {
        var scan = queryKeepingLease(() -> seals.findForgedAfter(checkedUpTo));
        checkedUpTo = scan.to();
        return scan.forged();
    }

    private static Supplier<Boolean> returningTrue(Runnable change) {
        return () -> {
            change.run();
            return true;
        };
    }

    @Override
    public abstract void close();
}
