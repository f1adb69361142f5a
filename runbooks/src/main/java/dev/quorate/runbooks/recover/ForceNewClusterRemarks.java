package dev.quorate.runbooks.recover;

import dev.quorate.core.assessment.backups.V2Backups;
import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.versions.VersionEffect;
import dev.quorate.core.detect.BlockingFindings;
import dev.quorate.core.plan.Forecast;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.plan.Remarks;
import dev.quorate.core.plan.Step;
import dev.quorate.core.text.Amounts;
import dev.quorate.core.text.Utc;
import dev.quorate.runbooks.guards.HostWarnings;
import dev.quorate.runbooks.guards.VersionHazards;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// What the card of a recovery with force-new-cluster says, beginning with what is lost.
record ForceNewClusterRemarks(ForceNewClusterPlanner planner, ClusterWithoutQuorum cluster, SurvivingMember chosen) {
    ForceNewClusterRemarks(ForceNewClusterPlanner planner) {
        this(planner, planner.cluster(), planner.chosen());
    }

    Remarks describe(List<Step> steps) {
        var remarks = new Remarks.Builder();

        remarks.add(chosen.backup().isPresent() ? BackupRecovery.describe(chosen, cluster.seen()) : describeLoss());
        remarks.addAll(warnOfDisplacedData());
        new V2Backups(cluster.seen())
                .findRestoredOn(chosen.address())
                .filter(_ ->
                        !cluster.seen().lineage().had().contains(chosen.log().cluster()))
                .ifPresent(made -> remarks.add(
                        Remark.Kind.FROM_BACKUP,
                        "The data on " + chosen.address() + " is a backup from " + Utc.day(made)
                                + ". The cluster gets its id, " + chosen.log().cluster() + "."));
        remarks.addAll(planner.findSplitRecovery()
                .map(SplitBrainRecovery::remarks)
                .orElseGet(() -> new Remarks(
                        cluster.survivors().isEmpty()
                                ? List.of()
                                : List.of(Remark.note(cluster.describeSurvivors())))));
        if (chosen.isLearner(cluster.seen())) {
            remarks.add(chosen.address() + " is a learner, and etcd cannot start a learner alone."
                    + " So I first make it a voter by adding an entry to its write-ahead log.");
        }
        if (cluster.hasOutdatedPeerUrls()) {
            remarks.add("The member list has old peer URLs, so the members cannot find each other."
                    + " This plan replaces them with the peer URLs from the members' own settings.");
        }
        if (chosen.isUnread()) {
            remarks.add(planner.volumes().describeSource(chosen));
        } else {
            remarks.addAll(cluster.warnOfNewerCopies(List.of(chosen)));
        }
        if (!(ClusterHealth.of(cluster.seen()) instanceof ClusterHealth.Clear) && !cluster.hasSplitBrain()) {
            warnOfOtherHistories().forEach(words -> remarks.add(Remark.Kind.DATA_RISK, words));
        }
        planner.volumes().warnOfEmptyCluster().ifPresent(remarks::add);
        remarks.addAll(new StoredAlarms(planner.ask(), List.of(chosen)).remarks());
        jointStartWarning().ifPresent(words -> remarks.add(Remark.Kind.DATA_RISK, words));
        panicWarning().ifPresent(words -> remarks.add(Remark.Kind.WARNING, words));
        shortLogWarning().ifPresent(remarks::add);
        planner.findStaleMajority().map(StaleMajority::warning).ifPresent(remarks::add);

        partitionWarning()
                .map(words -> "You declared " + Amounts.list(cluster.unreachedAddresses()) + " lost. " + words
                        + " Never start etcd on a lost host with its old data again.")
                .ifPresent(words -> remarks.add(Remark.Kind.DATA_RISK, words));
        cluster.hostsWithoutUnit()
                .forEach(address -> remarks.add(address + " has no etcd unit, so it will not rejoin the cluster."
                        + " I could not compare its data with the others."));
        Forecast.of(cluster.votingSeatsWith(chosen), steps)
                .warning()
                .ifPresent(warning -> remarks.add(warning + " Add one more member afterwards."));
        if (planner.isEtcd2()) {
            remarks.add(
                    Remark.Kind.DETAIL,
                    "etcd " + planner.version()
                            + " has no snapshots or learners. So I also run `etcdctl backup`, and add new members as"
                            + " voters.");
            remarks.add(
                    Remark.Kind.DETAIL,
                    "Proxies find the new members by themselves (proxy-refresh-interval, 30 s by default).");
        }
        if (!planner.version().hasLearners() && !planner.otherHosts().isEmpty()) {
            remarks.add("Writes pause from the moment the second member is added until it has started, because etcd "
                    + planner.knownVersion().describe()
                    + " has no learners. I prepare its host first to keep that pause short.");
        }
        if (!cluster.seen().lineage().clients().kubernetes()) {
            remarks.add(Remark.Kind.REMINDER, "Restart every client that has a watch cache, such as kube-apiserver.");
        }
        VersionHazards.remarks(planner.knownVersion().release().stream().toList(), steps)
                .forEach(remarks::add);
        remarks.addAll(planner.volumes().remarks());
        remarks.addAll(cluster.remarks());
        remarks.addAll(HostWarnings.of(cluster.seen(), Optional.of(chosen.address())));
        return remarks.build();
    }

