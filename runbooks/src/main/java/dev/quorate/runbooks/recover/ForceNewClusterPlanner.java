package dev.quorate.runbooks.recover;

import dev.quorate.core.assessment.backups.KeptCopies;
import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.hosts.RaftLogReplay;
import dev.quorate.core.cluster.data.AsideCopy;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.versions.Generation;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.fingerprint.Fingerprint;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Check;
import dev.quorate.core.plan.DataCheck;
import dev.quorate.core.plan.DiskSpace;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.RecoveryCheck;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Step;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.core.settings.ShellWords;
import dev.quorate.runbooks.guards.HostGuards;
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

/// The plan in which one survivor starts alone with force-new-cluster, and the others rejoin it:
///
/// 1. Stop etcd on all hosts, and keep it stopped. Disable it where a reboot could form a second majority.
/// 2. Verify that no other host has newer data than the chosen one.
/// 3. Copy the chosen member's data, so that an abort can put it back.
/// 4. Commit the end of its write-ahead log, if that may hold acknowledged writes or the start depends on it.
/// 5. Start it alone with force-new-cluster, and remove that setting right afterwards.
/// 6. Join the other hosts one after the other, with their old data moved aside, as learners if etcd has those.
///
/// `plan` has the refusals, `listSteps` has the steps, and [ForceNewClusterRemarks] words the card.
record ForceNewClusterPlanner(Ask ask, ClusterWithoutQuorum cluster, RefusalFactory refusals, SurvivingMember chosen) {
    private static final String COMPARE_TITLE = "Verify that no other host has newer data";

