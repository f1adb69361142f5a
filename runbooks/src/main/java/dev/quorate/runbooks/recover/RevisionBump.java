package dev.quorate.runbooks.recover;

import dev.quorate.core.assessment.backups.SnapshotCatalog;
import dev.quorate.core.assessment.health.DataExtent;
import dev.quorate.core.cluster.data.AsideCopy;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.cluster.versions.VersionEffect;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.plan.Remarks;
import dev.quorate.runbooks.steps.Launcher;
import dev.quorate.runbooks.steps.PodLauncher;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// How far a restore lets revisions jump: beyond every revision that a client can have seen. A client that meets a
/// lower one keeps its cache and misses all changes, without an error.
record RevisionBump(ClusterWithoutQuorum cluster, List<Launcher> founders, NewClusterSteps.RestoreSource source) {
    /// For writes that nobody saw, for each week since the source was written: 1,650 a second.
    private static final long WEEKLY_MARGIN = 1_000_000_000;

    /// Zero unless the tools on all hosts can do it, because the restored members must be equal.
    long amount() {
        var weeks =
                Math.max(0, Duration.between(source.at(), cluster.seen().at()).toDays() / 7);
        return findHostWithOldTool().isPresent()
                ? 0
                : highestRevision() - source.revision() + (weeks + 1) * WEEKLY_MARGIN;
    }

    Remarks remarks() {
        return new Remarks(findHostWithOldTool()
                .map(place -> List.of(Remark.warning(warnOfLowerRevisions()), Remark.note(explainNoBump(place))))
                .orElseGet(() -> List.of(Remark.of(Remark.Kind.DETAIL, describeBump()))));
    }

    private String describeBump() {
        return "I raise the revision of the restored cluster to " + (source.revision() + amount())
                + ", far above the highest that I have seen (" + highestRevision() + ")."
                + " The jump is intended: it makes clients that watch keys notice the restore.";
    }

    private String warnOfLowerRevisions() {
        return "The cluster's revision goes back to " + source.revision()
                + (highestRevision() > source.revision() ? ", from " + highestRevision() + " or more" : "")
                + ". After the restore, you must restart every client that watches or caches keys, such as"
                + (cluster.seen().lineage().clients().kubernetes() ? "" : " kube-apiserver,")
                + " Patroni, Calico or CoreDNS. Otherwise those clients serve stale data without an"
                + " error.";
    }

    private String explainNoBump(Launcher place) {
        var known = findToolVersion(place);
        if (known.isEmpty()) {
            return "I cannot tell the version of " + place.restoreTool().orElseThrow() + " on " + place.address()
                    + ", so I do not ask it to raise the revision.";
        }
        var facts = place.facts();
        var row = VersionEffect.RESTORE_KEEPS_REVISIONS;
        return facts.restorerVersion()
                        .map(version -> place.restoreTool().orElseThrow() + " " + version + " on " + place.address())
                        .orElse("etcd " + cluster.versionOn(place.address()).describe())
                + " " + row.effect() + "; " + row.remedy() + ".";
    }

    private Optional<Launcher> findHostWithOldTool() {
        return founders.stream()
                .filter(place ->
                        findToolVersion(place).filter(Version::bumpsRevisions).isEmpty())
                .findFirst();
    }

    /// The tool's own version decides; it may be older or newer than etcd. One that came with etcd, as in an image, has
    /// etcd's. A minor version counts only if all of its releases can raise the revision.
    private Optional<Version> findToolVersion(Launcher place) {
        var etcd = cluster.versionOn(place.address());
        var beside = place instanceof PodLauncher
                ? etcd.release().or(() -> etcd.minor().filter(Version::bumpsRevisions))
                : place.facts().etcdVersion();
        return place.facts().restorerVersion().or(() -> beside);
    }

    private long highestRevision() {
        var seen = cluster.seen();
        return Stream.of(
                        Stream.of(source.revision(), seen.lineage().reached()),
                        ServingClusterRestore.of(cluster).stream()
                                .map(now -> now.health().revision()),
                        SnapshotCatalog.of(seen).all().stream().map(Snapshot::revision),
                        seen.schedule().changeLog().spans().stream()
                                .map(span -> span.last().revision()),
                        seen.schedule().changeLog().interruptions().stream()
                                .map(one -> one.before().revision()),
                        seen.aside().stream().map(AsideCopy::revision),
                        seen.answered().stream().map(view -> view.status().revision()),
                        seen.hosts().stream()
                                .flatMap(host -> host.data().flatMap(DataExtent::of).stream())
                                .map(DataExtent::revision))
                .flatMap(revisions -> revisions)
                .reduce(0L, Math::max);
    }
}
