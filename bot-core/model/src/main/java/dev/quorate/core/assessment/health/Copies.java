package dev.quorate.core.assessment.health;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.DataPresence;
import dev.quorate.core.cluster.data.DataTimes;
import dev.quorate.core.cluster.data.DatabaseEnd;
import dev.quorate.core.cluster.data.Shared;
import dev.quorate.core.cluster.data.Sighting;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.HostView.DataDirectory;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.past.Continuity;
import dev.quorate.core.cluster.past.HistoryBreak;
import dev.quorate.core.cluster.past.Lineage;
import dev.quorate.core.cluster.pods.PodFacts;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Compares the cluster's data with the data on hosts where etcd is not running. A majority is healthy no matter what
/// it holds: members that return with empty or old disks outvote the one that has the data.
///
/// An entry that any member knows to be committed is in the logs of a majority. So if a stopped member has such an
/// entry and the cluster does not, the cluster has lost data, however healthy it is.
///
/// That holds only if the cluster was read after the copy. A copy that is ahead of an earlier reading proves nothing.
public record Copies(ClusterState seen, ClusterHealth.Clear cluster) {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm", Locale.ROOT);
    private static final DateTimeFormatter DATE_TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm", Locale.ROOT);

    /// A copy and its newest revision, wherever it is.
    public record Held(Address host, long revision) {
        public String words() {
            return host + " has revision " + revision;
        }
    }

    /// Lists the members' copies, the furthest first, without needing a quorum. Empty if fewer than two are known.
    public static List<Held> held(ClusterState seen) {
        var all = Copy.furthestFirst(seen.addresses(), host -> Copy.on(host, seen)).stream()
                .flatMap(host -> Copy.on(host, seen).stream()
                        .filter(copy -> !copy.hasOnlyV2Keys())
                        .map(copy -> new Held(host, copy.extent().revision())))
                .filter(held -> held.revision() > 0)
                .toList();
        return all.size() < 2 ? List.of() : all;
    }

    /// How the data of a stopped member relates to the cluster's data.
    public sealed interface Standing {}

    /// The cluster has all of the member's data, as far as can be determined, or the member has none.
    public record Covered() implements Standing {}

    /// The member's data is ahead of the cluster's.
    public record Further() implements Standing {}

    /// The member's data is not an older state of this cluster. `why` is a clause.
    public record Apart(String why) implements Standing {}

    /// The cluster is ahead, but it may not be the same cluster: it may have been re-created with its old ids.
    public record Unsure() implements Standing {}

    /// Both log and database are damaged: etcd would not start from them, and there is nothing to compare.
    public record Ruined() implements Standing {}

    /// The data was not read, or only after the cluster was. The member's etcd may be running, or the host denies
    /// access.
    public record Unread() implements Standing {}

    public Standing standing(Address host) {
        var standing = compareIgnoringTime(host);
        return isUnique(standing) && hasSameClusterId(host) && !hasConflictingWrite(host) && !isClusterReadAfter(host)
                ? new Unread()
                : standing;
    }

    /// Another change at the same revision stays another one, whenever either was read. So does a lost one.
    private boolean hasConflictingWrite(Address host) {
        return seen.data(host).filter(data -> data.shared() == Shared.NO).isPresent()
                || Copy.on(host, seen)
                        .filter(copy -> copy.timeline() == HistoryBreak.Timeline.LOST)
                        .isPresent();
    }

    /// Whether some copy is ahead of what the cluster answered, whenever that was. Only a later answer can confirm it.
    public boolean seemsBehind() {
        return seen.hosts().stream().anyMatch(host -> isUnique(compareIgnoringTime(host.address())));
    }

    /// A cluster never catches up with data under another id, so the order of the readings does not matter there.
    private boolean hasSameClusterId(Address host) {
        return seen.clusterIdOn(host).equals(Optional.of(cluster.id()));
    }

    private Standing compareIgnoringTime(Address host) {
        return seen.data(host)
                .map(data -> compareData(seen.host(host).orElseThrow(), data))
                .orElseGet(Unread::new);
    }

    /// The time of a host's view is when it was complete; that of an endpoint's is when the question was sent.
    private boolean isClusterReadAfter(Address host) {
        var read = seen.host(host).orElseThrow().evidence().at();
        return seen.servingEndpoints().stream()
                .anyMatch(view -> !view.evidence().at().isBefore(read));
    }

    /// Returns the hosts whose silent member commits entries. It has a quorum, whatever the endpoints say.
    public static List<Address> growing(ClusterState seen) {
        Predicate<DataDirectory> grows =
                data -> data.database().filter(DatabaseEnd::growing).isPresent();
        return seen.hosts().stream()
                .filter(host -> host.data().filter(grows).isPresent())
                .map(HostView::address)
                .toList();
    }

