package dev.quorate.journal;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.HikariPoolMXBean;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.function.Supplier;
import org.jdbi.v3.core.Jdbi;

/// The audit record in a PostgreSQL database that several bots share. The leader writes, and checks its epoch in the
/// transaction of each write. A leader that gets no answer to a query or write gives up leadership, because the
/// outcome is unknown. The next leader then observes the cluster.
public final class PostgresqlJournal extends SqlJournal {
    private final PostgresqlAddress address;
    private final HikariDataSource pool;
    private final Optional<Lease> lease;

    PostgresqlJournal(PostgresqlAddress address, HikariDataSource pool, Signatures signatures, Optional<Lease> lease) {
        super(NoZeros.in(Jdbi.create(pool)), signatures);
        this.address = address;
        this.pool = pool;
        this.lease = lease;
    }

    /// Opens the store read-only, so `append` is refused. Serves records of past runs, even while bots write.
    ///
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
        sign(address.toString(), marker, lease()::renew);
    }

    /// The lease by which this bot leads.
    public Lease lease() {
        return lease.orElseThrow(() -> new StoreException("the store " + address + " was opened for reading only"));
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
    <T> T queryQuietly(Supplier<T> query) {
        refuseIfClosed();
        return PostgresqlFault.told(address, query);
    }

    @Override
    <T> T query(Supplier<T> query) {
        refuseIfClosed();
        try {
            return query.get();
        } catch (RuntimeException e) {
            throw failed(e);
        }
    }

    @Override
    boolean isWritable() {
        return lease.filter(Lease::isHeld).isPresent();
    }

    @Override
    <T> T write(Supplier<T> change) {
        var held = lease();
        held.refuseIfLost(address);
        return query(() -> database.inTransaction(transaction -> {
            if (!LeaseTable.isHeld(transaction, held.holder())) {
                held.lose("another bot leads");
                throw held.refused(address);
            }
            // A proxy or the pool can hide a failover to a lagging replica. The next leader deals with it.
            if (bookmarked().filter(last -> !SealTable.has(transaction, last)).isPresent()) {
                held.lose("the database has lost events that this bot wrote");
                throw held.refused(address);
            }
            return change.get();
        }));
    }

    private void refuseIfClosed() {
        if (pool.isClosed()) {
            throw new StoreException("the store " + address + " is closed");
        }
    }

    private RuntimeException failed(RuntimeException fault) {
        var told = PostgresqlFault.of(address, fault);
        if (!PostgresqlFault.isAnswer(fault) && told instanceof StoreException) {
            lease.ifPresent(held -> held.lose(String.valueOf(told.getMessage())));
            // A server that went away has broken all connections, so the next query must get a new one.
            Optional.ofNullable(pool.getHikariPoolMXBean()).ifPresent(HikariPoolMXBean::softEvictConnections);
        }
        return told;
    }

    /// Gives up leadership. Unless the lease was released first, the next bot waits until the lease expires.
    @Override
    public void close() {
        lease.ifPresentOrElse(held -> held.lose("the store was closed"), pool::close);
    }
}
