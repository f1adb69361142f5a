package dev.quorate.core.cluster.snapshots;

import dev.quorate.core.cluster.members.MemberId;
import java.util.List;

/// How the data of the member that sent a snapshot compared with that of the others, just before.
///
/// - `agreeing`: the voters with the same hash, that member included
/// - `voters`: also those that were down or not asked
/// - `differing`: the voters that had other data
public record MemberAgreement(int agreeing, int voters, List<MemberId> differing) {
    public MemberAgreement {
        differing = List.copyOf(differing);
    }

    public boolean isMajority() {
        return 2 * agreeing > voters;
    }

    /// Whether the members differed, and no majority backs the snapshot.
    public boolean isDisputed() {
        return !isMajority() && !differing.isEmpty();
    }
}
