package dev.quorate.runbooks.simulation;

import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.port.store.AuditRecord;
import dev.quorate.core.port.store.Inbox;
import dev.quorate.core.port.store.Outbox.Outgoing;
import dev.quorate.core.port.store.Store;
import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/// The store as one process of the bot reaches it: a write may fail, be kept though it failed, or be the last
/// thing that the process does.
record FaultyStore(World world, SimulatedProcess process) implements AuditRecord, Inbox {
    Store store() {
        return Store.of(this, world.memory.outbox(), this);
    }

    @Override
    public RunEntry append(RunId run, long after, Instant at, RunEvent event, NoticeFactory outboxEntries) {
        return written(() -> {
            var told = new ArrayList<Outgoing>();
            var entry = world.memory.auditRecord().append(run, after, at, event, end -> {
                told.addAll(outboxEntries.createFor(end));
                return told;
            });
            world.recorded(entry, told);
            return entry;
        });
    }

    private <T> T written(Supplier<T> write) {
        process.blockIfDead();
        var blow = world.isCalm() ? null : world.odds.atWrite();
        if (blow == FaultOdds.Blow.DIE_BEFORE) {
            world.kill();
        } else if (blow == FaultOdds.Blow.FAIL_BEFORE) {
            throw broken("before");
        }
        process.blockIfDead();
        var result = write.get();
        if (blow == FaultOdds.Blow.DIE_AFTER) {
            world.kill();
        } else if (blow == FaultOdds.Blow.FAIL_AFTER) {
            throw broken("after");
        }
        process.blockIfDead();
        return result;
    }

    private StoreException broken(String when) {
        world.note("the store fails " + when + " a write");
        world.bringBackLater();
        return new StoreException("the disk said no");
    }

    @Override
    public List<RunEntry> entries(RunId run) {
        return world.memory.auditRecord().entries(run);
    }

    @Override
    public List<RunId> runs() {
        return world.memory.auditRecord().runs();
    }

    @Override
    public List<RunId> runs(ClusterName cluster) {
        return world.memory.auditRecord().runs(cluster);
    }

    @Override
    public List<RunId> openRuns() {
        return world.memory.auditRecord().openRuns();
    }

    @Override
    public boolean add(IncomingMessage incoming, Instant at) {
        try {
            return written(() -> world.memory.inbox().add(incoming, at));
        } catch (StoreException e) {
            if (!unclaimed().contains(incoming)) {
                world.people.said.refusedByInbox(incoming);
            }
            throw e;
        }
    }

    @Override
    public boolean claim(IncomingMessage incoming) {
        try {
            return written(() -> world.memory.inbox().claim(incoming));
        } catch (StoreException e) {
            world.people.said.refusedByInbox(incoming);
            throw e;
        }
    }

    @Override
    public void markDone(IncomingMessage incoming) {
        var _ = written(() -> {
            world.memory.inbox().markDone(incoming);
            return true;
        });
    }

    @Override
    public List<IncomingMessage> unclaimed() {
        return world.memory.inbox().unclaimed();
    }

    @Override
    public List<UnfinishedMessage> unfinished(Instant now) {
        return world.memory.inbox().unfinished(now);
    }
}
