package dev.quorate.core.snapshot;

import com.google.common.collect.Comparators;
import dev.quorate.core.changelog.ChangeLogFile;
import dev.quorate.core.changelog.ChangeQuery;
import dev.quorate.core.changelog.ChangeSummary;
import dev.quorate.core.cluster.snapshots.ChangeLogState;
import dev.quorate.core.cluster.snapshots.RestorePoint;
import dev.quorate.core.detect.bot.ChangeLogDetector;
import dev.quorate.core.gate.keys.PastKeys;
import dev.quorate.core.port.Cancellation;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.IoErrorText;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps one cluster's change log. Recording, housekeeping and copying each have a thread, so that neither a slow
/// storage nor a long snapshot delays a change on its way to the disk.
final class ChangeLogJob {
    private static final Logger LOG = LoggerFactory.getLogger(ChangeLogJob.class);
    private static final Duration CLEANUP_INTERVAL = Duration.ofMinutes(5);
    private static final Duration EXAMINATION_INTERVAL = Duration.ofSeconds(10);
    private static final Duration CRASH_DELAY = Duration.ofSeconds(10);

    /// An election or a restart of a member is no news.
    private static final Duration MAX_LAG = Duration.ofSeconds(30);

    /// So long the first snapshot waits for the log to begin.
    private static final Duration MAX_START_TIME = Duration.ofSeconds(15);

    private final ChangeLogIndex log;
    private final ChangeLogPruner pruner;
    private final SnapshotIndex index;
    private final EarlySnapshotPolicy earlySnapshots;
    private final SnapshotFetcher fetcher;
    private final SnapshotNotifier notifier;
    private final Host host;
    private final Clock clock;
    private final OffSiteCaller calls;
    private final PointInTimeRestorer restorer;
    private final DeletionLocator deletions;
    private final InheritedLogChecker inherited;
    private final ChangeLogNoticeText text;
    private final List<Loop> loops = new ArrayList<>();
    private volatile Duration startedAt;
    private Duration nextCleanupAt;
    private boolean wasLagging;

    /// - `isLeading`: throws once the work must end
    /// - `isRunning`: whether a plan is changing this cluster
    record Host(
            Executor threads,
            Cancellation isLeading,
            Supplier<Set<String>> snapshotsInUse,
            BooleanSupplier isRunning,
            ChangeLogIndex.Turns turns) {}

    private interface Pass {
        Duration run() throws IOException;
    }

    private record Loop(Pass pass, Runnable atEnd, AtomicBoolean isAlive) {}

    ChangeLogJob(
            SnapshotIndex index,
            ChangeLogSettings settings,
            SnapshotFetcher fetcher,
            SnapshotNotifier notifier,
            Host host) {
        this.index = index;
        this.fetcher = fetcher;
        this.notifier = notifier;
        this.host = host;
        clock = index.clock();
        log = new ChangeLogIndex(index, settings, host.turns(), host.isLeading());
        pruner = new ChangeLogPruner(log);
        earlySnapshots = new EarlySnapshotPolicy(log, settings);
        calls = new OffSiteCaller(host.threads(), clock);
        restorer = new PointInTimeRestorer(log, fetcher, host.snapshotsInUse(), host.isLeading());
        deletions = new DeletionLocator(log, fetcher, calls, host.isLeading());
        inherited = new InheritedLogChecker(log, calls, host.isLeading());
        text = new ChangeLogNoticeText(index.ports().cluster());
        startedAt = clock.elapsed();
        nextCleanupAt = clock.elapsed();
        loops.add(new Loop(this::record, log.recorder()::stop, new AtomicBoolean()));
        loops.add(new Loop(this::keepHouse, () -> {}, new AtomicBoolean()));
        loops.add(new Loop(this::examineLosses, () -> {}, new AtomicBoolean()));
        log.ports().offSiteStorage().ifPresent(storage -> {
            var copier = new ChangeLogCopier(log, storage, host.threads());
            loops.add(new Loop(() -> copier.runPass(host.isLeading()), () -> {}, new AtomicBoolean()));
        });
    }

    /// Starts the threads that do not run, as after this bot has become the leading one.
    void keepRunning() {
        for (var loop : loops) {
            if (loop.isAlive().compareAndSet(false, true)) {
                startedAt = clock.elapsed();
                host.threads().execute(() -> run(loop));
            }
        }
    }

