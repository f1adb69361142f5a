package dev.quorate.journal;

import dev.quorate.core.run.AuditCheckpoint;
import java.sql.ResultSet;
import java.sql.SQLException;

/// A row of the table `seal`. Its signature covers the head, and so the event and everything before it.
///
/// - `lastDelivery`: the number of the latest delivery started by then
record Seal(long position, String run, long sequence, String head, long lastDelivery, String mac) {
    /// The seal before the first event.
    static final Seal NONE = new Seal(AuditCheckpoint.EMPTY.position(), "", 0, AuditCheckpoint.EMPTY.head(), 0, "");

    static Seal of(ResultSet row) throws SQLException {
        return new Seal(
                row.getLong("position"),
                row.getString("run_id"),
                row.getLong("sequence"),
                row.getString("head"),
                row.getLong("heard"),
                row.getString("mac"));
    }

    static String signature(Signatures signatures, long position, String head, long lastDelivery) {
        return signatures.of("event", position, head, lastDelivery);
    }

    boolean isSigned(Signatures signatures) {
        return position == NONE.position() || signatures.same(mac, signature(signatures, position, head, lastDelivery));
    }

    String where() {
        return "event " + sequence + " of run " + run + ", position " + position;
    }
}
