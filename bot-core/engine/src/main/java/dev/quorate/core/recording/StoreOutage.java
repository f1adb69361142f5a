package dev.quorate.core.recording;

import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.port.store.AuditRecord.StoreException;
import dev.quorate.core.port.store.Outbox;
import dev.quorate.core.port.store.Store;
import dev.quorate.core.run.RunEntry;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// What the bot knows of a store that refuses writes, and what it keeps in memory meanwhile. It outlives a reload.
public final class StoreOutage {
    private static final Logger LOG = LoggerFactory.getLogger(StoreOutage.class);

    /// With less than this, the store lives on the room in its files, and can fail at any write.
    public static final long FULL_DISK_BYTES = 4L << 20;

    /// A full store often still takes a small write, so only a large one ends an outage.
    private static final int LARGE_PROBE_BYTES = 64 << 10;

    private static final int MAX_HANDLED_MESSAGES = 10_000;

    private final SequencedSet<String> handledMessages = new LinkedHashSet<>();
    private final Map<IncomingMessage, Optional<RunEntry>> heldStops = new ConcurrentHashMap<>();
    private final AtomicBoolean isAnnounced = new AtomicBoolean();
    private volatile Optional<String> writeFailure = Optional.empty();
    private volatile Optional<String> fullDisk = Optional.empty();

    /// Whether this bot still serves with the store. A write that fails after its turn has ended is no outage.
    public static boolean isInUse(Outbox outbox) {
        return !Thread.currentThread().isInterrupted() && outbox.isLeader();
    }

    public void noteFailure(StoreException failure) {
        if (writeFailure.isEmpty()) {
            LOG.error("the store refuses a write", failure);
        }
        writeFailure = Optional.of(String.valueOf(failure.getMessage()));
    }

    /// Returns why the store refuses writes. After a failure it tries the store again, and otherwise writes nothing.
    public Optional<String> recheck(Outbox outbox) {
        return writeFailure.flatMap(_ -> probe(outbox));
    }

    /// Tries a large write, and returns why it has failed.
    public Optional<String> probe(Outbox outbox) {
        writeProbe(outbox, LARGE_PROBE_BYTES);
        return writeFailure;
    }

    /// The bytes are random, because a database skips a value that has not changed, and compresses others.
    private void writeProbe(Outbox outbox, int size) {
        var bytes = new byte[size];
        ThreadLocalRandom.current().nextBytes(bytes);
        try {
            outbox.markDelivered(
                    HistoryMarks.OWNER,
                    List.of(),
                    Map.of("probe", HexFormat.of().formatHex(bytes)));
            writeFailure = Optional.empty();
        } catch (StoreException e) {
            noteFailure(e);
        }
    }

    /// Tries the store and its disk. Returns what the rooms have not heard yet: that an outage has begun, or is over.
    public Optional<String> check(Store store) {
        writeProbe(store.outbox(), writeFailure.isPresent() ? LARGE_PROBE_BYTES : Long.BYTES);
        try {
            var space = store.disk().space();
            fullDisk = space.freeBytes() < FULL_DISK_BYTES
                    ? Optional.of("my disk is full: only " + space.describeFree())
                    : Optional.empty();
        } catch (StoreException e) {
            LOG.debug("the disk was not asked", e);
        }
        var warning = warning();
        return !isInUse(store.outbox()) || isAnnounced.getAndSet(warning.isPresent()) == warning.isPresent()
                ? Optional.empty()
                : warning.or(() -> Optional.of("I can save my records again. If I refused a command, say it again."));
    }

    /// Returns the outage in one sentence, for as long as it lasts.
    public Optional<String> summary() {
        return fullDisk.or(() -> writeFailure)
                .map(cause -> "I cannot save my own records (not etcd's), because " + cause + ".");
    }

    /// Adds what that means, and what to do.
    Optional<String> warning() {
        return summary()
                .map(first -> first
                        + "\nI still answer questions such as `health`, `diagnose` and `status`, but I start no repair."
                        + "\nFree space there, or repair that disk or database. I then continue by myself.");
    }

    /// Notes a message that is answered without the inbox. Returns false if that has happened before.
    public synchronized boolean markHandled(IncomingMessage incoming) {
        if (handledMessages.size() > MAX_HANDLED_MESSAGES) {
            handledMessages.removeFirst();
        }
        return keyOf(incoming).map(handledMessages::add).orElse(true);
    }

    /// Whether the message has been answered without the inbox. A redelivery of it must have no effect.
    public synchronized boolean wasHandled(IncomingMessage incoming) {
        return keyOf(incoming).filter(handledMessages::contains).isPresent();
    }

    private static Optional<String> keyOf(IncomingMessage incoming) {
        return incoming.delivery().map(id -> incoming.place().chat() + " " + id);
    }

    /// The stops that could not be recorded, each with the entry that the store has refused, if it came that far. They
    /// come before any run continues.
    public Map<IncomingMessage, Optional<RunEntry>> heldStops() {
        return heldStops;
    }
}
