package dev.quorate.core.observe;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.DataComparison;
import dev.quorate.core.assessment.health.MemberData;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.DataHash;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.detect.members.ListDifference;
import dev.quorate.core.observe.access.ClusterReader;
import dev.quorate.core.port.Clock;
import dev.quorate.core.text.Amounts;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/// Compares the members' data hashes for a question, but only if no client would notice: the database must be
/// small, and hashing is not repeated within a minute unless the members change.
final class HashCache {
    /// Hashing a larger database holds up a member's writes for longer than a slow disk does (HashCostTest).
    static final long MAX_DATABASE_BYTES = 64L << 20;

    /// A member locks its v2 store while it lists the keys, and only the number of changes limits how many there are.
    private static final long MAX_V2_INDEX = 100_000;

    private static final Duration CACHE_LIFETIME = Duration.ofMinutes(1);

    private final Clock clock;
    private final Map<ClusterName, EqualHashes> cachedHashes = new ConcurrentHashMap<>();

    /// Hashes that were equal, and when they were asked for.
    private record EqualHashes(Map<MemberId, DataHash> hashes, Duration at) {}

    HashCache(Clock clock) {
        this.clock = clock;
    }

    ClusterState addHashesIfCheap(ClusterReader cluster, ClusterState earlier) throws InterruptedException {
        if (!(ClusterHealth.of(earlier) instanceof ClusterHealth.Clear health)) {
            var lists = ListDifference.in(earlier);
            return lists.isEmpty()
                    ? earlier
                    : earlier.withHashes(
                            addHashesIfCheap(cluster, lists.get().alike()).hashes());
        }
        var seen = new LaggingVoterReader(cluster.etcd()).rereadLagging(earlier);
        var members = MemberData.of(seen, health);
        // While the alarm is raised etcd takes no writes, so nobody waits for a hash.
        if (!health.isCorrupt()) {
            var most = members.stream().mapToLong(MemberData::bytes).max().orElse(0);
            if (most > MAX_DATABASE_BYTES) {
                var why =
                        "the database has " + Amounts.bytes(most) + " in use, and hashing that much would delay writes";
                return seen.withHashes(HashReader.forAll(members, new DataHash.Unable(why)));
            }
            var before = cachedHashes.get(seen.name());
            if (before != null && isCacheValid(before, members)) {
                return seen.withHashes(before.hashes());
            }
        }
        var hashed = new HashReader(cluster, clock).addHashes(seen, MAX_V2_INDEX);
        if (DataComparison.of(hashed, health) instanceof DataComparison.Equal) {
            cachedHashes.put(seen.name(), new EqualHashes(hashed.hashes(), clock.elapsed()));
        }
        return hashed;
    }

    private boolean isCacheValid(EqualHashes before, List<MemberData> members) {
        return clock.elapsed().compareTo(before.at().plus(CACHE_LIFETIME)) < 0
                && before.hashes().keySet().equals(memberIds(members));
    }

    private static Set<MemberId> memberIds(List<MemberData> members) {
        return members.stream().map(one -> one.member().id()).collect(Collectors.toSet());
    }
}
