package dev.quorate.runbooks.recover;

import dev.quorate.core.cluster.BotCommand;
import dev.quorate.core.cluster.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Copies;
import dev.quorate.core.cluster.Copy;
import dev.quorate.core.cluster.Generation;
import dev.quorate.core.cluster.KeptCopies;
import dev.quorate.core.cluster.Proof;
import dev.quorate.core.cluster.Snapshot;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Phrase;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.Runbook;
import dev.quorate.runbooks.steps.ByHand;
import dev.quorate.runbooks.steps.Plans;
import dev.quorate.runbooks.steps.Refusals;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Makes a new cluster on the old hosts from a snapshot, for when no data directory
/// is usable. What was written after the snapshot is lost, and so is all v2 data.
public final class RestoreCluster implements Runbook {
    private static final String ANYWAY = "To restore a snapshot anyway, stop etcd on every member. That is an outage,"
            + " but deletes nothing. Then ask again. The restore moves the current data aside.";

    @Override
    public String name() {
        return "restore-cluster";
    }

    @Override
    public Phrase phrase() {
        return Phrase.of("restore cluster from SNAPSHOT:SNAPSHOT [lost Y,Z:MEMBERS]");
    }

    @Override
    public String summary() {
        return "make a new cluster on the old hosts from a snapshot's file, or `latest`";
    }

    @Override
    public Planned plan(Ask ask, ClusterState seen) {
        return Plans.reviewed(seen, byHealth(ask, seen));
    }

    private static Planned byHealth(Ask ask, ClusterState seen) {
        var refusals = new Refusals("I did not plan to restore " + ask.cluster() + ".");
        return switch (seen.health()) {
            case ClusterHealth.Blind _ -> refusals.unclear(seen);
            case ClusterHealth.Clear health
            when !new KeptCopies(seen).snapshotsAheadOf(Copy.of(health, seen)).isEmpty() ->
                servesLess(new Copies(seen, health), refusals);
            case ClusterHealth.Clear health
            when !new Copies(seen, health).unique().isEmpty() -> lacksData(new Copies(seen, health), refusals);
            case ClusterHealth.Clear health
            when new Copies(seen, health).lost().isPresent() && seen.snapshot().isPresent() ->
                hasLostData(new Copies(seen, health), refusals);
            case ClusterHealth.Clear _
            when lossAfter(ask, seen).isPresent() ->
                refusals.no(
                        "The cluster has a quorum. After that snapshot "
                                + lossAfter(ask, seen).orElseThrow()
                                + ". A restore would lose all writes since the snapshot.",
                        ANYWAY);
            case ClusterHealth.Clear health ->
                refusals.no(
                        "The cluster has not lost its quorum: "
                                + health.quorum().tally() + ". A restore would lose all writes since the snapshot.",
                        "Ask `health` to see which member is down, and what to do about it.");
            case ClusterHealth.NoQuorum _ -> planFor(ask, new LostCluster(seen), refusals);
        };
    }

    /// The members are healthy and hold less than a snapshot, as when all of them came back with empty disks.
    private static Refusal servesLess(Copies copies, Refusals refusals) {
        var revision = copies.cluster().revision();
        var furthest = new KeptCopies(copies.seen())
                .snapshotsAheadOf(Copy.of(copies.cluster(), copies.seen()))
                .getFirst();
        return refusals.no(
                "The cluster has a quorum and serves revision " + revision + "; the snapshot of "
                        + copies.time(furthest.at()) + " has revision " + furthest.revision() + ".",
                copies.unique().stream()
                        .findFirst()
                        .map(host -> "First ask " + BotCommand.recover(host) + ": " + copies.words(host) + ".")
                        .orElse("If it has lost its data, stop etcd on every member. That is an outage, but deletes"
                                + " nothing. Then ask " + BotCommand.restore(furthest)
                                + ". The restore moves the current data aside."));
    }

