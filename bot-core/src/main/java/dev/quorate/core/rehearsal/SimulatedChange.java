package dev.quorate.core.rehearsal;

import dev.quorate.core.cluster.LogEntry;
import dev.quorate.core.cluster.StoredChange;
import java.util.HexFormat;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// One revision, linked to all before it. It creates a key that is named after its `number`. No other change has that
/// number, so two histories differ from their fork on, although they use the same revisions.
final class SimulatedChange {
    /// What a member has before the first write.
    static final SimulatedChange NONE = new SimulatedChange(null, 1, new LogEntry(0, 0, 0));

    final long revision;
    final LogEntry entry;

    /// How many keys there are after it.
    final long keys;

    private final @Nullable SimulatedChange previous;

    SimulatedChange(@Nullable SimulatedChange previous, long revision, LogEntry entry) {
        this(previous, revision, entry, previous == null ? 0 : previous.keys + 1);
    }

    private SimulatedChange(@Nullable SimulatedChange previous, long revision, LogEntry entry, long keys) {
        this.keys = keys;
        this.previous = previous;
        this.revision = revision;
        this.entry = entry;
    }

    int number() {
        return entry.checksum();
    }

    /// This change and all before it, the newest first.
    Stream<SimulatedChange> history() {
        return Stream.iterate(this, Objects::nonNull, change -> change.previous);
    }

    /// Returns the newest change of this history that is not after that revision.
    SimulatedChange at(long wanted) {
        return history().filter(change -> change.revision <= wanted).findFirst().orElse(NONE);
    }

    boolean includes(SimulatedChange other) {
        return at(other.revision).number() == other.number();
    }

    /// The same change, as a snapshot has it.
    SimulatedChange withoutEntry() {
        return new SimulatedChange(previous, revision, new LogEntry(0, 0, number()), keys);
    }

    /// The same change, as one that deletes keys until so many are left.
    SimulatedChange leaving(long left) {
        return new SimulatedChange(previous, revision, entry, left);
    }

    StoredChange stored() {
        return new StoredChange(HexFormat.of().toHexDigits(number()), revision, revision);
    }
}
