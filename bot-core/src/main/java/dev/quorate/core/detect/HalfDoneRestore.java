package dev.quorate.core.detect;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.BotCommand;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Copy;
import dev.quorate.core.cluster.DatabaseEnd;
import dev.quorate.core.cluster.RestoreReach;
import dev.quorate.core.detect.data.UnfinishedRestoreCause;
import dev.quorate.core.detect.loss.OwnBackup;
import dev.quorate.core.detect.loss.RebuildSource;
import dev.quorate.core.finding.Cure;
import dev.quorate.core.finding.Finding;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// The way on from a restore by hand that has left hosts with data from which etcd cannot start.
record HalfDoneRestore(ClusterState seen, List<Finding> found) {
    /// Whether a restore by hand has failed, and its snapshot has more than the best member's own data.
    boolean isAheadOf(Optional<Address> survivor) {
        long kept = survivor.flatMap(host -> Copy.on(host, seen))
                .map(copy -> copy.extent().revision())
                .orElse(survivor.isEmpty() ? 0 : Long.MAX_VALUE);
        return listHalfRestored().anyMatch(revision -> revision > kept);
    }

    /// Returns the revision on each host whose restore has to be repeated.
    private LongStream listHalfRestored() {
        return seen.addresses().stream()
                .filter(host -> found.stream()
                        .anyMatch(one -> one.isOn(host) && UnfinishedRestoreCause.needsSnapshotAgain(one, seen)))
                .mapToLong(
                        host -> seen.database(host).map(DatabaseEnd::revision).orElse(1L));
    }

    /// Whoever has restored a file by hand wants that file's data, whatever else the bot has.
    List<Cure> adviseRestoreAgain(Optional<RestoreReach> reach) {
        var same = seen.catalog()
                .undamaged()
                .filter(snapshot -> listHalfRestored().anyMatch(revision -> revision == snapshot.revision()))
                .findFirst();
        if (same.isPresent()) {
            return List.of(RebuildSource.offer(
                    "Let me restore " + same.get().fileName() + " on all hosts. It has the same revision as the"
                            + " restored data. I keep the present files as a backup.",
                    BotCommand.restore(same.get()).losing(new RebuildSource(seen).unreachableHosts())));
        }
        var again = OwnBackup.adviseRestore(
                "Let me restore the same snapshot on all hosts. I keep their present files as a backup.", seen);
        var own = reach.map(one -> new Cure.Command(
                "Or restore the newest backup that I have, which goes up to " + one.describe() + ".",
                new RebuildSource(seen).restoreCommand(one),
                Cure.Turn.INSTEAD));
        return Stream.<Cure>concat(again.stream(), own.stream()).toList();
    }
}
