package dev.quorate.store.table;

import dev.quorate.core.run.AuditCheckpoint;
import dev.quorate.core.text.Sha256;
import java.util.Map;

/// An event as read during a scan of the whole record, with only the fields needed to verify its hash.
///
/// - `text`: what is hashed after the position and the previous head, as in [SealedEvent]; empty if the event is
///   missing
/// - `lastDelivery`, `mac`: the other signed value, and the signature
record HashChainLink(long position, String head, String text, long lastDelivery, String mac) {
    /// The run, the sequence number, the time, the kind and the body.
    private static final int FIELDS = 5;

    boolean isSigned(RowSigner signatures) {
        return new EventSeal(position, "", 0, head, lastDelivery, mac).isSigned(signatures);
    }

    boolean follows(AuditCheckpoint before) {
        return position == before.position() + 1
                && head.equals(Sha256.of(position + "\n" + before.head() + "\n" + text));
    }

    /// Counts this event for its run, and checks that no other event has its sequence number there.
    boolean isNextOfItsRun(Map<String, Long> counts) {
        var fields = text.split("\n", -1);
        return fields.length == FIELDS && fields[1].equals(String.valueOf(counts.merge(fields[0], 1L, Long::sum)));
    }

    AuditCheckpoint checkpoint() {
        return new AuditCheckpoint(position, head, "");
    }
}
