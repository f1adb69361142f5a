package dev.quorate.store;

import com.zaxxer.hikari.HikariDataSource;
import dev.quorate.core.port.store.Store;
import dev.quorate.store.file.SharedSigningKey;
import dev.quorate.store.table.NulReplacer;
import dev.quorate.store.table.OutboxTables;
import dev.quorate.store.table.RowSigner;
import dev.quorate.store.table.SigningTable;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import org.jdbi.v3.core.Jdbi;

/// A bot that waits to lead. It times the leader's heartbeat with its own clock, and takes over when the heartbeat has
/// stopped for the length of the leader's lease plus the longest call.
public final class LeaseCandidate implements AutoCloseable {
    private final PostgresqlAddress address;
    private final HikariDataSource pool;
    private final SchemaMigrator schema;
    private final LeaseTable leases;
    private final SharedSigningKey key;
    private final RowSigner signatures;
    private final String owner;
    private final LeaseTiming timing;
    private final MonotonicClock monotonic;
    private volatile Optional<Heartbeat> lastHeartbeat = Optional.empty();

    /// - `since`: the value of `monotonic` when the row was first seen in this state
    private record Heartbeat(LeaseTable.Row row, Duration since) {}

    private LeaseCandidate(
            PostgresqlAddress address,
            HikariDataSource pool,
            SchemaMigrator schema,
            SharedSigningKey key,
            String owner,
            LeaseTiming timing,
            MonotonicClock monotonic) {
        this.address = address;
        this.pool = pool;
        this.schema = schema;
        this.leases = new LeaseTable(Jdbi.create(pool));
        this.key = key;
        this.signatures = RowSigner.withKey(key.secret());
        this.owner = owner;
        this.timing = timing;
        this.monotonic = monotonic;
    }

    /// Creates the tables in an empty database. Refuses one that is not a store, that a newer Quorate wrote, that is
    /// not signed with this key, or whose server may lose acknowledged writes.
    ///
    /// - `owner`: a name that distinguishes this bot from the others
    public static LeaseCandidate connect(
            PostgresqlAddress address,
            String password,
            SharedSigningKey key,
            String owner,
            LeaseTiming timing,
            MonotonicClock monotonic) {
        return PostgresqlErrors.runTranslating(address, () -> {
            var pool = PostgresqlConnections.openPool(address, password, false, timing);
            var schema = SchemaMigrator.ofPostgresql(address.toString(), pool);
            try {
                PostgresqlConnections.requireDurability(address, pool);
                schema.createOrCheckSchema();
                var candidate = new LeaseCandidate(address, pool, schema, key, owner, timing, monotonic);
                candidate.requireSigned();
                return candidate;
            } catch (SQLException | RuntimeException e) {
                pool.close();
                throw PostgresqlErrors.translate(address, e);
            }
        });
    }

    /// Tries once to lead, and returns the audit record on success. Throws StoreException if the store is down.
    public Optional<PostgresqlAuditRecord> tryAcquireLease() {
        return PostgresqlErrors.runTranslating(address, () -> {
            var row = leases.read();
            return isExpired(row) ? tryTakeOver(row) : Optional.empty();
        });
    }

    /// Returns the store for messages that arrive while this bot stands by.
    public Store store() {
        return new StandbyAuditRecord(address, NulReplacer.install(Jdbi.create(pool)), signatures).store();
    }

    /// Returns the leader as of the last read of the lease. It is empty if nobody led, or if the leader's lease has
    /// run out and nobody has taken over.
    public Optional<String> leadingBot() {
        return lastHeartbeat
                .filter(beat -> !beat.row().isFree())
                .filter(beat -> heartbeatAge(beat).compareTo(beat.row().trusted()) <= 0)
                .map(beat -> beat.row().owner());
    }

    private boolean isExpired(LeaseTable.Row row) {
        var beat = trackHeartbeat(row);
        var trusted = row.trusted().compareTo(timing.lease()) > 0 ? row.trusted() : timing.lease();
        return row.isFree() || heartbeatAge(beat).compareTo(trusted.plus(timing.longestCall())) > 0;
    }

    /// Counts from the end of the query, so that this bot never overestimates the heartbeat's age.
    private Heartbeat trackHeartbeat(LeaseTable.Row row) {
        var beat = lastHeartbeat
                .filter(known -> known.row().equals(row))
                .orElseGet(() -> new Heartbeat(row, monotonic.elapsedAtLeast()));
        lastHeartbeat = Optional.of(beat);
        return beat;
    }

    private Duration heartbeatAge(Heartbeat beat) {
        return monotonic.elapsedAtLeast().minus(beat.since());
    }

    /// Checks the tables before it takes the lease, because a newer bot may have led since this one started.
    private synchronized Optional<PostgresqlAuditRecord> tryTakeOver(LeaseTable.Row row) {
        try {
            schema.createOrCheckSchema();
            requireSigned();
            var began = monotonic.elapsedAtMost();
            if (!leases.tryAcquire(row, owner, timing.lease())) {
                return Optional.empty();
            }
            var lease =
                    new LeaderLease(leases, new LeaseTable.Holder(owner, row.epoch() + 1), timing, monotonic, began);
            return Optional.of(openAsLeader(lease));
        } catch (SQLException e) {
            throw PostgresqlErrors.translate(address, e);
        }
    }

    private void requireSigned() {
        new SigningTable(address.toString(), Jdbi.create(pool), signatures).claim(key);
    }

    private PostgresqlAuditRecord openAsLeader(LeaderLease lease) throws SQLException {
        try {
            schema.migrate();
            new OutboxTables(NulReplacer.install(Jdbi.create(pool)), signatures).upgradeEntries();
            return new PostgresqlAuditRecord(address, pool, signatures, Optional.of(lease));
        } catch (SQLException | RuntimeException e) {
            lease.release();
            throw e;
        }
    }

    @Override
    public void close() {
        pool.close();
    }
}