    private static Refusal lacksData(Copies copies, Refusals refusals) {
        var host = copies.unique().getFirst();
        return refusals.no(
                "The cluster has a quorum, and " + host + " has data that it lacks: " + copies.words(host) + ".",
                "Keep etcd stopped there, and ask " + BotCommand.recover(host) + ".");
    }

    private static Refusal hasLostData(Copies copies, Refusals refusals) {
        var then = copies.lost().orElseThrow();
        return refusals.no(
                "The cluster has a quorum and serves revision "
                        + copies.cluster().revision() + ". It had revision "
                        + then.revision() + " at " + copies.time(then.at())
                        + ", and no snapshot is newer than its current data.",
                ANYWAY);
    }

    /// Why retention holds the snapshot that was named, as a clause.
    private static Optional<String> lossAfter(Ask ask, ClusterState seen) {
        return snapshot(seen, ask.word("SNAPSHOT"))
                .flatMap(one -> one.provenance().held());
    }

    private static Planned planFor(Ask ask, LostCluster cluster, Refusals refusals) {
        return cluster.generation() == Generation.V2
                ? ofOldAge(cluster, refusals)
                : fromSnapshot(ask, cluster, refusals);
    }

    /// An etcd 2 backup is a data directory. A member starts from it in the same way as a survivor.
    private static Refusal ofOldAge(LostCluster cluster, Refusals refusals) {
        return refusals.no(
                "The cluster runs etcd " + cluster.ages().oldest()
                        + ", which has no snapshots. Its backups are data directories written by `etcdctl backup`.",
                "Find a backup: `backup.quorate-...` in the data directory of the host that made it. Stop etcd on one"
                    + " host, and move its `member` directory aside. Put the backup's `member` directory there, with"
                    + " the same owner. Then ask `recover cluster from` that host.");
    }

    private static Planned fromSnapshot(Ask ask, LostCluster cluster, Refusals refusals) {
        var snapshot = snapshot(cluster.seen(), ask.word("SNAPSHOT"));
        if (snapshot.isEmpty()) {
            return unknown(cluster.seen(), ask.word("SNAPSHOT"), refusals);
        }
        var lost = new LostHosts(ask, cluster, refusals);
        return cluster.leftovers(ask)
                .orElseGet(() -> ByHand.of(cluster.seen(), refusals)
                        .map(hands -> hands.restore(
                                snapshot.get(),
                                cluster.voters(),
                                ask.targets(LostHosts.SLOT),
                                warnings(snapshot.get(), cluster.seen())))
                        .or(() -> new RecoveryGuards(refusals, cluster).refusal(lost.absent()))
                        .or(() -> lost.refusal(snapshot.get()))
                        .<Planned>map(refusal -> refusal)
                        .orElseGet(() -> new Restoration(ask, cluster, refusals, snapshot.get()).plan()));
    }

    private static List<String> warnings(Snapshot snapshot, ClusterState seen) {
        return Stream.concat(
                        new Doubts(snapshot, seen).remarks().stream(),
                        new KeptCopies(seen).warnings(Copy.of(snapshot, seen.lineage())).stream())
                .toList();
    }

    private static Optional<Snapshot> snapshot(ClusterState seen, String word) {
        return word.equalsIgnoreCase("latest")
                ? seen.snapshot()
                : seen.snapshots().stream()
                        .filter(one -> one.fileName().equals(word))
                        .findFirst();
    }

    private static Planned unknown(ClusterState seen, String word, Refusals refusals) {
        var known = seen.snapshots().stream()
                .filter(one -> !one.is(Proof.Kind.DAMAGED))
                .limit(5)
                .map(one -> one.fileName() + " (revision " + one.revision() + ", " + one.at() + ")")
                .toList();
        return refusals.no(
                "I have no verified snapshot `" + word + "` of this cluster.",
                known.isEmpty()
                        ? "I have none at all. If `etcdctl` made one, copy it to `snapshots/" + seen.name()
                                + "/` in my store's folder, and ask again with its name. But first ask `diagnose`: a"
                                + " member may still have its data."
                        : "The newest are " + String.join(", ", known)
                                + ". Ask again with one of these names, or with `latest`.");
    }
}