    private void run(Loop loop) {
        try {
            while (true) {
                host.isLeading().throwIfCanceled();
                clock.pause(runCatching(loop));
            }
        } catch (IOException | InterruptedException e) {
            LOG.debug("the work on the change log of {} ends", index.ports().cluster(), e);
        } finally {
            loop.atEnd().run();
            loop.isAlive().set(false);
        }
    }

    private Duration runCatching(Loop loop) throws Cancellation.Preempted {
        try {
            return loop.pass().run();
        } catch (Cancellation.Preempted e) {
            throw e;
        } catch (IOException | RuntimeException e) {
            LOG.error(
                    "the work on the change log of {} broke off", index.ports().cluster(), e);
            loop.atEnd().run();
            return CRASH_DELAY;
        }
    }

    boolean isStarting() {
        var progress = log.recorder().progress();
        return progress.unsealed().isEmpty()
                && progress.failure().isEmpty()
                && clock.elapsed().minus(startedAt).compareTo(MAX_START_TIME) < 0;
    }

    EarlySnapshotPolicy earlySnapshots() {
        return earlySnapshots;
    }

    void testReplay(Cancellation cancel) throws IOException {
        new ChangeLogReplayTester(log, calls).testNewest(cancel);
    }

    /// The recorder finds its last file in the index, which waits for its turn. That wait does not count as lag.
    private Duration record() throws IOException {
        if (log.ports().folder().index().isEmpty()) {
            var _ = log.listFiles();
            startedAt = clock.elapsed();
        }
        return log.recorder().runPass();
    }

    private Duration keepHouse() throws IOException {
        var progress = log.recorder().progress();
        var lag = clock.elapsed().minus(Comparators.max(progress.completeAt(), startedAt));
        var isLagging = lag.compareTo(MAX_LAG) > 0;
        // After a pause of the whole bot, the recorder gets one round to catch up.
        var isBehind = isLagging && (wasLagging || progress.failure().isPresent());
        wasLagging = isLagging;
        log.setFault(
                ChangeLogState.Fault.BEHIND,
                isBehind
                        ? Optional.of(progress.failure()
                                .map(IoErrorText::describe)
                                .orElse("I receive the changes more slowly than clients write them"))
                        : Optional.empty());
        earlySnapshots.update(log.refresh());
        tellRooms(log.state(), progress.completeAt().compareTo(startedAt) > 0);
        prune(progress.unsealed());
        return log.pollInterval();
    }

    /// Without this, a restore still works, but the advice may go further back. Returns the pause until the next time.
    private synchronized Duration examineLosses() {
        try {
            var catalog = log.refresh();
            inherited.check(catalog);
            deletions.locate(catalog);
            var _ = log.refresh();
            return EXAMINATION_INTERVAL;
        } catch (IOException e) {
            LOG.info(
                    "the change log of {} cannot be examined: {}", index.ports().cluster(), IoErrorText.describe(e));
            return CLEANUP_INTERVAL;
        }
    }

    /// The watch reports what lasts. A gap ends with the next snapshot, before the watch has seen it.
    private void tellRooms(ChangeLogState state, boolean hasCaughtUp) {
        for (var fault : ChangeLogState.Fault.values()) {
            if (notifier.isLeftToWatch(ChangeLogDetector.codeOf(fault))) {
                continue;
            }
            var why = state.faults().get(fault);
            if (why != null
                    && !notifier.hasTold("LOG " + fault)
                    && !host.isRunning().getAsBoolean()) {
                notifier.tellOnce("LOG " + fault, text.describeFault(fault, why));
            } else if (why == null && hasRecovered(fault, state, hasCaughtUp)) {
                notifier.tellResolved("LOG " + fault, text.describeRecovery(fault));
            }
        }
        for (var found : state.interruptions()) {
            var age = Duration.between(found.noticed(), clock.now());
            var key = "LOG " + found.cause() + " " + found.before().revision();
            var isNews = switch (found.cause()) {
                case GAP, DAMAGE -> true;
                case MISMATCH, BREAK -> !notifier.isWatched();
            };
            if (isNews
                    && found.isCertain(clock.now())
                    && age.toDays() == 0
                    && !notifier.hasTold(key)
                    && !host.isRunning().getAsBoolean()) {
                notifier.tellOnce(key, text.describeInterruption(found));
            }
        }
    }

    /// A restart forgets the faults, and ends none.
    private boolean hasRecovered(ChangeLogState.Fault fault, ChangeLogState state, boolean hasCaughtUp) {
        var uptime = clock.elapsed().minus(startedAt);
        return switch (fault) {
            case BEHIND -> hasCaughtUp;
            case COPY -> uptime.compareTo(CLEANUP_INTERVAL) > 0;
            case REPLAY_TEST ->
                state.lastProven().filter(clock.now().minus(uptime)::isBefore).isPresent();
        };
    }

