package dev.quorate.journal;

import dev.quorate.core.port.store.AuditRecord.StoreException;
import dev.quorate.core.run.AuditCheckpoint;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/// Verifies the whole record once, page by page. Reading and hashing each take half the time, so the next page is read
/// while the current one is hashed. Speed matters, because everybody waits for this at the bot's start.
record RecordVerifier(SealTable seals, Signatures signatures, Optional<AuditCheckpoint> witness) {
    Verification run() {
        var end = AuditCheckpoint.EMPTY;
        try (var ahead = Executors.newVirtualThreadPerTaskExecutor()) {
            for (var page = seals.after(0); !page.isEmpty(); ) {
                var last = page.getLast().checkpoint();
                var next = ahead.submit(() -> seals.after(last.position()));
                var broken = broken(end, page);
                if (broken.isPresent()) {
                    return new Verification.Broken(broken.get());
                }
                end = last;
                page = read(next);
            }
        }
        var unsealed = seals.unsealed();
        if (unsealed.isPresent()) {
            return new Verification.Broken(unsealed.get() + " was put in beside the record: it has no seal.");
        }
        var misplaced = seals.misplacedRun();
        if (misplaced.isPresent()) {
            return new Verification.Broken("The list of runs is not that of the record: " + misplaced.get());
        }
        return witness.isPresent() && witness.get().position() > end.position()
                ? new Verification.Broken("The record ends at position " + end.position()
                        + ", and the checkpoint was taken at " + witness.get().position()
                        + ": its end was cut off, or an older copy was put back.")
                : new Verification.Whole(end);
    }

    private static List<ChainLink> read(Future<List<ChainLink>> page) {
        try {
            return page.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException fault ? fault : new IllegalStateException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StoreException("the record was not verified: the bot is shutting down", e);
        }
    }

    private Optional<String> broken(AuditCheckpoint end, List<ChainLink> page) {
        var before = end;
        for (var link : page) {
            if (isAnother(link.checkpoint())) {
                return Optional.of(seals.at(link.position()).where()
                        + " is not what the checkpoint was taken of: the record was rewritten from here or from"
                        + " before.");
            }
            if (!link.follows(before)) {
                return Optional.of(mismatch(before.position() + 1, seals.at(link.position())));
            }
            if (!link.isSigned(signatures)) {
                return Optional.of(seals.at(link.position()).where() + SealTable.FORGED + ".");
            }
            before = link.checkpoint();
        }
        return Optional.empty();
    }

    private static String mismatch(long expected, SealedEvent event) {
        return event.position() == expected
                ? Verification.mismatch(Optional.empty(), event).orElse(event.where() + " was changed.")
                : "Position " + expected + " is missing: the next is " + event.where() + ".";
    }

    private boolean isAnother(AuditCheckpoint there) {
        return witness.filter(kept -> kept.position() == there.position())
                .filter(kept -> !there.head().startsWith(kept.head()))
                .isPresent();
    }
}
