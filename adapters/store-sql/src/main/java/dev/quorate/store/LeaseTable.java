package dev.quorate.store;

import java.time.Duration;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;

/// The table `lease` and every statement on it. It holds no timestamps, because machines' clocks disagree.
record LeaseTable(Jdbi database) {
    /// - `owner`: empty when nobody leads
    /// - `trusted`: how long the owner stays leader without another heartbeat
    record Row(String owner, long epoch, long beat, Duration trusted) {
        boolean isFree() {
            return owner.isEmpty();
        }
    }

    /// The leader and its epoch. Neither is enough alone: after a database failover, the new server may hand out an
    /// epoch a second time because it never saw the first.
    record Holder(String owner, long epoch) {}

    private static final String WHERE_HOLDER = "where name = 'bot' and epoch = :epoch and owner = :owner";

    Row read() {
        var query = "select owner, epoch, beat, millis from lease where name = 'bot'";
        return database.withHandle(handle -> handle.createQuery(query)
                .map((row, _) -> new Row(
                        row.getString("owner"),
                        row.getLong("epoch"),
                        row.getLong("beat"),
                        Duration.ofMillis(row.getLong("millis"))))
                .one());
    }

    /// Takes the lease with the next epoch if the row still equals `seen`. Returns whether it did.
    boolean tryAcquire(Row seen, String owner, Duration lease) {
        return database.withHandle(handle -> handle.createUpdate("""
            update lease set owner = :owner, epoch = epoch + 1, beat = beat + 1, millis = :millis
            where name = 'bot' and epoch = :epoch and beat = :beat and owner = :seen\
            """)
                        .bind("owner", owner)
                        .bind("millis", lease.toMillis())
                        .bind("epoch", seen.epoch())
                        .bind("beat", seen.beat())
                        .bind("seen", seen.owner())
                        .execute()
                == 1);
    }

    /// Returns false if another owner has taken the lease.
    boolean heartbeat(Holder holder) {
        return updateAsHolder("update lease set beat = beat + 1 " + WHERE_HOLDER, holder);
    }

    /// Releases the lease, so that a waiting bot can take it immediately.
    boolean release(Holder holder) {
        return updateAsHolder("update lease set owner = '', beat = beat + 1 " + WHERE_HOLDER, holder);
    }

    private boolean updateAsHolder(String statement, Holder holder) {
        return database.withHandle(handle -> handle.createUpdate(statement)
                        .bind("epoch", holder.epoch())
                        .bind("owner", holder.owner())
                        .execute()
                == 1);
    }

    /// Locks the row in a standby's write transaction, which serializes that write with the leader's.
    static void lock(Handle transaction) {
        transaction
                .createQuery("select epoch from lease where name = 'bot' for update")
                .mapTo(Long.class)
                .one();
    }

    /// Ends the leader's right to write, and locks the row until the commit. The owner stays, so that the next bot
    /// waits until that leader has stopped acting.
    static void fence(Handle transaction) {
        transaction.execute("update lease set epoch = epoch + 1 where name = 'bot'");
    }

    /// Checks the holder in a write transaction and locks the row until the commit. So no other owner can take over in
    /// between, and one bot's writes are serialized.
    static boolean isHeld(Handle transaction, Holder holder) {
        return transaction
                .createQuery("select owner, epoch from lease where name = 'bot' for update")
                .map((row, _) -> new Holder(row.getString("owner"), row.getLong("epoch")))
                .findOne()
                .filter(holder::equals)
                .isPresent();
    }
}
