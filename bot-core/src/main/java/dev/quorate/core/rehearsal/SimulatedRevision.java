package dev.quorate.core.rehearsal;

import dev.quorate.core.cluster.LogEntry;
import dev.quorate.core.cluster.StoredChange;
import java.util.HexFormat;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// One revision, linked to all before it. It creates a key that is named after its `changeNumber`. No other change
/// has that number, so two histories differ from their fork on, although they use the same revisions.
final class SimulatedRevision {
    /// What a member has before the first write.
    static final SimulatedRevision NONE = new SimulatedRevision(null, 1, new LogEntry(0, 0, 0));

    final long revision;
    final LogEntry entry;

    /// How many keys there are after it.
    final long keyCount;

    private final @Nullable SimulatedRevision previous;

    SimulatedRevision(@Nullable SimulatedRevision previous, long revision, LogEntry entry) {
        this(previous, revision, entry, previous == null ? 0 : previous.keyCount + 1);
    }

    private SimulatedRevision(@Nullable SimulatedRevision previous, long revision, LogEntry entry, long keyCount) {
        this.keyCount = keyCount;
        this.previous = previous;
        this.revision = revision;
        this.entry = entry;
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

    boolean includes(SimulatedRevision other) {
        return atRevision(other.revision).changeNumber() == other.changeNumber();
    }

    /// The same change, as a snapshot has it.
    SimulatedRevision withoutRaftEntry() {
        return new SimulatedRevision(previous, revision, new LogEntry(0, 0, changeNumber()), keyCount);
    }

    /// The same change, as one that deletes keys until so many are left.
    SimulatedRevision withKeyCount(long keysLeft) {
        return new SimulatedRevision(previous, revision, entry, keysLeft);
    }

    StoredChange toStoredChange() {
        return new StoredChange(HexFormat.of().toHexDigits(changeNumber()), revision, revision);
    }
}
