package dev.quorate.core.assessment.health;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.AsideCopy;
import dev.quorate.core.cluster.data.DataPresence;
import dev.quorate.core.cluster.data.LogEnd;
import dev.quorate.core.cluster.data.Sighting;
import dev.quorate.core.cluster.data.WalIdentity;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.past.HistoryBreak;
import dev.quorate.core.cluster.past.HistoryBreak.Timeline;
import dev.quorate.core.cluster.past.Lineage;
import dev.quorate.core.cluster.snapshots.Snapshot;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;

/// One copy of a cluster's data, and how it compares with one other: members, directories that were set aside,
/// snapshots, and what the bot saw earlier. The survey chooses among all of them.
///
/// A restore gives the cluster another id and lets revisions jump or go back, so between ids the later one wins. Under
/// one id, revisions decide where they certainly differ, because even an empty cluster's log grows. Often they do not
/// differ for certain, since a database lags behind its log. Then the log decides, as in a Raft election.
///
/// Across a break in the history no number counts. The copy with the lost writes comes first, because the other one
/// may lack everything that was ever stored. Each side then lacks writes of the other.
///
/// - `cluster`: the id that the data belongs to, if that is known
/// - `end`: where its log ends, if the log was read
public record Copy(
        Source source,
        Optional<ClusterId> cluster,
        DataExtent extent,
        Optional<LogEnd> end,
        Lineage lineage,
        Timeline timeline,
        DataPresence presence) {

    public static Copy unplaced(
            Source source, Optional<ClusterId> cluster, DataExtent extent, Optional<LogEnd> end, Lineage lineage) {
        return new Copy(
                source, cluster, extent, end, lineage, Timeline.UNKNOWN, DataPresence.ofDatabase(extent.revision()));
    }

    /// What the copy was read from, which decides the numbers that can be trusted.
    public enum Source {
        /// The log, and the database if there is one.
        LOG,
        /// A running member. It reports its commit index, and not the end of its log.
        STATUS,
        /// A database without its log. Its index stands still while no key changes, and differs among equal members.
        DATABASE,
        /// Only a revision.
        REVISION
    }

    /// Returns the data of the member on this host, from its files or its endpoint. Empty if there is none, or if it
    /// was not read.
    public static Optional<Copy> on(Address host, ClusterState seen) {
        var stored = seen.data(host).flatMap(data -> of(data, seen.lineage()));
        return stored.filter(copy -> copy.source == Source.LOG)
                .or(() -> findAnswerOf(host, seen)
                        .map(view -> of(view.status(), seen.lineage())
                                .placed(open -> seen.data(host)
                                                .filter(open::isBornSince)
                                                .isPresent()
                                        ? Timeline.CURRENT
                                        : open.locate(view.status()))))
                .or(() -> stored);
    }

    /// The endpoint may know the host by another name.
    private static Optional<EndpointView.Answered> findAnswerOf(Address host, ClusterState seen) {
        var running = seen.unit(host).filter(HostView.UnitFacts::running);
        var log = running.flatMap(_ -> seen.wal(host));
        return seen.findAnswerAt(host).or(() -> log.flatMap(own -> seen.answeringAs(own.member())));
    }

    public static Optional<Copy> of(HostView.DataDirectory data, Lineage lineage) {
        var source = data.end().isPresent() ? Source.LOG : Source.DATABASE;
        var cluster = data.wal().map(WalIdentity::cluster);
        return DataExtent.of(data)
                .map(extent -> Copy.unplaced(source, cluster, extent, data.end(), lineage)
                        .withPresence(data.presence())
                        .placed(open -> open.locate(data)));
    }

    public static Copy of(EndpointView.Status status, Lineage lineage) {
        var cluster = Optional.of(status.clusterId());
        return Copy.unplaced(Source.STATUS, cluster, DataExtent.of(status), Optional.empty(), lineage)
                .withPresence(status.presence())
                .placed(open -> open.locate(status));
    }

    /// Returns what the quorum serves. etcd 2 has no revisions, and some of its releases report no index.
    public static Copy of(ClusterHealth.Clear health, ClusterState seen) {
        var committed = seen.answered().stream()
                .mapToLong(view -> view.status().raftIndex())
                .max()
                .orElse(0);
        var source = committed > 0 ? Source.STATUS : Source.REVISION;
        var extent = new DataExtent(health.revision(), health.revision(), 0, committed);
        return Copy.unplaced(source, Optional.of(health.id()), extent, Optional.empty(), seen.lineage())
                .withPresence(health.presence(seen))
                .placed(_ -> Timeline.CURRENT);
    }

    public static Copy of(Snapshot snapshot, Lineage lineage) {
        return atRevision(snapshot.provenance().cluster(), snapshot.revision(), lineage)
                .placed(open -> open.locate(snapshot, lineage));
    }

    /// Only the database of such a copy is read, so it may have the v2 keys that the cluster had.
    public static Copy of(AsideCopy aside, Lineage lineage) {
        var v2 = lineage.v2().hasKeys() ? DataPresence.UNKNOWN : DataPresence.NONE;
        return atRevision(lineage.clusterSetAsideIn(aside.path()), aside.revision(), lineage)
                .withPresence(DataPresence.ofDatabase(aside.revision()).or(v2))
                .placed(open -> aside.database().map(open::locate).orElse(Timeline.UNKNOWN));
    }

    public static Copy of(Sighting sighting, Lineage lineage) {
        return atRevision(Optional.of(sighting.cluster()), sighting.revision(), lineage)
                .withPresence(DataPresence.of(sighting.revision(), lineage.v2()))
                .placed(open -> open.lost().equals(sighting) ? Timeline.LOST : Timeline.UNKNOWN);
    }

    private Copy placed(Function<HistoryBreak, Timeline> locate) {
        return lineage.continuity().openBreak().map(locate).map(this::in).orElse(this);
    }

    public Copy in(Timeline side) {
        return new Copy(source, cluster, extent, end, lineage, side, presence);
    }

    private Copy withPresence(DataPresence found) {
        return new Copy(source, cluster, extent, end, lineage, timeline, found);
    }

    /// Whether one of the two has writes that the cluster has lost, and the other is of the history that followed.
    public boolean isAcrossBreakFrom(Copy other) {
        return timeline != other.timeline && timeline != Timeline.UNKNOWN && other.timeline != Timeline.UNKNOWN;
    }

    public static Copy atRevision(Optional<ClusterId> cluster, long revision, Lineage lineage) {
        return Copy.unplaced(
                Source.REVISION, cluster, new DataExtent(revision, revision, 0, 0), Optional.empty(), lineage);
    }

    /// Data of which only the cluster id is known.
    public static Copy unread(ClusterId cluster, Lineage lineage) {
        var unknown = new DataExtent(0, Long.MAX_VALUE, 0, 0);
        return Copy.unplaced(Source.REVISION, Optional.of(cluster), unknown, Optional.empty(), lineage);
    }

    /// Sorts by the number of copies that are ahead, which is an order even where some pairs cannot be compared. Items
    /// without a copy come last, and equal ones keep their order.
    public static <T> List<T> furthestFirst(List<T> items, Function<T, Optional<Copy>> copyOf) {
        var copies = items.stream().map(copyOf).toList();
        var known = copies.stream().flatMap(Optional::stream).toList();
        Function<Copy, Long> countAhead =
                own -> known.stream().filter(other -> other.isAheadOf(own)).count();
        var ahead = copies.stream()
                .map(copy -> copy.map(countAhead).orElse(Long.MAX_VALUE))
                .toList();
        return IntStream.range(0, items.size())
                .boxed()
                .sorted(Comparator.comparing(ahead::get))
                .map(items::get)
                .toList();
    }

    /// Whether no key was ever written, as on a member that lost its disk and bootstrapped its cluster again.
    public boolean isEmpty() {
        return presence.isEmpty();
    }

    /// Whether the other copy has another cluster id that this one gives way to: a later one, or one with data.
    public boolean isOutdatedBy(Copy other) {
        return hasOtherClusterId(other)
                && !(timeline == Timeline.LOST && other.timeline == Timeline.CURRENT)
                && !other.isEmpty()
                && (isEmpty() || lineage.supersedes(other.cluster.orElseThrow(), cluster.orElseThrow()));
    }

    /// Whether this copy certainly has more than the other one.
    public boolean isAheadOf(Copy other) {
        if (isAcrossBreakFrom(other)) {
            return timeline == Timeline.LOST;
        }
        if (isOutdatedBy(other) || other.isOutdatedBy(this)) {
            return other.isOutdatedBy(this);
        }
        if (hasV2KeysUnlike(other) || other.hasV2KeysUnlike(this)) {
            return hasV2KeysUnlike(other);
        }
        if (hasHigherRevisionThan(other) || other.hasHigherRevisionThan(this)) {
            return hasHigherRevisionThan(other);
        }
        if (source == Source.REVISION
                || other.source == Source.REVISION
                || (source == Source.DATABASE && extent.revision() < other.extent.revision())) {
            return false;
        }
        var isByTerm = extent.term() != 0 && other.extent.term() != 0 && extent.term() != other.extent.term();
        return isByTerm ? extent.term() > other.extent.term() : extent.index() > other.extent.index();
    }

    /// Whether this copy has more than is known of the other one, whose log may or may not make up for that.
    public boolean mayBeAheadOf(Copy other) {
        return isAheadOf(other) || (!other.isAheadOf(this) && extent.revision() > other.extent.revision());
    }

    /// Whether the other copy knows of a committed entry that this one does not have. Such an entry was in the logs of
    /// a majority, so this member has lost data or never received it.
    public boolean lacksCommittedOf(Copy other) {
        if (isAcrossBreakFrom(other)) {
            return !other.isEmpty();
        }
        if (isOutdatedBy(other) || other.isOutdatedBy(this)) {
            return isOutdatedBy(other);
        }
        if (hasV2KeysUnlike(other) || other.hasV2KeysUnlike(this)) {
            return other.hasV2KeysUnlike(this);
        }
        if (source == Source.DATABASE) {
            return other.extent.revision() > extent.revision();
        }
        if (other.hasHigherRevisionThan(this)) {
            return true;
        }
        // The log of an empty member grows too, and holds nothing that could be lost.
        var hasIndexes = source != Source.REVISION && other.source != Source.REVISION;
        return hasIndexes
                && !(DataPresence.ofDatabase(other.extent.atMost())
                                .or(other.presence)
                                .isEmpty()
                        && presence.hasData())
                && other.committedIndex() > extent.index();
    }

    /// Whether this copy's log would win an election against the other's, though it lacks what that has committed.
    public boolean overrules(Copy other) {
        var wins = end.isPresent()
                && other.end.isPresent()
                && (extent.term() == other.extent.term()
                        ? extent.index() >= other.extent.index()
                        : extent.term() > other.extent.term());
        return wins && lacksCommittedOf(other);
    }

    /// Like `overrules`, and true where the term of this copy's last entry would decide and is not known.
    public boolean mayOverrule(Copy other) {
        return end.isPresent() ? overrules(other) : lacksCommittedOf(other);
    }

    /// The last entry that it has and knows to be committed.
    private long committedIndex() {
        return Math.min(extent.index(), end.map(LogEnd::commit).orElse(Long.MAX_VALUE));
    }

    /// No revision counts v2 keys, and the log of an empty member may be the longer one.
    private boolean hasV2KeysUnlike(Copy empty) {
        return presence == DataPresence.V2_KEYS && empty.isEmpty();
    }

    /// Whether it has data of which its revision says nothing.
    public boolean hasOnlyV2Keys() {
        return presence == DataPresence.V2_KEYS
                && !DataPresence.ofDatabase(extent.revision()).hasData();
    }

    private boolean hasHigherRevisionThan(Copy other) {
        return extent.revision() > other.extent.atMost();
    }

    private boolean hasOtherClusterId(Copy other) {
        return cluster.isPresent() && other.cluster.isPresent() && !cluster.equals(other.cluster);
    }

    /// For people: `revision 298 (Raft index 310)`.
    public String words() {
        var amount = hasOnlyV2Keys() ? "v2 keys up to Raft index " + extent.index() : extent.words();
        return amount + (timeline == Timeline.LOST ? " from before the loss of data" : "");
    }
}