    Planned plan() {
        if (chosen.wouldTurnLoginOff(cluster.seen())) {
            return refuseWithoutLogin();
        }
        if (!chosen.canStartAlone(cluster.seen())) {
            return new DatabaseRestorePlanner(
                            ask, cluster, refusals, chosen, new ForceNewClusterRemarks(this).warnOfDisplacedData())
                    .plan(stopSteps());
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
                start -> rejoin.plan(refusals, otherHosts(), joinings -> toPlan(listSteps(start, rejoin, joinings)));
        var planned = refusal.isPresent()
                ? refusal.get()
                : chosen.place()
                        .planLoneStart(
                                cluster.seen(), refusals, cluster.peerUrl(chosen.place()), withSnapshot, withJoins);
        return HostGuards.requireVersion(
                knownVersion(), ClusterWithoutQuorum.machinesAmong(otherHosts()), refusals, cluster.seen(), planned);
    }

    /// The bot can turn the login on only in a file that it has. A snapshot is a database followed by its checksum.
    private Refusal refuseWithoutLogin() {
        var data = chosen.place().dataDirectory();
        var database = ShellWords.quote(chosen.backup().map(AsideCopy::path).orElse(data + "/member") + "/snap/db");
        var name = "recovered-" + chosen.dataExtent().orElseThrow().revision() + ".db";
        return refusals.refuse(
                RefusalCode.DATA_AT_RISK,
                "That data on " + chosenHost()
                        + " is from before `auth enable`, so anybody could read the recovered cluster.",
                Remedy.of(new Cure.ByHand(
                                "On " + chosenHost()
                                        + ", make a snapshot of its database. etcd must not be running from it.",
                                List.of("(umask 077; { cat " + database + "; openssl dgst -sha256 -binary " + database
                                        + "; } > " + data + "/" + name + ")")))
                        .thenByHand("Copy that file into "
                                + cluster.seen().schedule().describeFolder(ask.cluster())
                                + ", and ask " + new BotCommand(BotCommand.Verb.RESTORE_CLUSTER, name, "")
                                + ". That restore keeps authentication on."));
    }

    private List<Step> listSteps(LoneStart start, RejoinPlanner rejoin, List<JoinSteps> joinings) {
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
        return steps;
    }

    private Plan toPlan(List<Step> steps) {
        var all = new ArrayList<>(otherHosts());
        all.addFirst(chosen.place());
        return new Plan(
                "recover cluster " + ask.cluster() + " from " + chosen.nameInCommand(),
                ask,
                chosen.log().cluster(),
                knownVersion().describe(),
                cluster.seen().at(),
                Fingerprint.of(cluster.seen()),
                cluster.votingSeatsWith(chosen),
                all.stream().map(Launcher::focus).toList(),
                new ForceNewClusterRemarks(this).describe(steps),
                volumes().secure(steps));
    }

    List<Launcher> otherHosts() {
        return cluster.hostsBesides(chosen);
    }

    private Optional<Refusal> checkDiskSpace() {
        return ClusterWithoutQuorum.machinesAmong(otherHosts()).stream()
                .flatMap(place ->
                        new HostGuards(refusals, cluster.seen(), place).checkSpace(chosen.databaseBytes()).stream())
                .findFirst()
                .or(() -> chosen.place()
                        .asHost()
                        .flatMap(host -> new HostGuards(refusals, cluster.seen(), host)
                                .checkSpaceForCopy(
                                        cluster.generation(),
                                        chosen.backup().isPresent()
                                                ? chosen.databaseBytes() + DiskSpace.LOG_BYTES
                                                : host.facts().memberBytes())));
    }

    private List<Step> stopSteps() {
        var stops = findSplitRecovery()
                .map(this::stopSidesSteps)
                .or(() -> findStaleMajority().map(this::stopMajoritySteps))
                .orElseGet(this::stopAllSteps);
        return Stream.concat(volumes().addHelpers().stream(), stops.stream()).toList();
    }

    Optional<StaleMajority> findStaleMajority() {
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
    List<Launcher> displacedHosts() {
        var displaced = chosen.backup()
                .map(cluster.survey()::listDisplacedBy)
                .orElseGet(() -> cluster.survey().listDisplacedBy(chosenHost()));
        return otherHosts().stream()
                .filter(place -> displaced.contains(place.address()))
                .toList();
    }

    Optional<SplitBrainRecovery> findSplitRecovery() {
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

    VolumeSteps volumes() {
        return new VolumeSteps(ask, cluster);
    }

    private List<Step> stopAllSteps() {
        var steps = new ArrayList<>(stopSteps(otherHosts()));
        steps.add(blocksStaleQuorum() ? steps.size() : hostsToDisable().size(), stopChosenStep());
        findBackupHostToDisable().ifPresent(host -> steps.addFirst(HostSteps.disableUnit(host, Risk.DISASTER)));
        var displacedSuffix = cluster.fileSuffix() + KeptCopies.DISPLACED;
        // The database of a backup is restored from where it is, so there is no log to compare.
        var isBackupRestored = chosen.backup().isPresent() && !chosen.canStartAlone(cluster.seen());
        if (isBackupRestored) {
            steps.add(HostSteps.moveDataAside(chosen.place(), displacedSuffix, Risk.DISASTER));
            chosen.place().asHost().ifPresent(host -> steps.addAll(HostSteps.changeOwner(host, Risk.DISASTER)));
        } else if (chosen.backup().isPresent()) {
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
        if (!isBackupRestored) {
            steps.addAll(compareSteps(rivals));
        }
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
        return ClusterHealth.of(cluster.seen()) instanceof ClusterHealth.NoQuorum
                && !chosen.supervisor().stopped()
                && otherHosts().stream().anyMatch(place -> !place.supervisor().stopped());
    }

    /// A follower learns of a commit after the client does, so the uncommitted end of its log may hold acknowledged
    /// writes.
    boolean mustCommitWal() {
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

    boolean isEtcd2() {
        return cluster.generation() == Generation.V2;
    }

    StartingVersion knownVersion() {
        return cluster.versionOn(chosenHost());
    }

    private Optional<Version> findVersion() {
        return isEtcd2() ? knownVersion().release() : chosen.place().rebuildVersion(cluster.seen());
    }

    Version version() {
        return findVersion().orElseThrow();
    }

    private Address chosenHost() {
        return chosen.address();
    }
}
