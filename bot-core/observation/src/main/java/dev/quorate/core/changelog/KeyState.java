package dev.quorate.core.changelog;

import dev.quorate.core.database.LeasedKeys;
import dev.quorate.core.keyvalue.KeyValueFields;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// What is known of one key while its changes are read. Its value is kept only as a hash.
final class KeyState {

    static final long ABSENT = 0;

    /// Like [#ABSENT], it is the hash of no value.
    static final long UNKNOWN = 2;

    /// A key counts as busy from so many overwrites on, each within [#BUSY_PAUSE] of the one before.
    private static final int BUSY_OVERWRITES = 5;

    private static final Duration BUSY_PAUSE = Duration.ofMinutes(10);

    /// When Kubernetes began to delete an object. `isKnown` is false if that was before the changes that are read.
    record Termination(long before, Instant at, boolean isKnown) {}

    record Since(Instant at, boolean isExact) {}

    /// For an object that is terminating, this and `changedAt` are of its last write before that.
    long value = UNKNOWN;

    long changedAt;

    /// When it got its value, or a time at which it already had it.
    Optional<Since> since = Optional.empty();

    /// When an object that no plan replaces took the place of a deleted one.
    long recreatedAt;

    /// Its last change is a deletion that the answer has.
    boolean hasListedDeletion;

    long createdAt;
    long deletedAt;
    boolean isLeased;
    Optional<Termination> termination = Optional.empty();

    /// The open group that has this key's last change.
    Optional<ChangeGroup> group = Optional.empty();

    private int overwrites;
    private Instant overwrittenAt = Instant.MIN;

    /// The same value with a lease is another one.
    static long hash(KeyValueFields stored) {
        return (LeasedKeys.hash(stored.value()) ^ (stored.lease() == 0 ? 0 : Long.MIN_VALUE)) | 1;
    }

    void set(KeyValueFields stored, long revision) {
        value = hash(stored);
        changedAt = revision;
        createdAt = stored.createRevision();
        isLeased = stored.lease() != 0;
        termination = Optional.empty();
    }

    void setAbsent() {
        value = ABSENT;
        since = Optional.empty();
        isLeased = false;
        termination = Optional.empty();
    }

    /// Returns how long it has had its value.
    Optional<ChangeEntry.Age> findAge(Instant now) {
        return since.filter(start -> !start.at().isAfter(now))
                .map(start -> new ChangeEntry.Age(Duration.between(start.at(), now), start.isExact()));
    }

    void noteOverwrite(Instant at) {
        overwrites = at.isAfter(overwrittenAt.plus(BUSY_PAUSE)) ? 1 : overwrites + 1;
        overwrittenAt = at;
    }

    /// Whether it is overwritten all the time, as a heartbeat or a status is.
    boolean isBusy() {
        return overwrites >= BUSY_OVERWRITES;
    }
}