    /// Returns the hosts, members or not, that hold data which the cluster lacks.
    public List<Address> unique() {
        return seen.hosts().stream()
                .map(HostView::address)
                .filter(host -> isUnique(standing(host)))
                .toList();
    }

    /// Returns the members that answer with data from before a loss, and do not follow the others. Their files can be
    /// compared only once etcd has stopped.
    public List<Address> runningWithLostData() {
        return cluster.downVoters().stream()
                .map(Member::address)
                .filter(host -> Copy.on(host, seen)
                        .filter(copy ->
                                copy.source() == Copy.Source.STATUS && copy.timeline() == HistoryBreak.Timeline.LOST)
                        .isPresent())
                .toList();
    }

    /// Whether the host's own history is the short one of a second cluster with the same id, which hosts with empty
    /// disks have founded while this one kept its data. Its log has the id of a founder that this cluster has
    /// since removed, and is younger than a healthy member's.
    public boolean hasFoundedSecondCluster(Address host) {
        if (!(standing(host) instanceof Apart) || !hasSameClusterId(host) || lost().isPresent()) {
            return false;
        }
        var member = seen.wal(host).orElseThrow().member();
        var times = seen.data(host).flatMap(DataDirectory::times);
        var created = times.filter(known -> !known.isOfACopy()).flatMap(DataTimes::born);
        return Lineage.isFounder(member, seen.hosts())
                && cluster.member(member).isEmpty()
                && created.isPresent()
                && creationTimes().stream().flatMap(Optional::stream).anyMatch(created.get()::isAfter);
    }

    /// Returns the last sighting of a history that the cluster has left. If the cluster was not checked against the
    /// evidence, as during a recovery, only a lower revision or an earlier id shows that.
    public Optional<Sighting> lost() {
        return switch (seen.lineage().continuity()) {
            case Continuity.Same _ -> Optional.empty();
            case Continuity.Broken(var open) -> Optional.of(open.lost());
            case Continuity.Unknown _ -> findHigherSighting();
        };
    }

    private Optional<Sighting> findHigherSighting() {
        return seen.before()
                .filter(then -> !then.at().isAfter(seen.at()))
                .filter(new ClusterIdComparison(seen, cluster)::hasLostDataSince);
    }

    public static boolean isUnique(Standing standing) {
        return standing instanceof Further || standing instanceof Apart;
    }

    /// Describes both sides: `the running cluster has revision 1, while 10.0.1.1 has revision 298`.
    public String words(Address host) {
        var found = seen.data(host);
        var written = found.flatMap(DataDirectory::times)
                .map(times -> " (last written " + time(times.written()) + ")")
                .orElse("");
        var both = "the running cluster has " + describeClusterExtent(found) + ", while " + host + " has "
                + found.map(this::describeExtent).orElse("unknown data") + written;
        return standing(host) instanceof Apart(var why) ? both + ", and " + why : both;
    }

    private Standing compareData(HostView host, DataDirectory data) {
        if (data.wal().isEmpty()) {
            return new Covered();
        }
        var id = data.wal().get().cluster();
        var side = Copy.of(data, seen.lineage()).map(Copy::timeline).orElse(HistoryBreak.Timeline.UNKNOWN);
        if (side == HistoryBreak.Timeline.LOST) {
            return id.equals(cluster.id()) && hasHigherRevision(data)
                    ? new Further()
                    : new Apart("that data is from before the cluster lost its own");
        }
        if (!id.equals(cluster.id())) {
            return new ClusterIdComparison(seen, cluster).compareData(host, data, id);
        }
        if (data.end().isEmpty() && data.database().isEmpty()) {
            return data.damaged() ? new Ruined() : new Unread();
        }
        if (isAheadOfCluster(data)) {
            return new Further();
        }
        return findDivergence(data)
                .<Standing>map(Apart::new)
                .orElseGet(() -> mayPredateCluster(data) || mayPredateBreak(data, side) ? new Unsure() : new Covered());
    }

    private boolean isAheadOfCluster(DataDirectory data) {
        return Copy.of(data, seen.lineage())
                .filter(copy -> copy.timeline() != HistoryBreak.Timeline.LOST)
                .filter(Copy.of(cluster, seen)::lacksCommittedOf)
                .isPresent();
    }

    private boolean hasHigherRevision(DataDirectory data) {
        return data.database()
                .filter(stored -> stored.revision() > cluster.revision())
                .isPresent();
    }

