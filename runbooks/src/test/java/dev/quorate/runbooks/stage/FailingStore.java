package dev.quorate.runbooks.stage;

import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.incident.IncidentEntry;
import dev.quorate.core.incident.IncidentId;
import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.port.store.AuditRecord;
import dev.quorate.core.port.store.AuditRecord.StoreException;
import dev.quorate.core.port.store.Inbox;
import dev.quorate.core.port.store.IncidentRecord;
import dev.quorate.core.port.store.Outbox;
import dev.quorate.core.port.store.Store;
import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunId;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/// A store on a disk on which one write fails, or that one and all after it.
public final class FailingStore implements AuditRecord, Outbox, Inbox, IncidentRecord {
    /// - `LOST`: it is not written
    /// - `WRITTEN`: it is written, and nobody knows: the answer to the sync did not come
    /// - `LOST_FOR_GOOD`: no later one is written either
    /// - `ANSWERLESS_FOR_GOOD`: this one is written, no later one
    public enum Manner {
        LOST,
        WRITTEN,
        LOST_FOR_GOOD,
        ANSWERLESS_FOR_GOOD
    }

    private final Store store;
    private final Manner manner;
    private int fatal;
    private int writes;
    private boolean repaired;
    private boolean eventFailed;

    /// As when the database is unreachable.
    public volatile boolean refusesReads;

    /// As when an event of these runs does not match its hash.
    public volatile List<RunId> unreadableRuns = List.of();

    /// The next event is written, and its writer is told that the write has failed.
    public volatile boolean losesNextAnswer;

    /// - `fatal`: the number of the write that fails, counted from 1
    public FailingStore(Store store, int fatal, Manner manner) {
        this.store = store;
        this.fatal = fatal;
        this.manner = manner;
    }

    public Store store() {
        return Store.of(this, this, this);
    }

    /// Breaks the disk now, in the same manner.
    public synchronized void breakDown() {
        fatal = writes;
        repaired = false;
    }

    /// Repairs the disk.
    public synchronized void repair() {
        repaired = true;
        eventFailed = false;
    }

    public synchronized int writes() {
        return writes;
    }

    /// Returns whether the disk has failed and is not repaired yet.
    public synchronized boolean isBroken() {
        return writes >= fatal && !repaired;
    }

    /// Returns whether the latest event's write failed. A later successful write shows that the writer has read the
    /// record to find out where it ends.
    public synchronized boolean hasRefusedAnEvent() {
        return eventFailed;
    }

    private synchronized <T> T write(boolean isEvent, Supplier<T> change) {
        writes++;
        var fails = !repaired && (writes == fatal || (writes > fatal && isForGood()));
        eventFailed = isEvent ? fails : eventFailed;
        if (isEvent && losesNextAnswer) {
            losesNextAnswer = false;
            var _ = change.get();
            throw new StoreException("the disk reports an error");
        }
        if (!fails) {
            return change.get();
        }
        if (writes == fatal && (manner == Manner.WRITTEN || manner == Manner.ANSWERLESS_FOR_GOOD)) {
            var _ = change.get();
        }
        throw new StoreException("the disk reports an error");
    }

    private boolean isForGood() {
        return manner == Manner.LOST_FOR_GOOD || manner == Manner.ANSWERLESS_FOR_GOOD;
    }

    private void write(Runnable change) {
        write(false, () -> {
            change.run();
            return true;
        });
    }

    @Override
    public RunEntry append(RunId run, long after, Instant at, RunEvent event, NoticeFactory outboxEntries) {
        return write(true, () -> store.auditRecord().append(run, after, at, event, outboxEntries));
    }

    @Override
    public List<RunEntry> entries(RunId run) {
        if (unreadableRuns.contains(run)) {
            throw new StoreException("an event of run " + run + " is damaged");
        }
        return store.auditRecord().entries(run);
    }

    @Override
    public List<RunId> runs() {
        return store.auditRecord().runs();
    }

    @Override
    public List<RunId> runs(ClusterName cluster) {
        return store.auditRecord().runs(cluster);
    }

    @Override
    public List<RunId> openRuns() {
        return store.auditRecord().openRuns();
    }

    @Override
    public void append(IncidentEntry entry) {
        write(() -> store.incidents().append(entry));
    }

    @Override
    public List<IncidentEntry> entries(IncidentId incident) {
        return store.incidents().entries(incident);
    }

    @Override
    public List<IncidentId> all() {
        return store.incidents().all();
    }

    @Override
    public List<IncidentId> ofCluster(String cluster) {
        return store.incidents().ofCluster(cluster);
    }

    @Override
    public List<IncidentId> openDuring(RunId run) {
        return store.incidents().openDuring(run);
    }

    @Override
    public List<IncidentId> activeSince(Instant time) {
        return store.incidents().activeSince(time);
    }

    @Override
    public void put(Instant at, List<Outgoing> outgoing) {
        write(() -> store.outbox().put(at, outgoing));
    }

    @Override
    public List<OutboxEntry> pending(String chat, long number, int atMost) {
        return store.outbox().pending(chat, number, atMost);
    }

    @Override
    public void markDelivered(String chat, List<Long> numbers, Map<String, String> metadata) {
        write(() -> store.outbox().markDelivered(chat, numbers, metadata));
    }

    @Override
    public void keepNewest(String chat, int atMost) {
        write(() -> store.outbox().keepNewest(chat, atMost));
    }

    @Override
    public Optional<String> metadata(String chat, String key) {
        if (refusesReads) {
            throw new AuditRecord.StoreException("the database does not answer");
        }
        return store.outbox().metadata(chat, key);
    }

    @Override
    public boolean add(IncomingMessage incoming, Instant at) {
        return write(false, () -> store.inbox().add(incoming, at));
    }

    @Override
    public boolean claim(IncomingMessage incoming) {
        return write(false, () -> store.inbox().claim(incoming));
    }

    @Override
    public void markDone(IncomingMessage incoming) {
        write(() -> store.inbox().markDone(incoming));
    }

    @Override
    public List<IncomingMessage> unclaimed() {
        return store.inbox().unclaimed();
    }

    @Override
    public List<UnfinishedMessage> unfinished(Instant now) {
        return store.inbox().unfinished(now);
    }

    @Override
    public boolean isLeader() {
        return store.outbox().isLeader();
    }
}
