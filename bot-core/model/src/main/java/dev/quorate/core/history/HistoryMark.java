package dev.quorate.core.history;

import dev.quorate.core.assessment.health.AdvertisedClientUrls;
import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.Copies;
import dev.quorate.core.assessment.health.Copy;
import dev.quorate.core.assessment.health.MemberData;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.DataPresence;
import dev.quorate.core.cluster.data.DatabaseEnd;
import dev.quorate.core.cluster.data.Shared;
import dev.quorate.core.cluster.data.Sighting;
import dev.quorate.core.cluster.data.V2Store;
import dev.quorate.core.cluster.data.WalIdentity;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.past.HistoryBreak;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// What the bot remembers of the history that a cluster serves. Clients cannot write any of it away.
///
/// - `term`: the Raft term; 0 if only the sighting is known
/// - `servedBy`: the members that were seen to serve this history
/// - `unconfirmed`: an earlier sighting whose evidence was gone when it was checked, while a member has been down
///   since
/// - `v2`: the v2 store of that history
public record HistoryMark(
        Sighting sighting,
        long term,
        Set<MemberId> servedBy,
        KeyEvidence evidence,
        Optional<Sighting> unconfirmed,
        V2Store v2) {
    public HistoryMark {
        servedBy = Set.copyOf(servedBy);
    }

    /// Whether there is anything in this history that could be lost.
    public boolean hasData() {
        return DataPresence.of(sighting.revision(), v2).hasData();
    }

    public static HistoryMark of(Sighting sighting) {
        return new HistoryMark(sighting, 0, Set.of(), KeyEvidence.NONE, Optional.empty(), V2Store.OFF);
    }

    /// Returns the v2 store that most of the serving members have reached, unless this mark knows more.
    public V2Store renewV2(ClusterState seen, ClusterHealth.Clear health) {
        var stores = MemberData.of(seen, health).stream()
                .map(MemberData::v2)
                .sorted(Comparator.comparingLong(V2Store::index).reversed())
                .toList();
        var middle = stores.isEmpty() ? v2 : stores.get(stores.size() / 2);
        var isSwitchedOff = stores.stream().allMatch(V2Store.OFF::equals) && !stores.isEmpty();
        return v2.hasKeys() && !isSwitchedOff && (middle.index() < v2.index() || !middle.hasKeys()) ? v2 : middle;
    }

    /// Returns the history of a member that has served with data, although the cluster lists it as never started.
    /// That cluster was founded again under the old ids, whether or not the bot had seen the first one.
    public static Optional<HistoryMark> ofForgottenMember(ClusterState seen, ClusterHealth.Clear health) {
        var copies = new Copies(seen, health);
        for (var host : copies.unique()) {
            var data = seen.data(host).orElseThrow();
            var wal = data.wal().orElseThrow();
            var isForgotten = wal.cluster().equals(health.id())
                    && health.member(wal.member())
                            .filter(new AdvertisedClientUrls(seen)::isNeverStarted)
                            .isPresent()
                    && data.presence().hasData()
                    && data.end().filter(end -> end.term() > 1).isPresent();
            if (isForgotten && data.times().isPresent()) {
                var copy = Copy.of(data, seen.lineage()).orElseThrow();
                var end = new Sighting(
                        wal.cluster(),
                        copy.extent().revision(),
                        data.end().get().commit(),
                        data.times().get().written());
                var keys = data.database()
                        .flatMap(DatabaseEnd::newest)
                        .map(KeyEvidence::of)
                        .orElse(KeyEvidence.NONE);
                var v2 = copy.presence() == DataPresence.V2_KEYS
                        ? new V2Store(
                                copy.presence(),
                                0,
                                Optional.empty(),
                                data.database().isEmpty())
                        : V2Store.OFF;
                return Optional.of(new HistoryMark(end, 0, Set.of(wal.member()), keys, Optional.empty(), v2));
            }
        }
        return Optional.empty();
    }

    /// Returns how far most of the serving members go, so that one with damaged data does not set the mark.
    public static Sighting sight(ClusterState seen, ClusterHealth.Clear health) {
        var members = MemberData.of(seen, health).stream()
                .sorted(Comparator.comparingLong(MemberData::later).reversed())
                .toList();
        if (members.isEmpty()) {
            return new Sighting(health.id(), health.revision(), 0, seen.at());
        }
        var middle = members.get(members.size() / 2);
        return new Sighting(health.id(), middle.later(), middle.committed(), seen.at());
    }

    /// Returns what the status of the members shows against this history. It proves a break only if the observation
    /// began after the mark was made.
    public Optional<HistoryBreak.Sign> findContradiction(ClusterState seen, ClusterHealth.Clear health) {
        if (!health.id().equals(sighting.cluster())) {
            return Optional.of(HistoryBreak.Sign.OTHER_CLUSTER_ID);
        }
        if (health.revision() < sighting.revision()) {
            return Optional.of(HistoryBreak.Sign.LOWER_REVISION);
        }
        // A follower that has just received a snapshot can report an old term.
        if (health.term() > 0
                && health.term() < term
                && seen.answeringAs(health.leader()).isPresent()) {
            return Optional.of(HistoryBreak.Sign.LOWER_TERM);
        }
        if (health.members().stream()
                .filter(member -> servedBy.contains(member.id()))
                .anyMatch(new AdvertisedClientUrls(seen)::isNeverStarted)) {
            return Optional.of(HistoryBreak.Sign.UNSTARTED_MEMBER);
        }
        var members = MemberData.of(seen, health);
        if (2 * members.stream().filter(member -> member.v2().contradicts(v2)).count() > members.size()) {
            return Optional.of(HistoryBreak.Sign.OTHER_KEYS);
        }
        return hasShorterLog(members, health) ? Optional.of(HistoryBreak.Sign.SHORTER_LOG) : Optional.empty();
    }

    /// Returns a break that only the hosts show: members began again with empty disks, and lost their quorum before
    /// the bot saw them serve.
    public Optional<HistoryBreak> findBreakOnHosts(ClusterState seen) {
        return ClusterHealth.of(seen) instanceof ClusterHealth.NoQuorum
                ? findConflictOfLogs(seen).or(() -> findOtherBeginning(seen))
                : Optional.empty();
    }

    /// The log of such a member conflicts with one from before the mark.
    private Optional<HistoryBreak> findConflictOfLogs(ClusterState seen) {
        var younger = seen.addresses().stream()
                .filter(host -> seen.isFoundedAfter(sighting.at(), host))
                .toList();
        return seen.addresses().stream()
                .filter(host -> !younger.isEmpty() && !younger.contains(host))
                .flatMap(host -> seen.data(host).stream())
                .filter(data -> data.shared() == Shared.NO)
                .map(data -> Math.min(data.database().map(DatabaseEnd::revision).orElse(0L), sighting.revision()))
                .min(Comparator.naturalOrder())
                .map(firstLost -> toBreak(firstLost, younger, seen));
    }

    /// Its database lacks the oldest keys. That matters once its revision would pass for the newest.
    private Optional<HistoryBreak> findOtherBeginning(ClusterState seen) {
        var younger = seen.addresses().stream()
                .filter(host -> seen.data(host)
                        .filter(data -> hasBegunAgain(data, seen))
                        .isPresent())
                .toList();
        var copies = seen.addresses().stream()
                .flatMap(host -> Copy.on(host, seen).stream())
                .toList();
        return younger.stream()
                .filter(host -> Copy.on(host, seen)
                        .filter(own -> copies.stream().noneMatch(other -> other.isAheadOf(own)))
                        .isPresent())
                .findFirst()
                .flatMap(seen::database)
                .map(stored ->
                        toBreak(Math.min(stored.oldest().getLast().revision(), sighting.revision()), younger, seen));
    }

    private boolean hasBegunAgain(HostView.DataDirectory data, ClusterState seen) {
        var creations = evidence.oldest().created();
        var others = seen.addresses().stream()
                .flatMap(host -> seen.database(host).stream())
                .toList();
        return data.wal()
                        .filter(log -> log.cluster().equals(sighting.cluster()))
                        .isPresent()
                && data.times()
                        .filter(times -> times.written().isAfter(sighting.at()))
                        .isPresent()
                && data.database()
                        .filter(own -> own.contradicts(creations, others))
                        .isPresent();
    }

    private HistoryBreak toBreak(long firstLost, List<Address> younger, ClusterState seen) {
        var founders = younger.stream()
                .flatMap(host -> seen.wal(host).stream())
                .map(WalIdentity::member)
                .collect(Collectors.toSet());
        var found = new Sighting(sighting.cluster(), 0, 0, sighting.at());
        return new HistoryBreak(
                sighting,
                found,
                found.at(),
                HistoryBreak.Sign.OTHER_KEYS,
                new HistoryBreak.Fork(0, Math.max(2, firstLost), sighting.at()),
                Set.of(),
                founders,
                evidence.recent(),
                Map.of(),
                evidence.oldest().created());
    }

    /// Each revision takes an entry of the Raft log, and elections, leases and compactions take more. So the
    /// log grows at least as fast as the revision, and writes never make up for entries that were lost.
    /// Before 3.4, etcd does not report the two numbers in an order that this can rely on.
    private boolean hasShorterLog(List<MemberData> members, ClusterHealth.Clear health) {
        return term > 0
                && !members.isEmpty()
                && health.versions().stream().allMatch(version -> version.isAtLeast(3, 4, 0))
                && members.stream().allMatch(member -> {
                    var revisions = member.revision() - sighting.revision();
                    return revisions > 0 && member.committed() > 0 && member.committed() - sighting.index() < revisions;
                });
    }
}
