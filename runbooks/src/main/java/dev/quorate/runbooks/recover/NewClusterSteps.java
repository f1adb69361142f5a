package dev.quorate.runbooks.recover;

import dev.quorate.core.assessment.health.ClusterVersion;
import dev.quorate.core.assessment.hosts.RaftLogReplay;
import dev.quorate.core.assessment.hosts.VersionStep;
import dev.quorate.core.cluster.data.WalIdentity;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.Genesis;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.past.Lineage;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Check;
import dev.quorate.core.plan.ClusterCheck;
import dev.quorate.core.plan.HostCheck;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.RecoveryCheck;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.plan.Remarks;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Step;
import dev.quorate.core.plan.Undo;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.runbooks.guards.HostGuards;
import dev.quorate.runbooks.steps.EtcdHost;
import dev.quorate.runbooks.steps.FileTimestamp;
import dev.quorate.runbooks.steps.HostSteps;
import dev.quorate.runbooks.steps.Launcher;
import dev.quorate.runbooks.steps.PodLauncher;
import dev.quorate.runbooks.steps.PodRestoreSteps;
import dev.quorate.runbooks.steps.RefusalFactory;
import dev.quorate.runbooks.steps.StartingVersion;
import dev.quorate.runbooks.steps.SystemdLauncher;
import dev.quorate.runbooks.steps.VerifySteps;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/// The steps that found a new cluster from a file in each founder's data directory. A fresh token gives it a different
/// id, which is known in advance, so no old member that comes back can talk to it.
///
/// - `places`: the founders
/// - `replaced`: the id of the data that is set aside, if the observation shows it
record NewClusterSteps(
        Ask ask,
        ClusterWithoutQuorum cluster,
        List<Launcher> places,
        RestoreSource source,
        Optional<ClusterId> replaced) {
    /// What is restored.
    ///
    /// - `kind`: what people call it
    /// - `file`: its path in the data directory
    /// - `at`: when it was last written
    /// - `admitsBot`: false if its users may turn the bot away. No step after the first start may then need a login
    record RestoreSource(
            String kind, String file, Instant at, long revision, long bytes, boolean mayHaveAlarms, boolean admitsBot) {
        String topLevelEntry() {
            return file.split("/", 2)[0];
        }
    }

    /// Makes the plan with the ids that etcd will compute, or refuses if a founder cannot restore. `plan` also gets the
    /// steps by which the other pods join.
    Planned plan(RefusalFactory refusals, BiFunction<Genesis, List<Step>, Plan> plan) {
        var planned = cluster.refuseUnknownPeerUrl(refusals)
                .or(() -> findRefusal(refusals))
                .<Planned>map(refusal -> refusal)
                .or(() -> Genesis.of(clusterToken(), founders()).map(genesis -> planJoins(refusals, genesis, plan)))
                .orElseGet(() -> refusals.refuse(
                        RefusalCode.HOST_NOT_READY,
                        "Two hosts have the same peer URL or would get the same name.",
                        Remedy.beforeAskingAgain("Correct their settings.")));
        return HostGuards.requireVersion(version(), machines(), refusals, cluster.seen(), planned);
    }

    /// Only pods join. Adding a member takes a login.
    private Planned planJoins(RefusalFactory refusals, Genesis genesis, BiFunction<Genesis, List<Step>, Plan> plan) {
        if (!cluster.isStatefulSet()) {
            return plan.apply(genesis, List.of());
        }
        var first = places.getFirst();
        var version = first.rebuildVersion(cluster.seen()).orElseThrow();
        var rejoin = new RejoinPlanner(ask, cluster, first, walIdentity(first, genesis), version, RaftLogReplay.NONE);
        return rejoin.plan(
                refusals,
                source.admitsBot() ? otherPods() : List.of(),
                joinings -> plan.apply(genesis, rejoin.steps(joinings, List.of())));
    }

    private List<Launcher> otherPods() {
        return cluster.usableHosts().stream()
                .filter(place -> place instanceof PodLauncher && !places.contains(place))
                .toList();
    }

    private List<EtcdHost> machines() {
        return ClusterWithoutQuorum.machinesAmong(places);
    }

    private Optional<Refusal> findRefusal(RefusalFactory refusals) {
        var unowned = cluster.hostsWithoutUnit().stream()
                .filter(host -> cluster.seen().answered().stream()
                        .anyMatch(view -> view.endpoint().address().equals(host)))
                .findFirst();
        if (unowned.isPresent()) {
            return Optional.of(refusals.refuse(
                    RefusalCode.UNSUPPORTED_INSTALLATION,
                    "etcd answers on " + unowned.get() + ", but no systemd unit runs it there, so I cannot stop it.",
                    Remedy.beforeAskingAgain("Run etcd there from a systemd unit, or stop that process.")));
        }
        return machines().stream()
                .flatMap(place -> refuseWithoutEtcdutl(refusals, place)
                        .or(() -> new HostGuards(refusals, cluster.seen(), place).checkSpace(source.bytes()))
                        .stream())
                .findFirst();
    }

    /// Checked up front: a missing tool found after the fences would lengthen the outage.
    private Optional<Refusal> refuseWithoutEtcdutl(RefusalFactory refusals, EtcdHost place) {
        return refusals.refuseIf(
                place.facts().restorer().isEmpty(),
                RefusalCode.HOST_NOT_READY,
                place.address()
                        + " has no `etcdutl` (before etcd 3.5: `etcdctl`) in /usr/bin, /usr/local/bin or"
                        + " /opt/bin. I need it to restore a " + source.kind() + ".",
                Remedy.beforeAskingAgain("Install it there, in the same version as etcd."));
    }

    /// In a pod, runs the tool beside the present data. On a host that is part of the restore itself.
    List<Step> runToolSteps() {
        return places.getFirst() instanceof PodLauncher pod
                ? List.of(stepsIn(pod).runTool(hasSourceCheck(pod)))
                : List.of();
    }

    /// Restores and starts all founders, which must be fenced, have no data, and have the source.
    List<Step> restoreAndStartSteps(Genesis genesis) {
        var steps = new ArrayList<Step>();
        machines().forEach(host -> steps.addAll(HostSteps.changeOwnerIfWrong(host, Risk.DISASTER)));
        places.forEach(place -> steps.add(restoreStep(place, walIdentity(place, genesis))));
        machines()
                .forEach(host ->
                        steps.add(HostSteps.unmaskUnchanged(host, holdsWalCheck(host, genesis), Risk.DISASTER)));
        steps.addAll(new VolumeSteps(ask, cluster).holdLostPods());
        steps.addAll(startSteps(genesis));
        return steps;
    }

    List<Step> verifySteps(Genesis genesis) {
        if (!source.admitsBot()) {
            return List.of(
                    VerifySteps.waitUntil(ask, "Verify that all members answer", answersCheck(places.size()), 120));
        }
        var steps = new ArrayList<>(verifyDataSteps());
        machines()
                .forEach(host -> steps.add(
                        HostSteps.verifyNextStart(host, cluster.peerUrl(host.launcher()), genesis.clusterId())));
        return steps;
    }

    Remarks remarks(Genesis genesis) {
        var remarks = new Remarks.Builder();
        remarks.add(
                Remark.Kind.DETAIL,
                "The cluster gets new member ids and the new cluster id " + genesis.clusterId()
                        + ". You do not need to change `cluster-id` in my configuration.");
        var release = version().release();
        if (release.isPresent()
                && ClusterVersion.of(cluster.seen())
                        .filter(release.get()::sameMinor)
                        .isEmpty()) {
            remarks.add("The cluster will run etcd " + VersionStep.line(release.get())
                    + ", the version that is installed on its hosts."
                    + " You cannot go back to an older etcd afterwards.");
        }
        remarks.addAll(revisionBump().remarks());
        if (!source.admitsBot()) {
            otherPods()
                    .forEach(pod -> remarks.add(
                            Remark.Kind.AFTERWARDS,
                            pod.address()
                                    + " stays held, because I cannot add a member without a login. Once I can log in,"
                                    + " ask "
                                    + BotCommand.replace(pod.address()) + "."));
        }
        remarks.addAll(new VolumeSteps(ask, cluster).remarks());
        return remarks.build();
    }

    /// Names the hosts that would start etcd on an empty data directory if they booted during the run.
    Remarks bootWarnings() {
        return new Remarks(ClusterWithoutQuorum.machinesAmong(cluster.usableHosts()).stream()
                .filter(place -> !canBeEnabled(place))
                .map(place -> Remark.warning(place.unit().name() + " on " + place.address() + " is "
                        + place.unit().enablement()
                        + ", so I cannot disable it. Do not reboot that host during the run."))
                .toList());
    }

    /// The source brings its alarms along. A database that is at its quota keeps NOSPACE, and is restored all the
    /// same.
    private List<Step> verifyDataSteps() {
        var revision = source.revision() + revisionBump().amount();
        if (!source.mayHaveAlarms()) {
            return List.of(VerifySteps.allHealthy(ask, places.size(), revision, 120));
        }
        var answering = new ClusterCheck.HealthyVoters(places.size());
        return List.of(
                VerifySteps.waitUntil(ask, "Verify that all members answer", answering, 120),
                StoredAlarms.disarmStep(ask, StoredAlarms.smallestQuota(places)),
                VerifySteps.allRecovered(ask, places.size()),
                VerifySteps.waitUntil(ask, "Verify the revision", new RecoveryCheck.Reached(revision), 30));
    }

    private Step restoreStep(Launcher place, WalIdentity log) {
        var at = place.address();
        return new Step(
                "Restore the " + source.kind() + " on " + at,
                Risk.DISASTER,
                at.value(),
                hasSourceCheck(place),
                restoreAction(place),
                new HostCheck.HoldsLog(at, place.dataDirectory(), log),
                new Undo.By(
                        "move the restored data on " + at + " aside",
                        List.of(new Action.SetAside(
                                at, place.dataDirectory(), "restored-" + FileTimestamp.of(cluster.seen()))),
                        new HostCheck.NoData(at, place.dataDirectory())),
                1800);
    }

    private Check hasSourceCheck(Launcher place) {
        return new HostCheck.DataEntry(place.address(), place.dataDirectory(), source.topLevelEntry());
    }

    PodRestoreSteps stepsIn(PodLauncher pod) {
        return new PodRestoreSteps(pod, restoreAction(pod));
    }

    /// In a pod the tool runs as etcd's user, and `root` leaves the owner as it is.
    private Action.RestoreData restoreAction(Launcher place) {
        return new Action.RestoreData(
                place.address(),
                place.dataDirectory(),
                source.file(),
                place.restoreTool().orElseThrow(),
                place.asHost().map(NewClusterSteps::dataOwner).orElse("root"),
                memberName(place),
                initialCluster(),
                clusterToken(),
                cluster.peerUrl(place),
                revisionBump().amount());
    }

    /// kubespray runs etcd as root in a directory of the user `etcd`. Given to that user, the data would get
    /// files of root's at the first start, and no later plan could copy it. A wrapper may drop privileges, so
    /// it does not count.
    private static String dataOwner(EtcdHost place) {
        var unit = place.unit();
        var isRoot = unit.user().isEmpty() || unit.user().equals("root");
        return isRoot
                        && unit.container().isEmpty()
                        && unit.arguments().stream().limit(1).anyMatch(program -> program.endsWith("/etcd"))
                ? "root"
                : place.dataOwner();
    }

    private Check holdsWalCheck(EtcdHost place, Genesis genesis) {
        return place.launcher().holdsLog(walIdentity(place.launcher(), genesis));
    }

    /// Nothing is undone once a majority answers, because it serves clients and their writes exist nowhere else.
    private List<Step> startSteps(Genesis genesis) {
        var majority = places.size() / 2 + 1;
        var steps = new ArrayList<Step>();
        places.subList(0, majority).forEach(place -> steps.addAll(enableAndStart(place, genesis)));
        steps.add(
                VerifySteps.waitUntil(ask, "Verify that a majority of the members answers", answersCheck(majority), 120)
                        .sealing("clients may have written to the restored cluster by then"));
        places.subList(majority, places.size())
                .forEach(place -> enableAndStart(place, genesis).forEach(step -> steps.add(step.forGood())));
        return steps;
    }

    private Check answersCheck(int count) {
        return source.admitsBot()
                ? new ClusterCheck.HealthyVoters(count)
                : new RecoveryCheck.ServesOrDenies(
                        places.stream().limit(count).map(Launcher::address).toList());
    }

    /// Enables before it starts, so that a started member is back after a reboot, and kubelet finds the manifest.
    private List<Step> enableAndStart(Launcher place, Genesis genesis) {
        return switch (place) {
            case PodLauncher pod -> List.of(stepsIn(pod).start(walIdentity(pod, genesis), answersCheck(1)));
            case SystemdLauncher host ->
                canBeEnabled(host.place())
                        ? List.of(enableStep(host.place(), genesis), startStep(host.place(), genesis))
                        : List.of(startStep(host.place(), genesis));
        };
    }

    private static boolean canBeEnabled(EtcdHost place) {
        return place.unit().startsAtBoot() || place.unit().enablement().equals("disabled");
    }

    private Step enableStep(EtcdHost place, Genesis genesis) {
        return HostSteps.enableUnit(place).withRisk(Risk.DISASTER).withBefore(holdsWalCheck(place, genesis));
    }

    /// The undo disables before it masks: a mask hides whether a boot starts the unit.
    private Step startStep(EtcdHost place, Genesis genesis) {
        var at = place.address();
        var unit = place.unit().name();
        var fence = new Action.Fence(at, unit);
        var fenced = new HostCheck.Fenced(at, unit);
        var undo = canBeEnabled(place)
                ? new Undo.By(
                        "disable, stop and mask " + unit + " on " + at,
                        List.of(new Action.Disable(at, unit), fence),
                        fenced)
                : new Undo.By("stop and mask " + unit + " on " + at, List.of(fence), fenced);
        return new Step(
                "Start " + unit + " on " + at,
                Risk.DISASTER,
                at.value(),
                holdsWalCheck(place, genesis),
                new Action.Start(at, unit, cluster.peerUrl(place.launcher())),
                new HostCheck.Runs(at, unit),
                undo,
                60);
    }

    private WalIdentity walIdentity(Launcher place, Genesis genesis) {
        MemberId member =
                Optional.ofNullable(genesis.memberIds().get(memberName(place))).orElseThrow();
        return new WalIdentity(member, genesis.clusterId());
    }

    private List<Genesis.Founder> founders() {
        return places.stream()
                .map(place -> new Genesis.Founder(memberName(place), List.of(cluster.peerUrl(place))))
                .toList();
    }

    private String initialCluster() {
        return places.stream()
                .map(place -> memberName(place) + "=" + cluster.peerUrl(place))
                .collect(Collectors.joining(","));
    }

    /// Uses the address, which is unique whatever the settings say. Each member publishes its own name when it starts.
    private static String memberName(Launcher place) {
        return place.address().value();
    }

    String describeVersion() {
        return version().describe();
    }

    /// The oldest release that a founder shows. A restore takes the same steps for each, so it may be unknown.
    private StartingVersion version() {
        return places.stream()
                .flatMap(place -> cluster.versionOn(place.address()).release().stream())
                .min(Version::compareTo)
                .map(StartingVersion::of)
                .orElseGet(() -> cluster.versionOn(places.getFirst().address()));
    }

    private RevisionBump revisionBump() {
        return new RevisionBump(cluster, places, source);
    }

    /// Names the id that is replaced, even if it is an earlier one or not on record yet.
    private String clusterToken() {
        var lineage = cluster.seen().lineage();
        return replaced.filter(lineage::accepts)
                .map(Lineage::of)
                .orElse(lineage)
                .token(cluster.fileSuffix());
    }
}
