package dev.quorate.runbooks.recover;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.Amounts;
import dev.quorate.core.cluster.AsideCopy;
import dev.quorate.core.cluster.BotCommand;
import dev.quorate.core.cluster.ClusterHealth;
import dev.quorate.core.cluster.DatabaseEnd;
import dev.quorate.core.cluster.Fingerprint;
import dev.quorate.core.cluster.Generation;
import dev.quorate.core.cluster.HostView;
import dev.quorate.core.cluster.KeptCopies;
import dev.quorate.core.cluster.RaftLogReplay;
import dev.quorate.core.cluster.Utc;
import dev.quorate.core.cluster.V2Backups;
import dev.quorate.core.cluster.Version;
import dev.quorate.core.cluster.VersionEffect;
import dev.quorate.core.detect.BlockingFindings;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Check;
import dev.quorate.core.plan.DataCheck;
import dev.quorate.core.plan.DiskSpace;
import dev.quorate.core.plan.Forecast;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.RecoveryCheck;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.plan.Remarks;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Step;
import dev.quorate.runbooks.guards.HostGuards;
import dev.quorate.runbooks.guards.HostWarnings;
import dev.quorate.runbooks.guards.VersionHazards;
import dev.quorate.runbooks.steps.EtcdHost;
import dev.quorate.runbooks.steps.HostSteps;
import dev.quorate.runbooks.steps.JoinSteps;
import dev.quorate.runbooks.steps.Launcher;
import dev.quorate.runbooks.steps.LoneStart;
import dev.quorate.runbooks.steps.RefusalFactory;
import dev.quorate.runbooks.steps.StartingVersion;
import dev.quorate.runbooks.steps.VerifySteps;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// The plan in which one survivor starts alone with force-new-cluster. The setting is removed right afterwards, and
/// the others rejoin one after the other, as learners first.
record ForceNewClusterPlanner(Ask ask, ClusterWithoutQuorum cluster, RefusalFactory refusals, SurvivingMember chosen) {
    private static final String COMPARE_TITLE = "Verify that no other host has newer data";

    Planned plan() {
        if (!chosen.canStartAlone(cluster.seen())) {
            return new DatabaseRestorePlanner(ask, cluster, refusals, chosen, warnOfDisplacedData()).plan(stopSteps());
        }
        if (findVersion().isEmpty()) {
            return new RecoveryGuards(refusals, cluster)
                    .refuseUnknownVersion(chosen.place().asHost().orElseThrow());
        }
        var refusal = cluster.refuseUnknownPeerUrl(refusals).or(this::checkDiskSpace);
        var withSnapshot = ForceNewClusterSteps.needsSnapshot(cluster, chosen);
        var replay = isEtcd2() || withSnapshot
                ? RaftLogReplay.NONE
                : RaftLogReplay.estimateFromSource(chosenHost(), cluster.seen());
        var rejoin = new RejoinPlanner(ask, cluster, chosen.place(), chosen.log(), version(), replay);
        Function<LoneStart, Planned> withJoins =
                start -> rejoin.plan(refusals, otherHosts(), joinings -> plan(start, rejoin, joinings));
        var planned = refusal.isPresent()
                ? refusal.get()
                : chosen.place()
                        .planLoneStart(
                                cluster.seen(), refusals, cluster.peerUrl(chosen.place()), withSnapshot, withJoins);
        return HostGuards.requireVersion(
                knownVersion(), ClusterWithoutQuorum.machinesAmong(otherHosts()), refusals, cluster.seen(), planned);
    }

    private List<Launcher> otherHosts() {
        return cluster.hostsBesides(chosen);
    }

    private Optional<Refusal> checkDiskSpace() {
        return ClusterWithoutQuorum.machinesAmong(otherHosts()).stream()
                .flatMap(place -> new HostGuards(refusals, cluster.seen(), place).checkSpace(databaseBytes()).stream())
                .findFirst()
                .or(() -> chosen.place()
                        .asHost()
                        .flatMap(host -> new HostGuards(refusals, cluster.seen(), host)
                                .checkSpaceForCopy(
                                        cluster.generation(),
                                        chosen.backup().isPresent()
                                                ? databaseBytes() + DiskSpace.LOG_BYTES
                                                : host.facts().memberBytes())));
    }

