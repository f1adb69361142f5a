package dev.quorate.journal;

import dev.quorate.core.cluster.ClusterName;
import dev.quorate.core.port.Inbox;
import dev.quorate.core.port.IncidentJournal;
import dev.quorate.core.port.Journal;
import dev.quorate.core.port.Outbox;
import dev.quorate.core.port.Store;
import dev.quorate.core.run.Checkpoint;
import dev.quorate.core.run.Entry;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunId;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/// The journal in a database, with the outbox and the inbox beside it.
///
/// Every refusal is a JournalException whose text is one sentence for a person; its cause is for the log.
public abstract sealed class SqlJournal implements Journal, AutoCloseable permits SqliteJournal, PostgresqlJournal {
    private volatile Optional<Bookmark> bookmark = Optional.empty();

    abstract RecordTables tables();

    @Override
    public Entry append(RunId run, long after, Instant at, RunEvent event, Notices outboxEntries) {
        var sealed = new AtomicReference<>(Checkpoint.EMPTY);
        var entry = tables().append(run, after, at, event, end -> {
            sealed.set(end);
            return outboxEntries.about(end);
        });
        bookmark.ifPresent(mark -> mark.keep(Objects.requireNonNull(sealed.get())));
        return entry;
    }

    /// Notes that the record has gone back in time, and that its open runs have been dealt with.
    public void acceptOlderCopy(Instant now) {
        tables().acceptOlderCopy(now);
    }

    /// Returns when that was last done.
    public Optional<Instant> acceptedAt() {
        return tables().read(Label.ACCEPTED);
    }

    /// Keeps the bookmark at the record's end from now on.
    public void follow(Bookmark mark) {
        bookmark = Optional.of(mark);
        mark.keep(end());
    }

    /// Returns the last event that this bot knows to have written.
    Optional<Checkpoint> bookmarked() {
        return bookmark.flatMap(Bookmark::kept);
    }

    /// Returns the position and the head of the last event.
    public Checkpoint end() {
        return tables().end();
    }

    /// Whether the record has this event, and so all that came before it.
    public boolean has(Checkpoint event) {
        return tables().has(event);
    }

    /// Returns when this copy was made, if it is a backup that no bot has accepted yet.
    public Optional<Instant> backedUpAt() {
        return tables().read(Label.BACKUP);
    }

    /// Copies all tables, as they were at one moment, into an empty file of SQLite.
    abstract void copyInto(Path file) throws SQLException;

    @Override
    public List<Entry> entries(RunId run) {
        return tables().entries(run);
    }

    @Override
    public List<RunId> runs() {
        return tables().runs();
    }

    @Override
    public List<RunId> runs(ClusterName cluster) {
        return tables().runs(cluster);
    }

    @Override
    public List<RunId> open() {
        return tables().open();
    }

    public IncidentJournal incidents() {
        return tables().incidents(end -> bookmark.ifPresent(mark -> mark.keep(end)));
    }

    public Outbox outbox() {
        return tables().outbox();
    }

    public Undelivered undelivered(String chat) {
        return tables().undelivered(chat);
    }

    public Inbox inbox() {
        return tables().inbox();
    }

    /// Returns journal, outbox and inbox on the same database. Disk space is included only if this machine can see it.
    public Store store() {
        return new Store(this, outbox(), inbox()).with(incidents());
    }

    /// Verifies the whole record against its hashes and against a checkpoint that was kept elsewhere.
    public Verification verify(Optional<Checkpoint> witness) {
        return tables().verify(witness);
    }

    /// Returns one sentence for each chat message found since the last call that no bot stored. Such a message is
    /// ignored. Only the leader calls this.
    public List<String> forgedDeliveries() {
        return tables().forgedDeliveries();
    }

    /// Describes the first event since the last call that no bot wrote. Such an event does not count, and nothing can
    /// be written after it.
    public Optional<String> forgedEvent() {
        return tables().forgedEvent();
    }

    /// Returns the runs whose plan digest starts with `digest`, newest first, including unreadable ones.
    public List<RunId> planned(String digest) {
        return tables().planned(digest);
    }

    /// The headings of all runs, newest first.
    public List<RunHeading> headings() {
        return tables().headings();
    }

    /// The events of a run as they are stored.
    public List<SealedEvent> sealed(RunId run) {
        return tables().sealed(run);
    }

    @Override
    public abstract void close();
}
