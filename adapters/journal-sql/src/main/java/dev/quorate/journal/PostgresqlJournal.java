package dev.quorate.journal;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.HikariPoolMXBean;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.function.Supplier;
import org.jdbi.v3.core.Jdbi;

/// The journal in a PostgreSQL database that several bots share. The leader writes, and checks its epoch in the
/// transaction of each write. A leader that gets no answer to a query or write gives up leadership, because the
/// outcome is unknown. The next leader then looks.
public final class PostgresqlJournal extends SqlJournal {
    private final PostgresqlAddress address;
    private final HikariDataSource pool;
    private final Jdbi database;
    private final Optional<Lease> lease;
    private final RecordTables tables;

    PostgresqlJournal(PostgresqlAddress address, HikariDataSource pool, Signatures signatures, Optional<Lease> lease) {
        this.address = address;
        this.pool = pool;
        this.lease = lease;
        this.database = NoZeros.in(Jdbi.create(pool));
        this.tables = new RecordTables(database, signatures, accessGuard());
    }

    /// Opens the journal read-only, so `append` is refused. Serves records of past runs, even while bots write.
    public static PostgresqlJournal openForReading(PostgresqlAddress address, String password) {
        return openForReading(address, password, Optional.empty());
    }

    /// - `secret`: the bots' signing key; without it, signatures cannot be verified
    public static PostgresqlJournal openForReading(
            PostgresqlAddress address, String password, Optional<String> secret) {
        return PostgresqlFault.told(address, () -> {
            var pool = PostgresqlServer.pool(address, password, true);
            try {
                var schema = Schema.ofPostgresql(address.toString(), pool);
                var signatures = schema.check() ? Signatures.by(secret) : Signatures.none();
                if (signatures.isOn()) {
                    new Signing(address.toString(), Jdbi.create(pool), signatures).refuseOtherKey();
                }
                return new PostgresqlJournal(address, pool, signatures, Optional.empty());
            } catch (SQLException | RuntimeException e) {
                pool.close();
                throw PostgresqlFault.of(address, e);
            }
        });
    }

    void sign(SignedMarker marker) {
        tables.sign(address.toString(), marker, lease()::renew);
    }

    /// The lease by which this bot leads.
    public Lease lease() {
        return lease.orElseThrow(() -> onlyReading());
    }

    /// Releases the lease, so that another bot can lead immediately. Call it only when nothing is in progress.
    public void giveBack() {
        PostgresqlFault.told(address, lease()::giveBack);
    }

    @Override
    void copyInto(Path file) throws SQLException {
        var copy = SqliteFile.ofCopy(file);
        Schema.ofSqlite(file, copy).migrate();
        try (var from = pool.getConnection();
                var to = copy.getConnection()) {
            from.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
            TableCopy.begin(from);
            TableCopy.all(TableCopy.names(to), from, to);
        }
    }

    @Override
    RecordTables tables() {
        return tables;
    }

    private DatabaseAccess accessGuard() {
        return new DatabaseAccess() {
            @Override
            public <T> T queryQuietly(Supplier<T> question) {
                refuseIfClosed();
                return PostgresqlFault.told(address, question);
            }

            @Override
            public <T> T asked(Supplier<T> question) {
                refuseIfClosed();
                try {
                    return question.get();
                } catch (RuntimeException e) {
                    throw failed(e);
                }
            }

            @Override
            public boolean isOpen() {
                return lease.filter(Lease::isHeld).isPresent();
            }

            @Override
            public <T> T written(Supplier<T> change) {
                var held = lease.orElseThrow(() -> onlyReading());
                held.refuseIfLost(address);
                return asked(() -> database.inTransaction(transaction -> {
                    if (!LeaseTable.isHeld(transaction, held.holder())) {
                        held.lose("another bot leads");
                        throw held.refused(address);
                    }
                    // A proxy or the pool can hide a failover to a lagging replica. The next turn deals with it.
                    if (bookmarked()
                            .filter(last -> !SealTable.has(transaction, last))
                            .isPresent()) {
                        held.lose("the database has lost events that this bot wrote");
                        throw held.refused(address);
                    }
                    return change.get();
                }));
            }
        };
    }

    private void refuseIfClosed() {
        if (pool.isClosed()) {
            throw new JournalException("the journal " + address + " is closed");
        }
    }

    private RuntimeException failed(RuntimeException fault) {
        var told = PostgresqlFault.of(address, fault);
        if (!PostgresqlFault.isAnswer(fault) && told instanceof JournalException) {
            lease.ifPresent(held -> held.lose(String.valueOf(told.getMessage())));
            // A server that went away has broken all connections, so the next query must get a new one.
            Optional.ofNullable(pool.getHikariPoolMXBean()).ifPresent(HikariPoolMXBean::softEvictConnections);
        }
        return told;
    }

    private JournalException onlyReading() {
        return new JournalException("the journal " + address + " was opened for reading only");
    }

    /// Gives up leadership. Unless `giveBack` was called first, the next bot waits until the lease expires.
    @Override
    public void close() {
        lease.ifPresentOrElse(held -> held.lose("the journal was closed"), pool::close);
    }
}
