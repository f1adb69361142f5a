package dev.quorate.deploy.cli;

import dev.quorate.core.port.store.AuditRecord.StoreException;
import dev.quorate.core.run.AuditCheckpoint;
import dev.quorate.deploy.config.ConfigurationFile;
import dev.quorate.deploy.record.RecordFile;
import dev.quorate.deploy.store.LostEvents;
import dev.quorate.journal.Backup;
import dev.quorate.journal.SqlJournal;
import dev.quorate.journal.SqliteJournal;
import dev.quorate.journal.Verification;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// `quorate record verify`.
record RecordVerifyCommand(Arguments given, Streams streams) implements Command {
    private static final Option<String> CHECKPOINT = Option.text(
            "--checkpoint",
            "CHECKPOINT",
            "A checkpoint that was posted at the end of a run. Also proves that nothing before it has been rewritten.");
    private static final Operand FILE =
            Operand.optional("FILE", "A backup, or an export in JSON. Default: the configured store.");

    static final Usage USAGE = Usage.of("verify", """
        Checks the record against its hashes.
        If an event does not match, it names the first such event and exits 1.\
        """, (given, _, streams) -> new RecordVerifyCommand(given, streams))
            .with(Option.CONFIG, CHECKPOINT)
            .taking(FILE)
            .asIn("record verify");

    @Override
    public int run() {
        var witness = given.get(CHECKPOINT).map(this::checkpoint);
        return given.get(FILE)
                .map(Arguments::path)
                .map(file -> new Backup(file).exists()
                        ? ofBackup(file, witness)
                        : told(file.toString(), RecordFile.verify(file, witness), unproven(witness)))
                .orElseGet(() -> new RecordReader(given.config(), streams)
                        .withJournal(journal -> told("the record", verified(journal, witness), older(journal))));
    }

    private int ofBackup(Path file, Optional<AuditCheckpoint> witness) {
        try (var journal = SqliteJournal.openForReading(file)) {
            return told(file.toString(), verified(journal, witness), doubts(file, journal));
        } catch (StoreException e) {
            return streams.failed(String.valueOf(e.getMessage()));
        }
    }

    private static String doubts(Path file, SqlJournal copy) {
        var doubts = (Backup.keyOf(file).isPresent() ? "" : " It has no key beside it, so no signature was checked.")
                + (copy.backedUpAt().isPresent()
                        ? ""
                        : " `record backup` did not write it, so it may lack the newest runs.");
        return doubts.isEmpty() ? "" : "." + doubts;
    }

    /// Returns a warning if the store is an older copy, which matches its hashes too.
    private String older(SqlJournal journal) {
        return LostEvents.in(
                        journal, LostEvents.bookmark(ConfigurationFile.readStore(given.config())), Optional.empty())
                .map(evidence -> ". But the record has gone back in time. " + evidence)
                .orElse("");
    }

    private AuditCheckpoint checkpoint(String typed) {
        return AuditCheckpoint.parse(typed)
                .orElseThrow(() ->
                        given.wrong("--checkpoint must be a position and one or two hashes of 16 to 64 hex digits,"
                                + " separated by colons. Copy it from the chat."));
    }

    /// Returns a caveat for checkpoints from older versions, which lack the hash over the run.
    private static String unproven(Optional<AuditCheckpoint> witness) {
        return witness.filter(kept -> kept.ofRun().isEmpty())
                .map(kept -> ". This old checkpoint proves only the event at " + kept.position()
                        + ". To prove the others, verify the store with it.")
                .orElse("");
    }

    private Verification verified(SqlJournal journal, Optional<AuditCheckpoint> witness) {
        try (var _ = streams.waiting("verifying the record")) {
            return journal.verify(witness);
        }
    }

    private int told(String what, Verification verification, String but) {
        return switch (verification) {
            case Verification.Whole(var last) ->
                streams.print(
                        List.of(what + " matches its hashes, up to " + last.position() + ":" + last.head() + but));
            case Verification.Broken(var first) -> streams.failed(what + " does not match its hashes. " + first);
        };
    }
}