    /// A lower revision does not mean that the chosen member has all of the other's writes.
    private List<String> warnOfOtherHistories() {
        return cluster.survivors().stream()
                .filter(one -> !one.equals(chosen)
                        && !one.isEmpty()
                        && !planner.displacedHosts().contains(one.place()))
                .filter(one -> one.hasLaterHistory(chosen)
                        || one.beginsUnlike(chosen, cluster.seen())
                        || one.isAcrossBreakFrom(chosen)
                        || one.isUnread()
                        || (chosen.isUnread()
                                && cluster.seen()
                                        .lineage()
                                        .continuity()
                                        .openBreak()
                                        .isPresent())
                        || Stream.of(one, chosen)
                                .anyMatch(either -> !either.wasRemoved(cluster.seen())
                                        && BlockingFindings.isRejectedByPeer(either.address(), cluster.seen())))
                .map(one -> one.address() + " may have served clients separately from " + chosen.address()
                        + ", so it may have writes that " + chosen.address()
                        + " lacks. That data is neither used nor deleted.")
                .toList();
    }

    /// Describes what `lost` does to members that are only unreachable.
    private Optional<String> partitionWarning() {
        var lost = cluster.unreachedHosts();
        var hosts = Amounts.list(cluster.unreachedAddresses());
        if (lost.isEmpty()) {
            return Optional.empty();
        }
        if (2 * lost.size() > cluster.voterCount()) {
            return Optional.of("If " + hosts
                    + " are only cut off by the network, they are the majority and are still serving clients."
                    + " This plan removes them from the cluster, and discards all writes that they have accepted"
                    + " since the network failed.");
        }
        var effect = lost.size() == 1
                ? " is only cut off by the network, this plan still removes it from the cluster, and"
                        + " discards any writes that only that host has."
                : " are only cut off by the network, this plan still removes them from the cluster, and"
                        + " discards any writes that only those hosts have.";
        return Optional.of("If " + hosts + effect);
    }

    /// Warns that hosts that have left may still be counted. This plan would then discard data that a joint start
    /// keeps.
    private Optional<String> jointStartWarning() {
        var whole =
                cluster.survivors().stream().filter(one -> !one.isCrashing()).count();
        return whole > 1
                        && chosen.backup().isEmpty()
                        && !cluster.isStatefulSet()
                        && !cluster.hasSplitBrain()
                        && cluster.voters().isEmpty()
                        && !cluster.wouldOutvoteNewestData(cluster.survivors())
                ? Optional.of(whole + " hosts have intact data, so this plan may lose writes needlessly."
                        + " If the cluster had at most " + (2 * whole - 1)
                        + " members, remove former members from `endpoints` in my configuration and ask"
                        + " again. Then I start these hosts together, and nothing is lost.")
                : Optional.empty();
    }

    private Optional<String> panicWarning() {
        return planner.knownVersion()
                .release()
                .filter(installed -> !installed.isForcedDespiteLearners())
                .map(installed -> "etcd " + installed + " " + VersionEffect.LONE_START_PANICS.effect() + " ("
                        + VersionEffect.LONE_START_PANICS.source() + "): "
                        + VersionEffect.LONE_START_PANICS.remedy() + " on " + chosen.address()
                        + " first. If it panics during the run, say `abort`, upgrade etcd there, and ask `diagnose`.");
    }

    private Optional<Remark> shortLogWarning() {
        if (chosen.hasLoggedAllItApplied(cluster.seen())) {
            return Optional.empty();
        }
        var bug = VersionEffect.LONE_START_RUINS_LOG;
        return planner.knownVersion().release().filter(bug::in).map(installed -> VersionHazards.warn(bug, installed));
    }

    private Remark describeLoss() {
        var loss = "Writes that never reached " + chosen.address() + " will be lost. ";
        var kept = "All writes on " + chosen.address() + " are kept"
                + (planner.mustCommitWal() ? ", even unacknowledged ones." : ".");
        return Remark.aboutHost(chosen.address().value(), Remark.Kind.KEEPS_ALL_WRITES, loss + kept);
    }

    Remarks warnOfDisplacedData() {
        return new Remarks(planner.displacedHosts().stream()
                .map(place -> Remark.of(
                        Remark.Kind.DATA_RISK,
                        "This plan gives up the data on " + place.address()
                                + ", which may have writes that the recovered cluster will lack. It is moved"
                                + " aside, not deleted."))
                .toList());
    }
}
