package dev.quorate.core.rehearsal;

import java.util.List;

/// The writes that one member had at one moment. It never changes.
public final class SimulatedCopy {
    final SimulatedRevision newestChange;

    private final long revision;
    private final long compactRevision;

    /// No other write has its `number`, in any history.
    public record Write(int number, long revision) {}

    SimulatedCopy(SimulatedMemberData data) {
        this(data.newestChange, data.revision, data.compactRevision);
    }

    SimulatedCopy(SimulatedRevision newestChange, long revision, long compactRevision) {
        this.newestChange = newestChange;
        this.revision = revision;
        this.compactRevision = compactRevision;
    }

    /// After a restore with a bump, it is beyond that of the last write.
    public long revision() {
        return revision;
    }

    public long compactRevision() {
        return compactRevision;
    }

    /// Whether its member has applied the entries of another history on top of its own.
    public boolean isMixed() {
        return newestChange.graftedOn != 0;
    }

    /// Returns an earlier state, without the history before it.
    public SimulatedCopy at(long earlier) {
        return new SimulatedCopy(newestChange.atRevision(earlier), earlier, earlier);
    }

    /// The oldest first.
    public List<Write> writes() {
        return newestChange
                .history()
                .filter(change -> change.revision > 1)
                .map(change -> new Write(change.changeNumber(), change.revision))
                .toList()
                .reversed();
    }
}
