package dev.quorate.core.recording;

import com.google.common.collect.Comparators;
import dev.quorate.core.assessment.backups.RestoreReach;
import dev.quorate.core.assessment.backups.SnapshotCatalog;
import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.past.HistoryBreak;
import dev.quorate.core.cluster.snapshots.RestorePoint;
import dev.quorate.core.detect.survey.MissingDataRestores;
import dev.quorate.core.detect.survey.Survey;
import dev.quorate.core.gate.keys.PastKeys;
import dev.quorate.core.keys.RestoreComparer;
import dev.quorate.core.observe.access.ClusterReader;
import dev.quorate.core.plan.Action;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.KeyWorkQueue;
import dev.quorate.core.port.store.AuditRecord;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
import dev.quorate.core.snapshot.SnapshotProvider;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Looks whether the restore that the bot would advise for a serving cluster still brings anything back. People can
/// return lost keys in ways that leave no trace in the history, as with `restore keys` or from a pipeline.
public final class ReturnedKeysChecker {
    private static final Logger LOG = LoggerFactory.getLogger(ReturnedKeysChecker.class);

    /// So long an answer and the watch's call wait for a comparison. It then goes on in the background.
    private static final int WAIT_SECONDS = 3;

    private static final Duration LIMIT = Duration.ofMinutes(10);

    /// The pause after a comparison, in multiples of its own time, and at most `LIMIT`. That bounds the load on etcd.
    private static final int PAUSE_FACTOR = 20;

    private final RevisionTracker tracker;
    private final AuditRecord audit;
    private final Supplier<SnapshotProvider> snapshots;
    private final Clock clock;
    private final Map<ClusterName, Duration> pausedUntil = new ConcurrentHashMap<>();

    private final KeyWorkQueue keyWork;

    public ReturnedKeysChecker(
            RevisionTracker tracker,
            AuditRecord audit,
            Supplier<SnapshotProvider> snapshots,
            KeyWorkQueue keyWork,
            Clock clock) {
        this.keyWork = keyWork;
        this.tracker = tracker;
        this.audit = audit;
        this.snapshots = snapshots;
        this.clock = clock;
    }

    /// Like [RevisionTracker#addHistoryAndSave], after it has told the tracker what the cluster has again. The watch's
    /// polls, which observe no host, compare nothing.
    public ClusterState addHistoryAndSave(ClusterState observed, ClusterReader cluster) {
        var seen = tracker.addHistoryAndSave(observed, cluster);
        var open = seen.lineage().continuity().openBreak().orElse(null);
        var began = clock.elapsed();
        if (open == null
                || seen.hosts().isEmpty()
                || !(ClusterHealth.of(seen) instanceof ClusterHealth.Clear health)
                || health.revision() <= 1
                || began.compareTo(pausedUntil.getOrDefault(seen.name(), began)) < 0) {
            return seen;
        }
        var reach = new MissingDataRestores(Survey.of(seen))
                .findToCompare()
                .filter(best -> best.isInHistoryLostAt(open, seen)
                        && SnapshotCatalog.of(seen).isOnDisk(best.snapshot()));
        if (reach.isEmpty() || health.findHealthyVoter(seen).isEmpty()) {
            return seen;
        }
        pausedUntil.put(seen.name(), began.plus(LIMIT));
        Executor thread = clock.isRealTime() ? Thread::startVirtualThread : Runnable::run;
        var isNeedless = CompletableFuture.supplyAsync(() -> noteIfNeedless(reach.get(), health, seen, cluster), thread)
                .completeOnTimeout(false, WAIT_SECONDS, TimeUnit.SECONDS)
                .join();
        return isNeedless ? tracker.addHistoryAndSave(observed, cluster) : seen;
    }

    private boolean noteIfNeedless(
            RestoreReach reach, ClusterHealth.Clear health, ClusterState seen, ClusterReader cluster) {
        var began = clock.elapsed();
        try {
            var open = seen.lineage().continuity().openBreak().orElseThrow();
            var comparer = new RestoreComparer(cluster.etcd());
            var endpoint = health.findHealthyVoter(seen).orElseThrow();
            // Under the old id, a later write may just as well have come on top of an older value.
            var overlap = new RestoreComparer.Overlap(
                    Math.min(reach.revision(), open.fork().firstLost() - 1),
                    health.id().equals(open.lost().cluster()) ? Long.MAX_VALUE : reach.revision());
            var plans = listLaterPlans(reach, open, seen.name());
            var keys = keyWork.ifIdle()
                    .run(
                            LIMIT,
                            () -> read(
                                    reach,
                                    seen,
                                    past -> comparer.compare(past.withPlansApplied(plans), endpoint, overlap)));
            if (keys.isPresent() && keys.get().isNeedless()) {
                tracker.noteShared(cluster.inventory(), open, reach);
                return true;
            }
        } catch (IOException | AuditRecord.StoreException e) {
            LOG.info("the keys of {} were not compared: {}", seen.name(), e.toString());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            var pause = clock.elapsed().minus(began).multipliedBy(PAUSE_FACTOR);
            pausedUntil.put(seen.name(), clock.elapsed().plus(Comparators.min(pause, LIMIT)));
        }
        return false;
    }

    /// Lists what runs have done to the keys between the moment of the restore and the loss, the last one first.
    private List<Action.OnKeys> listLaterPlans(RestoreReach reach, HistoryBreak open, ClusterName cluster) {
        var lost = open.found().at();
        return audit.runs(cluster).stream()
                .map(audit::entries)
                .takeWhile(entries -> entries.getLast().at().isAfter(reach.at().orElse(lost)))
                .filter(entries -> entries.getLast().at().isBefore(lost))
                .map(RunProgress::of)
                .filter(run -> run.state() == RunState.DONE
                        && run.plan().clusterId().equals(open.lost().cluster()))
                .flatMap(run -> run.plan().actions(Action.OnKeys.class))
                .filter(plan -> Files.exists(Path.of(plan.path())))
                .toList();
    }

    private <T> Optional<T> read(RestoreReach reach, ClusterState seen, PastKeys.Reading<T> reading)
            throws IOException {
        if (!reach.usesLog()) {
            return Optional.of(
                    reading.read(RestoreComparer.keysIn(Path.of(reach.snapshot().path()), reach.revision())));
        }
        var point = RestorePoint.parse(reach.command().object(), seen.at());
        return point.isPresent() ? snapshots.get().readLoggedKeys(seen.name(), point.get(), reading) : Optional.empty();
    }
}
