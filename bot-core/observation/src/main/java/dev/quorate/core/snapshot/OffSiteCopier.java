package dev.quorate.core.snapshot;

import com.google.common.collect.Comparators;
import dev.quorate.core.assessment.backups.SnapshotCatalog;
import dev.quorate.core.cluster.snapshots.Proof;
import dev.quorate.core.cluster.snapshots.Provenance;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.cluster.snapshots.SnapshotScheduleState.Fault;
import dev.quorate.core.port.Cancellation;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.IoErrorText;
import dev.quorate.core.port.OffSiteStorage;
import dev.quorate.core.text.Amounts;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Brings one cluster's off-site storage into line with the catalog. Each pass begins with a listing, so a copy that
/// was lost is made again, and a deletion that was missed is made up for.
final class OffSiteCopier {
    private static final Logger LOG = LoggerFactory.getLogger(OffSiteCopier.class);
    /// A bucket may forbid deleting and overwriting, for a time or for good.
    private static final Duration REFUSAL_BACKOFF = Duration.ofDays(1);

    private final SnapshotIndex index;
    private final OffSiteStorage storage;
    private final SnapshotSchedule schedule;
    private final Clock clock;
    private final LocalSnapshotJob localJob;
    private final SnapshotNotifier notifier;
    private final OffSiteCaller calls;
    private final OffSiteVerifier verifier;
    private final Map<String, Duration> refusedUntil = new HashMap<>();
    /// Own snapshots without a series cannot be told from another bot's once their files are gone.
    private final Set<String> ownUnnumbered = new HashSet<>();
    /// A pass tries no more after that, so that thousands of locked copies delay no new one.
    private boolean wasRefusedInThisPass;
    private Duration quietOfLossesUntil;
    private volatile Duration nextPassAt;
    private volatile Optional<Duration> failingSince = Optional.empty();
    /// Since when a snapshot has waited and no copy was made.
    private volatile Optional<Duration> waitingSince = Optional.empty();

    OffSiteCopier(
            SnapshotIndex index,
            SnapshotSchedule schedule,
            LocalSnapshotJob localJob,
            SnapshotNotifier notifier,
            Executor threads) {
        this.index = index;
        this.schedule = schedule;
        this.localJob = localJob;
        this.notifier = notifier;
        storage = index.ports().storage();
        clock = index.clock();
        calls = new OffSiteCaller(threads, clock);
        quietOfLossesUntil = clock.elapsed();
        verifier = new OffSiteVerifier(index, schedule, calls, notifier);
        nextPassAt = clock.elapsed();
        index.files().stream()
                .filter(one -> one.isScheduled() && one.provenance().sequence().isEmpty())
                .forEach(one -> ownUnnumbered.add(one.fileName()));
    }

    boolean isDue() {
        return clock.elapsed().compareTo(nextPassAt) >= 0;
    }

    Duration dueAt() {
        return nextPassAt;
    }

    /// For the thread that takes snapshots.
    void wakeIfNeeded() {
        if (listUncopied(index.catalogWithoutRecord()).isEmpty()) {
            waitingSince = Optional.empty();
            return;
        }
        var since = waitingSince.orElseGet(clock::elapsed);
        waitingSince = Optional.of(since);
        if (failingSince.isEmpty()) {
            nextPassAt = Comparators.min(nextPassAt, clock.elapsed());
            var allowed = Comparators.max(schedule.every(), OffSiteCaller.CALL_TIMEOUT)
                    .plus(schedule.gracePeriod());
            if (clock.elapsed().minus(since).compareTo(allowed) > 0) {
                reportFault("no copy has arrived there for more than " + Amounts.roughly(allowed));
            }
        }
    }

    void reportFault(String why) {
        notifier.reportFault(Fault.COPY, storage.name() + ": " + why);
    }

