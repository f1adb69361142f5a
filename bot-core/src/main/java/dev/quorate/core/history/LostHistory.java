package dev.quorate.core.history;

import dev.quorate.core.cluster.HistoryBreak;
import dev.quorate.core.cluster.MemberId;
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
        HistoryBreak.Fork fork,
        Set<MemberId> holders) {
    public LostHistory {
        holders = Set.copyOf(holders);
    }

    public LostHistory heldBy(Set<MemberId> members) {
        return new LostHistory(mark, found, latest, sign, fork, members);
    }

    /// The cluster has lost data once more. The first loss stays the one that people are told about.
    public LostHistory repeatedAt(Instant now) {
        var later = now.isAfter(latest) ? now : latest.plusMillis(1);
        return new LostHistory(mark, found, later, sign, fork, holders);
    }

    /// Returns the break as detectors and runbooks see it. `present` is the mark of what the cluster serves since.
    public HistoryBreak toBreak(Optional<HistoryMark> present) {
        return new HistoryBreak(
                mark.sighting(),
                found,
                latest,
                sign,
                fork,
                holders,
                present.map(HistoryMark::servedBy).orElse(Set.of()),
                mark.evidence().recent(),
                present.map(HistoryMark::evidence).orElse(KeyEvidence.NONE).recent(),
                mark.evidence().oldest().created());
    }
}
