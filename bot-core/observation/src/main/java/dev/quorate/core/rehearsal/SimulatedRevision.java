package dev.quorate.core.rehearsal;

import dev.quorate.core.cluster.data.LogEntry;
import dev.quorate.core.cluster.data.StoredChange;
import java.util.HexFormat;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// One revision, linked to all before it. It creates a key that is named after its `changeNumber`. No other change
/// has that number, so two histories differ from their fork on, although they use the same revisions.
final class SimulatedRevision {
    /// What a member has before the first write.
    static final SimulatedRevision NONE = new SimulatedRevision(null, 1, new LogEntry(0, 0, 0), 0, 0);

    final long revision;
    final LogEntry entry;

    /// How many keys there are after it.
    final long keyCount;

    /// The change on top of which its member has applied entries of another history; 0 if it never has.
    final int graftedOn;

    private final @Nullable SimulatedRevision previous;

    SimulatedRevision(
            @Nullable SimulatedRevision previous, long revision, LogEntry entry, long keyCount, int graftedOn) {
        this.graftedOn = graftedOn;
        this.keyCount = keyCount;
        this.previous = previous;
        this.revision = revision;
        this.entry = entry;
    }

    SimulatedRevision followedBy(long nextRevision, LogEntry next) {
        return new SimulatedRevision(this, nextRevision, next, keyCount + 1, graftedOn);
    }

    int changeNumber() {
        return entry.checksum();
    }

    /// This change and all before it, the newest first.
    Stream<SimulatedRevision> history() {
        return Stream.iterate(this, Objects::nonNull, change -> change.previous);
    }

    /// Returns the newest change of this history that is not after that revision.
    SimulatedRevision atRevision(long wanted) {
        return history().filter(change -> change.revision <= wanted).findFirst().orElse(NONE);
    }

    /// Whether this history has all keys of the other one.
    boolean includes(SimulatedRevision other) {
        var same = atRevision(other.revision);
        return same.changeNumber() == other.changeNumber() && same.graftedOn == other.graftedOn;
    }

    /// Whether Raft takes the other's log for a part of this one. It compares only the term and the index of an
    /// entry.
    boolean seemsToInclude(SimulatedRevision other) {
        return other.entry.index() > 0
                && history()
                        .takeWhile(change -> change.entry.index() >= other.entry.index())
                        .anyMatch(change -> change.entry.index() == other.entry.index()
                                && change.entry.term() == other.entry.term());
    }

    /// Returns this history with the leader's later entries on top, although the two have parted.
    SimulatedRevision continuedWith(SimulatedRevision leader) {
        var result = this;
        for (var change : leader.history()
                .takeWhile(one -> one.entry.index() > entry.index())
                .toList()
                .reversed()) {
            result = new SimulatedRevision(
                    result,
                    result.revision + 1,
                    change.entry,
                    result.keyCount + 1,
                    graftedOn == 0 ? changeNumber() : graftedOn);
        }
        return result;
    }

    /// The same change, as a snapshot has it.
    SimulatedRevision withoutRaftEntry() {
        return new SimulatedRevision(previous, revision, new LogEntry(0, 0, changeNumber()), keyCount, graftedOn);
    }

    StoredChange toStoredChange() {
        return new StoredChange(HexFormat.of().toHexDigits(changeNumber()), revision, revision, new TreeMap<>());
    }
}
