package dev.quorate.core.snapshot;

import dev.quorate.core.changelog.ChangeLogCatalog;
import dev.quorate.core.changelog.ChangeLogFile;
import dev.quorate.core.cluster.snapshots.ChangeLogState;
import dev.quorate.core.port.Clock;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Decides when the change log needs a snapshot before the schedule's next one.
final class EarlySnapshotPolicy {

    private static final Logger LOG = LoggerFactory.getLogger(EarlySnapshotPolicy.class);

    /// If a snapshot did not help, the next one is not taken early for this long.
    private static final Duration RETRY_DELAY = Duration.ofMinutes(5);

    /// Snapshots are named after their second, so two cannot be taken in one.
    private static final Duration MIN_DELAY = Duration.ofSeconds(2);

    private final ChangeLogIndex log;
    private final ChangeLogSettings settings;
    private final Clock clock;
    private final UnloggedChangePoller unloggedChanges;

    /// What the log needs a snapshot for, and the need that the last snapshot was taken for.
    private volatile Optional<String> need = Optional.empty();

    private volatile Optional<Attempt> lastAttempt = Optional.empty();

    private record Attempt(Optional<String> need, Duration at) {}

    EarlySnapshotPolicy(ChangeLogIndex log, ChangeLogSettings settings) {
        this.log = log;
        this.settings = settings;
        clock = log.snapshots().clock();
        var source = log.snapshots().ports().source();
        unloggedChanges = new UnloggedChangePoller(source::readMetrics, source::requiresLogin, clock);
    }

    void update(ChangeLogCatalog catalog) {
        need = findNeed(catalog);
    }

    boolean wantsSnapshot() {
        var wanted = need;
        var notBefore = lastAttempt.map(last -> last.at().plus(last.need().equals(wanted) ? RETRY_DELAY : MIN_DELAY));
        return wanted.isPresent()
                && notBefore.stream().allMatch(time -> clock.elapsed().compareTo(time) >= 0);
    }

    /// Any snapshot that is taken now meets the need of now, also one that housekeeping has not noticed yet.
    void noteSnapshotAttempt() {
        try {
            update(log.refresh());
        } catch (IOException e) {
            LOG.debug(
                    "the change log in {} cannot be listed",
                    log.ports().folder().path(),
                    e);
        }
        lastAttempt = Optional.of(new Attempt(need, clock.elapsed()));
    }

    private Optional<String> findNeed(ChangeLogCatalog catalog) {
        var timeline = log.recorder().progress().unsealed().map(ChangeLogFile::timeline);
        var current = catalog.stretches().reversed().stream()
                .filter(stretch -> timeline.equals(Optional.of(stretch.timeline())))
                .findFirst();
        if (current.isEmpty() || awaitsRepair()) {
            return Optional.empty();
        }
        var stretch = current.get();
        if (stretch.bases().isEmpty()) {
            return Optional.of("start " + stretch.timeline().number() + " "
                    + stretch.start().revision());
        }
        var base = stretch.bases().getFirst();
        var room = settings.maxBytes() - catalog.sizeOf(catalog.findHeldFiles(log.retainedBytes(), clock));
        if (catalog.sizeOf(catalog.listFilesSinceSnapshot()) > room / 2) {
            return Optional.of("size " + base.fileName());
        }
        return unloggedChanges.needsSnapshotAfter(base) ? Optional.of("unlogged " + base.fileName()) : Optional.empty();
    }

    /// A cluster that has lost its data is about to be restored, and its snapshot would only push out an older one.
    private boolean awaitsRepair() {
        return log.state().interruptions().stream()
                .filter(one -> one.cause() == ChangeLogState.Cause.BREAK && !one.isOver())
                .anyMatch(one -> !one.isCertain(clock.now())
                        || log.snapshots().lineage().continuity().openBreak().isPresent());
    }
}
