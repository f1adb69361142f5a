package dev.quorate.core.observe;

import dev.quorate.core.assessment.health.MemberData;
import dev.quorate.core.cluster.data.DataHash;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.port.EtcdReader;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Hashes the members' visible v2 keys. The v2 API has no past, so all members hash only the keys that were last
/// written up to one index. A client that overwrites or deletes such a key in between makes another try necessary.
record V2HashReader(EtcdReader etcd) {
    private static final Duration DEADLINE = Duration.ofSeconds(10);
    private static final int MAX_TRIES = 4;

    /// Hashes in the result differ only if the members do, and never because clients wrote in between.
    Map<MemberId, DataHash> readHashes(List<MemberData> members) throws InterruptedException {
        var upTo = highestIndex(members);
        if (upTo == 0) {
            return HashReader.forAll(members, new DataHash.Unable("it does not show me its v2 keys"));
        }
        for (var tries = 0; tries < MAX_TRIES; tries++) {
            var hashes = hashInParallel(members, upTo);
            var hashed = hashes.values().stream()
                    .flatMap(hash -> hash instanceof DataHash.Hashed one ? Stream.of(one) : Stream.empty())
                    .toList();
            var indexes = hashed.stream().map(DataHash.Hashed::revision).collect(Collectors.toCollection(TreeSet::new));
            if (hashed.size() < members.size()
                    || indexes.size() == 1
                    || indexes.first() < upTo
                    || hashed.stream().map(DataHash.Hashed::hash).distinct().count() == 1) {
                return hashes;
            }
            upTo = indexes.last();
        }
        return HashReader.forAll(members, new DataHash.Unable("clients changed v2 keys while I read them"));
    }

    static long highestIndex(List<MemberData> members) {
        return members.stream().mapToLong(one -> one.v2().index()).max().orElse(0);
    }

    private Map<MemberId, DataHash> hashInParallel(List<MemberData> members, long upTo) throws InterruptedException {
        return BatchRunner.mapAllInParallel(
                        members, one -> Map.entry(one.member().id(), readHash(one, upTo)))
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /// After a read through the quorum, a member with a lower index does not lag. It lacks writes, perhaps hidden ones.
    private DataHash readHash(MemberData one, long upTo) {
        if (!TimeoutPolicy.hasQuorumRead(etcd.poll(one.endpoint(), DEADLINE))) {
            return new DataHash.Behind();
        }
        var read = etcd.readV2Hash(one.endpoint(), upTo, DEADLINE);
        return read instanceof DataHash.Hashed(var index, _, var hash)
                ? new DataHash.Hashed(index, 0, hash ^ Math.min(index, upTo))
                : read;
    }
}
