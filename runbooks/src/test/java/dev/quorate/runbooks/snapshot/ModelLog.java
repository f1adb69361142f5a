package dev.quorate.runbooks.snapshot;

import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.snapshots.Snapshot;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/// The changes that the members have sent to the bot. They tell which moments its log can have, whatever it says.
final class ModelLog {
    private final List<Stretch> stretches = new ArrayList<>();

    /// Changes of one history, without a gap. The first moment is the one before them.
    private record Stretch(ClusterId cluster, List<ModelCluster.Logged> moments) {
        boolean canStartFrom(Snapshot snapshot, ModelData data) {
            return !snapshot.isReplayed()
                    && snapshot.provenance().cluster().filter(cluster::equals).isPresent()
                    && !snapshot.at().isBefore(moments.getFirst().at())
                    && moments.stream().anyMatch(moment -> moment.data().equals(data));
        }
    }

    void noteSent(ClusterId cluster, long first, ModelData data, Instant now) {
        var before = data.at(first - 1);
        if (stretches.isEmpty()
                || !stretches.getLast().cluster().equals(cluster)
                || !stretches.getLast().moments().getLast().data().equals(before)) {
            stretches.add(new Stretch(cluster, new ArrayList<>(List.of(new ModelCluster.Logged(now, before)))));
        }
        data.past.stream()
                .filter(one -> one.revision >= first)
                .forEach(one -> stretches.getLast().moments().add(new ModelCluster.Logged(now, one)));
    }

    /// Returns the moments that a replay reaches from a snapshot in this folder, the oldest first.
    List<ModelCluster.Logged> listRestorable(ModelFolder folder) {
        var snapshots = folder.snapshots();
        var found = new ArrayList<ModelCluster.Logged>();
        for (var stretch : stretches) {
            var oldest = snapshots.stream()
                    .filter(one -> stretch.canStartFrom(one, folder.dataOf(one.sha256())))
                    .mapToLong(Snapshot::revision)
                    .min()
                    .orElse(Long.MAX_VALUE);
            stretch.moments().stream()
                    .filter(one -> one.data().revision >= oldest)
                    .forEach(found::add);
        }
        return found;
    }
}