    /// The size of the chosen member's files without the two empty log segments. All others get this data.
    private long databaseBytes() {
        return chosen.backup()
                .flatMap(AsideCopy::database)
                .map(DatabaseEnd::bytes)
                .orElseGet(() -> DiskSpace.databaseIn(chosen.place().facts().memberBytes()));
    }

    private Plan plan(LoneStart start, RejoinPlanner rejoin, List<JoinSteps> joinings) {
        var all = new ArrayList<>(otherHosts());
        all.addFirst(chosen.place());
        var steps = new ArrayList<>(stopSteps());
        chosen.place()
                .asHost()
                .filter(_ -> chosen.backup().isEmpty())
                .ifPresent(host -> steps.addAll(HostSteps.changeOwnerIfWrong(host, Risk.DISASTER)));
        var lone = new ForceNewClusterSteps(ask, cluster, chosen, start);
        steps.add(lone.copyDataStep());
        if (isEtcd2()) {
            var host = chosen.place().asHost().orElseThrow();
            steps.add(HostSteps.backUpV2Data(
                    host, cluster.fileSuffix(), chosen.place().stoppedCheck(), Risk.DISASTER));
        }
        steps.addAll(volumes().holdLostPods());
        if (mustCommitWal() || lone.reliesOnWalAlone() || chosen.isLearner(cluster.seen())) {
            steps.add(lone.commitWalStep());
        }
        steps.addAll(lone.startSteps());
        findBackupHostToDisable().map(HostSteps::enableUnit).map(Step::forGood).ifPresent(steps::add);
        steps.addAll(rejoin.steps(joinings, hostsToDisable()));
        return new Plan(
                "recover cluster " + ask.cluster() + " from " + chosenHost()
                        + chosen.backup()
                                .map(backup -> " " + BotCommand.BACKUP + " " + backup.word())
                                .orElse(""),
                ask,
                chosen.log().cluster(),
                knownVersion().describe(),
                cluster.seen().at(),
                Fingerprint.of(cluster.seen()),
                cluster.votingSeatsWith(chosen),
                all.stream().map(Launcher::focus).toList(),
                remarks(steps),
                volumes().secure(steps));
    }

    private List<Step> stopSteps() {
        var stops = findSplitRecovery()
                .map(this::stopSidesSteps)
                .or(() -> findStaleMajority().map(this::stopMajoritySteps))
                .orElseGet(this::stopAllSteps);
        return Stream.concat(volumes().addHelpers().stream(), stops.stream()).toList();
    }

    private Optional<StaleMajority> findStaleMajority() {
        return chosen.backup().isPresent() ? Optional.empty() : StaleMajority.find(ask, cluster);
    }

    /// For a moment its data directory is empty, and a boot would start etcd with that.
    private Optional<EtcdHost> findBackupHostToDisable() {
        return chosen.place()
                .asHost()
                .filter(host -> chosen.backup().isPresent()
                        && host.unit().startsAtBoot()
                        && !host.launcher().startsOnlyIfEnabled());
    }

    /// The hosts whose data would keep the start gate shut. People give it up by approving the card.
    private List<Launcher> displacedHosts() {
        var displaced = chosen.backup()
                .map(cluster.survey()::listDisplacedBy)
                .orElseGet(() -> cluster.survey().listDisplacedBy(chosenHost()));
        return otherHosts().stream()
                .filter(place -> displaced.contains(place.address()))
                .toList();
    }

    private Remarks warnOfDisplacedData() {
        return new Remarks(displacedHosts().stream()
                .map(place -> Remark.of(
                        Remark.Kind.DATA_RISK,
                        "This plan gives up the data on " + place.address()
                                + ", which may have writes that the recovered cluster will lack. It is moved"
                                + " aside, not deleted."))
                .toList());
    }

    private Optional<SplitBrainRecovery> findSplitRecovery() {
        return SplitBrainRecovery.of(cluster, chosenHost());
    }

