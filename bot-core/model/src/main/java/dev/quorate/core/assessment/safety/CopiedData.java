package dev.quorate.core.assessment.safety;

import dev.quorate.core.assessment.backups.SnapshotCatalog;
import dev.quorate.core.assessment.health.Copy;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.DataTimes;
import dev.quorate.core.cluster.data.Sighting;
import dev.quorate.core.cluster.data.StoredMembers;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.text.Utc;
import java.util.Optional;
import java.util.stream.Stream;

/// A member's data that somebody has copied into its directory, beside all that the bot knows of the cluster's data.
record CopiedData(ClusterState seen, StartRequest start, HostView.DataDirectory data) {
    static Optional<CopiedData> find(ClusterState seen, StartRequest start) {
        return seen.data(start.host())
                .filter(data -> data.times().filter(DataTimes::isOfACopy).isPresent())
                .map(data -> new CopiedData(seen, start, data));
    }

    /// Whether etcd may start from it as from the original. That never holds for one member among several, however
    /// far its copy goes: it may have voted or acknowledged an entry since, and the others rely on that.
    boolean canStandInForOriginal() {
        return isOfOnlyMember() && hasAllKnownWrites();
    }

    /// The copy's own list is not enough, because it may be from before the cluster grew.
    private boolean isOfOnlyMember() {
        var listed = data.database().stream()
                .flatMap(stored -> stored.members().stream())
                .map(StoredMembers.One::id)
                .toList();
        return start.voters() == 1
                && listed.size() == 1
                && data.wal().filter(log -> listed.contains(log.member())).isPresent()
                && seen.answered().isEmpty()
                && seen.endpoints().size() == 1
                && seen.addresses().stream()
                        .filter(host -> !host.equals(start.host()))
                        .allMatch(host ->
                                seen.data(host).isPresent() && seen.wal(host).isEmpty());
    }

    /// A database that is ahead of its log was copied while etcd ran.
    private boolean hasAllKnownWrites() {
        var own = Copy.of(data, seen.lineage()).orElse(null);
        var last = findLastSighting().orElse(null);
        if (own == null || last == null || data.damaged() || data.end().isEmpty()) {
            return false;
        }
        var others = Stream.concat(
                SnapshotCatalog.of(seen).all().stream().map(snapshot -> Copy.of(snapshot, seen.lineage())),
                seen.aside().stream().map(aside -> Copy.of(aside, seen.lineage())));
        return seen.lineage().continuity().openBreak().isEmpty()
                && own.extent().revision() >= last.revision()
                && own.extent().index() >= last.index()
                && data.database().stream()
                        .allMatch(stored -> stored.index() <= own.extent().index())
                && others.noneMatch(other -> other.mayBeAheadOf(own));
    }

    /// Says in whole sentences how far the copy goes, and what it can be compared with.
    String describe() {
        var own = Copy.of(data, seen.lineage())
                .map(copy -> "The copy has " + copy.words() + ".")
                .orElse("I have not read how far the copy goes.");
        var last = findLastSighting()
                .map(then ->
                        " I last saw the cluster at revision " + then.revision() + ", at " + Utc.day(then.at()) + ".")
                .orElse(" I do not know which revision the cluster had.");
        return own
                + last
                + SnapshotCatalog.of(seen)
                        .latest()
                        .map(snapshot -> " My newest snapshot has revision " + snapshot.revision() + ".")
                        .orElse("");
    }

    private Optional<Sighting> findLastSighting() {
        return seen.before().filter(then -> seen.clusterIdOn(start.host()).equals(Optional.of(then.cluster())));
    }
}
