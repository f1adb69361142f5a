package dev.quorate.store;

import dev.quorate.core.port.store.AuditRecord.StoreException;
import dev.quorate.core.run.AuditCheckpoint;
import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunId;
import dev.quorate.store.table.OutboxTables;
import dev.quorate.store.table.RecordVerification;
import dev.quorate.store.table.RecordVerifier;
import dev.quorate.store.table.RowSigner;
import dev.quorate.store.table.RunTables;
import dev.quorate.store.table.SealTable;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jdbi.v3.core.Jdbi;

/// Reads a faulty store with the code of the bot and of `record verify`, and compares the result with what was
/// written.
final class StoreAudit {
    enum End {
        /// Everything is there as it was written.
        WHOLE,
        /// Unsynced data is missing; the rest is as it was written.
        BEGINNING,
        /// Opening or reading failed, with a message that says why.
        REFUSED,
        /// The hashes do not fit, and `record verify` says where.
        MISFIT,
        /// The hashes match, but an external checkpoint shows that the end is missing.
        CUT,
        /// The fault went undetected, which must never happen.
        UNDETECTED
    }

    private final WrittenStore written;
    private final Path file;

    StoreAudit(WrittenStore written, Path file) {
        this.written = written;
        this.file = file;
    }

    End of(StorageFault fault) throws IOException {
        fault.in(file);
        try (var connection = SqliteFile.openForReading(file).getConnection()) {
            return fault.crash() ? afterCrash(connection, fault.held()) : afterDamage(connection);
        } catch (SQLException | RuntimeException e) {
            return refused(fault, e);
        }
    }

    /// A power cut damages nothing: refusing such a store would be wrong, too.
    private End refused(StorageFault fault, Exception e) {
        return !fault.crash() && SqliteErrors.translate(file, e) instanceof StoreException
                ? End.REFUSED
                : End.UNDETECTED;
    }

    private End afterCrash(Connection connection, int held) throws SQLException {
        return switch (opened(connection, Optional.of(checkpoint(held)))) {
            case RecordVerification.Broken _ -> End.UNDETECTED;
            case RecordVerification.Intact(var end) -> {
                if (end.position() < held || !isAsWritten(connection, end)) {
                    yield End.UNDETECTED;
                }
                yield end.position() == written.events().size() ? End.WHOLE : End.BEGINNING;
            }
        };
    }

    private End afterDamage(Connection connection) throws SQLException {
        return switch (opened(connection, Optional.empty())) {
            case RecordVerification.Broken _ -> End.MISFIT;
            case RecordVerification.Intact(var end) -> {
                if (!isAsWritten(connection, end)) {
                    yield End.UNDETECTED;
                }
                var last = checkpoint(written.events().size());
                yield switch (opened(connection, Optional.of(last))) {
                    case RecordVerification.Broken _ -> End.CUT;
                    case RecordVerification.Intact _ -> end.equals(last) ? End.WHOLE : End.UNDETECTED;
                };
            }
        };
    }

    /// Of the whole record; the hash over the run that ended there is none of its.
    private AuditCheckpoint checkpoint(int events) {
        if (events == 0) {
            return AuditCheckpoint.EMPTY;
        }
        var sealed = written.events().get(events - 1).sealed();
        return new AuditCheckpoint(sealed.position(), sealed.head(), "");
    }

    private RecordVerification opened(Connection connection, Optional<AuditCheckpoint> witness) throws SQLException {
        SqliteFile.requireIntact(file, connection);
        return new RecordVerifier(new SealTable(Jdbi.create(connection), RowSigner.none()), RowSigner.none(), witness)
                .verifyAfter(0);
    }

    /// Checks every query that the bot makes on a record against the same prefix of what was written.
    private boolean isAsWritten(Connection connection, AuditCheckpoint end) {
        var database = Jdbi.create(connection);
        var tables = new RunTables(database, new OutboxTables(database, RowSigner.none()), RowSigner.none(), () -> 0);
        var events = written.events().stream()
                .limit(end.position())
                .map(WrittenStore.Written::entry)
                .toList();
        var runs = new ArrayList<>(events.stream().map(RunEntry::run).distinct().toList());
        return end.equals(checkpoint((int) end.position()))
                && tables.listRuns().equals(runs.reversed())
                && tables.listOpenRuns()
                        .equals(runs.stream()
                                .filter(run -> isOpen(of(run, events)))
                                .toList())
                && runs.stream().allMatch(run -> tables.readEntries(run).equals(of(run, events)));
    }

    private static List<RunEntry> of(RunId run, List<RunEntry> events) {
        return events.stream().filter(event -> event.run().equals(run)).toList();
    }

    private static boolean isOpen(List<RunEntry> run) {
        return !(run.getLast().event() instanceof RunEvent.Closed);
    }
}
