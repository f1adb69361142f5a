package dev.quorate.runbooks.engine;

import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.port.store.AuditRecord;
import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunId;
import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;

/// A journal that throws for some events, either without writing them or after writing them.
record FailingAppends(AuditRecord journal, Predicate<RunEvent> lost, Predicate<RunEvent> unanswered)
        implements AuditRecord {
    @Override
    public RunEntry append(RunId run, long after, Instant at, RunEvent event, NoticeFactory outboxEntries) {
        if (lost.test(event)) {
            throw new StoreException("the disk is full");
        }
        var entry = journal.append(run, after, at, event, outboxEntries);
        if (unanswered.test(event)) {
            throw new StoreException("no answer");
        }
        return entry;
    }

    @Override
    public List<RunEntry> entries(RunId run) {
        return journal.entries(run);
    }

    @Override
    public List<RunId> runs() {
        return journal.runs();
    }

    @Override
    public List<RunId> runs(ClusterName cluster) {
        return journal.runs(cluster);
    }

    @Override
    public List<RunId> openRuns() {
        return journal.openRuns();
    }
}
