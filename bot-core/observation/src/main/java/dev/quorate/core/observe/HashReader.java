package dev.quorate.core.observe;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.MemberData;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.DataHash;
import dev.quorate.core.cluster.data.DataPresence;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.versions.Capability;
import dev.quorate.core.observe.access.ClusterReader;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.EtcdReader;
import dev.quorate.core.port.HostReader;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Asks the healthy voters for the hash of their data, one at a time and the leader last, because a member applies
/// nothing while it hashes. If a compaction comes between them, all are asked again at once.
record HashReader(EtcdReader etcd, Optional<HostReader> hosts, Clock clock) {
    private static final Duration DEADLINE = Duration.ofSeconds(10);
    /// The read rate of a slow disk.
    private static final long DISK_BYTES_PER_SECOND = 16 * 1024 * 1024;

    /// How often to ask a member that lags briefly.
    private static final int MAX_TRIES = 10;
    private static final Duration RETRY_PAUSE = Duration.ofMillis(100);
    private static final int COMPACTION_RETRIES = 3;

    HashReader(ClusterReader cluster, Clock clock) {
        this(cluster.etcd(), Optional.of(cluster.hosts()), clock);
    }

    /// The same observation with the hashes, at the highest revision that any member had.
    ClusterState addHashes(ClusterState first) throws InterruptedException {
        return addHashes(first, Long.MAX_VALUE);
    }

    /// Unless the databases differ, the hashes also cover the v2 keys. Those are not read if their store has had more
    /// changes than `maxV2Index`.
    ClusterState addHashes(ClusterState first, long maxV2Index) throws InterruptedException {
        var seen = addDatabaseHashes(first);
        var members = ClusterHealth.of(seen) instanceof ClusterHealth.Clear health
                ? MemberData.of(seen, health)
                : List.<MemberData>of();
        var distinct = Set.copyOf(seen.hashes().values());
        if (members.stream().noneMatch(one -> one.v2().mayHaveKeys()) || distinct.size() != 1) {
            return seen;
        }
        var tooMany = new DataHash.Unable("it may have many v2 keys, which I read only at the end of a plan");
        var v2 = V2HashReader.highestIndex(members) > maxV2Index
                ? forAll(members, tooMany)
                : new V2HashReader(etcd).readHashes(members);
        if (distinct.iterator().next() instanceof DataHash.Hashed database) {
            return seen.withHashes(combine(database, v2));
        }
        // Where the databases cannot be hashed, the v2 keys can still show a difference.
        var alone = combine(new DataHash.Hashed(members.getFirst().later(), 0, 0), v2);
        return Set.copyOf(alone.values()).size() > 1 ? seen.withHashes(alone) : seen;
    }

    private static Map<MemberId, DataHash> combine(DataHash.Hashed database, Map<MemberId, DataHash> v2) {
        var hashes = new HashMap<>(v2);
        hashes.replaceAll((_, read) -> read instanceof DataHash.Hashed(_, _, var hash)
                ? new DataHash.Hashed(database.revision(), database.compactRevision(), database.hash() ^ hash)
                : read);
        return hashes;
    }

    static Map<MemberId, DataHash> forAll(List<MemberData> members, DataHash hash) {
        return members.stream().collect(Collectors.toMap(one -> one.member().id(), _ -> hash));
    }

    /// Leaves out the v2 keys, as a snapshot does.
    ClusterState addDatabaseHashes(ClusterState first) throws InterruptedException {
        var seen = new LaggingVoterReader(etcd).rereadLagging(first);
        if (!(ClusterHealth.of(seen) instanceof ClusterHealth.Clear health)) {
            return seen;
        }
        var members = MemberData.of(seen, health).stream()
                .sorted(Comparator.comparing(
                        (MemberData one) -> one.member().id().equals(health.leader())))
                .toList();
        if (members.size() < 2) {
            return seen;
        }
        if (health.has(Capability.HASH_KV)) {
            return seen.withHashes(readHashes(seen, members));
        }
        // Without a database, or with an empty one, there is nothing to ask for.
        var isEmpty = members.stream()
                .allMatch(one -> one.v2().isOnlyStore()
                        || DataPresence.ofDatabase(one.later()).isEmpty());
        return seen.withHashes(forAll(
                members,
                isEmpty
                        ? new DataHash.Hashed(health.revision(), 0, 0)
                        : new DataHash.Unable("its etcd cannot hash its keys")));
    }

