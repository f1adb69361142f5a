package dev.quorate.store;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.HikariPoolMXBean;
import dev.quorate.store.file.SharedSigningKey;
import dev.quorate.store.table.NulReplacer;
import dev.quorate.store.table.RowSigner;
import dev.quorate.store.table.SealTable;
import dev.quorate.store.table.SigningTable;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.function.Supplier;
import org.jdbi.v3.core.Jdbi;

/// The audit record in a PostgreSQL database that several bots share. The leader writes, and checks its epoch in the
/// transaction of each write. A leader that gets no answer to a query or write gives up leadership, because the
/// outcome is unknown. The next leader then observes the cluster.
public final class PostgresqlAuditRecord extends SqlAuditRecord {
    private final PostgresqlAddress address;
    private final HikariDataSource pool;
    private final Optional<LeaderLease> lease;

    PostgresqlAuditRecord(
            PostgresqlAddress address, HikariDataSource pool, RowSigner signatures, Optional<LeaderLease> lease) {
        super(NulReplacer.install(Jdbi.create(pool)), signatures);
        this.address = address;
        this.pool = pool;
        this.lease = lease;
    }

    /// Opens the store read-only, so `append` is refused. Serves records of past runs, even while bots write.
    public static PostgresqlAuditRecord openForReading(
            PostgresqlAddress address, String password, SharedSigningKey key) {
        return PostgresqlErrors.runTranslating(address, () -> {
            var pool = PostgresqlConnections.openPool(address, password, true);
            try {
                var _ = SchemaMigrator.ofPostgresql(address.toString(), pool).checkReadable();
                var signatures = RowSigner.withKey(key.secret());
                new SigningTable(address.toString(), Jdbi.create(pool), signatures).requireSigned(key);
                return new PostgresqlAuditRecord(address, pool, signatures, Optional.empty());
            } catch (SQLException | RuntimeException e) {
                pool.close();
                throw PostgresqlErrors.translate(address, e);
            }
        });
    }

    /// The lease by which this bot leads.
    public LeaderLease lease() {
        return lease.orElseThrow(() -> new StoreException("the store " + address + " was opened for reading only"));
    }

    /// Releases the lease, so that another bot can lead immediately. Call it only when nothing is in progress.
    public void releaseLease() {
        PostgresqlErrors.runTranslating(address, lease()::release);
    }

    @Override
    void copyInto(Path file) throws SQLException {
        var copy = SqliteFile.openCopy(file);
        SchemaMigrator.ofSqlite(file, copy).createLike(SchemaMigrator.ofPostgresql(address.toString(), pool));
        try (var from = pool.getConnection();
                var to = copy.getConnection()) {
            from.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
            TableCopier.beginTransaction(from);
            TableCopier.copyTables(TableCopier.listTables(to), from, to);
        }
    }

    @Override
    <T> T queryKeepingLease(Supplier<T> query) {
        refuseIfClosed();
        return PostgresqlErrors.runTranslating(address, query);
    }

    @Override
    <T> T query(Supplier<T> query) {
        refuseIfClosed();
        try {
            return query.get();
        } catch (RuntimeException e) {
            throw handleFailure(e);
        }
    }

    @Override
    boolean isWritable() {
        return lease.filter(LeaderLease::isHeld).isPresent();
    }

    @Override
    <T> T write(Supplier<T> change) {
        var held = lease();
        held.requireHeld(address);
        return query(() -> database.inTransaction(transaction -> {
            if (!LeaseTable.isHeld(transaction, held.holder())) {
                held.markLost("another bot is active");
                throw held.lostException(address);
            }
            // A proxy or the pool can hide a failover to a lagging replica. The next leader deals with it.
            if (lastBookmark()
                    .filter(last -> !SealTable.contains(transaction, last))
                    .isPresent()) {
                held.markLost("the database has lost events that this bot wrote");
                throw held.lostException(address);
            }
            return change.get();
        }));
    }

    private void refuseIfClosed() {
        if (pool.isClosed()) {
            throw new StoreException("the store " + address + " is closed");
        }
    }

    private RuntimeException handleFailure(RuntimeException fault) {
        var told = PostgresqlErrors.translate(address, fault);
        if (!PostgresqlErrors.isDefiniteRejection(fault) && told instanceof StoreException) {
            lease.ifPresent(held -> held.markLost(String.valueOf(told.getMessage())));
            // A server that went away has broken all connections, so the next query must get a new one.
            Optional.ofNullable(pool.getHikariPoolMXBean()).ifPresent(HikariPoolMXBean::softEvictConnections);
        }
        return told;
    }

    /// Gives up leadership. Unless the lease was released first, the next bot waits until the lease expires.
    @Override
    public void close() {
        lease.ifPresentOrElse(held -> held.markLost("the store was closed"), pool::close);
    }
}