    /// Detects a different history: a cluster re-created with the old ids may have written more than the old one.
    private Optional<String> findDivergence(DataDirectory data) {
        var shared = data.shared();
        if (shared == Shared.NO) {
            return Optional.of("the cluster has a different write at or before that "
                    + (isDescribedByRevision(data) ? "revision" : "index"));
        }
        if (data.end().filter(end -> end.term() > cluster.term()).isPresent()) {
            return Optional.of("its write-ahead log has a later Raft term than the cluster");
        }
        return shared == Shared.UNKNOWN && hasAnyWrites(data) && isOlderThanAllOthers(data)
                ? Optional.of("the data of the healthy members was created after that last write")
                : Optional.empty();
    }

    /// Checks whether the cluster has compacted the change that it was asked for, and no healthy member's data is
    /// known to be older than this copy's last write. Not every file system records creation times.
    private boolean mayPredateCluster(DataDirectory data) {
        var stored = data.database()
                .filter(end -> end.shared() == Shared.UNKNOWN
                        && DataPresence.ofDatabase(end.revision()).hasData());
        return stored.flatMap(DatabaseEnd::newest).isPresent()
                && Stream.concat(creationTimes().stream().flatMap(Optional::stream), podStartTimes())
                        .allMatch(created -> wasWrittenBefore(data, created));
    }

    private boolean mayPredateBreak(DataDirectory data, HistoryBreak.Timeline side) {
        return seen.lineage().continuity() instanceof Continuity.Broken
                && side == HistoryBreak.Timeline.UNKNOWN
                && hasAnyWrites(data);
    }

    private static boolean wasWrittenBefore(DataDirectory data, Instant created) {
        return data.times().filter(times -> times.written().isBefore(created)).isPresent();
    }

    private static boolean hasAnyWrites(DataDirectory data) {
        return !data.presence().isEmpty();
    }

    private boolean isOlderThanAllOthers(DataDirectory data) {
        var births = creationTimes();
        return !births.isEmpty()
                && births.stream().allMatch(created -> created.isPresent() && wasWrittenBefore(data, created.get()));
    }

    /// Returns when the data of each healthy voter was created.
    private List<Optional<Instant>> creationTimes() {
        return cluster.healthyVoters().stream()
                .flatMap(member -> seen.answeringAs(member.id()).stream())
                .map(view -> seen.data(seen.nameOf(view))
                        .flatMap(DataDirectory::times)
                        .flatMap(DataTimes::born))
                .toList();
    }

    /// The volume of a healthy pod is not read. Its data is at least as old as the etcd that runs on it.
    private Stream<Instant> podStartTimes() {
        return cluster.healthyVoters().stream()
                .flatMap(member -> seen.pod(member.address()).flatMap(PodFacts::status).stream())
                .flatMap(status ->
                        status.state() instanceof PodFacts.Running(var since) ? Stream.of(since) : Stream.empty());
    }

    private long committedIndex() {
        return Copy.of(cluster, seen).extent().index();
    }

    /// Describes how far the cluster's data goes, in a measure that the other copy also has.
    private String describeClusterExtent(Optional<DataDirectory> other) {
        var byRevision = cluster.revision() > 0
                && other.filter(Copies::isDescribedByRevision).isPresent();
        if (!byRevision) {
            return "Raft index " + committedIndex();
        }
        var byIndexToo = other.filter(data -> isAheadOfCluster(data) && !hasHigherRevision(data));
        return "revision " + cluster.revision() + (byIndexToo.isPresent() ? " and Raft index " + committedIndex() : "");
    }

    private static boolean isDescribedByRevision(DataDirectory data) {
        return data.database().isPresent()
                && Copy.of(data, Lineage.UNKNOWN).filter(Copy::hasOnlyV2Keys).isEmpty();
    }

    private String describeExtent(DataDirectory data) {
        var log = data.end().map(end -> "Raft index " + end.commit());
        var revision =
                data.database().filter(_ -> isDescribedByRevision(data)).map(stored -> "revision " + stored.revision());
        return isAheadOfCluster(data) && !hasHigherRevision(data) && revision.isPresent() && log.isPresent()
                ? revision.get() + " and " + log.get()
                : revision.or(() -> log).orElse("unreadable data");
    }

    /// Formats a time, without the date if it is today.
    public String time(Instant at) {
        return formatTime(at, seen);
    }

    public static String formatTime(Instant at, ClusterState seen) {
        var utc = at.atOffset(ZoneOffset.UTC);
        var today = utc.toLocalDate().equals(seen.at().atOffset(ZoneOffset.UTC).toLocalDate());
        return (today ? TIME : DATE_TIME).format(utc) + " UTC";
    }
}
