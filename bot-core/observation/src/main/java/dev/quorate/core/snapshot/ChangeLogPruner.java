package dev.quorate.core.snapshot;

import dev.quorate.core.changelog.ChangeLogFile;
import dev.quorate.core.changelog.ChangeLogFolder;
import dev.quorate.core.changelog.ChangeLogListing;
import dev.quorate.core.changelog.ChangeLogMerge;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.port.Cancellation;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.IoErrorText;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps one cluster's log on the bot's disk small: deletes the files that have expired, and merges the others.
final class ChangeLogPruner {
    private static final Logger LOG = LoggerFactory.getLogger(ChangeLogPruner.class);
    private static final Duration MERGE_INTERVAL = Duration.ofMinutes(5);

    private final ChangeLogIndex log;
    private final ChangeLogFolder folder;
    private final Clock clock;
    private Duration nextMergeAt;

    ChangeLogPruner(ChangeLogIndex log) {
        this.log = log;
        folder = log.ports().folder();
        clock = log.snapshots().clock();
        nextMergeAt = clock.elapsed();
    }

    /// The caller holds the lock that keeps readers out.
    void prune(Optional<ChangeLogFile> unsealed, Cancellation cancel) throws IOException {
        var known = log.listFiles();
        folder.delete(log.findExpiredOnDisk(known, unsealed).stream()
                .takeWhile(file -> !known.summaries().contains(file))
                .toList());

        // A cluster that waits for its index records nothing, so it goes first.
        var isDue = clock.elapsed().compareTo(nextMergeAt) >= 0
                && !log.turns().indexing().hasQueuedThreads();
        var turn = log.turns().merging();
        if (isDue && turn.tryAcquire()) {
            try {
                nextMergeAt = clock.elapsed().plus(MERGE_INTERVAL);
                mergeAll(deleteNeedless(unsealed), cancel);
            } finally {
                turn.release();
                var _ = log.reindex();
            }
        }
    }

    /// Also ends a merge that a crash has interrupted. Returns the files that are left.
    private ChangeLogListing deleteNeedless(Optional<ChangeLogFile> unsealed) throws IOException {
        var stored = folder.deleteMergeLeftovers();
        var expired = log.findExpiredOnDisk(stored, unsealed);
        folder.delete(expired);
        return stored.without(expired);
    }

    /// A reader waits for one merge at most, and a merge that fails does not stop the others.
    private void mergeAll(ChangeLogListing stored, Cancellation cancel) throws IOException {
        var revisions = log.snapshots().files().stream().map(Snapshot::revision).collect(Collectors.toSet());
        for (var merge : ChangeLogMerge.plan(stored.sizes(), log.fileBytes(), revisions)) {
            try {
                log.snapshots().ports().requireSpace(merge.bytes());
                folder.merge(merge, cancel);
            } catch (IOException e) {
                cancel.throwIfCanceled();
                LOG.info("some files in {} are not merged yet: {}", folder.path(), IoErrorText.describe(e));
            }
            if (log.filesLock().hasQueuedThreads()) {
                nextMergeAt = clock.elapsed();
                return;
            }
        }
    }
}
