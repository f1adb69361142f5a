package dev.quorate.store;

import dev.quorate.core.approval.Vote;
import dev.quorate.core.port.store.AuditRecord.StoreException;
import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
import dev.quorate.store.file.SharedSigningKey;
import dev.quorate.store.table.NulReplacer;
import dev.quorate.store.table.OutboxTables;
import dev.quorate.store.table.RowSigner;
import dev.quorate.store.table.RunTables;
import dev.quorate.store.table.SigningTable;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;

/// Signs a shared database that was written without its key, in one transaction. Any of its rows may be forged, so no
/// open run goes on without a person afterwards.
public record StoreSigner(PostgresqlAddress address, String password, SharedSigningKey key) {
    private static final String DOUBT = "The store got its key after this plan was made, so I cannot tell whether the"
            + " plan or its approvals were forged.";

    /// Returns the runs that were open, as they are now. Returns empty if there was nothing to sign.
    public Optional<List<RunProgress>> sign(Instant now) {
        try (var pool = PostgresqlConnections.openPool(address, password, false)) {
            var schema = SchemaMigrator.ofPostgresql(address.toString(), pool);
            schema.requireMigratable();
            schema.migrate();
            var database = NulReplacer.install(Jdbi.create(pool));
            return database.inTransaction(transaction -> sign(database, transaction, now));
        } catch (SQLException | RuntimeException e) {
            throw PostgresqlErrors.translate(address, e);
        }
    }

    private Optional<List<RunProgress>> sign(Jdbi database, Handle transaction, Instant now) {
        var signatures = RowSigner.withKey(key.secret());
        var signing = new SigningTable(address.toString(), database, signatures);
        if (!signing.needsSigning(key)) {
            return Optional.empty();
        }
        LeaseTable.fence(transaction);
        transaction.execute("lock table run, run_event, seal in exclusive mode");
        signing.signAsFound();
        var outbox = new OutboxTables(database, signatures);
        var found = new RunTables(database, outbox, RowSigner.none(), () -> 0);
        var signed = new RunTables(database, outbox, signatures, () -> 0);
        var held = new ArrayList<RunProgress>();
        for (var id : found.listOpenRuns()) {
            var entries = found.readEntries(id);
            var run = RunProgress.of(entries);
            var entry = new RunEntry(id, run.sequence() + 1, now, holdBack(run));
            held.add(run.withEntry(signed.append(entry, _ -> List.of())));
            // The signatures can be checked only now, and must cover the very events that were judged.
            if (!signed.readEntries(id).subList(0, entries.size()).equals(entries)) {
                throw new StoreException("I signed nothing: somebody is changing run " + id + " in the database");
            }
        }
        return Optional.of(held);
    }

    /// A bot's start continues a run, and starts a plan that has all its approvals. It drops those of other plans.
    private static RunEvent holdBack(RunProgress run) {
        return switch (run.state()) {
            case RUNNING, PAUSED ->
                new RunEvent.NeedsPerson(
                        DOUBT + " Say `retry` or `abort` only if you know this run.", List.of("retry", "abort"));
            case WAITING ->
                Vote.approvals(run.votes()).size() < run.request().rule().approvals()
                        ? new RunEvent.Recovered(DOUBT)
                        : new RunEvent.Closed(RunState.VOID, DOUBT + " Nothing was changed. Ask again for a new plan.");
            case STOPPED, NEEDS_PERSON, DONE, FAILED, DENIED, EXPIRED, VOID -> new RunEvent.Recovered(DOUBT);
        };
    }
}
