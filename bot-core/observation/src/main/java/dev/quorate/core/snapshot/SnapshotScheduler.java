package dev.quorate.core.snapshot;

import dev.quorate.core.changelog.ChangeQuery;
import dev.quorate.core.changelog.ChangeSummary;
import dev.quorate.core.changelog.Interval;
import dev.quorate.core.changelog.SnapshotComparer;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.past.Lineage;
import dev.quorate.core.cluster.snapshots.RestorePoint;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.cluster.snapshots.SnapshotScheduleState;
import dev.quorate.core.cluster.snapshots.SnapshotScheduleState.Fault;
import dev.quorate.core.database.LeasedKeys;
import dev.quorate.core.delivery.chat.Result;
import dev.quorate.core.gate.keys.KeptKeys;
import dev.quorate.core.gate.keys.KeyFolder;
import dev.quorate.core.gate.keys.PastKeys;
import dev.quorate.core.keys.KeyStager;
import dev.quorate.core.plan.Action;
import dev.quorate.core.port.Cancellation;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.IoErrorText;
import dev.quorate.core.port.store.AuditRecord;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Schedules the work on the snapshots of all clusters. One thread takes and tests them, one cluster at a time; each
/// cluster's copies are made on another. All of that yields to any run, and to a restore that needs a snapshot.
public final class SnapshotScheduler implements SnapshotProvider {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotScheduler.class);
    /// Each transfer needs memory. A storage that hangs gives up its turn at its deadline.
    private static final int MAX_COPIERS = 4;

    /// After this time, `changes` opens no further snapshot.
    private static final Duration COMPARISON_TIME = Duration.ofSeconds(6);
    private static final Duration KEY_COUNT_INTERVAL = Duration.ofMinutes(1);
    private static final String CRASH_REASON =
            "the snapshot job failed with an internal error (see `journalctl -u quorate`)";

    private final Map<ClusterName, Cluster> clusters = new LinkedHashMap<>();
    private final Context context;
    private final BooleanSupplier isLeadingBot;
    private final Clock clock;
    private final Executor threads;
    private final AtomicInteger activeRestores = new AtomicInteger();
    private final ChangeLogIndex.Turns logTurns = new ChangeLogIndex.Turns();
    private final Set<OffSiteCopier> activeCopiers = ConcurrentHashMap.newKeySet();
    private volatile Optional<Duration> busySince = Optional.empty();
    private volatile Duration nextKeyCountAt;

    /// What the scheduler needs of the engine.
    ///
    /// - `open`: the plans that wait, and the runs that are not over
    /// - `isWatched`: whether the watch tells that cluster's rooms of findings
    public record Context(
            Supplier<List<RunProgress>> open,
            Function<ClusterName, Lineage> lineage,
            Predicate<ClusterName> isWatched,
            BiConsumer<ClusterName, String> rooms) {}

    private record Cluster(SnapshotIndex known, SnapshotFetcher fetcher, Optional<ScheduledJobs> scheduled) {

        Optional<ChangeLogJob> changeLog() {
            return scheduled.flatMap(ScheduledJobs::changeLog);
        }
    }

    private record ScheduledJobs(
            LocalSnapshotJob localJob,
            SnapshotNotifier notifier,
            Optional<OffSiteCopier> copier,
            Optional<ChangeLogJob> changeLog) {}

    /// The bot is shutting down, or another one leads. Nothing is missed by that.
    static final class ShuttingDown extends Cancellation.Preempted {
        private static final long serialVersionUID = 1;

        ShuttingDown() {
            super("I am shutting down, or another bot is now active");
        }
    }

    /// `threads` starts each task at once, on a thread of its own.
    public SnapshotScheduler(
            List<SnapshotPorts> all, Context context, BooleanSupplier isLeadingBot, Clock clock, Executor threads) {
        this.context = context;
        this.isLeadingBot = isLeadingBot;
        this.clock = clock;
        this.threads = threads;
        nextKeyCountAt = clock.elapsed();
        for (var ports : all) {
            var known = new SnapshotIndex(ports, clock, () -> context.lineage().apply(ports.cluster()));
            var fetcher = new SnapshotFetcher(known, threads, this::requireLeadingBot);
            var jobs = ports.schedule().map(schedule -> createScheduled(known, schedule, fetcher));
            clusters.put(ports.cluster(), new Cluster(known, fetcher, jobs));
        }
    }

    private ScheduledJobs createScheduled(SnapshotIndex known, SnapshotSchedule schedule, SnapshotFetcher fetcher) {
        var name = known.ports().cluster();
        var notifier = new SnapshotNotifier(
                known,
                schedule,
                context.isWatched().test(name),
                text -> context.rooms().accept(name, text));
        var host = new ChangeLogJob.Host(
                threads, this::requireLeadingBot, this::snapshotsInUse, () -> isRunning(name), logTurns);
        var changeLog =
                schedule.changeLog().map(settings -> new ChangeLogJob(known, settings, fetcher, notifier, host));
        var localJob = new LocalSnapshotJob(known, schedule, this::snapshotsInUse, notifier, changeLog);
        var storage = known.ports().offSiteStorage();
        var copier = storage.map(_ -> new OffSiteCopier(known, schedule, localJob, notifier, threads));
        return new ScheduledJobs(localJob, notifier, copier, changeLog);
    }

    private boolean isRunning(ClusterName cluster) {
        return context.open().get().stream()
                .anyMatch(run -> run.state() == RunState.RUNNING
                        && run.plan().ask().cluster().equals(cluster));
    }

    /// Starts what is due, and waits for none of it. Call it about once a second, on one thread.
    public void tick() {
        if (!isLeadingBot.getAsBoolean()) {
            return;
        }
        schedules().forEach(one -> one.changeLog().ifPresent(ChangeLogJob::keepRunning));
        var since = busySince;
        if (since.isPresent()) {
            schedules().forEach(one -> runCatching(() -> one.localJob().tellIfOverdue(since.get()), () -> {}));
        } else if (isCountDue() || schedules().anyMatch(one -> one.localJob().isDue())) {
            busySince = Optional.of(clock.elapsed());
            threads.execute(this::runDiskWork);
        }
        claimCopier().ifPresent(first -> threads.execute(() -> runCopiers(first)));
    }

    private Stream<ScheduledJobs> schedules() {
        return clusters.values().stream().flatMap(cluster -> cluster.scheduled().stream());
    }

    private boolean isCountDue() {
        return clock.elapsed().compareTo(nextKeyCountAt) >= 0;
    }

    private void runDiskWork() {
        try {
            schedules().filter(one -> one.localJob().isDue()).forEach(this::runLocalJob);
            if (isCountDue()) {
                nextKeyCountAt = clock.elapsed().plus(KEY_COUNT_INTERVAL);
                clusters.values().stream()
                        .filter(cluster -> cluster.scheduled().isEmpty())
                        .forEach(cluster -> runCatching(() -> tendWithoutSchedule(cluster.known()), () -> {}));
                clusters.values()
                        .forEach(cluster -> runCatching(
                                () -> deleteUnusedCopies(cluster.known().ports()), () -> {}));
            }
        } finally {
            busySince = Optional.empty();
        }
    }

    private void runLocalJob(ScheduledJobs jobs) {
        Runnable work = () -> {
            jobs.localJob().runPass(this::yieldToRuns);
            jobs.copier().ifPresent(OffSiteCopier::wakeIfNeeded);
        };
        runCatching(work, () -> jobs.notifier().reportFault(Fault.FOLDER, CRASH_REASON));
    }

    /// No restore test counts the keys of these snapshots, and no other job deletes them.
    private void tendWithoutSchedule(SnapshotIndex known) {
        try {
            known.countKeys(1, this::yieldToRuns);
            new SnapshotPruner(known, this::snapshotsInUse).prune(_ -> {}, this::yieldToRuns);
        } catch (IOException e) {
            var cluster = known.ports().cluster();
            LOG.debug("the snapshots of {} were not counted or deleted", cluster, e);
        }
    }

    private void deleteUnusedCopies(SnapshotPorts ports) {
        try {
            KeyFolder.of(ports.folder()).deleteUnused(this::keyFilesInUse, clock.retentionTime());
            ports.deleteUnusedRestoreCopies(this::snapshotsInUse, clock.retentionTime());
        } catch (IOException e) {
            LOG.warn(
                    "the copied keys or snapshots of {} were not deleted: {}",
                    ports.cluster(),
                    IoErrorText.describe(e));
        }
    }

    private Set<String> keyFilesInUse() {
        return context.open().get().stream()
                .flatMap(run -> run.plan().actions(Action.OnKeys.class))
                .map(Action.OnKeys::path)
                .collect(Collectors.toSet());
    }

    /// Returns the one that has waited longest.
    private synchronized Optional<OffSiteCopier> claimCopier() {
        var next = schedules()
                .flatMap(one -> one.copier().stream())
                .filter(copier -> copier.isDue() && !activeCopiers.contains(copier))
                .min(Comparator.comparing(OffSiteCopier::dueAt))
                .filter(_ -> activeCopiers.size() < MAX_COPIERS);
        next.ifPresent(activeCopiers::add);
        return next;
    }

    private void runCopiers(OffSiteCopier first) {
        for (var next = Optional.of(first); next.isPresent(); next = claimCopier()) {
            var copier = next.get();
            try {
                runCatching(() -> copier.runPass(this::yieldToRuns), () -> copier.reportFault(CRASH_REASON));
            } finally {
                activeCopiers.remove(copier);
            }
        }
    }

    /// An error that comes at every round must not end the snapshots in silence.
    private static void runCatching(Runnable work, Runnable tell) {
        try {
            work.run();
        } catch (RuntimeException e) {
            LOG.error("the work on snapshots broke off", e);
            try {
                tell.run();
            } catch (AuditRecord.StoreException unstored) {
                LOG.debug("nobody can be told", unstored);
            }
        }
    }

    /// A run of another cluster shares the bot's disk and network. One that waits for a person uses nothing.
    private void yieldToRuns() throws Cancellation.Preempted {
        requireLeadingBot();
        if (activeRestores.get() > 0) {
            throw new Cancellation.Preempted("a restore needed a snapshot first");
        }
        try {
            for (var run : context.open().get()) {
                if (run.state() == RunState.RUNNING) {
                    throw new Cancellation.Preempted("I take no scheduled snapshots while a plan runs");
                }
            }
        } catch (AuditRecord.StoreException _) {
            throw new Cancellation.Preempted("the audit record cannot be read");
        }
    }

    private void requireLeadingBot() throws ShuttingDown {
        if (!isLeadingBot.getAsBoolean() || Thread.currentThread().isInterrupted()) {
            throw new ShuttingDown();
        }
    }

    private Set<String> snapshotsInUse() {
        var plans = context.open().get().stream().map(RunProgress::plan).toList();
        var sent = plans.stream()
                .flatMap(plan -> plan.actions(Action.SendSnapshot.class))
                .flatMap(send -> Stream.of(send.fileName(), Snapshot.toOriginalPath(send.fileName())));
        var saved = plans.stream().flatMap(plan -> plan.actions(Action.SaveSnapshot.class));
        return Stream.concat(sent, saved.map(Action.SaveSnapshot::fileName)).collect(Collectors.toSet());
    }

    @Override
    public SnapshotScheduleState scheduleState(ClusterName cluster) {
        return Objects.requireNonNull(clusters.get(cluster)).known().scheduleState();
    }

    @Override
    public void makeRoom(ClusterName cluster, long missingBytes) {
        var jobs = Objects.requireNonNull(clusters.get(cluster)).scheduled();
        try {
            if (jobs.isPresent()) {
                jobs.get().localJob().makeRoom(missingBytes);
            }
        } catch (IOException e) {
            LOG.warn("the old snapshots of {} were not deleted: {}", cluster, IoErrorText.describe(e));
        }
    }

    @Override
    public Optional<String> findHandedOver(ClusterName cluster) {
        try {
            return Objects.requireNonNull(clusters.get(cluster))
                    .known()
                    .ports()
                    .folder()
                    .findHandedOver();
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    @Override
    public ChangeSummary summarizeChanges(ClusterName cluster, ChangeQuery query, Instant from, Instant to)
            throws IOException {
        var changeLog = Objects.requireNonNull(clusters.get(cluster)).changeLog();
        return changeLog.isPresent()
                ? changeLog.get().summarize(query, from, to)
                : SnapshotProvider.super.summarizeChanges(cluster, query, from, to);
    }

    @Override
    public ChangeSummary.OfHistory summarizeHistory(ClusterName cluster, ChangeQuery query, Interval part)
            throws IOException {
        var known = Objects.requireNonNull(clusters.get(cluster)).known();
        Supplier<LeasedKeys> leased =
                () -> known.readLeasedKeys(known.catalogWithoutRecord().latestOnDisk());
        return known.ports().source().summarizeHistory(query, part, leased, clock);
    }

    @Override
    public SnapshotComparer.Result compareSnapshots(
            ClusterName cluster, ChangeQuery query, Predicate<Interval> isNeeded) throws IOException {
        var found = Objects.requireNonNull(clusters.get(cluster));
        var states = new ComparableStates(found.known(), found.changeLog()).list();
        var deadline = clock.elapsed().plus(COMPARISON_TIME);
        return SnapshotComparer.compare(
                query, states, isNeeded, () -> clock.elapsed().compareTo(deadline) < 0);
    }

    @Override
    public Result obtain(ClusterName cluster, String word, Consumer<String> meanwhile) {
        activeRestores.incrementAndGet();
        try {
            var found = Objects.requireNonNull(clusters.get(cluster));
            return found.changeLog()
                    .map(changeLog -> changeLog.obtain(word, meanwhile))
                    .orElseGet(() -> found.fetcher().obtain(word, meanwhile));
        } finally {
            activeRestores.decrementAndGet();
        }
    }

    @Override
    public <T> Optional<T> readLoggedKeys(ClusterName cluster, RestorePoint point, PastKeys.Reading<T> reading)
            throws IOException {
        var changeLog = Objects.requireNonNull(clusters.get(cluster)).changeLog();
        return changeLog.isPresent() ? changeLog.get().readKnownKeys(point, reading) : Optional.empty();
    }

    @Override
    public KeyStager.Staged stageKeys(ClusterName cluster, KeyRequest request, Staging work) throws IOException {
        activeRestores.incrementAndGet();
        try {
            var found = Objects.requireNonNull(clusters.get(cluster));
            var ports = found.known().ports();
            var cancel = ports.cancelIfDiskLow(0, this::requireLeadingBot);
            var finder = new PastKeysFinder(found.known(), found.fetcher(), found.changeLog(), request, cancel);
            var kept = new KeptKeys(KeyFolder.of(ports.folder()), request.cluster() + " " + request.words());
            return work.stage(new KeyStager(finder, request.etcd(), kept, cancel, clock.now()));
        } finally {
            activeRestores.decrementAndGet();
        }
    }
}
