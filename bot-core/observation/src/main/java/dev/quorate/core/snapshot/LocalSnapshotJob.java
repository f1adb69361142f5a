package dev.quorate.core.snapshot;

import com.google.common.collect.Comparators;
import dev.quorate.core.cluster.snapshots.Proof;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.cluster.snapshots.SnapshotScheduleState.Fault;
import dev.quorate.core.port.Cancellation;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.IoErrorText;
import dev.quorate.core.text.Amounts;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Takes, tests and deletes one cluster's snapshots on the bot's own disk. The files are the state: after a restart
/// it goes on from them. It never calls the off-site storage.
final class LocalSnapshotJob {
    private static final Logger LOG = LoggerFactory.getLogger(LocalSnapshotJob.class);
    private static final String DAMAGED_NOTICE = "DAMAGED";
    /// A snapshot that has not failed may wait this long for its turn and its transfer.
    private static final Duration MAX_BUSY_TIME = Duration.ofMinutes(30);

    private final SnapshotIndex index;
    private final SnapshotPorts ports;
    private final SnapshotSchedule schedule;
    private final Clock clock;
    private final SnapshotPruner pruner;
    private final SnapshotNotifier notifier;
    private final ScheduledSnapshotTaker taker;
    private final Optional<ChangeLogJob> changeLog;
    private volatile Duration nextPassAt;
    private volatile Duration snapshotDueAt;
    private Optional<Duration> failingSince = Optional.empty();
    private boolean isSwept;
    /// The time of the snapshot that was last read again.
    private Instant lastRechecked = Instant.MAX;

    LocalSnapshotJob(
            SnapshotIndex index,
            SnapshotSchedule schedule,
            Supplier<Set<String>> snapshotsInUse,
            SnapshotNotifier notifier,
            Optional<ChangeLogJob> changeLog) {
        this.index = index;
        this.changeLog = changeLog;
        this.schedule = schedule;
        pruner = new SnapshotPruner(index, snapshotsInUse);
        this.notifier = notifier;
        ports = index.ports();
        clock = index.clock();
        taker = new ScheduledSnapshotTaker(index, notifier);
        nextPassAt = clock.elapsed();
        snapshotDueAt = clock.elapsed();
    }

    /// A snapshot that is taken before the change log has begun is no start for a replay.
    boolean isDue() {
        return changeLog.filter(ChangeLogJob::isStarting).isEmpty()
                && (clock.elapsed().compareTo(nextPassAt) >= 0 || isWantedByChangeLog());
    }

    private boolean isWantedByChangeLog() {
        return changeLog.filter(job -> job.earlySnapshots().wantsSnapshot()).isPresent();
    }

    /// For another thread, since the one that takes snapshots may be stuck.
    void tellIfOverdue(Duration busySince) {
        var late = clock.elapsed().minus(Comparators.max(snapshotDueAt, busySince));
        if (late.compareTo(MAX_BUSY_TIME) > 0) {
            notifier.reportFault(Fault.LATE, "the snapshot job has taken more than " + Amounts.roughly(MAX_BUSY_TIME));
        }
    }

    /// Takes and tests one snapshot at most, so that no cluster's backlog delays the others.
    void runPass(Cancellation cancel) {
        nextPassAt = clock.elapsed().plus(schedule.retryDelay());
        var isNew = (!untilDue().isPositive() || isWantedByChangeLog()) && takeSnapshot(cancel);
        snapshotDueAt = clock.elapsed().plus(untilDue());
        var pause = schedule.pollInterval();
        try {
            cancel.throwIfCanceled();
            index.renumber();
            if (verifyNewest(cancel)) {
                pause = Duration.ZERO;
            }
            if (isNew) {
                recheckNextOlder(cancel);
            }
            pruner.recordHolds(notifier::reportHold);
            if (changeLog.isPresent()) {
                changeLog.get().testReplay(cancel);
            }
            pruner.prune(notifier::reportHold, cancel);
            notifier.reportRecovery(Fault.FOLDER, notifier.text().folderWorks());
        } catch (Cancellation.Preempted e) {
            LOG.debug("the snapshots of {} wait: {}", ports.cluster(), e.getMessage());
        } catch (IOException e) {
            pause = schedule.retryDelay();
            notifier.reportFault(Fault.FOLDER, IoErrorText.describe(e));
        }
        nextPassAt = failingSince.isPresent()
                ? clock.elapsed().plus(schedule.retryDelay())
                : Comparators.min(clock.elapsed().plus(pause), snapshotDueAt);
    }

    /// A date in the future must not stop the schedule.
    private Duration untilDue() {
        return index.diskCatalog().all().stream()
                .filter(Snapshot::isScheduled)
                .findFirst()
                .filter(last -> !last.isDatedAfter(clock.now()))
                .map(last -> Duration.between(clock.now(), last.at().plus(schedule.every())))
                .orElse(Duration.ZERO);
    }