    private void prune(Optional<ChangeLogFile> unsealed) throws IOException {
        var lock = log.filesLock().writeLock();
        if (!lock.tryLock()) {
            return;
        }
        try {
            pruner.prune(unsealed, host.isLeading());
            if (clock.elapsed().compareTo(nextCleanupAt) >= 0) {
                nextCleanupAt = clock.elapsed().plus(CLEANUP_INTERVAL);
                log.ports().fetched().deleteAll();
                restorer.deleteUnused();
            }
        } finally {
            lock.unlock();
        }
    }

    /// A file that is named like a moment is still that file.
    SnapshotProvider.Result obtain(String word, Consumer<String> progress) {
        var isLatest = word.equalsIgnoreCase("latest");
        var point = RestorePoint.parse(word, clock.now())
                .filter(_ -> !Files.exists(index.ports().folder().path().resolve(word)));
        var plain = point.isPresent()
                ? new SnapshotProvider.Ready(List.of(), Optional.empty())
                : fetcher.obtain(word, progress);
        if (!(plain instanceof SnapshotProvider.Ready ready)) {
            return plain;
        }
        if (!isLatest && point.isEmpty()) {
            return new SnapshotProvider.Ready(
                    Stream.concat(ready.remarks().stream(), restorer.remarksOn(word).stream())
                            .toList(),
                    Optional.empty());
        }
        try (var reading = startReading(point.isPresent())) {
            var _ = examineLosses();
            var result = point.isPresent()
                    ? restorer.obtain(reading, point.get(), progress)
                    : restorer.obtainLatest(reading, ready, progress);
            log.forgetListing();
            // The keys of the replayed snapshot may show a loss.
            var _ = examineLosses();
            return result;
        } catch (IOException e) {
            return fetcher.refusal(
                    "I cannot read the change log: " + IoErrorText.describe(e) + ".",
                    "Fix that and ask again, or name one of the snapshots that `snapshots` lists.");
        }
    }

    /// Empty if the log does not reach this point.
    <T> Optional<T> readKeys(RestorePoint point, Consumer<String> progress, PastKeys.Reading<T> work)
            throws IOException {
        return readKeys(startReading(true), point, progress, work);
    }

    /// Like `readKeys`, without waiting for a new listing of the off-site storage.
    <T> Optional<T> readKnownKeys(RestorePoint point, PastKeys.Reading<T> work) throws IOException {
        return readKeys(new ChangeLogReading(log, calls, host.isLeading()), point, _ -> {}, work);
    }

    private <T> Optional<T> readKeys(
            ChangeLogReading reading, RestorePoint point, Consumer<String> progress, PastKeys.Reading<T> work)
            throws IOException {
        try (reading) {
            return reading.run(catalog -> {
                var keys = restorer.openKeys(reading, catalog, point, progress);
                return keys.isPresent() ? Optional.of(work.read(keys.get())) : Optional.empty();
            });
        } finally {
            log.forgetListing();
        }
    }

    /// A bot that has a log of its own waits only briefly for a storage that may be down with the cluster.
    private ChangeLogReading startReading(boolean withSnapshots) {
        var problem = Optional.<String>empty();
        if (log.ports().offSiteStorage().isPresent()) {
            var within = log.state().spans().isEmpty() ? OffSiteCaller.CALL_TIMEOUT : SnapshotFetcher.SHORT_TIMEOUT;
            try {
                if (withSnapshots) {
                    index.listOffSite(calls, within, host.isLeading());
                }
                var _ = log.listOffSite(calls, within, host.isLeading());
            } catch (IOException e) {
                problem = Optional.of("I cannot list its off-site copies: " + IoErrorText.describe(e));
            }
        }
        var reading = new ChangeLogReading(log, calls, host.isLeading());
        problem.ifPresent(reading::addProblem);
        return reading;
    }

    /// It brings the published spans up to date, because the caller looks for the gaps between them.
    ChangeSummary summarize(ChangeQuery query, Instant from, Instant to) throws IOException {
        log.forgetListing();
        var _ = log.refresh();
        try (var reading = new ChangeLogReading(log, calls, host.isLeading())) {
            return reading.run(catalog -> new ChangeLogSummarizer(index, reading, from, to).summarize(catalog, query));
        }
    }
}