    private List<Step> stopSidesSteps(SplitBrainRecovery side) {
        var steps = new ArrayList<>(spaceSteps());
        steps.addAll(side.stopSteps(ask, chosen, hostsToDisable()));
        steps.addAll(compareSteps(List.of()));
        return steps;
    }

    /// Compares the chosen member with these hosts, and with every volume that is still unread.
    private List<Step> compareSteps(List<Address> known) {
        var rivals = Stream.concat(known.stream(), volumes().unknownPods().stream())
                .filter(address -> !address.equals(chosenHost()))
                .distinct()
                .toList();
        return rivals.isEmpty()
                ? List.of()
                : List.of(
                        VerifySteps.waitUntil(ask, COMPARE_TITLE, new DataCheck.HoldsMost(chosenHost(), rivals), 120));
    }

    private List<Step> spaceSteps() {
        return volumes().verifySpace(Optional.of(chosenHost()), 0);
    }

    private VolumeSteps volumes() {
        return new VolumeSteps(ask, cluster);
    }

    private List<Step> stopAllSteps() {
        var steps = new ArrayList<>(stopSteps(otherHosts()));
        steps.add(blocksStaleQuorum() ? steps.size() : hostsToDisable().size(), stopChosenStep());
        findBackupHostToDisable().ifPresent(host -> steps.addFirst(HostSteps.disableUnit(host, Risk.DISASTER)));
        var displacedSuffix = cluster.fileSuffix() + KeptCopies.DISPLACED;
        if (chosen.backup().isPresent()) {
            steps.addAll(BackupRecovery.moveIntoPlace(chosen, displacedSuffix));
        } else {
            steps.addAll(volumes().verifySource(chosen));
        }
        displacedHosts().forEach(place -> steps.add(HostSteps.moveDataAside(place, displacedSuffix, Risk.DISASTER)));
        // The check compares revisions. What the other side of a break loses is on the card.
        var rivals = cluster.survivors().stream()
                .filter(one ->
                        !one.isAcrossBreakFrom(chosen) && !displacedHosts().contains(one.place()))
                .map(SurvivingMember::address)
                .toList();
        steps.addAll(compareSteps(rivals));
        steps.addAll(spaceSteps());
        return steps;
    }

    /// The majority serves, so it is touched only after the chosen member's files, at rest, have shown the reason
    /// again.
    private List<Step> stopMajoritySteps(StaleMajority majority) {
        var allies = SurvivingMember.hostsOf(majority.othersWithUniqueData(cluster));
        var rest = otherHosts().stream()
                .map(Launcher::address)
                .filter(host ->
                        !allies.contains(host) && !volumes().unknownPods().contains(host))
                .toList();
        var reason = new RecoveryCheck.DownWithMore(chosen.log().member(), chosenHost(), rest);
        var steps = new ArrayList<Step>();
        var isUncompared = VolumeSteps.isUncompared(chosen.place(), cluster.seen());
        steps.add(chosen.place().stopWithUniqueData(isUncompared ? new Check.Anything() : reason));
        steps.add(VerifySteps.waitUntil(
                ask, "Verify that the cluster still lacks the data of " + chosenHost(), reason, 120));
        steps.addAll(volumes().verifySource(chosen));
        // A pod that is down may have still more, which must be known before the outage begins.
        var downPods = otherHosts().stream()
                .filter(place -> cluster.isStatefulSet() && !cluster.seen().isServingAt(place.address()))
                .toList();
        downPods.forEach(pod -> steps.add(pod.stopWithUniqueData(new Check.Anything())));
        if (!downPods.isEmpty()) {
            steps.addAll(compareSteps(allies));
        }
        steps.addAll(spaceSteps());
        steps.addAll(stopSteps(
                otherHosts().stream().filter(place -> !downPods.contains(place)).toList()));
        steps.add(VerifySteps.waitUntil(ask, COMPARE_TITLE, reason, 120));
        if (downPods.isEmpty()) {
            steps.addAll(compareSteps(allies));
        }
        return steps;
    }

