package dev.quorate.core.observe;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.Copy;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.DataTimes;
import dev.quorate.core.cluster.data.DatabaseEnd;
import dev.quorate.core.cluster.data.LogEntry;
import dev.quorate.core.cluster.data.Shared;
import dev.quorate.core.cluster.data.StoredChange;
import dev.quorate.core.cluster.data.V2Writes;
import dev.quorate.core.cluster.data.WalIdentity;
import dev.quorate.core.cluster.hosts.HostView.DataDirectory;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.port.HostReader;
import java.time.Duration;
import java.util.Optional;

/// Searches for a stopped member's last write in the Raft logs of the healthy voters. Unlike a question about a key,
/// this finds another history after a compaction too, and for a key that both have written at the same revision.
///
/// An equal entry proves nothing. Where rolled-back members use a term again, Raft takes the two logs for one and goes
/// on replicating, although earlier entries differ.
record RaftLogComparer(HostReader hosts) {
    private static final Duration READ_DEADLINE = Duration.ofSeconds(10);

    /// A second voter is asked because the first may have joined later, or have been sent a snapshot.
    private static final int MAX_VOTERS_ASKED = 2;

    /// Returns the data with what the logs say of it. Its `shared` is the answer about its newest key so far.
    DataDirectory compareWithVoters(DataDirectory data, ClusterState seen) {
        return compareDatabase(data, seen)
                .withV2(data.v2().map(writes -> writes.withShared(compareV2(writes, data, seen))));
    }

    /// The log is the only evidence of v2 writes. Their last one counts as shared unless the first one differs.
    private Shared compareV2(V2Writes writes, DataDirectory data, ClusterState seen) {
        var last = Shared.UNKNOWN;
        for (var entry : writes.entries()) {
            last = switch (ClusterHealth.of(seen)) {
                case ClusterHealth.Clear health
                when belongsTo(health.id(), data) ->
                    findInVoterWals(entry, seen, health).orElse(Shared.UNKNOWN);
                case ClusterHealth.NoQuorum _ when conflictsWithYoungerLog(data, entry, 0, seen) -> Shared.NO;
                case ClusterHealth.Clear _, ClusterHealth.NoQuorum _, ClusterHealth.Blind _ -> Shared.UNKNOWN;
            };
            if (last == Shared.NO) {
                break;
            }
        }
        return last;
    }

    private DataDirectory compareDatabase(DataDirectory data, ClusterState seen) {
        if (ClusterHealth.of(seen) instanceof ClusterHealth.NoQuorum && !data.damaged()) {
            return data.withLogAndDatabase(
                    data.end(),
                    data.database()
                            .map(stored -> stored.lastWrite()
                                    .filter(entry -> conflictsWithYoungerLog(data, entry, stored.revision(), seen))
                                    .map(_ -> stored.withShared(Shared.NO))
                                    .orElse(stored)));
        }
        if (!(ClusterHealth.of(seen) instanceof ClusterHealth.Clear health)
                || data.damaged()
                || !belongsTo(health.id(), data)) {
            return data;
        }
        var database = data.database()
                .map(stored -> stored.lastWrite()
                        .filter(_ -> needsComparison(stored, health))
                        .flatMap(entry -> findInVoterWals(entry, seen, health))
                        .filter(Shared.NO::equals)
                        .map(stored::withShared)
                        .orElse(stored));
        return data.withLogAndDatabase(data.end(), database);
    }

    /// Without a quorum there is no cluster to ask. A founder whose data is younger and goes as far may have begun
    /// again with an empty disk, and its revision would then pass for the newer one.
    private boolean conflictsWithYoungerLog(DataDirectory data, LogEntry entry, long revision, ClusterState seen) {
        var born = data.times().flatMap(DataTimes::born).orElse(null);
        var id = data.wal().map(WalIdentity::cluster).orElse(null);
        return born != null
                && id != null
                && seen.addresses().stream()
                        .filter(host -> seen.isFoundedAfter(born, host)
                                && belongsTo(id, seen.data(host).orElseThrow()))
                        .filter(host -> Copy.on(host, seen)
                                .filter(copy -> copy.extent().revision() >= revision)
                                .isPresent())
                        .limit(MAX_VOTERS_ASKED)
                        .anyMatch(host -> hosts.hasWalEntry(
                                        host, seen.data(host).orElseThrow().path(), entry, READ_DEADLINE)
                                == Shared.NO);
    }

    /// A copy that is ahead needs no comparison, and two histories hardly create the same key at the same revision.
    private static boolean needsComparison(DatabaseEnd stored, ClusterHealth.Clear health) {
        return stored.revision() <= health.revision()
                && switch (stored.shared()) {
                    case NO -> false;
                    case UNKNOWN -> true;
                    case YES -> stored.newest().filter(StoredChange::creation).isEmpty();
                };
    }

    private Optional<Shared> findInVoterWals(LogEntry entry, ClusterState seen, ClusterHealth.Clear health) {
        var voters = health.healthyVoters().stream()
                .flatMap(voter -> seen.answeringAs(voter.id()).stream())
                .map(view -> view.endpoint().address())
                .limit(MAX_VOTERS_ASKED)
                .toList();
        for (var host : voters) {
            var answer = seen.data(host)
                    .filter(data -> belongsTo(health.id(), data))
                    .map(data -> hosts.hasWalEntry(host, data.path(), entry, READ_DEADLINE))
                    .filter(shared -> shared != Shared.UNKNOWN);
            if (answer.isPresent()) {
                return answer;
            }
        }
        return Optional.empty();
    }

    /// A restore begins a new log, so only logs of one cluster id can be compared.
    private static boolean belongsTo(ClusterId id, DataDirectory data) {
        return data.wal().filter(log -> log.cluster().equals(id)).isPresent();
    }
}
