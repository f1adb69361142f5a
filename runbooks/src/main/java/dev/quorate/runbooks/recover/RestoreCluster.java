package dev.quorate.runbooks.recover;

import dev.quorate.core.assessment.backups.SnapshotCatalog;
import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.snapshots.RestorePoint;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.cluster.versions.Generation;
import dev.quorate.core.detect.loss.OwnBackup;
import dev.quorate.core.detect.survey.Survey;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Detail;
import dev.quorate.core.plan.LatestRestoreGuard;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.runbooks.guards.PlanPipeline;
import dev.quorate.runbooks.steps.BuiltInRunbook;
import dev.quorate.runbooks.steps.RefusalFactory;
import java.util.Optional;
import java.util.Set;

/// Makes a new cluster on the old hosts from a snapshot, for when no data directory is usable or the data is wrong.
/// A moment of the change log is a snapshot too, once it is replayed; see [RestoredMoment].
/// What was written after the snapshot is lost, and so is all v2 data. A cluster that serves is stopped for it.
public final class RestoreCluster extends BuiltInRunbook {
    public RestoreCluster() {
        super(
                "restore-cluster",
                "restore cluster from SNAPSHOT:SNAPSHOT [lost Y,Z:MEMBERS]",
                "go back to a snapshot, time, revision or `latest`");
    }

    @Override
    public Set<Detail> details() {
        return Set.of(Detail.RESTART, Detail.KEY_HISTORY);
    }

    @Override
    public PodFit fitOnPods(Ask ask, ClusterState seen) {
        return PodFit.CHANGES_PODS;
    }

    @Override
    public Planned plan(Ask ask, ClusterState seen) {
        var refusals = new RefusalFactory("I did not plan to restore " + ask.cluster() + ".");
        return ClusterHealth.of(seen) instanceof ClusterHealth.Blind
                ? refusals.refuseUnclearCluster(seen)
                : PlanPipeline.planAndReview(seen, observed -> {
                    var cluster = new ClusterWithoutQuorum(observed);
                    return ServingClusterRestore.of(cluster)
                            .<Planned>flatMap(serving -> serving.refuseIfLackingData(refusals))
                            .orElseGet(() -> planFor(ask, cluster, refusals));
                });
    }

    private static Planned planFor(Ask ask, ClusterWithoutQuorum cluster, RefusalFactory refusals) {
        return cluster.generation() == Generation.V2
                ? refuseEtcd2(cluster, refusals)
                : planFromSnapshot(ask, cluster, refusals);
    }

    /// An etcd 2 backup is a data directory. A member starts from it in the same way as a survivor.
    private static Refusal refuseEtcd2(ClusterWithoutQuorum cluster, RefusalFactory refusals) {
        return refusals.refuse(
                RefusalCode.UNSUPPORTED_VERSION,
                "The cluster runs etcd " + cluster.versions().oldest()
                        + ", which has no snapshots. Its backups are data directories written by `etcdctl backup`.",
                Remedy.of(OwnBackup.adviseV2Restore("", cluster.seen())));
    }

    private static Planned planFromSnapshot(Ask ask, ClusterWithoutQuorum cluster, RefusalFactory refusals) {
        var seen = cluster.seen();
        var word = ask.word("SNAPSHOT");
        var standIn = SnapshotCatalog.of(seen).findByName(word).isPresent()
                ? Optional.<RestoredMoment>empty()
                : RestoredMoment.ofWord(word, seen);
        var snapshot = standIn.map(RestoredMoment::file).or(() -> Survey.findFile(seen, word));
        if (snapshot.isEmpty()) {
            return RestorePoint.parse(word, seen.at())
                    .<Planned>map(point -> refuseUnknownMoment(seen, point, refusals))
                    .orElseGet(() -> refuseUnknownSnapshot(seen, word, refusals));
        }
        if (word.equalsIgnoreCase("latest")) {
            var question = LatestRestoreGuard.findRefusal(
                    seen, Survey.chooseRestore(seen), standIn.isPresent() ? Optional.empty() : snapshot);
            if (question.isPresent()) {
                return question.get();
            }
        }
        var moment = standIn.or(() -> RestoredMoment.ofReplayed(snapshot.get(), seen));
        return cluster.planCleanup(ask)
                .orElseGet(() -> planOnCleanHosts(ask, cluster, refusals, snapshot.get(), moment));
    }

    private static Planned planOnCleanHosts(
            Ask ask,
            ClusterWithoutQuorum cluster,
            RefusalFactory refusals,
            Snapshot snapshot,
            Optional<RestoredMoment> moment) {
        var lost = new LostHosts(ask, cluster, refusals);
        var refusal = new RecoveryGuards(refusals, cluster)
                .findRefusal(lost.absentHosts())
                .or(() -> ServingClusterRestore.of(cluster).flatMap(serving -> serving.findRefusal(refusals)))
                .or(() -> lost.findRefusal());
        return refusal.isPresent()
                ? refusal.get()
                : new SnapshotRestorePlanner(ask, cluster, refusals, snapshot, moment).plan();
    }

    private static Refusal refuseUnknownMoment(ClusterState seen, RestorePoint point, RefusalFactory refusals) {
        return refusals.refuse(
                RefusalCode.SNAPSHOT_UNUSABLE,
                "I cannot go back to " + point.describe() + ". "
                        + String.join(" ", seen.schedule().changeLog().describeSpans()),
                "Ask `snapshots` for what I can restore.");
    }

    private static Planned refuseUnknownSnapshot(ClusterState seen, String word, RefusalFactory refusals) {
        var known = SnapshotCatalog.of(seen)
                .undamaged()
                .limit(5)
                .map(one -> one.fileName() + " (revision " + one.revision() + ", " + one.at() + ")")
                .toList();
        return refusals.refuse(
                RefusalCode.SNAPSHOT_UNUSABLE,
                "I have no verified snapshot `" + word + "` of this cluster.",
                known.isEmpty()
                        ? "I have no snapshots of it at all. If you made one with `etcdctl`, copy it into "
                                + seen.schedule().describeFolder(seen.name())
                                + ", and ask again with its name. But first ask `diagnose`: a member may still have"
                                + " its data."
                        : "The newest are " + String.join(", ", known) + ". Ask again with one of these names.");
    }
}
