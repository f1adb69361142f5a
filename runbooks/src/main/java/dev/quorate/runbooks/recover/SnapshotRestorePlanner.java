package dev.quorate.runbooks.recover;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.Copies;
import dev.quorate.core.cluster.members.Alarm;
import dev.quorate.core.cluster.members.Genesis;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.detect.BlockingFindings;
import dev.quorate.core.detect.survey.RebuildCommands;
import dev.quorate.core.fingerprint.Fingerprint;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Check;
import dev.quorate.core.plan.HostCheck;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.plan.Remarks;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Step;
import dev.quorate.core.plan.Undo;
import dev.quorate.core.text.Amounts;
import dev.quorate.runbooks.guards.HostWarnings;
import dev.quorate.runbooks.steps.HostSteps;
import dev.quorate.runbooks.steps.Launcher;
import dev.quorate.runbooks.steps.PodLauncher;
import dev.quorate.runbooks.steps.RefusalFactory;
import dev.quorate.runbooks.steps.VerifySteps;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// The restore plan: stop all hosts, set their data aside, restore the snapshot on each, and start all together. No
/// boot starts etcd meanwhile: on empty data directories it would bootstrap an empty cluster and serve it. A cluster
/// that serves gets the snapshot's file before it is stopped, which keeps the outage short.
///
/// In a StatefulSet one pod restores it, and the others join. So their data stays in place until the restore serves.
record SnapshotRestorePlanner(
        Ask ask,
        ClusterWithoutQuorum cluster,
        RefusalFactory refusals,
        Snapshot snapshot,
        Optional<RestoredMoment> moment) {
    Planned plan() {
        var source = new NewClusterSteps.RestoreSource(
                "snapshot",
                snapshotName(),
                snapshot.at(),
                snapshot.revision(),
                snapshot.bytes(),
                !snapshot.alarms().isEmpty(),
                new LoginAfterRestore(snapshot, cluster.seen().lineage().clients()).canBotLogIn());
        var replaced = servingCluster().map(now -> now.health().id());
        var newCluster = new NewClusterSteps(ask, cluster, founders(), source, replaced);
        return newCluster.plan(refusals, (genesis, joins) -> plan(newCluster, genesis, joins));
    }

    /// The scripts of a pod that is down may empty its data directory, and the snapshot would go with it.
    private List<Launcher> founders() {
        var all = cluster.usableHosts();
        var serving = all.stream().filter(place -> cluster.seen().isServingAt(place.address()));
        return cluster.isStatefulSet() ? List.of(serving.findFirst().orElseGet(all::getFirst)) : all;
    }

    private Plan plan(NewClusterSteps newCluster, Genesis genesis, List<Step> joins) {
        var places = newCluster.places();
        var steps = new ArrayList<Step>();
        servingCluster().ifPresent(now -> steps.add(now.snapshotStep(ask)));
        var volumes = new VolumeSteps(ask, cluster);
        steps.addAll(volumes.addHelpers());
        if (servingCluster().isPresent()) {
            for (var pod : uncomparedPods()) {
                steps.add(pod.stopWithUniqueData(new Check.Anything()));
                steps.add(volumes.verifyCovered(pod));
            }
            steps.addAll(volumes.verifySpace(Optional.empty(), snapshot.bytes()));
            steps.addAll(sendSteps(newCluster, _ -> new Check.Anything()));
        }
        steps.addAll(stopSteps(newCluster));
        if (servingCluster().isEmpty() && cluster.isStatefulSet()) {
            steps.addAll(sendSteps(newCluster, Launcher::stoppedCheck));
        }
        places.forEach(place -> steps.add(HostSteps.moveDataAside(place, cluster.fileSuffix(), Risk.DISASTER)));
        if (servingCluster().isEmpty() && !cluster.isStatefulSet()) {
            steps.addAll(sendSteps(newCluster, place -> new HostCheck.NoData(place.address(), place.dataDirectory())));
        }
        steps.addAll(newCluster.restoreAndStartSteps(genesis));
        steps.addAll(newCluster.verifySteps(genesis));
        steps.addAll(joins);
        if (places.size() > 1 && newCluster.source().admitsBot()) {
            steps.add(VerifySteps.compareData(ask, places.size()));
        }
        return new Plan(
                "restore cluster " + ask.cluster() + " from "
                        + moment.map(one -> one.point().describe()).orElseGet(snapshot::fileName),
                ask,
                genesis.clusterId(),
                newCluster.describeVersion(),
                cluster.seen().at(),
                Fingerprint.of(cluster.seen()),
                cluster.votingSeats(),
                cluster.usableHosts().stream().map(Launcher::focus).toList(),
                remarks(newCluster, genesis),
                volumes.secure(steps));
    }

    private List<Step> stopSteps(NewClusterSteps newCluster) {
        var all = cluster.usableHosts();
        var stopping = servingCluster()
                .map(ServingClusterRestore::hostsInStopOrder)
                .orElseGet(() -> cluster.isStatefulSet() ? cluster.sortEmptyFirst(all) : all);
        var volumes = new VolumeSteps(ask, cluster);
        var steps = new ArrayList<Step>();
        ClusterWithoutQuorum.machinesAmong(stopping).stream()
                .filter(host -> host.unit().startsAtBoot())
                .forEach(host -> steps.add(HostSteps.disableUnit(host, Risk.DISASTER)));
        for (var place : stopping) {
            if (servingCluster().isPresent() && uncomparedPods().contains(place)) {
                continue;
            }
            var hasSnapshot =
                    servingCluster().isPresent() && newCluster.places().contains(place);
            steps.add(
                    hasSnapshot && place instanceof PodLauncher pod
                            ? newCluster.stepsIn(pod).stopWithSnapshot()
                            : place.stopForRebuild(new Check.Anything()));
        }
        if (servingCluster().isEmpty()) {
            steps.addAll(
                    volumes.verifyNothingNewer(new SnapshotWarnings(snapshot, cluster.seen(), moment).restoredData()));
            steps.addAll(volumes.verifySpace(Optional.empty(), snapshot.bytes()));
        }
        return steps;
    }

    /// Beside a cluster that serves, these are held and read first. Its leader could overwrite what they have.
    private List<Launcher> uncomparedPods() {
        return cluster.usableHosts().stream()
                .filter(place -> VolumeSteps.isUncompared(place, cluster.seen()))
                .toList();
    }

    private List<Step> sendSteps(NewClusterSteps newCluster, Function<Launcher, Check> before) {
        var steps = new ArrayList<Step>();
        for (var place : newCluster.places()) {
            var send = sendSnapshotStep(place, before.apply(place));
            steps.add(
                    place instanceof PodLauncher pod
                            ? send.withUndo(newCluster.stepsIn(pod).discardSnapshot())
                            : send);
        }
        steps.addAll(newCluster.runToolSteps());
        return steps;
    }

    private Stream<Remark> describeAlarms(List<Launcher> places) {
        return snapshot.alarms().stream().map(Alarm::kind).distinct().map(kind -> switch (kind) {
            case NOSPACE ->
                Remark.note("The snapshot has a NOSPACE alarm, which I disarm. If the restored database ("
                        + Amounts.bytes(snapshot.bytes()) + ") fills the quota of "
                        + Amounts.bytes(StoredAlarms.smallestQuota(places))
                        + ", the alarm stays. Then etcd refuses writes until you free space; `health` says"
                        + " how.");
            case CORRUPT ->
                Remark.of(
                        Remark.Kind.DATA_RISK,
                        "The snapshot has a CORRUPT alarm. The members had different data when it was saved, so"
                                + " it may hold the wrong data. I disarm the alarm, and all members get this data.");
            case UNKNOWN -> Remark.note("The snapshot has an alarm that I do not know. I disarm it.");
        });
    }

    private Step sendSnapshotStep(Launcher place, Check before) {
        var at = place.address();
        return new Step(
                "Send the snapshot to " + at,
                Risk.DISASTER,
                at.value(),
                before,
                new Action.SendSnapshot(at, snapshot.path(), snapshot.sha256(), place.dataDirectory(), snapshotName()),
                new HostCheck.DataEntry(at, place.dataDirectory(), snapshotName()),
                new Undo.NotNeeded(),
                1800);
    }

    private Remarks remarks(NewClusterSteps newCluster, Genesis genesis) {

        var remarks = new Remarks.Builder();
        if (moment.isPresent()) {
            remarks.addAll(moment.get().remarks());
        } else {
            remarks.add(
                    Remark.Kind.DETAIL,
                    "All writes since the snapshot will be lost, and so will any keys of the old v2 API.");
            remarks.add(
                    Remark.Kind.REVISIONS,
                    "The snapshot was " + snapshot.describeAge(cluster.seen().at())
                            + " when I planned this, and has revision " + snapshot.revision()
                            + SnapshotWarnings.describeKeyCount(snapshot) + ".");
        }
        remarks.addAll(new LoginAfterRestore(snapshot, cluster.seen().lineage().clients()).remarks());
        servingCluster().ifPresent(now -> remarks.addAll(now.remarks(snapshot, moment)));
        remarks.addAll(newCluster.remarks(genesis));
        if (newCluster.source().admitsBot()) {
            describeAlarms(newCluster.places()).forEach(remarks::add);
        }
        remarks.addAll(new SnapshotWarnings(snapshot, cluster.seen(), moment).remarks());
        cluster.survivors().stream()
                .filter(one -> !one.isEmpty() && !quorumHasDataOf(one))
                .map(this::describeDiscardedData)
                .forEach(remarks::add);
        remarks.addAll(newCluster.bootWarnings());

        remarks.addAll(new LostHosts(ask, cluster, refusals).remarks());
        remarks.addAll(cluster.remarks());
        remarks.addAll(HostWarnings.of(cluster.seen()));
        return remarks.build();
    }

    /// Whether the serving cluster is known to have all of this member's data, so that the card's figures include it.
    private boolean quorumHasDataOf(SurvivingMember one) {
        var seen = cluster.seen();
        return ClusterHealth.of(seen) instanceof ClusterHealth.Clear health
                && (health.member(one.log().member()).filter(health::healthy).isPresent()
                        || new Copies(seen, health).standing(one.address()) instanceof Copies.Covered);
    }

    private Remark describeDiscardedData(SurvivingMember one) {
        if (one.isUnread()) {
            return Remark.of(
                    Remark.Kind.DATA_RISK,
                    one.describe() + ", so " + new RebuildCommands(cluster.seen()).recover(one.address())
                            + " may lose fewer writes. I read it before I move any data, and halt if it has "
                            + (servingCluster().isPresent()
                                    ? "writes that the running cluster lacks."
                                    : "newer data than this restore."));
        }
        if (BlockingFindings.findDatabaseDamage(one.address(), cluster.seen()).isPresent()) {
            return Remark.note(
                    "etcd cannot start from the data on " + one.address() + ". This plan moves that data aside.");
        }
        var warnings = new SnapshotWarnings(snapshot, cluster.seen(), moment);
        if (one.copy().filter(warnings::isFromAfterKeyLoss).isPresent()) {
            return Remark.note(one.address() + " has data from after the keys were deleted: " + one.describeDataExtent()
                    + ". This plan moves that data aside, including all writes since the deletion.");
        }
        var isLess = one.copy().filter(warnings.restoredData()::isAheadOf).isPresent();
        return isLess
                ? Remark.note(one.address() + " has older data than the snapshot: " + one.describeDataExtent()
                        + ". This plan moves that data aside.")
                : Remark.of(
                        Remark.Kind.DATA_RISK,
                        one.describe() + ". That data may be newer than the snapshot, so "
                                + new RebuildCommands(cluster.seen()).recover(one.address())
                                + " may lose fewer writes than this restore.");
    }

    private Optional<ServingClusterRestore> servingCluster() {
        return ServingClusterRestore.of(cluster);
    }

    private String snapshotName() {
        return "snapshot." + cluster.fileSuffix() + ".db";
    }
}
