package dev.quorate.core.history;

import dev.quorate.core.cluster.data.Sighting;
import dev.quorate.core.cluster.data.StoredChange;
import dev.quorate.core.cluster.data.V2Store;
import java.util.Optional;
import java.util.Set;

/// The history that a run must keep: what the cluster served before it, or what its source holds.
///
/// - `mark`: has the term 0 if it was read from a file
/// - `stable`: from before the run. They are never renewed, so they hold also where a comparison on the way was not
/// made
/// - `logTerm`: the term of the last entry in the log that belongs to such a file; otherwise 0
/// - `location`: where that data was, for people: `in /var/lib/etcd on 10.0.1.1`
/// - `wasMissed`: whether a check has missed that history, and none has found it since
public record RunEvidence(HistoryMark mark, StableKeys stable, long logTerm, String location, boolean wasMissed) {
    /// Why a check that has found only the stable keys is no proof. Runs store this text, so it must not change.
    public static final String ONLY_STABLE_KEYS = "old keys are unchanged, but I could not check the latest writes";

    /// The evidence of a database or a snapshot, whose last change may be unknown.
    public static RunEvidence ofFile(
            Sighting end, Optional<StoredChange> last, StableKeys stable, long logTerm, String location) {
        var keys = last.map(KeyEvidence::of).orElse(KeyEvidence.NONE);
        return new RunEvidence(
                new HistoryMark(end, 0, Set.of(), keys, Optional.empty(), V2Store.OFF),
                stable,
                logTerm,
                location,
                false);
    }

    public RunEvidence missed(boolean isMissed) {
        return new RunEvidence(mark, stable, logTerm, location, isMissed);
    }

    public boolean isFromFile() {
        return mark.term() == 0;
    }

    /// Moves on to a later mark. Unless this one `isConfirmed` to be part of it, it stays unconfirmed for good.
    public RunEvidence renewedWith(HistoryMark later, boolean isConfirmed) {
        var unconfirmed = isConfirmed ? mark.unconfirmed() : Optional.of(mark.sighting());
        var keys = later.evidence().keys().isEmpty() ? mark.evidence() : later.evidence();
        return new RunEvidence(
                new HistoryMark(later.sighting(), later.term(), later.servedBy(), keys, unconfirmed, later.v2()),
                stable,
                0,
                location,
                false);
    }
}