    private List<Step> stopSteps(List<Launcher> others) {
        var steps = new ArrayList<Step>();
        ClusterWithoutQuorum.machinesAmong(cluster.sortEmptyFirst(hostsToDisable()))
                .forEach(place -> steps.add(HostSteps.disableUnit(place, Risk.DISASTER)));
        cluster.sortEmptyFirst(others).forEach(place -> steps.add(place.stopForRebuild(new Check.Anything())));
        return steps;
    }

    /// Whether the chosen member may be what keeps the others from serving less data. They cannot follow its log, or
    /// it tells those without data that their ids are taken. If it were stopped first, they could form a majority.
    /// A crash loop counts, because it answers between its exits.
    private boolean blocksStaleQuorum() {
        return cluster.seen().health() instanceof ClusterHealth.NoQuorum
                && !chosen.supervisor().stopped()
                && otherHosts().stream().anyMatch(place -> !place.supervisor().stopped());
    }

    /// A follower learns of a commit after the client does, so the uncommitted end of its log may hold acknowledged
    /// writes.
    private boolean mustCommitWal() {
        return !(chosen.supervisor().stopped()
                && chosen.walEnd().filter(end -> end.uncommitted() == 0).isPresent());
    }

    /// If the plan is undone, the others may form a majority that lacks the chosen member's data.
    private Step stopChosenStep() {
        var anything = new Check.Anything();
        return cluster.wouldOutvoteNewestData(cluster.survivors())
                ? chosen.place().stopWithUniqueData(anything)
                : chosen.place().stopForRebuild(anything);
    }

    /// Returns the hosts that could form a second majority if they rebooted during the run, because a reboot lifts the
    /// mask. With their old logs they are the old cluster; with empty disks they bootstrap one under the old ids.
    /// In a split, one host may be a whole cluster.
    private List<Launcher> hostsToDisable() {
        var found = ClusterWithoutQuorum.machinesAmong(otherHosts()).stream()
                .filter(place -> place.unit().startsAtBoot())
                .filter(place -> place.wal().isPresent() || canBootstrap(place.unit()))
                .<Launcher>map(EtcdHost::launcher)
                .toList();
        return cluster.hasSplitBrain() || 2 * found.size() > cluster.voterCount() ? found : List.of();
    }

    private static boolean canBootstrap(HostView.UnitFacts unit) {
        return unit.setting("ETCD_INITIAL_CLUSTER")
                        .filter(list -> !list.isBlank())
                        .isPresent()
                && unit.setting("ETCD_INITIAL_CLUSTER_STATE")
                        .filter("existing"::equals)
                        .isEmpty();
    }

