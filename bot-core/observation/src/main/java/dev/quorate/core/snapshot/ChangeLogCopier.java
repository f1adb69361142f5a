package dev.quorate.core.snapshot;

import dev.quorate.core.changelog.ChangeLogFile;
import dev.quorate.core.changelog.ChangeLogListing;
import dev.quorate.core.cluster.snapshots.ChangeLogState;
import dev.quorate.core.port.Cancellation;
import dev.quorate.core.port.ChangeLogStorage;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.IoErrorText;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Copies the sealed files of the log off-site, and deletes there what no off-site snapshot needs. It is light work,
/// so it does not yield to runs.
///
/// New changes go first. A merged file follows when none wait, and its parts are deleted once a listing shows it.
final class ChangeLogCopier {
    private static final Logger LOG = LoggerFactory.getLogger(ChangeLogCopier.class);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(10);

    /// A bucket charges for each listing.
    private static final Duration LISTING_INTERVAL = Duration.ofMinutes(10);

    /// A file is sealed after 30 seconds, so a change is more than a minute late by then.
    private static final Duration MAX_WAIT = Duration.ofSeconds(90);

    /// New files must not wait for thousands of deletions.
    private static final int MAX_DELETIONS_PER_PASS = 20;

    /// Names take memory, so the others wait for the next listing.
    private static final int MAX_DELETIONS_PER_LISTING = 500;

    /// So long other work may keep a sealed file waiting, which is then still off-site within its minute.
    private static final Duration MAX_DETOUR = Duration.ofSeconds(20);

    /// After a refusal, deleting and the copies of merged files pause for this long.
    private static final Duration REFUSAL_DELAY = Duration.ofHours(1);

    /// Without a listing, so many files from before the start are copied, in case they were not.
    private static final int UNCERTAIN_FILES = 3;

    private final ChangeLogIndex log;
    private final ChangeLogStorage storage;
    private final OffSiteCaller calls;
    private final Clock clock;
    private final Set<ChangeLogFile> needless = new TreeSet<>(ChangeLogFile.OLDEST_FIRST);
    private Duration nextListingAt;
    private Duration nextDeletionAt;
    private Duration nextMergedCopyAt;
    private boolean isListed;
    private boolean isListingSmall;
    private Optional<ChangeLogFile> firstUncertain = Optional.empty();
    private String lastFailure = "the copies are too slow";
    private volatile Optional<Duration> waitingSince = Optional.empty();

    ChangeLogCopier(ChangeLogIndex log, ChangeLogStorage storage, Executor threads) {
        this.log = log;
        this.storage = storage;
        clock = log.snapshots().clock();
        calls = new OffSiteCaller(threads, clock);
        nextListingAt = clock.elapsed();
        nextDeletionAt = clock.elapsed();
        nextMergedCopyAt = clock.elapsed();
    }

    /// Returns how long to pause before the next pass.
    Duration runPass(Cancellation cancel) throws Cancellation.Preempted {
        var pause = log.pollInterval();
        try {
            var own = log.listFiles();
            firstUncertain = firstUncertain.or(() -> own.sizes().descendingKeySet().stream()
                    .limit(UNCERTAIN_FILES)
                    .min(ChangeLogFile.OLDEST_FIRST));
            listIfDue(cancel);
            copyMissing(log.listFiles(), cancel);
            if (isListed && clock.elapsed().compareTo(nextDeletionAt) >= 0) {
                deleteNeedless(cancel);
            }
        } catch (Cancellation.Preempted e) {
            throw e;
        } catch (IOException e) {
            lastFailure = IoErrorText.describe(e);
            LOG.info(
                    "the change log of {} is not copied yet: {}",
                    log.snapshots().ports().cluster(),
                    lastFailure);
            pause = RETRY_DELAY;
        }
        reportWait();
        return pause;
    }

    private void reportWait() {
        log.setFault(
                ChangeLogState.Fault.COPY,
                waitingSince
                        .filter(since -> clock.elapsed().minus(since).compareTo(MAX_WAIT) > 0)
                        .map(_ -> log.snapshots().ports().storage().name() + ": " + lastFailure));
    }

    /// The storage may allow nothing but writing. It then gets the files that are new since the bot's start.
    private void listIfDue(Cancellation cancel) throws Cancellation.Preempted {
        var needsTurn = !isListingSmall;
        if (clock.elapsed().compareTo(nextListingAt) < 0 || (needsTurn && !awaitTurn())) {
            return;
        }
        try {
            nextListingAt = clock.elapsed().plus(isListed ? LISTING_INTERVAL : MAX_WAIT);
            var listed =
                    log.listOffSite(calls, OffSiteCaller.CALL_TIMEOUT, cancel).keySet();
            isListed = true;
            isListingSmall = listed.size() <= MAX_DELETIONS_PER_LISTING;
            needless.clear();
            if (clock.elapsed().plus(RETRY_DELAY).compareTo(nextDeletionAt) >= 0) {
                needless.addAll(findNeedless(listed));
            }
        } catch (Cancellation.Preempted e) {
            throw e;
        } catch (IOException e) {
            LOG.info("the copies of the change log cannot be listed: {}", IoErrorText.describe(e));
        } finally {
            if (needsTurn) {
                log.turns().listingOffSite().release();
            }
        }
    }

