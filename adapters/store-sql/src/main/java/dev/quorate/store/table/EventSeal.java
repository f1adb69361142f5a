package dev.quorate.store.table;

import dev.quorate.core.run.AuditCheckpoint;
import java.sql.ResultSet;
import java.sql.SQLException;

/// A row of the table `seal`. Its signature covers the head, and so the event and everything before it.
///
/// - `lastDelivery`: the number of the latest delivery started by then
record EventSeal(long position, String run, long sequence, String head, long lastDelivery, String mac) {
    /// The seal before the first event.
    static final EventSeal NONE =
            new EventSeal(AuditCheckpoint.EMPTY.position(), "", 0, AuditCheckpoint.EMPTY.head(), 0, "");

    static EventSeal of(ResultSet row) throws SQLException {
        return new EventSeal(
                row.getLong("position"),
                row.getString("run_id"),
                row.getLong("sequence"),
                row.getString("head"),
                row.getLong("heard"),
                row.getString("mac"));
    }

    /// What a signature vouches for.
    enum Origin {
        /// A bot has written the event.
        WRITTEN("event"),
        /// The event was in a shared database before that had the key, so anybody may have written it.
        FOUND("found event");

        private final String signedKind;

        Origin(String signedKind) {
            this.signedKind = signedKind;
        }

        String sign(RowSigner signatures, long position, String head, long lastDelivery) {
            return signatures.sign(signedKind, position, head, lastDelivery);
        }
    }

    boolean isSigned(RowSigner signatures) {
        return position == NONE.position()
                || isSignedAs(Origin.WRITTEN, signatures)
                || isSignedAs(Origin.FOUND, signatures);
    }

    boolean isSignedAs(Origin origin, RowSigner signatures) {
        return signatures.matches(mac, origin.sign(signatures, position, head, lastDelivery));
    }

    String describe() {
        return "event " + sequence + " of run " + run + ", position " + position;
    }
}
