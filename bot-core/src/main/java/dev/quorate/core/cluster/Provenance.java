package dev.quorate.core.cluster;

import java.util.Optional;

/// Where a snapshot comes from, and what has become of it since.
///
/// - `cluster`: the id that its member answered with
/// - `hash`: what that member said of its data just before
/// - `copy`: the second place, if it was copied there
/// - `held`: why retention never deletes it, as a clause
public record Provenance(
        Maker maker,
        Optional<ClusterId> cluster,
        Optional<DataHash.Hashed> hash,
        Optional<Proof> proof,
        Optional<String> copy,
        Optional<String> held) {

    public static final Provenance OF_A_PLAN = by(Maker.PLAN);

    public enum Maker {
        PLAN,
        /// This bot's schedule. No other snapshot is ever deleted.
        SCHEDULE,
        /// It was fetched from the second place.
        FETCH,
        /// Somebody put it into the folder. Its time is that of the file.
        OTHER_TOOL
    }

    public static Provenance by(Maker maker) {
        return new Provenance(
                maker, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
    }

    public Provenance from(ClusterId id) {
        return new Provenance(maker, Optional.of(id), hash, proof, copy, held);
    }

    public Provenance scheduled(Optional<DataHash.Hashed> ofMember) {
        return new Provenance(Maker.SCHEDULE, cluster, ofMember, proof, copy, held);
    }

    public Provenance with(Proof shown) {
        return new Provenance(maker, cluster, hash, Optional.of(shown), copy, held);
    }

    public Provenance copiedTo(String place) {
        return new Provenance(maker, cluster, hash, proof, Optional.of(place), held);
    }

    public Provenance heldBecause(String why) {
        return new Provenance(maker, cluster, hash, proof, copy, Optional.of(why));
    }
}