    private Map<MemberId, DataHash> readHashes(ClusterState seen, List<MemberData> members)
            throws InterruptedException {
        var furthest = MemberData.furthest(members).orElseThrow();
        var groups = MemberData.groupByRevision(members);
        if (groups.size() > 1) {
            // Some members will never reach the highest revision, but may agree with each other.
            var revisions = new HashMap<MemberData, Long>();
            groups.forEach(group -> group.forEach(one ->
                    revisions.put(one, MemberData.furthest(group).orElseThrow().revision())));
            return readHashes(seen, members, one -> revisions.getOrDefault(one, one.revision()));
        }
        var hashes = readHashes(seen, members, _ -> furthest.revision());
        for (var tries = 0; tries < COMPACTION_RETRIES && wasCompacted(hashes); tries++) {
            hashes = hashInParallel(members, readRevision(members.getLast()).orElse(furthest.revision()));
        }
        return hashes;
    }

    private Map<MemberId, DataHash> readHashes(
            ClusterState seen, List<MemberData> members, ToLongFunction<MemberData> revision)
            throws InterruptedException {
        var hashes = new HashMap<MemberId, DataHash>();
        for (var one : members) {
            prefetchDatabase(seen, one);
            hashes.put(one.member().id(), readHash(one, revision.applyAsLong(one)));
        }
        return hashes;
    }

    /// Checks whether a compaction has removed the revision, or has run between two members' turns.
    private static boolean wasCompacted(Map<MemberId, DataHash> hashes) {
        var compactions = hashes.values().stream()
                .flatMap(hash ->
                        hash instanceof DataHash.Hashed hashed ? Stream.of(hashed.compactRevision()) : Stream.empty())
                .distinct();
        return hashes.containsValue(new DataHash.Compacted()) || compactions.count() > 1;
    }

    /// Any later revision also includes the writes that the observation saw.
    private Optional<Long> readRevision(MemberData one) {
        return etcd.observe(one.endpoint(), DEADLINE) instanceof EndpointView.Answered answered
                        && answered.reading() instanceof EndpointView.Current current
                ? Optional.of(current.revision())
                : Optional.empty();
    }

    /// A hash that has begun is not disturbed by a compaction, so this works however often the cluster compacts.
    private Map<MemberId, DataHash> hashInParallel(List<MemberData> members, long revision)
            throws InterruptedException {
        return BatchRunner.mapAllInParallel(
                        members, one -> Map.entry(one.member().id(), readHash(one, revision)))
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /// etcd reads uncached data page by page. Its host reads the whole file in one pass, several times as fast.
    private void prefetchDatabase(ClusterState seen, MemberData one) {
        var host = one.endpoint().address();
        if (one.bytes() > EtcdReader.PREFETCH_ABOVE_BYTES && hosts.isPresent()) {
            seen.data(host).ifPresent(data -> hosts.get().prefetchDatabase(host, data.path(), hashDeadline(one)));
        }
    }

    private static Duration hashDeadline(MemberData one) {
        return DEADLINE.plusSeconds(one.bytes() / DISK_BYTES_PER_SECOND);
    }

    private DataHash readHash(MemberData one, long revision) throws InterruptedException {
        var deadline = hashDeadline(one);
        var hash = etcd.readHash(one.endpoint(), revision, deadline);
        for (var tries = 1; hash instanceof DataHash.Behind && tries < MAX_TRIES; tries++) {
            clock.pause(RETRY_PAUSE);
            hash = etcd.readHash(one.endpoint(), revision, deadline);
        }
        return hash;
    }
}
