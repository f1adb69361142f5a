package dev.quorate.core.changelog;

import dev.quorate.core.cluster.keys.KeyPattern;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.database.LeasedKeys;
import dev.quorate.core.gate.keys.KeySelection;
import dev.quorate.core.history.KeySpace;
import dev.quorate.core.keyvalue.KeyNameSet;
import dev.quorate.core.keyvalue.ReadDeadline;
import dev.quorate.core.port.ChangeWatch;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.KeyChange;
import dev.quorate.core.port.KeyRange;
import dev.quorate.core.port.SnapshotReader;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/// Reads the changes that one member has not compacted yet, as far back as [BacklogPolicy] allows. That takes two
/// watches: a short one shows how large the changes are.
public record HistorySummarizer(SnapshotReader etcd, Url endpoint, Clock clock) {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(10);
    /// The history has no times, so the pause between two deletions is measured in revisions.
    private static final Duration TIME_PER_REVISION = Duration.ofMillis(200);
    /// A revision may have hundreds of writes, and somebody waits for the answer.
    private static final long MAX_WRITES = 100_000;

    /// So much is read of the keys that the history begins with.
    private static final int MAX_BASE_KEYS = 50_000;

    private static final int MAX_BASE_BYTES = 64 << 20;

    private static final String OUT_OF_REACH = "the part that I can fetch has no change of that time";

    /// In hexadecimal. Any key shows whether a revision can be read.
    private static final List<String> PROBE_KEYS = List.of("00");

    /// Lists only the changes in `part`. `last` is the current revision. The message of an IOException is a clause for
    /// people.
    public ChangeSummary.OfHistory summarize(ChangeQuery query, Interval part, long last, Supplier<LeasedKeys> leased)
            throws IOException {
        var policy = new BacklogPolicy();
        var earliest = Math.max(1, last - policy.maxRevisions());
        var end = Math.min(last, part.lastRevision());
        var oldest = etcd.readKeys(endpoint, TIMEOUT, keys -> findOldestRevision(keys, earliest, last))
                .orElseThrow(() -> new IOException(endpoint + " did not answer"));
        if (oldest >= end) {
            throw new IOException(oldest > earliest ? "a compaction has removed that time" : OUT_OF_REACH);
        }
        var writes = 0L;
        try (var watch = etcd.openChangeWatch(endpoint)) {
            var sample = new Backlog(watch, Math.max(oldest, last - BacklogPolicy.MIN_SAMPLE_REVISIONS), last);
            for (var next = sample.next(); next.isPresent(); next = sample.next()) {
                policy.sample(next.get().change());
                writes += next.get().change().isDeletion() ? 0 : 1;
            }
        }
        var fitting = Math.ceilDiv(MAX_WRITES * BacklogPolicy.MIN_SAMPLE_REVISIONS, Math.max(1, writes));
        var after = Math.max(oldest, last - Math.min(fitting, policy.maxRevisions()));
        if (after >= end) {
            throw new IOException(OUT_OF_REACH);
        }

        var counter = new ChangeCounter(query, toTime(after), toTime(end));
        try (var watch = etcd.openChangeWatch(endpoint)) {
            counter.count(
                    new Backlog(watch, after, last),
                    Optional.of(readBase(query.keys(), after)),
                    leased,
                    part.afterRevision());
        }
        return new ChangeSummary.OfHistory(counter.toSummary(true), after, last);
    }

    /// A value or a lease from before the history shows only in the keys of its first revision.
    private ChangeCounter.Base readBase(KeyPattern wanted, long revision) {
        var range = KeyRange.of(
                KeySelection.ofUsualContainer(wanted).map(KeySelection::pattern).orElse(wanted.asPrefix()));
        return new ChangeCounter.Base(revision, toTime(revision), (_, visitor) -> {
            var keysLeft = new AtomicInteger(MAX_BASE_KEYS);
            var bytesLeft = new AtomicInteger(MAX_BASE_BYTES);
            try (var reader = etcd.openKeyReader(endpoint, TIMEOUT)) {
                reader.scan(range, revision, true, stored -> {
                    visitor.visit(stored);
                    if (keysLeft.decrementAndGet() == 0
                            || bytesLeft.addAndGet(-stored.value().remaining()) < 0) {
                        throw new KeyNameSet.TooManyKeys();
                    }
                });
            } catch (IOException _) {
                // An expiry, or a write of the same value, may then be listed. A plan still leaves it out.
            }
        });
    }

    private static long findOldestRevision(KeySpace keys, long earliest, long last) {
        var low = earliest;
        var high = last;
        while (low < high) {
            var middle = low + (high - low) / 2;
            if (keys.read(PROBE_KEYS, middle) instanceof KeySpace.Lookup.Found) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }

    private static Instant toTime(long revision) {
        return Instant.EPOCH.plus(TIME_PER_REVISION.multipliedBy(revision));
    }

    private final class Backlog implements ChangeCounter.Changes {
        private final ChangeWatch watch;
        private final long last;
        private final Duration deadline = clock.elapsed().plus(TIMEOUT);
        private final Queue<KeyChange> arrived = new ArrayDeque<>();
        private long reached;

        Backlog(ChangeWatch watch, long after, long last) throws IOException {
            this.watch = watch;
            this.last = last;
            reached = after;
            watch.start(after + 1);
        }

        @Override
        public Optional<ChangeRecord.Received> next() throws IOException {
            ReadDeadline.check();
            if (reached >= last) {
                return Optional.empty();
            }
            while (arrived.isEmpty() && !arrived.addAll(watch.poll())) {
                pause();
            }
            var change = arrived.remove();
            reached = change.endsRevision() ? change.revision() : reached;
            return Optional.of(new ChangeRecord.Received(change, toTime(change.revision()), true));
        }

        private void pause() throws IOException {
            if (clock.elapsed().compareTo(deadline) > 0) {
                throw new IOException(endpoint + " did not send its history in time");
            }
            try {
                clock.pause(POLL_INTERVAL);
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("I am shutting down");
            }
        }
    }
}
