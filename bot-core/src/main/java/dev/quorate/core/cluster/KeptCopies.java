package dev.quorate.core.cluster;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
/// The copies of a cluster's data that no member uses: snapshots, data that was set aside, and what the bot saw last.

public record KeptCopies(ClusterState seen) {
    private static final int MOST_SNAPSHOTS = 2;

    /// Ends the name under which the data of a lone start is set aside when that start is undone.
    public static final String LONE = "-forced";

    /// Begins each clause of `stranded`.
    public static final String STRANDED = "writes that clients made during an aborted recovery may be only in ";

    /// Returns a clause for each undone lone start whose data may hold acknowledged writes that are nowhere else.
    public List<String> stranded() {
        return seen.aside().stream()
                .filter(AsideCopy::stranded)
                .map(copy -> STRANDED + copy.path() + " on " + copy.host()
                        + (copy.revision() == 0
                                ? " (I cannot read its revision)"
                                : " (revision " + copy.revision() + ")")
                        + "; I repeat this until that directory is moved away")
                .toList();
    }

    /// The snapshots that go beyond this revision, the furthest first.
    public List<Snapshot> snapshotsBeyond(long revision) {
        return seen.snapshots().stream()
                .filter(snapshot -> snapshot.revision() > revision && !snapshot.is(Proof.Kind.DAMAGED))
                .sorted(Comparator.comparingLong(Snapshot::revision).reversed())
                .limit(MOST_SNAPSHOTS)
                .toList();
    }

    /// Lists each set-aside directory with its host.
    public List<String> setAside() {
        return seen.hosts().stream()
                .flatMap(host -> pathsOn(host).stream().map(path -> path + " on " + host.address()))
                .toList();
    }

    /// The `member` directories that were set aside or copied on this host.
    public static List<String> pathsOn(HostView host) {
        return host.seen().flatMap(HostView.Facts::data).stream()
                .flatMap(data -> data.entries().stream()
                        .filter(name -> name.startsWith("member.") && !name.endsWith(".sha256"))
                        .map(name -> data.path() + "/" + name))
                .toList();
    }

    /// Returns warnings for a plan after which the cluster continues from this revision at most.
    public List<String> warnings(long revision) {
        var start = "WARNING: This plan keeps the data up to revision " + revision + " at most, but ";
        var warnings = new ArrayList<String>();
        snapshotsBeyond(revision)
                .forEach(snapshot -> warnings.add(start + "the snapshot of " + Copies.time(snapshot.at(), seen)
                        + " has revision " + snapshot.revision() + ". `restore cluster from " + snapshot.fileName()
                        + "` may lose less."));
        seen.aside().stream()
                .filter(copy -> copy.revision() > revision)
                .max(Comparator.comparingLong(AsideCopy::revision))
                .ifPresent(copy ->
                        warnings.add(start + copy.path() + " on " + copy.host() + " has revision " + copy.revision()
                                + ". To go on from that instead, stop etcd on every host and rename each `member`"
                                + " directory that is there. Then rename that copy to `member`, and ask `recover"
                                + " cluster from "
                                + copy.host() + "`."));
        seen.before()
                .filter(then -> then.revision() > revision)
                .ifPresent(then -> warnings.add(start + "I saw revision " + then.revision() + " at "
                        + Copies.time(then.at(), seen)
                        + (setAside().isEmpty() ? "." : ". First look at " + String.join(", ", setAside()) + ".")));
        return warnings;
    }
}