    private boolean takeSnapshot(Cancellation cancel) {
        var began = clock.elapsed();
        try {
            cancel.throwIfCanceled();
            changeLog.ifPresent(job -> job.earlySnapshots().noteSnapshotAttempt());
            if (!isSwept) {
                ports.folder().deleteLeftovers(ports.scheduledPrefix());
                isSwept = true;
            }
            var taken = taker.take(this::makeRoom, cancel);
            LOG.info("saved {}: {} bytes, revision {}", taken.path(), taken.bytes(), taken.revision());
            failingSince = Optional.empty();
            snapshotDueAt = clock.elapsed().plus(schedule.every());
            notifier.reportRecovery(Fault.LATE, notifier.text().backOnSchedule(taken));
            return true;
        } catch (IOException e) {
            LOG.info("no snapshot of {} yet: {}", ports.cluster(), IoErrorText.describe(e));
            failingSince = failingSince.or(() -> Optional.of(began));
            // A bot that was down has been late for long, and its restarts must not put off the word for ever.
            var late = Comparators.max(
                    began.minus(failingSince.orElseThrow()), untilDue().negated());
            if (late.compareTo(schedule.gracePeriod()) >= 0 && !(e instanceof SnapshotScheduler.ShuttingDown)) {
                notifier.reportFault(Fault.LATE, IoErrorText.describe(e));
            }
            return false;
        }
    }

    /// Tests the newest snapshot that has no test result. Returns whether more are waiting.
    private boolean verifyNewest(Cancellation cancel) throws IOException {
        for (var name : ports.folder().listResized()) {
            notifier.tellOnce("broken " + name, notifier.text().snapshotDamaged(name, "its size has changed"));
        }
        for (var snapshot : index.diskCatalog().undamaged().toList()) {
            if (ports.folder().hasChanged(snapshot)) {
                recheckFile(snapshot, cancel);
            }
        }
        var verifier = new SnapshotVerifier(ports, clock);
        verifier.whySuspended().ifPresent(notifier::reportSuspended);
        var all = index.diskCatalog().all();
        var waiting = all.stream().filter(one -> one.proof().isEmpty()).toList();
        if (waiting.isEmpty()) {
            return false;
        }
        var snapshot = waiting.getFirst();
        var verdict = verifier.verify(snapshot, cancel);
        recordResult(snapshot, verdict.proof());
        index.setFault(Fault.RESTORE_TEST, verdict.hindrance());
        verdict.hindrance().ifPresent(why -> notifier.reportFault(Fault.RESTORE_TEST, why));
        if (verdict.proof().kind() == Proof.Kind.RESTORED) {
            notifier.reportRecovery(Fault.RESTORE_TEST, notifier.text().restoreTestWorks(snapshot));
        }
        if (verdict.proof().kind() != Proof.Kind.DAMAGED && snapshot.equals(all.getFirst())) {
            notifier.tellResolved(DAMAGED_NOTICE, notifier.text().snapshotIsGood(snapshot, verdict.proof()));
        }
        return waiting.size() > 1;
    }

    private void recordResult(Snapshot snapshot, Proof proof) throws IOException {
        index.updateMetadata(snapshot, noted -> noted.provenBy(proof));
        LOG.info("{} {}: {}", proof.kind().word(), snapshot.path(), proof.detail());
        if (proof.kind() == Proof.Kind.DAMAGED) {
            notifier.tellOnce(DAMAGED_NOTICE, notifier.text().snapshotDamaged(snapshot.fileName(), proof.detail()));
        }
    }

    /// Any thread may call it.
    void noteDamage(Snapshot snapshot, String why) throws IOException {
        recordResult(snapshot, Proof.of(Proof.Kind.DAMAGED, clock.now(), why));
    }

    /// Disks rot. With each new snapshot one of the older ones is read again, in turn.
    private void recheckNextOlder(Cancellation cancel) throws IOException {
        var older = index.diskCatalog()
                .undamaged()
                .skip(1)
                .sorted(Comparator.comparing(Snapshot::at))
                .toList();
        var chosen = older.stream()
                .filter(one -> one.at().isAfter(lastRechecked))
                .findFirst()
                .or(() -> older.stream().findFirst());
        if (chosen.isPresent()) {
            recheckFile(chosen.get(), cancel);
            lastRechecked = chosen.get().at();
        }
    }

    private void recheckFile(Snapshot snapshot, Cancellation cancel) throws IOException {
        var damage = ports.tester().findDamage(snapshot, cancel);
        if (damage.isPresent()) {
            noteDamage(snapshot, damage.get());
        } else {
            index.updateMetadata(snapshot, UnaryOperator.identity());
        }
    }

    /// Frees this many bytes by deleting the oldest snapshots that only a tier keeps. It deletes none if all of them
    /// would not be enough. Any thread may call it.
    void makeRoom(long missingBytes) throws IOException {
        if (missingBytes <= 0) {
            return;
        }
        var chosen = new ArrayList<Snapshot>();
        var freed = 0L;
        for (var file : pruner.listOldestFirst((finder, known) -> finder.findDispensable(known, schedule))) {
            if (freed < missingBytes) {
                chosen.add(file);
                freed += file.bytes();
            }
        }
        if (freed < missingBytes) {
            return;
        }
        for (var file : chosen) {
            index.delete(file);
        }
        notifier.tellRooms("I deleted " + Amounts.count(chosen.size(), "old snapshot") + " of " + ports.cluster()
                + " from my disk, to make room for a new one: "
                + Amounts.list(
                        chosen.stream().map(file -> "`" + file.fileName() + "`").toList()) + ".\nNow "
                + ports.folder().space().describeFree() + ". Free more space there, or lower `keep`."
                + " `snapshots` lists what can still be restored.");
    }
}
