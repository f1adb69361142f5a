package dev.quorate.core.history;

import dev.quorate.core.cluster.HistoryBreak;
import dev.quorate.core.cluster.Sighting;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/// A break as it is stored: the last mark of the history that the cluster has left. [HistoryBreak] explains the other
/// components.
public record LostHistory(
        HistoryMark mark,
        Sighting found,
        Instant latest,
        HistoryBreak.Sign sign,
        long firstLostRevision,
        Instant lostUntil) {

    /// The cluster has lost data once more. The first loss stays the one that people are told about.
    public LostHistory repeatedAt(Instant now) {
        var later = now.isAfter(latest) ? now : latest.plusMillis(1);
        return new LostHistory(mark, found, later, sign, firstLostRevision, lostUntil);
    }

    /// Returns the break as detectors and runbooks see it. `present` is the mark of what the cluster serves since.
    public HistoryBreak toBreak(Optional<HistoryMark> present) {
        return new HistoryBreak(
                mark.sighting(),
                found,
                latest,
                sign,
                firstLostRevision,
                lostUntil,
                present.map(HistoryMark::servedBy).orElse(Set.of()),
                mark.witness().recent(),
                present.map(HistoryMark::witness).orElse(Witness.NONE).recent());
    }
}
