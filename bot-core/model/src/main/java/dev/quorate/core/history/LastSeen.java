package dev.quorate.core.history;

import dev.quorate.core.cluster.data.Sighting;
import java.time.Instant;

/// The data that a repair should keep: the history that an open loss has ended, or else the present one.
///
/// - `since`, `until`: outside this time, the same revision may name other data
/// - `isAll`: false if the bot was off after this mark, or if clients have written to another history since
public record LastSeen(HistoryMark mark, Instant since, Instant until, boolean isAll) {
    public boolean isOfSameHistory(Sighting copy) {
        return copy.cluster().equals(mark.sighting().cluster())
                && !copy.at().isBefore(since)
                && copy.at().isBefore(until);
    }
}
