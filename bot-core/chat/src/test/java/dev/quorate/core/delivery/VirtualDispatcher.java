package dev.quorate.core.delivery;

import com.google.common.collect.Comparators;
import dev.quorate.core.approval.Request;
import dev.quorate.core.delivery.channel.ChannelSender;
import dev.quorate.core.delivery.channel.DeliveryContext;
import dev.quorate.core.delivery.channel.NextTurn;
import dev.quorate.core.delivery.chat.ChatLimits;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.memory.MemoryAuditRecord;
import dev.quorate.core.port.store.AuditRecord;
import dev.quorate.core.port.store.AuditRecord.StoreException;
import dev.quorate.core.port.store.HostOutputSpool;
import dev.quorate.core.port.store.Outbox.Outgoing;
import dev.quorate.core.port.store.Store;
import dev.quorate.core.run.Place;
import dev.quorate.core.testing.SettableClock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/// A dispatcher and its senders in virtual time. The one that is due first runs next, with no real waiting.
public final class VirtualDispatcher {
    static final Instant START = Samples.AT;

    private static final Duration TO_COME_BACK = Duration.ofSeconds(2);

    /// How long DeliveryLoop pauses after a store failure.
    private static final Duration TROUBLE = Duration.ofSeconds(5);

    private record Due(Instant at, Place place, Notice notice) {}

    public final SettableClock clock = new SettableClock(START);
    private final Clock steady = clock.monotonic();
    public final ScriptedClient chat = new ScriptedClient(steady);
    public final RecordingOutbox outbox;
    public final AuditRecord auditRecord;
    private final HostOutputSpool spool;
    public final PlainRendering rendering = new PlainRendering();
    private final Deque<Due> plan = new ArrayDeque<>();
    private final Map<ChannelSender<String>, Instant> turns = new LinkedHashMap<>();
    private Function<Request, List<String>> approvers = _ -> List.of();
    private OutboxDispatcher<String> dispatcher;
    private PlainDialect dialect = new PlainDialect();
    private int crashes;

    public VirtualDispatcher() {
        this(new MemoryAuditRecord().toStore());
    }

    public VirtualDispatcher(Store store) {
        outbox = new RecordingOutbox(store.outbox());
        spool = store.spool();
        auditRecord = store.auditRecord();
        dispatcher = restarted();
    }

    public void approvers(Function<Request, List<String>> function) {
        approvers = function;
        restart();
    }

    void useDialect(PlainDialect other) {
        dialect = other;
        restart();
    }

    public void restart() {
        dispatcher = restarted();
    }

    /// Sorts what somebody else put into the outbox.
    void collect() {
        dispatcher.dispatchNew();
        turns.replaceAll((_, _) -> steady.now());
    }

    /// Schedules the notice for that time. Times must not decrease.
    public void at(Duration time, Place place, Notice notice) {
        plan.addLast(new Due(START.plus(time), place, notice));
    }

    public int crashes() {
        return crashes;
    }

    /// Runs until everything is delivered and no sender wants another turn, or until the time limit.
    public void run(Duration atMost) {
        var end = START.plus(atMost);
        while (true) {
            var next = turns.values().stream().min(Instant::compareTo).orElse(NextTurn.NEVER);
            var entry = plan.isEmpty() ? NextTurn.NEVER : plan.getFirst().at();
            var when = Comparators.min(next, entry);
            if (when.isAfter(end)) {
                return;
            }
            if (when.isAfter(steady.now())) {
                clock.advance(Duration.between(steady.now(), when));
            }
            try {
                if (!entry.isAfter(next)) {
                    write();
                } else {
                    turn(next);
                }
            } catch (ScriptedClient.Crash _) {
                crashes++;
                clock.advance(TO_COME_BACK);
                restart();
            }
        }
    }

    private void write() {
        var skew = Duration.between(steady.now(), clock.now());
        while (!plan.isEmpty() && !plan.getFirst().at().isAfter(steady.now())) {
            var at = plan.getFirst().at();
            var due = new ArrayList<Outgoing>();
            while (!plan.isEmpty() && plan.getFirst().at().equals(at)) {
                var one = plan.removeFirst();
                due.add(new Outgoing(one.place(), one.notice()));
            }
            outbox.put(at.plus(skew), due);
        }
        dispatcher.dispatchNew();
        turns.replaceAll((_, _) -> steady.now());
    }

    private void turn(Instant at) {
        var sender = turns.entrySet().stream()
                .filter(entry -> entry.getValue().equals(at))
                .findFirst()
                .orElseThrow()
                .getKey();
        try {
            turns.put(sender, sender.sendNext());
        } catch (StoreException _) {
            turns.put(sender, at.plus(TROUBLE));
        }
    }

    /// A new process on the same store.
    private OutboxDispatcher<String> restarted() {
        turns.clear();
        chat.forgetPauses();
        var fresh = new OutboxDispatcher<>(newContext(dialect), sender -> turns.put(sender, steady.now()));
        fresh.dispatchBacklog();
        return fresh;
    }

    DeliveryContext<String> newContext(PlainDialect dialect) {
        return new DeliveryContext<>(
                chat,
                outbox,
                auditRecord,
                spool,
                rendering,
                approvers,
                clock,
                dialect,
                ChatLimits.SharedLimiters.of(dialect.limits()),
                Runnable::run);
    }
}
