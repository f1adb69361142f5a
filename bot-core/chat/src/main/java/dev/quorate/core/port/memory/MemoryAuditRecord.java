package dev.quorate.core.port.memory;

import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.port.Disk;
import dev.quorate.core.port.store.AuditRecord;
import dev.quorate.core.port.store.HostOutputSpool;
import dev.quorate.core.port.store.Store;
import dev.quorate.core.run.AuditCheckpoint;
import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// An in-memory record with the same guarantees as the real one, except durability.
public final class MemoryAuditRecord implements AuditRecord {
    private final Map<RunId, List<RunEntry>> runs = new LinkedHashMap<>();

    private final MemoryOutbox outbox = new MemoryOutbox();
    private final MemoryInbox inbox = new MemoryInbox();
    private final MemoryRevisionStore revisions = new MemoryRevisionStore();
    private final MemoryIncidentRecord incidents = new MemoryIncidentRecord();

    /// Returns a store with an outbox and an inbox of its own.
    public Store toStore() {
        return new Store(this, outbox, inbox, Disk.UNLIMITED, HostOutputSpool.NONE, revisions, incidents);
    }

    /// Like `toStore`, with outbox entries whose numbers are above `number`.
    public Store toStoreNumberedAfter(long number) {
        outbox.skipNumbers(number);
        return toStore();
    }

    @Override
    public synchronized RunEntry append(
            RunId run, long after, Instant at, RunEvent event, NoticeFactory outboxEntries) {
        var entries = runs.getOrDefault(run, List.of());
        if (entries.size() != after) {
            throw new StoreException("run " + run + " has " + entries.size() + " events; event " + (after + 1)
                    + " cannot be the next one");
        }
        var entry = new RunEntry(run, after + 1, at, event);
        var more = new ArrayList<>(entries);
        more.add(entry);
        runs.put(run, List.copyOf(more));
        outbox.put(at, outboxEntries.createFor(AuditCheckpoint.EMPTY));
        return entry;
    }

    @Override
    public synchronized List<RunEntry> entries(RunId run) {
        return runs.getOrDefault(run, List.of());
    }

    @Override
    public synchronized List<RunId> runs() {
        return List.copyOf(runs.keySet()).reversed();
    }

    @Override
    public synchronized List<RunId> runs(ClusterName cluster) {
        return runs().stream()
                .filter(run -> entries(run).getFirst().event() instanceof RunEvent.Proposed proposed
                        && proposed.request().plan().ask().cluster().equals(cluster))
                .toList();
    }

    @Override
    public synchronized List<RunId> openRuns() {
        return runs.entrySet().stream()
                .filter(run -> !(run.getValue().getLast().event() instanceof RunEvent.Closed))
                .map(Map.Entry::getKey)
                .toList();
    }
}
