package dev.quorate.core.cluster.snapshots;

import dev.quorate.core.annotation.Copyable;
import dev.quorate.core.cluster.data.DataHash;
import dev.quorate.core.cluster.keys.KeyCount;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.text.Sha256;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Where a snapshot comes from, and what has become of it since.
///
/// - `cluster`: the id that its member answered with
/// - `hash`: what that member said of its data just before
/// - `copy`: the off-site storage, if it was copied there
/// - `held`: why retention never deletes it, as a clause
/// - `keys`: as counted in the file
/// - `keysLost`: set if it is held because its keys were deleted
@Copyable
public record Provenance(
        Maker maker,
        Optional<ClusterId> cluster,
        Optional<DataHash.Hashed> hash,
        Optional<Proof> proof,
        Optional<String> copy,
        Optional<String> held,
        Origin origin,
        Optional<KeyCount> keys,
        Optional<KeysLost> keysLost)
        implements ProvenanceBuilder.With {
    public static final Provenance OF_A_PLAN = by(Maker.PLAN);

    public enum Maker {
        PLAN,
        /// A schedule. Retention deletes only these, and those of plans.
        SCHEDULE,
        /// It was fetched from the off-site storage.
        FETCH,
        /// Somebody put it into the folder. Its time is that of the file.
        OTHER_TOOL,
        /// The change log was replayed onto another snapshot. Its time is when the bot received its last change.
        REPLAY
    }

    /// Why a plan saved it.
    public enum Purpose {
        UNKNOWN,
        /// People asked for `save snapshot`.
        REQUESTED,
        BEFORE_REPAIR,
        BEFORE_RESTORE
    }

    /// When and why it was taken, and what the other members said then.
    public record Origin(
            Optional<Sequence> sequence, Purpose purpose, Optional<MemberAgreement> agreement, History history) {
        private static final Origin UNKNOWN = new Origin(
                Optional.empty(),
                Purpose.UNKNOWN,
                Optional.empty(),
                new History(false, Optional.empty(), Optional.empty()));
    }

    /// Its place in the cluster's history. A new bot has no audit record, and learns of losses and repairs from this.
    ///
    /// - `precedesBreak`: it is the last snapshot of a history that the cluster has left
    /// - `settled`: what [RecordedSnapshotUses#settled] was when it was taken
    /// - `baseAt`: for a replayed one, the time of the snapshot that the replay began with
    public record History(boolean precedesBreak, Optional<Instant> settled, Optional<Instant> baseAt) {}

    /// The snapshots that one bot saves are a series. Numbers grow from one snapshot to the next, whatever the clock
    /// does, and also from one bot to the next.
    public record Sequence(String series, long number) {
        private static final int NAME_LENGTH = 16;

        /// Returns the series of the bot that has these files. What it has fetched may be of any other.
        public static Optional<String> findSeries(List<Snapshot> files) {
            return files.stream()
                    .map(Snapshot::provenance)
                    .filter(known -> known.maker != Maker.FETCH)
                    .flatMap(known -> known.sequence().stream())
                    .max(Comparator.comparingLong(Sequence::number))
                    .map(Sequence::series);
        }

        /// Numbers follow the clock where they can, so a folder that was put back from a backup repeats none.
        public static Sequence next(List<Snapshot> files, Instant now, String sha256) {
            var series =
                    findSeries(files).orElseGet(() -> Sha256.of(now + sha256).substring(0, NAME_LENGTH));
            var last = files.stream().mapToLong(Snapshot::sequenceNumber).max().orElse(0);
            return new Sequence(series, Math.max(last + 1, now.toEpochMilli()));
        }
    }

    /// The revision and the time of the first snapshot that showed the loss.
    public record KeysLost(long revision, Instant at) {}

    public static Provenance by(Maker maker) {
        return new Provenance(
                maker,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Origin.UNKNOWN,
                Optional.empty(),
                Optional.empty());
    }

    public Optional<Sequence> sequence() {
        return origin.sequence();
    }

    public Purpose purpose() {
        return origin.purpose();
    }

    public Optional<MemberAgreement> agreement() {
        return origin.agreement();
    }

    public Provenance from(ClusterId id) {
        return withCluster(Optional.of(id));
    }

    public Provenance scheduled(Optional<DataHash.Hashed> ofMember) {
        return withMaker(Maker.SCHEDULE).withHash(ofMember);
    }

    /// Drops the result of another bot's restore test.
    public Provenance asFetched() {
        return withMaker(Maker.FETCH).withProof(Optional.empty());
    }

    public Provenance provenBy(Proof shown) {
        return withProof(Optional.of(shown));
    }

    public Provenance withKeyCount(KeyCount count) {
        return withKeys(Optional.of(count));
    }

    public Provenance copiedTo(String place) {
        return withCopy(Optional.of(place));
    }

    public Provenance withoutCopy() {
        return withCopy(Optional.empty());
    }

    public Provenance heldBecause(String why) {
        return withHeld(Optional.of(why));
    }

    public Provenance heldBecause(String why, Optional<KeysLost> lost) {
        return withHeld(Optional.of(why)).withKeysLost(lost);
    }

    public Provenance withSequence(Sequence next) {
        return withOrigin(new Origin(Optional.of(next), purpose(), agreement(), history()));
    }

    public Provenance withPurpose(Purpose known) {
        return withOrigin(new Origin(sequence(), known, agreement(), history()));
    }

    public Provenance withAgreement(MemberAgreement found) {
        return withOrigin(new Origin(sequence(), purpose(), Optional.of(found), history()));
    }

    public History history() {
        return origin.history();
    }

    public Provenance withHistory(History known) {
        return withOrigin(new Origin(sequence(), purpose(), agreement(), known));
    }

    /// An earlier hold keeps its reason.
    public Provenance heldBeforeBreak(String why) {
        return heldBecause(held.orElse(why))
                .withHistory(new History(true, history().settled(), history().baseAt()));
    }

    /// Takes the hold and the purpose from another account of the same snapshot, where this one has none.
    public Provenance fillGapsFrom(Provenance other) {
        var known = purpose() == Purpose.UNKNOWN ? withPurpose(other.purpose()) : this;
        if (other.held.isEmpty()) {
            return known;
        }
        var kept = held.isEmpty() ? known.heldBecause(other.held.get(), other.keysLost) : known;
        return other.history().precedesBreak() ? kept.heldBeforeBreak(other.held.get()) : kept;
    }
}
