package dev.quorate.core.assessment.hosts;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.DatabaseEnd;
import dev.quorate.core.cluster.data.LogEnd;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.HostView.DataDirectory;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.versions.Generation;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;

/// What a new member may have to replay. Until the leader has taken its first raft snapshot, it sends its whole log
/// instead of its database. That log has every write and no defragmentation, so the new member's file can grow far
/// beyond those of the others.
///
/// - `databaseBytes`: the file of the member that sends; 0 if unknown
/// - `logBytes`: the size of its log; 0 if unknown, or if it sends no log
/// - `peakBytes`: an upper bound for the file that the replay makes
public record RaftLogReplay(long databaseBytes, long logBytes, long peakBytes) {
    public static final RaftLogReplay NONE = new RaftLogReplay(0, 0, 0);

    /// For people who let a member join by hand.
    private static final String REPLAY_WARNING =
            "The new member may replay the whole Raft log, exceed its quota and raise the NOSPACE alarm. To prevent"
                + " that, start it with quota-backend-bytes=-1. Once it is a voting member, defragment it, and restart"
                + " it with its usual quota.";

    /// The largest default of snapshot-count. A running member may not have read a smaller setting yet.
    private static final long SNAPSHOT_COUNT = 100_000;

    /// etcd allocates a whole segment at once. A smaller log is elsewhere, or its file system compresses it.
    private static final long SEGMENT_BYTES = 64_000_000;

    /// Allows for half-empty pages and for tombstones.
    private static final int FILE_BYTES_PER_LOG_BYTE = 3;

    /// Returns the worst case for a member that joins on this host: any other member may lead by then.
    public static RaftLogReplay estimateForJoiner(Address joiner, ClusterState seen) {
        return seen.answered().stream()
                .filter(view -> view.status().version().generation() == Generation.V3)
                .map(seen::nameOf)
                .filter(source -> !source.equals(joiner))
                .map(source -> estimateFromSource(source, seen))
                .max(Comparator.comparingLong(RaftLogReplay::peakBytes))
                .orElse(NONE);
    }

    /// Returns what the member on this host would send. It may be stopped.
    public static RaftLogReplay estimateFromSource(Address source, ClusterState seen) {
        var status = seen.findAnswerAt(source).map(EndpointView.Answered::status);
        var data = seen.data(source);
        var stored = data.flatMap(DataDirectory::database);
        long database = status.map(EndpointView.Status::dbBytes)
                .or(() -> stored.map(DatabaseEnd::bytes))
                .orElse(0L);
        var entries = status.map(EndpointView.Status::appliedIndex)
                .filter(index -> index > 0)
                .or(() -> data.flatMap(DataDirectory::end).map(LogEnd::index));
        if (entries.filter(count -> count - 1 > readSettingAtLeast(SNAPSHOT_COUNT, "ETCD_SNAPSHOT_COUNT", source, seen))
                .isPresent()) {
            return NONE;
        }
        var log =
                seen.facts(source).map(facts -> facts.memberBytes() - database).filter(bytes -> bytes >= SEGMENT_BYTES);
        var writes = Math.min(
                entries.orElse(SNAPSHOT_COUNT),
                status.map(EndpointView.Status::revision).orElse(Long.MAX_VALUE));
        var request = readSettingAtLeast(MemberQuota.MAX_REQUEST_BYTES, "ETCD_MAX_REQUEST_BYTES", source, seen);
        return new RaftLogReplay(database, log.orElse(0L), FILE_BYTES_PER_LOG_BYTE * log.orElse(writes * request));
    }

    /// Whether the replay can raise NOSPACE where a copy of the database would not.
    public boolean canExceedQuota(long quota) {
        return databaseBytes < quota && MemberQuota.isNearlyFull(peakBytes, quota);
    }

    /// Returns the warning for a join by hand, if it applies.
    public static Optional<String> warningFor(Address joiner, ClusterState seen) {
        var quota = MemberQuota.forHost(joiner, seen, Set.of()).bytes();
        return Optional.of(REPLAY_WARNING)
                .filter(_ -> estimateForJoiner(joiner, seen).canExceedQuota(quota));
    }

    private static long readSettingAtLeast(long usual, String variable, Address host, ClusterState seen) {
        return seen.unit(host)
                .flatMap(unit -> unit.setting(variable))
                .filter(text -> text.matches("\\d{1,18}"))
                .map(text -> Math.clamp(Long.parseLong(text), usual, 1L << 30))
                .orElse(usual);
    }
}