    /// Copies one snapshot at most, so that no cluster's backlog delays the others.
    void runPass(Cancellation cancel) {
        nextPassAt = clock.elapsed().plus(schedule.pollInterval());
        wasRefusedInThisPass = false;
        refusedUntil.values().removeIf(until -> until.compareTo(clock.elapsed()) < 0);
        try {
            var listed = listOrCopyUnlisted(cancel);
            if (listed.isPresent()) {
                reconcile(listed.get(), cancel);
            }
            failingSince = Optional.empty();
            waitingSince = Optional.empty();
            notifier.reportRecovery(Fault.COPY, notifier.text().copyWorks(storage));
        } catch (Cancellation.Preempted e) {
            LOG.debug("the copies to {} wait: {}", storage.name(), e.getMessage());
        } catch (IOException e) {
            handleFailure(IoErrorText.describe(e));
        }
    }

    /// The storage may allow nothing but writing. It still gets its copies, and the notes on disk are then all that
    /// is known.
    private Optional<List<OffSiteStorage.ListedCopy>> listOrCopyUnlisted(Cancellation cancel) throws IOException {
        try {
            return Optional.of(index.listOffSite(calls, OffSiteCaller.CALL_TIMEOUT, cancel));
        } catch (Cancellation.Preempted e) {
            throw e;
        } catch (IOException e) {
            var snapshot =
                    listUncopied(index.diskCatalog()).stream().findFirst().orElseThrow(() -> e);
            if (upload(snapshot, cancel)) {
                noteCopied(snapshot);
                index.forgetListing();
            }
            return Optional.empty();
        }
    }

    private void reconcile(List<OffSiteStorage.ListedCopy> listed, Cancellation cancel) throws IOException {
        verifier.verifyNext(listed, cancel);
        forgetLostCopies();
        updateMetadata(cancel);
        prune(cancel);
        var waiting = listUncopied(index.catalog());
        if (!waiting.isEmpty()) {
            copy(waiting.getFirst(), cancel);
            prune(cancel);
        }
        if (waiting.size() > 1) {
            nextPassAt = clock.elapsed();
        }
    }

    /// A short absence is no news while there is nothing to copy.
    private void handleFailure(String why) {
        LOG.info("no copy to {} yet: {}", storage.name(), why);
        var since = failingSince.orElseGet(clock::elapsed);
        failingSince = Optional.of(since);
        nextPassAt = clock.elapsed().plus(schedule.retryDelay());
        var isGone = index.scheduleState().offSite().isPresent()
                && clock.elapsed().minus(since).compareTo(schedule.gracePeriod()) >= 0;
        if (isGone || !listUncopied(index.catalogWithoutRecord()).isEmpty()) {
            reportFault(why);
        }
    }

    /// Those that guard against a loss come first, then the newest.
    private List<Snapshot> listUncopied(SnapshotCatalog catalog) {
        return catalog.undamaged()
                .filter(one -> one.proof().isPresent() && !one.isOfAnotherTool() && !one.isReplayed() && !isCopied(one))
                .sorted(Comparator.comparing(one -> !catalog.guardsAgainstLoss(one)))
                .toList();
    }

    private boolean isCopied(Snapshot one) {
        return one.copy().equals(Optional.of(storage.name()));
    }

    private void forgetLostCopies() throws IOException {
        var there = index.offSiteCatalog();
        var lost = index.files().stream()
                .filter(file ->
                        isCopied(file) && there.findByName(file.fileName()).isEmpty())
                .toList();
        for (var file : lost) {
            index.updateMetadata(file, Provenance::withoutCopy);
        }
        if (!lost.isEmpty() && clock.elapsed().compareTo(quietOfLossesUntil) >= 0) {
            quietOfLossesUntil = clock.elapsed().plusDays(1);
            notifier.tellRooms(notifier.text().lostCopies(lost.size()));
        }
    }

    /// Returns false if the file is damaged, or retention was quicker.
    private boolean upload(Snapshot snapshot, Cancellation cancel) throws IOException {
        try {
            if (calls.call(
                    OffSiteCaller.transferDeadline(snapshot), cancel, watched -> storage.put(snapshot, watched))) {
                return true;
            }
            localJob.noteDamage(snapshot, "it does not match its checksum");
        } catch (NoSuchFileException e) {
            if (index.ports().findSnapshot(snapshot.fileName()).isPresent()) {
                throw e;
            }
        }
        return false;
    }

