package dev.quorate.core.snapshot;

import dev.quorate.core.changelog.ChangeLogCatalog;
import dev.quorate.core.changelog.ChangeLogFile;
import dev.quorate.core.changelog.LogTimeline;
import dev.quorate.core.cluster.data.StoredChange;
import dev.quorate.core.cluster.snapshots.ChangeLogState;
import dev.quorate.core.keyvalue.KeyValueFields;
import dev.quorate.core.port.Cancellation;
import java.io.IOException;
import java.util.Optional;

/// Checks once whether the cluster still has the end of the log that an earlier bot has left off-site. If it was
/// emptied while no bot ran, and has passed its old revision since, nothing else shows that.
final class InheritedLogChecker {

    private final ChangeLogIndex log;
    private final OffSiteCaller calls;
    private final Cancellation cancel;
    private boolean isDone;

    InheritedLogChecker(ChangeLogIndex log, OffSiteCaller calls, Cancellation cancel) {
        this.log = log;
        this.calls = calls;
        this.cancel = cancel;
    }

    void check(ChangeLogCatalog catalog) throws IOException {
        var stretches = catalog.stretches().reversed();
        if (isDone
                || stretches.size() < 2
                || log.recorder().progress().failure().isPresent()) {
            return;
        }
        var own = stretches.getFirst().timeline();
        var earlier = stretches.get(1);
        if (own.reason() != LogTimeline.StartReason.FIRST
                || !own.cluster().equals(earlier.timeline().cluster())) {
            return;
        }
        var source = log.snapshots().ports().source();
        var serving = source.readEndpoints().stream()
                .filter(view -> view.isServing() && view.status().clusterId().equals(own.cluster()))
                .toList();
        if (serving.isEmpty()) {
            return;
        }
        var last = readLastChange(earlier);
        if (last.isPresent() && serving.stream().allMatch(view -> source.lacksChange(last.get(), view.endpoint()))) {
            log.noteInheritedBreak(
                    new ChangeLogState.Interruption(ChangeLogState.Cause.BREAK, earlier.end(), own.startedAt(), true));
        }
        isDone = true;
    }

    private Optional<StoredChange> readLastChange(ChangeLogCatalog.Stretch stretch) throws IOException {
        var file = stretch.files().reversed().stream()
                .filter(ChangeLogFile::hasChanges)
                .findFirst();
        if (file.isEmpty()) {
            return Optional.empty();
        }
        try (var reading = new ChangeLogReading(log, calls, cancel)) {
            return reading.readFirstChange(stretch, file.get().last())
                    .map(received -> KeyValueFields.toChange(
                            received.change().stored(), file.get().last()));
        }
    }
}
