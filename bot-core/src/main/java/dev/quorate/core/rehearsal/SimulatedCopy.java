package dev.quorate.core.rehearsal;

import dev.quorate.core.cluster.DatabaseEnd;
import dev.quorate.core.cluster.LogEnd;
import dev.quorate.core.cluster.StoredChange;
import java.util.HexFormat;
import java.util.Optional;

/// The data on one member's disk: which history it belongs to, and how far it goes. Each revision of a history changes
/// a key that is named after that history.
record SimulatedCopy(int history, long revision, LogEnd end) {
    static final SimulatedCopy NOTHING = new SimulatedCopy(0, 0, new LogEnd(0, 0, 0, 0, false));

    /// Returns what reading the database file would show.
    DatabaseEnd database() {
        return new DatabaseEnd(
                revision,
                end.index(),
                Optional.of(new StoredChange(HexFormat.of().toHexDigits(history), revision, revision))
                        .filter(_ -> revision > 0));
    }

    static int historyOf(StoredChange change) {
        return HexFormat.fromHexDigits(change.key());
    }
}