    private void copy(Snapshot snapshot, Cancellation cancel) throws IOException {
        if (!upload(snapshot, cancel)) {
            return;
        }
        verifier.noteWritten(snapshot, index.listOffSite(calls, OffSiteCaller.CALL_TIMEOUT, cancel));
        var namesakes = index.offSiteCatalog()
                .undamaged()
                .filter(copy -> copy.fileName().equals(snapshot.fileName()));
        if (namesakes.noneMatch(copy -> copy.sha256().equals(snapshot.sha256()))) {
            throw new IOException("it accepted " + snapshot.fileName() + ", but does not list a complete copy of it");
        }
        noteCopied(snapshot);
    }

    private void noteCopied(Snapshot snapshot) throws IOException {
        index.updateMetadata(snapshot, noted -> noted.copiedTo(storage.name()));
        LOG.info("copied {} to {}", snapshot.path(), storage.name());
    }

    /// A new bot must learn of a hold, also when the snapshots that showed the loss are gone.
    private void updateMetadata(Cancellation cancel) throws IOException {
        var catalog = index.catalog();
        for (var copy : index.scheduleState().offSite().orElseThrow().copies()) {
            var found = catalog.findByName(copy.fileName()).orElse(copy);
            var completed = copy.withProvenance(copy.provenance().fillGapsFrom(found.provenance()));
            if (!completed.equals(copy) && !copy.is(Proof.Kind.DAMAGED)) {
                if (index.ports().findSnapshot(copy.fileName()).isEmpty()
                        && catalog.listPreLossSnapshots(catalog.all().getFirst())
                                        .indexOf(found)
                                == 0) {
                    notifier.reportHold(found);
                }
                tryUnlessRefused("rewrite the note of " + copy.fileName(), cancel, watched -> {
                    storage.writeMetadata(completed, watched);
                    return true;
                });
            }
        }
    }

    /// The storage must do without the bot's disk, so what guards against a loss there stays until better has
    /// arrived. A copy that seems damaged may only lack its key.
    private void prune(Cancellation cancel) throws IOException {
        var onDisk = index.diskCatalog();
        var there = index.offSiteCatalog();
        var series = Provenance.Sequence.findSeries(onDisk.all());
        Predicate<Snapshot> isOwn = one -> ownUnnumbered.contains(one.fileName())
                || (series.isPresent()
                        && series.equals(one.provenance().sequence().map(Provenance.Sequence::series)));
        Predicate<Snapshot> isScheduled = one -> one.isScheduled() || ownUnnumbered.contains(one.fileName());
        var expired = new ExpiredSnapshotFinder(isOwn, isScheduled, Set.of(), clock.retentionTime())
                .findExpired(index.withoutObservation(), Optional.of(schedule));
        var hasDeleted = false;
        for (var copy : there.undamaged().toList().reversed()) {
            if (expired.contains(copy.fileName()) && !onDisk.isOnDisk(copy) && !there.guardsAgainstLoss(copy)) {
                hasDeleted |= tryUnlessRefused("delete " + copy.fileName(), cancel, watched -> {
                    storage.delete(copy.fileName(), watched);
                    return true;
                });
            }
        }
        if (hasDeleted) {
            index.listOffSite(calls, OffSiteCaller.CALL_TIMEOUT, cancel);
        }
    }

    /// Returns whether it was done. After a failure, a listing tells a refusal from an outage of the storage.
    private boolean tryUnlessRefused(String what, Cancellation cancel, OffSiteCaller.Call<Boolean> call)
            throws IOException {
        if (refusedUntil.containsKey(what) || wasRefusedInThisPass) {
            return false;
        }
        try {
            return calls.call(OffSiteCaller.CALL_TIMEOUT, cancel, call);
        } catch (Cancellation.Preempted e) {
            throw e;
        } catch (IOException e) {
            index.listOffSite(calls, OffSiteCaller.CALL_TIMEOUT, cancel);
            LOG.info("I cannot {} in {}: {}", what, storage.name(), IoErrorText.describe(e));
            refusedUntil.put(what, clock.elapsed().plus(REFUSAL_BACKOFF));
            wasRefusedInThisPass = true;
            return false;
        }
    }
}
