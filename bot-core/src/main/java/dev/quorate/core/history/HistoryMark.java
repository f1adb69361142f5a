package dev.quorate.core.history;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Copy;
import dev.quorate.core.cluster.HistoryBreak;
import dev.quorate.core.cluster.HostView;
import dev.quorate.core.cluster.Lineage;
import dev.quorate.core.cluster.MemberData;
import dev.quorate.core.cluster.MemberId;
import dev.quorate.core.cluster.Shared;
import dev.quorate.core.cluster.Sighting;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// What the bot remembers of the history that a cluster serves. Clients cannot write any of it away.
///
/// - `term`: the Raft term; 0 if only the sighting is known, as in the store of an earlier release
/// - `servedBy`: the members that were seen to serve this history
/// - `unconfirmed`: an earlier sighting whose evidence was gone when it was checked, while a member has been down
///   since
public record HistoryMark(
        Sighting sighting, long term, Set<MemberId> servedBy, KeyEvidence evidence, Optional<Sighting> unconfirmed) {
    public HistoryMark {
        servedBy = Set.copyOf(servedBy);
    }

    public static HistoryMark of(Sighting sighting) {
        return new HistoryMark(sighting, 0, Set.of(), KeyEvidence.NONE, Optional.empty());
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
        if (health.members().stream().anyMatch(member -> !member.started() && servedBy.contains(member.id()))) {
            return Optional.of(HistoryBreak.Sign.UNSTARTED_MEMBER);
        }
        return hasShorterLog(MemberData.of(seen, health), health)
                ? Optional.of(HistoryBreak.Sign.SHORTER_LOG)
                : Optional.empty();
    }

    /// Returns a break that only the hosts show: members began again with empty disks, and lost their quorum before
    /// the bot saw them serve.
    public Optional<HistoryBreak> findBreakOnHosts(ClusterState seen) {
        return seen.health() instanceof ClusterHealth.NoQuorum
                ? findConflictOfLogs(seen).or(() -> findOtherBeginning(seen))
                : Optional.empty();
    }

    /// The log of such a member conflicts with one from before the mark.
    private Optional<HistoryBreak> findConflictOfLogs(ClusterState seen) {
        var younger = seen.addresses().stream()
                .filter(host -> Lineage.isFoundedAfter(sighting.at(), host, seen))
                .toList();
        return seen.addresses().stream()
                .filter(host -> !younger.isEmpty() && !younger.contains(host))
                .flatMap(host -> seen.database(host).stream())
                .filter(stored -> stored.shared() == Shared.NO)
                .map(stored -> Math.min(stored.revision(), sighting.revision()))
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
                .map(HostView.WalIdentity::member)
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
