package dev.quorate.core.snapshot;

import dev.quorate.core.changelog.ChangeLogFile;
import dev.quorate.core.cluster.ChangeLogState;
import dev.quorate.core.port.Cancellation;
import dev.quorate.core.port.ChangeLogStorage;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.IoErrorText;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Copies the sealed files of the log off-site, and deletes there what no off-site snapshot needs. It is light work,
/// so it does not yield to runs.
final class ChangeLogCopier {
    private static final Logger LOG = LoggerFactory.getLogger(ChangeLogCopier.class);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(10);

    /// A week has up to 20,000 files, and a bucket charges for listing them.
    private static final Duration LISTING_INTERVAL = Duration.ofMinutes(10);

    /// A file is sealed after 30 seconds, so a change is more than a minute late by then.
    private static final Duration MAX_WAIT = Duration.ofSeconds(90);

    /// New files must not wait for thousands of deletions.
    private static final int MAX_DELETIONS_PER_PASS = 20;

    private final ChangeLogIndex log;
    private final ChangeLogStorage storage;
    private final OffSiteCaller calls;
    private final Clock clock;
    private final Instant startedAt;
    private Duration nextListingAt;
    private Duration nextDeletionAt;
    private boolean isListed;
    private String lastFailure = "the copies are too slow";
    private volatile Optional<Duration> waitingSince = Optional.empty();

    ChangeLogCopier(ChangeLogIndex log, ChangeLogStorage storage, Executor threads) {
        this.log = log;
        this.storage = storage;
        clock = log.snapshots().clock();
        calls = new OffSiteCaller(threads, clock);
        startedAt = clock.now();
        nextListingAt = clock.elapsed();
        nextDeletionAt = clock.elapsed();
    }

    /// Returns how long to pause before the next pass.
    Duration runPass(Cancellation cancel) throws Cancellation.Preempted {
        var pause = log.pollInterval();
        try {
            listIfDue(cancel);
            var unsealed = log.recorder().progress().unsealed();
            var own = log.listFiles(unsealed);
            var waiting = own.entrySet().stream()
                    .filter(one -> needsCopy(one.getKey(), one.getValue()))
                    .map(Map.Entry::getKey)
                    .toList();
            var isDeletionDue = isListed && clock.elapsed().compareTo(nextDeletionAt) >= 0;
            var expired = waiting.isEmpty() && !isDeletionDue ? List.<ChangeLogFile>of() : findExpired(own);
            var skipped = Set.copyOf(expired);
            copy(waiting.stream().filter(file -> !skipped.contains(file)).toList(), cancel);
            if (isDeletionDue) {
                delete(expired.stream().filter(log.offSite()::containsKey).toList(), cancel);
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
        if (clock.elapsed().compareTo(nextListingAt) >= 0) {
            try {
                nextListingAt = clock.elapsed().plus(isListed ? LISTING_INTERVAL : MAX_WAIT);
                log.listOffSite(calls, OffSiteCaller.CALL_TIMEOUT, cancel);
                isListed = true;
            } catch (Cancellation.Preempted e) {
                throw e;
            } catch (IOException e) {
                LOG.info("the copies of the change log cannot be listed: {}", IoErrorText.describe(e));
            }
        }
    }

    /// Encryption adds to a file, so a smaller copy is torn.
    private boolean needsCopy(ChangeLogFile file, long bytes) {
        return log.offSite().getOrDefault(file, -1L) < bytes
                && (isListed || file.to().isAfter(startedAt.minus(MAX_WAIT)));
    }

    /// The storage must do without the bot's disk, so only its own snapshots make a file needless.
    private List<ChangeLogFile> findExpired(NavigableMap<ChangeLogFile, Long> own) {
        var files = new TreeMap<>(log.offSite());
        files.putAll(own);
        var known = log.snapshots();
        var copies = known.scheduleState().offSite();
        return copies.isEmpty()
                ? List.of()
                : log.toCatalog(files, Optional.empty(), known.offSiteCatalog().all())
                        .findExpired(log.retainedBytes(), clock.now());
    }

    private void copy(List<ChangeLogFile> waiting, Cancellation cancel) throws IOException {
        if (!waiting.isEmpty() && waitingSince.isEmpty()) {
            waitingSince = Optional.of(clock.elapsed());
        }
        for (var file : waiting) {
            var path = log.ports().folder().pathOf(file);
            if (log.ports().folder().has(file)) {
                calls.call(OffSiteCaller.CALL_TIMEOUT, cancel, watched -> {
                    storage.put(path, watched);
                    return true;
                });
                log.offSite().put(file, path.toFile().length());
                lastFailure = "the copies are too slow";
                reportWait();
            }
        }
        waitingSince = Optional.empty();
    }

    /// A bucket may forbid deleting, which must not stop the copies.
    private void delete(List<ChangeLogFile> expired, Cancellation cancel) throws IOException {
        nextDeletionAt = clock.elapsed().plus(LISTING_INTERVAL.multipliedBy(6));
        for (var file : expired.stream().limit(MAX_DELETIONS_PER_PASS).toList()) {
            calls.call(OffSiteCaller.CALL_TIMEOUT, cancel, watched -> {
                storage.delete(file.name(), watched);
                return true;
            });
            log.offSite().remove(file);
        }
        nextDeletionAt = clock.elapsed().plus(expired.size() > MAX_DELETIONS_PER_PASS ? Duration.ZERO : RETRY_DELAY);
    }
}