    private Remarks remarks(List<Step> steps) {
        var remarks = new Remarks.Builder();

        remarks.add(chosen.backup().isPresent() ? BackupRecovery.describe(chosen, cluster.seen()) : describeLoss());
        remarks.addAll(warnOfDisplacedData());
        new V2Backups(cluster.seen())
                .findRestoredOn(chosenHost())
                .filter(_ ->
                        !cluster.seen().lineage().had().contains(chosen.log().cluster()))
                .ifPresent(made -> remarks.add(
                        Remark.Kind.FROM_BACKUP,
                        "The data on " + chosenHost() + " is a backup from " + Utc.day(made)
                                + ". The cluster gets its id, " + chosen.log().cluster() + "."));
        remarks.addAll(findSplitRecovery()
                .map(SplitBrainRecovery::remarks)
                .orElseGet(() -> new Remarks(
                        cluster.survivors().isEmpty()
                                ? List.of()
                                : List.of(Remark.of(Remark.Kind.NOTE, cluster.describeSurvivors())))));
        if (chosen.isLearner(cluster.seen())) {
            remarks.add(chosenHost() + " is a learner, and etcd cannot start a learner alone."
                    + " So I first make it a voter by adding an entry to its write-ahead log.");
        }
        if (cluster.hasOutdatedPeerUrls()) {
            remarks.add("The member list has old peer URLs, so the members cannot find each other."
                    + " This plan replaces them with the peer URLs from the members' own settings.");
        }
        if (chosen.isUnread()) {
            remarks.add(volumes().describeSource(chosen));
        } else {
            remarks.addAll(cluster.warnOfNewerCopies(List.of(chosen)));
        }
        if (!(cluster.seen().health() instanceof ClusterHealth.Clear) && !cluster.hasSplitBrain()) {
            warnOfOtherHistories().forEach(words -> remarks.add(Remark.Kind.DATA_RISK, words));
        }
        volumes().warnOfEmptyCluster().ifPresent(remarks::add);
        remarks.addAll(new StoredAlarms(ask, List.of(chosen)).remarks());
        jointStartWarning().ifPresent(words -> remarks.add(Remark.Kind.DATA_RISK, words));
        panicWarning().ifPresent(words -> remarks.add(Remark.Kind.WARNING, words));
        shortLogWarning().ifPresent(remarks::add);
        findStaleMajority().map(StaleMajority::warning).ifPresent(remarks::add);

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
        if (isEtcd2()) {
            remarks.add(
                    Remark.Kind.DETAIL,
                    "etcd " + version()
                            + " has no snapshots or learners. So I also run `etcdctl backup`, and add new members as"
                            + " voters.");
            remarks.add(
                    Remark.Kind.DETAIL,
                    "Proxies find the new members by themselves (proxy-refresh-interval, 30 s by default).");
        }
        if (!version().hasLearners() && !otherHosts().isEmpty()) {
            remarks.add("Writes pause from the moment the second member is added until it has started, because etcd "
                    + knownVersion().describe()
                    + " has no learners. I prepare its host first to keep that pause short.");
        }
        if (!cluster.seen().lineage().clients().kubernetes()) {
            remarks.add(Remark.Kind.REMINDER, "Restart every client that has a watch cache, such as kube-apiserver.");
        }
        VersionHazards.remarks(knownVersion().release().stream().toList(), steps)
                .forEach(remarks::add);
        remarks.addAll(volumes().remarks());
        remarks.addAll(cluster.remarks());
        remarks.addAll(HostWarnings.of(cluster.seen(), Optional.of(chosenHost())));
        return remarks.build();
    }

    /// A lower revision does not mean that the chosen member has all of the other's writes.
    private List<String> warnOfOtherHistories() {
        return cluster.survivors().stream()
                .filter(one -> !one.equals(chosen)
                        && !one.isEmpty()
                        && !displacedHosts().contains(one.place()))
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
                .map(one -> one.address() + " may have served clients separately from " + chosenHost()
                        + ", so it may have writes that " + chosenHost()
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
        return knownVersion()
                .release()
                .filter(installed -> !installed.isForcedDespiteLearners())
                .map(installed -> "etcd " + installed + " " + VersionEffect.LONE_START_PANICS.effect() + " ("
                        + VersionEffect.LONE_START_PANICS.source() + "): "
                        + VersionEffect.LONE_START_PANICS.remedy() + " on " + chosenHost()
                        + " first. If it panics during the run, say `abort`, upgrade etcd there, and ask `diagnose`.");
    }

    private Optional<Remark> shortLogWarning() {
        if (chosen.hasLoggedAllItApplied(cluster.seen())) {
            return Optional.empty();
        }
        var bug = VersionEffect.LONE_START_RUINS_LOG;
        return knownVersion().release().filter(bug::in).map(installed -> VersionHazards.warn(bug, installed));
    }

    private Remark describeLoss() {
        var loss = "Writes that never reached " + chosenHost() + " will be lost. ";
        var kept =
                "All writes on " + chosenHost() + " are kept" + (mustCommitWal() ? ", even unacknowledged ones." : ".");
        return Remark.aboutHost(chosenHost().value(), Remark.Kind.KEEPS_ALL_WRITES, loss + kept);
    }

    private boolean isEtcd2() {
        return cluster.generation() == Generation.V2;
    }

    private StartingVersion knownVersion() {
        return cluster.versionOn(chosenHost());
    }

    private Optional<Version> findVersion() {
        return isEtcd2() ? knownVersion().release() : chosen.place().rebuildVersion(cluster.seen());
    }

    private Version version() {
        return findVersion().orElseThrow();
    }

    private Address chosenHost() {
        return chosen.address();
    }
}
