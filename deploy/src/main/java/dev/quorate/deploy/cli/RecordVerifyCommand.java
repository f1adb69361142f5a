package dev.quorate.deploy.cli;

import dev.quorate.core.port.store.AuditRecord.StoreException;
import dev.quorate.core.run.AuditCheckpoint;
import dev.quorate.deploy.cli.io.Arguments;
import dev.quorate.deploy.cli.io.Command;
import dev.quorate.deploy.cli.io.CommandOutput;
import dev.quorate.deploy.cli.io.Operand;
import dev.quorate.deploy.cli.io.Option;
import dev.quorate.deploy.cli.io.Usage;
import dev.quorate.deploy.config.ConfigurationFile;
import dev.quorate.deploy.record.ExportVerifier;
import dev.quorate.deploy.store.StoreRollbackCheck;
import dev.quorate.store.SqlAuditRecord;
import dev.quorate.store.SqliteAuditRecord;
import dev.quorate.store.StoreBackup;
import dev.quorate.store.table.RecordVerification;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// `quorate record verify`.
record RecordVerifyCommand(Arguments given, CommandOutput streams) implements Command {
    private static final Option<String> CHECKPOINT = Option.text(
            "--checkpoint",
            "CHECKPOINT",
            "A run's checkpoint, from the bot's log or a witness. Also proves that nothing before it has been"
                    + " rewritten.");
    private static final Operand FILE =
            Operand.optional("FILE", "A backup, or an export in JSON. Default: the configured store.");

    static final Usage USAGE = Usage.of("verify", """
        Checks the audit record against its hashes.
        If an event does not match, it names the first such event and exits 1.\
        """, RecordVerifyCommand::new)
            .withOptions(Option.CONFIG, CHECKPOINT)
            .withOperands(FILE)
            .withExamples("record verify");

    @Override
    public int run() {
        var checkpoint = given.get(CHECKPOINT).map(this::parseCheckpoint);
        if (given.get(FILE).isEmpty()) {
            return new AuditRecordReader(given.configFile(), streams)
                    .withAuditRecord(audit ->
                            printResult("the record", verifyRecord(audit, checkpoint), rollbackWarning(audit)));
        }
        var file = Arguments.parsePath(given.requireOperand(FILE));
        return new StoreBackup(file).hasSqliteHeader()
                ? verifyBackup(file, checkpoint)
                : printResult(
                        file.toString(), ExportVerifier.verify(file, checkpoint), oldCheckpointCaveat(checkpoint));
    }

    private int verifyBackup(Path file, Optional<AuditCheckpoint> checkpoint) {
        try (var audit = SqliteAuditRecord.openForReading(file)) {
            return printResult(file.toString(), verifyRecord(audit, checkpoint), backupCaveats(file, audit));
        } catch (StoreException e) {
            return streams.fail(String.valueOf(e.getMessage()));
        }
    }

    private static String backupCaveats(Path file, SqlAuditRecord copy) {
        var doubts = (StoreBackup.readKey(file).isPresent()
                        ? ""
                        : " There is no key file next to it, so its signatures were not checked.")
                + (copy.backedUpAt().isPresent()
                        ? ""
                        : " `record backup` did not write it, so it may lack the newest runs.");
        return doubts.isEmpty() ? "" : "." + doubts;
    }

    /// Returns a warning if the store is an older copy, which matches its hashes too.
    private String rollbackWarning(SqlAuditRecord audit) {
        var bookmark = StoreRollbackCheck.bookmarkFor(ConfigurationFile.readStore(given.configFile()));
        return StoreRollbackCheck.detectRollback(audit, bookmark, Optional.empty())
                .map(evidence -> ". But the audit record has been rolled back to an older state. " + evidence)
                .orElse("");
    }

    private AuditCheckpoint parseCheckpoint(String typed) {
        return AuditCheckpoint.parse(typed)
                .orElseThrow(() ->
                        given.usageError("--checkpoint must be a position and one or two hashes of 16 to 64 hex digits,"
                                + " separated by colons. Copy it from the bot's log, or from a witness."));
    }

    /// Returns a caveat for a checkpoint that lacks the hash over the run.
    private static String oldCheckpointCaveat(Optional<AuditCheckpoint> checkpoint) {
        return checkpoint
                .filter(kept -> kept.ofRun().isEmpty())
                .map(kept -> ". This old checkpoint proves only the event at " + kept.position()
                        + ". To prove the others, verify the store with it.")
                .orElse("");
    }

    private RecordVerification verifyRecord(SqlAuditRecord audit, Optional<AuditCheckpoint> checkpoint) {
        try (var _ = streams.showProgress("verifying the record")) {
            return audit.verify(checkpoint);
        }
    }

    private int printResult(String what, RecordVerification verification, String caveat) {
        return switch (verification) {
            case RecordVerification.Intact(var last) ->
                streams.print(
                        List.of(what + " matches its hashes, up to " + last.position() + ":" + last.head() + caveat));
            case RecordVerification.Broken(var first) -> streams.fail(what + " does not match its hashes. " + first);
        };
    }
}
