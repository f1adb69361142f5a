package dev.quorate.deploy.lab;

import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
import dev.quorate.core.testing.Await;
import dev.quorate.deploy.record.RunHistory;
import dev.quorate.store.SqlAuditRecord;
import dev.quorate.store.SqliteAuditRecord;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The record of a bot's one run, read from outside while the bot writes it.
final class RunRecord implements AutoCloseable {
    private final SqlAuditRecord journal;

    RunRecord(Path store) {
        this(SqliteAuditRecord.openForReading(store));
    }

    /// Takes ownership of the journal and closes it at the end.
    RunRecord(SqlAuditRecord journal) {
        this.journal = journal;
    }

    List<RunEntry> entries() {
        var runs = journal.runs();
        return runs.isEmpty() ? List.of() : journal.entries(runs.getFirst());
    }

    <E extends RunEvent> Stream<E> events(Class<E> kind) {
        return entries().stream().map(RunEntry::event).filter(kind::isInstance).map(kind::cast);
    }

    RunProgress progress() {
        return RunProgress.of(entries());
    }

    /// Waits until the run has such an event, and returns the first one.
    RunEntry await(String what, Predicate<RunEvent> wanted) {
        return Await.moment(
                what + ", after " + entries().size() + " events",
                () -> entries().stream()
                        .filter(entry -> wanted.test(entry.event()))
                        .findFirst());
    }

    /// Waits until the run is over, stopped, or needs a person.
    RunState end() {
        return endAfter(Duration.ZERO);
    }

    /// For a run that first lets a timeout of this length expire.
    RunState endAfter(Duration timeout) {
        Await.untilAfter(timeout, "the end of the run", () -> {
            var state = progress().state();
            return state.isOver() || state == RunState.NEEDS_PERSON || state == RunState.STOPPED;
        });
        return progress().state();
    }

    /// Returns the record as `quorate record show` prints it, without host output, for test failure messages.
    @Override
    public String toString() {
        return RunHistory.of(entries()).toLines().stream()
                .filter(line -> !line.contains(" | "))
                .collect(Collectors.joining("\n"));
    }

    @Override
    public void close() {
        journal.close();
    }
}
