package dev.quorate.store.table;

import dev.quorate.core.port.store.AuditRecord.StoreException;
import dev.quorate.core.run.AuditCheckpoint;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/// Verifies the record page by page. Reading and hashing each take half the time, so the next page is read while the
/// current one is hashed.
public record RecordVerifier(SealTable seals, RowSigner signatures, Optional<AuditCheckpoint> witness) {
    /// Verifies the events after the position `from`, until the page that has the position `to`.
    public RecordVerification verifyEvents(long from, long to) {
        var end = seals.findCheckpointUpTo(from);
        try (var ahead = Executors.newVirtualThreadPerTaskExecutor()) {
            for (var page = seals.readLinksAfter(end.position()); !page.isEmpty(); ) {
                var last = page.getLast().checkpoint();
                var next = ahead.submit(
                        () -> last.position() < to ? seals.readLinksAfter(last.position()) : List.<HashChainLink>of());
                var broken = findMismatch(end, page);
                if (broken.isPresent()) {
                    return new RecordVerification.Broken(broken.get());
                }
                end = last;
                page = awaitPage(next);
            }
        }
        return new RecordVerification.Intact(end);
    }

    /// Verifies the events after this position, and the order of all. If any is missing, it verifies all to name it.
    public RecordVerification verifyAfter(long position) {
        var events = verifyEvents(position > 0 && seals.hasEveryPosition() ? position : 0, Long.MAX_VALUE);
        if (!(events instanceof RecordVerification.Intact(var end))) {
            return events;
        }
        var unsealed = seals.findUnsealed();
        if (unsealed.isPresent()) {
            return new RecordVerification.Broken(
                    unsealed.get() + " was added outside the audit record's hash chain: it has no seal.");
        }
        var misplaced = seals.findMisplacedRun();
        if (misplaced.isPresent()) {
            return new RecordVerification.Broken(
                    "The list of runs does not match the audit record: " + misplaced.get());
        }
        return witness.isPresent() && witness.get().position() > end.position()
                ? new RecordVerification.Broken("The record ends at position " + end.position()
                        + ", and the checkpoint was taken at " + witness.get().position()
                        + ": its end was cut off, or an older copy was put back.")
                : new RecordVerification.Intact(end);
    }

    private static List<HashChainLink> awaitPage(Future<List<HashChainLink>> page) {
        try {
            return page.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException fault ? fault : new IllegalStateException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StoreException("the record was not verified: the bot is shutting down", e);
        }
    }

    private Optional<String> findMismatch(AuditCheckpoint end, List<HashChainLink> page) {
        var before = end;
        for (var link : page) {
            if (differsFromWitness(link.checkpoint())) {
                return Optional.of(seals.readEventAt(link.position()).describe()
                        + " does not match the checkpoint: the audit record was rewritten at or before this event.");
            }
            if (!link.follows(before)) {
                return Optional.of(describeMismatch(before.position() + 1, seals.readEventAt(link.position())));
            }
            if (!link.isSigned(signatures)) {
                return Optional.of(seals.readEventAt(link.position()).describe() + SealTable.FORGED_SUFFIX + ".");
            }
            before = link.checkpoint();
        }
        return Optional.empty();
    }

    private static String describeMismatch(long expected, SealedEvent event) {
        return event.position() == expected
                ? RecordVerification.findMismatch(Optional.empty(), event).orElse(event.describe() + " was changed.")
                : "Position " + expected + " is missing: the next is " + event.describe() + ".";
    }

    private boolean differsFromWitness(AuditCheckpoint there) {
        return witness.filter(kept -> kept.position() == there.position())
                .filter(kept -> !there.head().startsWith(kept.head()))
                .isPresent();
    }
}
