package dev.quorate.core.notice;

import dev.quorate.core.cluster.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Copies;
import dev.quorate.core.cluster.HostView;
import dev.quorate.core.cluster.KeptCopies;
import dev.quorate.core.cluster.Sighting;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Lines of `health` about data that the cluster does not have, though it may be healthy.
final class DataText {
    private DataText() {}

    /// Checks whether the cluster has lost revisions, or a down or removed member has data that the cluster lacks.
    static boolean isMissing(ClusterState seen, ClusterHealth.Clear clear) {
        var copies = new Copies(seen, clear);
        return copies.lost().isPresent() || !copies.unique().isEmpty();
    }

    static List<String> of(ClusterState seen, ClusterHealth.Clear clear) {
        var copies = new Copies(seen, clear);
        var lines = new ArrayList<String>();
        copies.lost().ifPresent(then -> lines.add("  DATA     " + lost(copies, then)));
        copies.unique().forEach(host -> {
            lines.add("  DATA     " + host + " has data that the cluster lacks: " + copies.words(host));
            lines.add("  NEXT     keep etcd stopped on " + host
                    + ", replace and remove nobody, and ask `recover cluster from " + host + "`");
        });
        seen.hosts().stream()
                .map(HostView::address)
                .filter(seen::holdsOutdatedLog)
                .filter(host -> clear.members().stream().anyMatch(member -> member.isAt(host)))
                .forEach(host -> lines.add("  NEXT     " + host
                        + " holds data from before a restore and cannot rejoin: ask `replace member " + host + "`"));
        lines.addAll(stranded(seen));
        return lines;
    }

    private static List<String> stranded(ClusterState seen) {
        return new KeptCopies(seen)
                .stranded().stream().map(clause -> "  DATA     " + clause).toList();
    }

    /// Describes how recent each copy is, as far as that is known, when there is no quorum.
    static List<String> withoutQuorum(ClusterState seen) {
        var growing = Copies.growing(seen);
        if (!growing.isEmpty()) {
            return List.of("  DATA     the data on " + growing.getFirst()
                    + " grows, so the cluster has a quorum and only I" + " cannot reach it");
        }
        var held = Copies.held(seen);
        var lines = new ArrayList<>(stranded(seen));
        if (!held.isEmpty()) {
            lines.addFirst("  data     " + held.stream().map(Copies.Held::words).collect(Collectors.joining(", ")));
        }
        return lines;
    }

    private static String lost(Copies copies, Sighting then) {
        var kept = Stream.concat(snapshots(copies), new KeptCopies(copies.seen()).setAside().stream())
                .toList();
        // What is older than the restore would only distract from the member that has the restored data.
        var isOnAMember = !then.cluster().equals(copies.cluster().id())
                && !copies.unique().isEmpty();
        return "revision was " + then.revision() + " at " + copies.time(then.at()) + " and is "
                + copies.cluster().revision() + " now"
                + (then.cluster().equals(copies.cluster().id())
                        ? ""
                        : "; it was cluster " + then.cluster() + " then, and is back at the earlier id "
                                + copies.cluster().id())
                + (isOnAMember
                        ? ""
                        : kept.isEmpty()
                                ? "; I know of no snapshot that has more"
                                : "; look at " + String.join(", ", kept));
    }

    private static Stream<String> snapshots(Copies copies) {
        return new KeptCopies(copies.seen())
                .snapshotsBeyond(copies.cluster().revision()).stream()
                        .map(snapshot -> "the snapshot " + snapshot.path() + " (revision " + snapshot.revision() + ")");
    }
}
