package dev.quorate.journal;

import com.zaxxer.hikari.HikariDataSource;
import dev.quorate.core.port.store.Store;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import org.jdbi.v3.core.Jdbi;

/// A bot that waits to lead. It times the leader's heartbeat with its own clock, and takes over when the heartbeat has
/// stopped for the length of the leader's lease plus the longest call.
public final class Standby implements AutoCloseable {
    private final PostgresqlAddress address;
    private final HikariDataSource pool;
    private final Schema schema;
    private final LeaseTable leases;
    private final Optional<SharedKey> key;
    private final Signatures signatures;
    private final String owner;
    private final LeaseTiming leaseTiming;
    private final MonotonicClock monotonic;
    private volatile Optional<Beat> seen = Optional.empty();

    /// - `since`: the value of `monotonic` when the row was first seen in this state
    private record Beat(LeaseTable.Row row, Duration since) {}

    private Standby(
            PostgresqlAddress address,
            HikariDataSource pool,
            Schema schema,
            Optional<SharedKey> key,
            String owner,
            LeaseTiming leaseTiming,
            MonotonicClock monotonic) {
        this.address = address;
        this.pool = pool;
        this.schema = schema;
        this.leases = new LeaseTable(Jdbi.create(pool));
        this.key = key;
        this.signatures = Signatures.by(key.map(SharedKey::secret));
        this.owner = owner;
        this.leaseTiming = leaseTiming;
        this.monotonic = monotonic;
    }

    /// Creates the tables in an empty database. Refuses one that is not a store, that a newer Quorate wrote, that is
    /// signed with another key, or whose server may lose acknowledged writes.
    ///
    /// - `owner`: a name that distinguishes this bot from the others
    public static Standby at(
            PostgresqlAddress address,
            String password,
            Optional<SharedKey> key,
            String owner,
            LeaseTiming leaseTiming,
            MonotonicClock monotonic) {
        return PostgresqlFault.told(address, () -> {
            var pool = PostgresqlServer.pool(address, password, false);
            var schema = Schema.ofPostgresql(address.toString(), pool);
            try {
                PostgresqlServer.requireDurability(address, pool);
                schema.open();
                var standby = new Standby(address, pool, schema, key, owner, leaseTiming, monotonic);
                standby.refuseOtherKey();
                return standby;
            } catch (SQLException | RuntimeException e) {
                pool.close();
                throw PostgresqlFault.of(address, e);
            }
        });
    }

    /// Tries once to lead, and returns the audit record on success. Throws StoreException if the store is down.
    public Optional<PostgresqlJournal> lead() {
        return PostgresqlFault.told(address, () -> {
            var row = leases.read();
            return isOver(row) ? taken(row) : Optional.empty();
        });
    }

    /// Returns the store for messages that arrive while this bot stands by.
    public Store store() {
        return new StandbyTables(address, NoZeros.in(Jdbi.create(pool)), signatures).store();
    }

    /// Returns the leader as of the last read of the lease. It is empty if nobody led, or if the leader's lease has
    /// run out and nobody has taken over.
    public Optional<String> leader() {
        return seen.filter(beat -> !beat.row().isFree())
                .filter(beat -> age(beat).compareTo(beat.row().trusted()) <= 0)
                .map(beat -> beat.row().owner());
    }

    private boolean isOver(LeaseTable.Row row) {
        var beat = watched(row);
        var trusted = row.trusted().compareTo(leaseTiming.lease()) > 0 ? row.trusted() : leaseTiming.lease();
        return row.isFree() || age(beat).compareTo(trusted.plus(leaseTiming.longestCall())) > 0;
    }

    /// Counts from the end of the query, so that this bot never overestimates the heartbeat's age.
    private Beat watched(LeaseTable.Row row) {
        var beat = seen.filter(known -> known.row().equals(row)).orElseGet(() -> new Beat(row, monotonic.lowerBound()));
        seen = Optional.of(beat);
        return beat;
    }

    private Duration age(Beat beat) {
        return monotonic.lowerBound().minus(beat.since());
    }

    /// Checks the tables before it takes the lease, because a newer bot may have led since this one started.
    private synchronized Optional<PostgresqlJournal> taken(LeaseTable.Row row) {
        try {
            schema.open();
            refuseOtherKey();
            var began = monotonic.upperBound();
            if (!leases.take(row, owner, leaseTiming.lease())) {
                return Optional.empty();
            }
            var lease = new Lease(leases, new LeaseTable.Holder(owner, row.epoch() + 1), leaseTiming, monotonic, began);
            return Optional.of(opened(lease));
        } catch (SQLException e) {
            throw PostgresqlFault.of(address, e);
        }
    }

    /// Tables created by an older version name no key, so they are not checked.
    private void refuseOtherKey() {
        if (schema.isCurrent()) {
            new Signing(address.toString(), Jdbi.create(pool), signatures).refuseOtherKey();
        }
    }

    private PostgresqlJournal opened(Lease lease) throws SQLException {
        try {
            schema.migrate();
            var journal = new PostgresqlJournal(address, pool, signatures, Optional.of(lease));
            key.ifPresent(journal::sign);
            return journal;
        } catch (SQLException | RuntimeException e) {
            lease.giveBack();
            throw e;
        }
    }

    @Override
    public void close() {
        pool.close();
    }
}