    private boolean awaitTurn() throws Cancellation.Preempted {
        try {
            return log.turns().listingOffSite().tryAcquire(RETRY_DELAY.toSeconds(), TimeUnit.SECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new SnapshotScheduler.ShuttingDown();
        }
    }

    /// Encryption adds to a file, so a smaller copy is torn.
    private static boolean isCopied(ChangeLogFile file, ChangeLogListing own, ChangeLogListing copies) {
        return !copies.summaries().contains(file)
                && copies.sizes().getOrDefault(file, -1L) >= own.sizes().getOrDefault(file, 0L);
    }

    private boolean mayBeMissing(ChangeLogFile file) {
        return isListed
                || firstUncertain.stream()
                        .allMatch(first -> file.covers(first) || ChangeLogFile.OLDEST_FIRST.compare(file, first) >= 0);
    }

    /// The storage must do without the bot's disk, so only its own snapshots make a file needless.
    private ChangeLogListing findExpired(ChangeLogListing own) {
        var known = log.snapshots();
        if (known.scheduleState().offSite().isEmpty()) {
            return ChangeLogListing.EMPTY;
        }
        var catalog = log.toCatalog(
                own.fillFrom(log.offSite()),
                Optional.empty(),
                known.offSiteCatalog().all());
        return ChangeLogListing.of(catalog.findExpired(log.retainedBytes(), clock).stream()
                .collect(Collectors.toMap(file -> file, _ -> 0L)));
    }

    /// Returns those of the stored copies that have expired, or that the whole copy of an own file has replaced.
    private List<ChangeLogFile> findNeedless(Collection<ChangeLogFile> stored) throws IOException {
        var own = log.listFiles();
        var copies = log.offSite();
        var expired = findExpired(own);
        var copied = own.sizes().keySet().stream()
                .filter(file -> !own.summaries().contains(file) && isCopied(file, own, copies))
                .toList();
        return stored.stream()
                .filter(file -> expired.hasAllOf(file)
                        || (!own.sizes().containsKey(file) && copied.stream().anyMatch(one -> one.covers(file))))
                .limit(MAX_DELETIONS_PER_LISTING)
                .toList();
    }

    private void copyMissing(ChangeLogListing own, Cancellation cancel) throws IOException {
        var copies = log.offSite();
        var missing = own.sizes().keySet().stream()
                .filter(file -> !own.summaries().contains(file) && !isCopied(file, own, copies) && mayBeMissing(file))
                .toList();
        var expired = missing.isEmpty() ? ChangeLogListing.EMPTY : findExpired(own);
        var replacing = new ArrayList<ChangeLogFile>();
        var waiting = new ArrayList<ChangeLogFile>();
        for (var file : missing.stream().filter(one -> !expired.hasAllOf(one)).toList()) {
            var isTorn = copies.sizes().containsKey(file) && !copies.summaries().contains(file);
            if (isTorn || !copies.hasAllOf(file)) {
                waiting.add(file);
            } else if (copies.sizes().keySet().stream()
                    .noneMatch(one -> one.covers(file) && !copies.summaries().contains(one))) {
                replacing.add(file);
            }
        }
        copyWaiting(waiting, cancel);
        if (waiting.isEmpty() && !replacing.isEmpty() && clock.elapsed().compareTo(nextMergedCopyAt) >= 0) {
            copyMerged(replacing.getFirst(), cancel);
        }
    }

    /// A file is verified first, because its copy may replace those of its parts. If it was damaged, or merged
    /// meanwhile, the next pass goes on from there, so that the copies get no hole.
    private void copyWaiting(List<ChangeLogFile> waiting, Cancellation cancel) throws IOException {
        if (!waiting.isEmpty() && waitingSince.isEmpty()) {
            waitingSince = Optional.of(clock.elapsed());
        }
        for (var file : waiting) {
            if (!log.ports().folder().verify(file)) {
                var _ = log.reindex();
                return;
            }
            copy(file, OffSiteCaller.CALL_TIMEOUT, cancel);
            lastFailure = "the copies are too slow";
            reportWait();
        }
        waitingSince = Optional.empty();
    }

    /// It is verified first, because its parts will be deleted.
    private void copyMerged(ChangeLogFile file, Cancellation cancel) throws IOException {
        nextMergedCopyAt = clock.elapsed().plus(REFUSAL_DELAY);
        if (log.ports().folder().verify(file)) {
            copy(file, MAX_DETOUR, cancel);
        }
        nextMergedCopyAt = clock.elapsed();
    }

    private void copy(ChangeLogFile file, Duration within, Cancellation cancel) throws IOException {
        var path = log.ports().folder().pathOf(file);
        var bytes = Files.size(path);
        calls.call(within, cancel, watched -> {
            storage.put(path, watched);
            return true;
        });
        log.updateOffSite(known -> known.withFile(file, bytes));
    }

    /// A bucket may forbid deleting, which must not stop the copies.
    private void deleteNeedless(Cancellation cancel) throws IOException {
        if (needless.isEmpty()) {
            var copies = log.offSite();
            needless.addAll(findNeedless(copies.sizes().keySet().stream()
                    .takeWhile(file -> !copies.summaries().contains(file))
                    .toList()));
        }
        var batch = needless.stream().limit(MAX_DELETIONS_PER_PASS).toList();
        var rest = needless.stream().skip(MAX_DELETIONS_PER_PASS).toList();
        needless.clear();
        nextDeletionAt = clock.elapsed().plus(REFUSAL_DELAY);
        for (var file : batch) {
            calls.call(OffSiteCaller.CALL_TIMEOUT, cancel, watched -> {
                storage.delete(file.name(), watched);
                return true;
            });
            log.updateOffSite(known -> known.without(List.of(file)));
        }
        needless.addAll(rest);
        nextDeletionAt = clock.elapsed().plus(rest.isEmpty() ? RETRY_DELAY : Duration.ZERO);
    }
}
