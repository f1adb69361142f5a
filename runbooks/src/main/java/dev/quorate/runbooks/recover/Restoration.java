package dev.quorate.runbooks.recover;

import dev.quorate.core.cluster.Alarm;
import dev.quorate.core.cluster.BotCommand;
import dev.quorate.core.cluster.Copy;
import dev.quorate.core.cluster.Fingerprint;
import dev.quorate.core.cluster.Genesis;
import dev.quorate.core.cluster.HostView;
import dev.quorate.core.cluster.Lineage;
import dev.quorate.core.cluster.MemberId;
import dev.quorate.core.cluster.Snapshot;
import dev.quorate.core.cluster.Version;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Check;
import dev.quorate.core.plan.ClusterCheck;
import dev.quorate.core.plan.HostCheck;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.RecoveryCheck;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Step;
import dev.quorate.core.plan.Undo;
import dev.quorate.runbooks.steps.EtcdHost;
import dev.quorate.runbooks.steps.HostGuards;
import dev.quorate.runbooks.steps.HostSteps;
import dev.quorate.runbooks.steps.HostWarnings;
import dev.quorate.runbooks.steps.Refusals;
import dev.quorate.runbooks.steps.Stamp;
import dev.quorate.runbooks.steps.VerifySteps;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The restore plan: stop all hosts, set their data aside, restore the snapshot on each, and start all together. No
/// boot starts etcd meanwhile: on empty data directories it would bootstrap an empty cluster and serve it. A
/// fresh token gives the new cluster a different id, which is known in advance, so no old member that comes back can
/// talk to it. A cluster that serves gets the snapshot's file before it is stopped, which keeps the outage short.
record Restoration(Ask ask, LostCluster cluster, Refusals refusals, Snapshot snapshot) {
    Planned plan() {
        var places = cluster.places();
        var genesis = Genesis.of(token(), founders(places));
        return refusal(places)
                .<Planned>map(refusal -> refusal)
                .orElseGet(() -> genesis.<Planned>map(ids -> plan(places, ids))
                        .orElseGet(() -> refusals.no(
                                "Two hosts have the same peer URL or would get the same name.",
                                "Correct their settings, then ask again.")));
    }

    private Optional<Refusal> refusal(List<EtcdHost> places) {
        var unowned = cluster.bare().stream()
                .filter(host -> cluster.seen().answered().stream()
                        .anyMatch(view -> view.endpoint().address().equals(host)))
                .findFirst();
        if (unowned.isPresent()) {
            return Optional.of(refusals.no(
                    "etcd answers on " + unowned.get() + ", but no systemd unit runs it there, so I cannot stop it.",
                    "Run it from a unit, or end that process. Then ask again."));
        }
        var version = version(places);
        return places.stream()
                .flatMap(place -> withoutTool(place)
                        .or(() -> new HostGuards(refusals, cluster.seen(), place).spaceFor(version, snapshot.bytes()))
                        .stream())
                .findFirst();
    }

    /// Checked up front: a missing tool found after the fences would lengthen the outage.
    private Optional<Refusal> withoutTool(EtcdHost place) {
        return place.host().facts().restorer().isPresent()
                ? Optional.empty()
                : Optional.of(refusals.no(
                        place.address()
                                + " has no `etcdutl` (before etcd 3.5: `etcdctl`) in /usr/bin, /usr/local/bin or"
                                + " /opt/bin. I need it to restore a snapshot.",
                        "Install it there, in the same version as etcd. Then ask again."));
    }

    private Plan plan(List<EtcdHost> places, Genesis genesis) {
        var steps = new ArrayList<Step>();
        serving().ifPresent(now -> {
            steps.add(now.backup(ask));
            places.forEach(place -> steps.add(send(place, new Check.Anything())));
        });
        var stopping = serving().map(ServingCluster::inOrderOfStopping).orElse(places);
        stopping.stream()
                .filter(place -> place.unit().startsAtBoot())
                .forEach(place -> steps.add(HostSteps.disable(place, Risk.DISASTER)));
        stopping.forEach(place -> steps.add(HostSteps.fence(place, Risk.DISASTER, new Check.Anything())));
        places.forEach(place -> steps.add(HostSteps.setAside(place, suffix(), Risk.DISASTER)));
        if (serving().isEmpty()) {
            places.forEach(place -> steps.add(send(place, new HostCheck.NoData(place.address(), place.data()))));
        }
        places.forEach(place -> steps.add(restore(place, log(place, genesis))));
        places.forEach(place -> steps.add(HostSteps.unmaskUnchanged(place, holds(place, genesis), Risk.DISASTER)));
        steps.addAll(starts(places, genesis));
        steps.addAll(proofs(places));
        places.forEach(
                place -> steps.add(HostSteps.verifyNextStart(place, cluster.peerUrl(place), genesis.clusterId())));
        if (places.size() > 1) {
            steps.add(VerifySteps.sameData(ask, places.size()));
        }
        return new Plan(
                "restore cluster " + ask.cluster() + " from " + snapshot.fileName(),
                ask,
                genesis.clusterId(),
                version(places).toString(),
                cluster.seen().at(),
                Fingerprint.of(cluster.seen()),
                cluster.arithmetic(),
                places.stream().map(EtcdHost::focus).toList(),
                remarks(places, genesis),
                steps);
    }

    /// A snapshot brings its alarms along. A database that is at its quota keeps NOSPACE, and is restored all the same.
    private List<Step> proofs(List<EtcdHost> places) {
        var revision = snapshot.revision() + bump();
        return snapshot.alarms().isEmpty()
                ? List.of(VerifySteps.allHealthy(ask, places.size(), revision, 120))
                : List.of(
                        VerifySteps.that(
                                ask,
                                "Verify that all members answer",
                                new ClusterCheck.HealthyVoters(places.size()),
                                120),
                        StoredAlarms.clear(ask, StoredAlarms.quota(places)),
                        VerifySteps.allBack(ask, places.size()),
                        VerifySteps.that(ask, "Verify the revision", new RecoveryCheck.Reached(revision), 30));
    }

    private Stream<String> alarms(List<EtcdHost> places) {
        return snapshot.alarms().stream().map(Alarm::kind).distinct().map(kind -> switch (kind) {
            case NOSPACE ->
                "The snapshot has a NOSPACE alarm, which I disarm. If its " + snapshot.bytes()
                        + " bytes fill the quota of " + StoredAlarms.quota(places)
                        + ", the alarm stays. Then etcd refuses writes until you free space; `health` says how.";
            case CORRUPT ->
                "WARNING: The snapshot has a CORRUPT alarm. The members had different data when it was saved, so it"
                        + " may hold the wrong data. I disarm the alarm, and all members get this data.";
            case UNKNOWN -> "The snapshot has an alarm that I do not know. I disarm it.";
        });
    }

    private Step send(EtcdHost place, Check before) {
        var at = place.address();
        return new Step(
                "Send the snapshot to " + at,
                Risk.DISASTER,
                at.value(),
                before,
                new Action.SendSnapshot(at, snapshot.path(), snapshot.sha256(), place.data(), snapshotName()),
                new HostCheck.DataEntry(at, place.data(), snapshotName()),
                new Undo.NotNeeded(),
                1800);
    }

    private Step restore(EtcdHost place, HostView.WalIdentity log) {
        var at = place.address();
        return new Step(
                "Restore the snapshot on " + at,
                Risk.DISASTER,
                at.value(),
                new HostCheck.DataEntry(at, place.data(), snapshotName()),
                new Action.RestoreData(
                        at,
                        place.data(),
                        snapshotName(),
                        place.host().facts().restorer().orElseThrow(),
                        owner(place),
                        name(place),
                        initialCluster(),
                        token(),
                        cluster.peerUrl(place),
                        bump()),
                new HostCheck.HoldsLog(at, place.data(), log),
                new Undo.By(
                        "move the restored data on " + at + " aside",
                        List.of(new Action.SetAside(at, place.data(), "restored-" + Stamp.of(cluster.seen()))),
                        new HostCheck.NoData(at, place.data())),
                1800);
    }

    /// kubespray runs etcd as root in a directory of the user `etcd`. Given to that user, the data would get
    /// files of root's at the first start, and no later plan could copy it. A wrapper may drop privileges, so
    /// it does not count.
    private static String owner(EtcdHost place) {
        var unit = place.unit();
        var isRoot = unit.user().isEmpty() || unit.user().equals("root");
        return isRoot
                        && unit.container().isEmpty()
                        && unit.arguments().stream().limit(1).anyMatch(program -> program.endsWith("/etcd"))
                ? "root"
                : place.owner();
    }

    private Check holds(EtcdHost place, Genesis genesis) {
        return new HostCheck.HoldsLog(place.address(), place.data(), log(place, genesis));
    }

    /// Nothing is undone once a majority answers, because it serves clients and their writes exist nowhere else.
    private List<Step> starts(List<EtcdHost> places, Genesis genesis) {
        var majority = places.size() / 2 + 1;
        var steps = new ArrayList<Step>();
        places.subList(0, majority).forEach(place -> steps.addAll(bringUp(place, genesis)));
        steps.add(VerifySteps.that(ask, "Verify that a majority answers", new ClusterCheck.HealthyVoters(majority), 120)
                .sealing("clients write to the restored cluster from here on"));
        places.subList(majority, places.size())
                .forEach(place -> bringUp(place, genesis).forEach(step -> steps.add(step.forGood())));
        return steps;
    }

    /// Enables before it starts, so that a started member is back after a reboot, and kubelet finds the manifest.
    private List<Step> bringUp(EtcdHost place, Genesis genesis) {
        return canBeEnabled(place)
                ? List.of(enable(place, genesis), start(place, genesis))
                : List.of(start(place, genesis));
    }

    private static boolean canBeEnabled(EtcdHost place) {
        return place.unit().startsAtBoot() || place.unit().enablement().equals("disabled");
    }

    private Step enable(EtcdHost place, Genesis genesis) {
        var usual = HostSteps.enable(place);
        return new Step(
                usual.title(),
                Risk.DISASTER,
                usual.target(),
                holds(place, genesis),
                usual.action(),
                usual.after(),
                usual.undo(),
                usual.waitSeconds());
    }

    /// The undo disables before it masks: a mask hides whether a boot starts the unit.
    private Step start(EtcdHost place, Genesis genesis) {
        var at = place.address();
        var unit = place.unit().name();
        return new Step(
                "Start " + unit + " on " + at,
                Risk.DISASTER,
                at.value(),
                holds(place, genesis),
                new Action.Start(at, unit, cluster.peerUrl(place)),
                new HostCheck.Runs(at, unit),
                canBeEnabled(place)
                        ? new Undo.By(
                                "disable, stop and mask " + unit + " on " + at,
                                List.of(new Action.Disable(at, unit), new Action.Fence(at, unit)),
                                new HostCheck.Fenced(at, unit))
                        : new Undo.By(
                                "stop and mask " + unit + " on " + at,
                                List.of(new Action.Fence(at, unit)),
                                new HostCheck.Fenced(at, unit)),
                60);
    }

    private List<String> remarks(List<EtcdHost> places, Genesis genesis) {
        var age = Duration.between(snapshot.at(), cluster.seen().at());
        var remarks = new ArrayList<String>();
        remarks.add("All writes since the snapshot will be lost, and so will all v2 data. The snapshot is "
                + age.toMinutes() + " min old, revision " + snapshot.revision() + ".");
        serving().ifPresent(now -> remarks.addAll(now.remarks(snapshot)));
        remarks.add("The cluster gets new member ids and the new cluster id " + genesis.clusterId()
                + ". You need not change `cluster-id` in my configuration.");
        remarks.addAll(jump().remarks());
        alarms(places).forEach(remarks::add);
        cluster.survivors().stream()
                .filter(one -> !one.isEmpty() && serving().isEmpty())
                .map(this::givenUp)
                .forEach(remarks::add);
        places.stream()
                .filter(place -> !canBeEnabled(place))
                .forEach(place -> remarks.add("WARNING: " + place.unit().name() + " on " + place.address() + " is "
                        + place.unit().enablement()
                        + ", so I cannot disable it. Do not reboot that host during the run."));
        remarks.addAll(new Doubts(snapshot, cluster.seen()).remarks());
        remarks.addAll(new LostHosts(ask, cluster, refusals).remarks());
        remarks.addAll(cluster.remarks());
        remarks.addAll(HostWarnings.of(cluster.seen()));
        return remarks;
    }

    private String givenUp(Survivor one) {
        var isLess = one.copy()
                .filter(Copy.of(snapshot, cluster.seen().lineage())::isAheadOf)
                .isPresent();
        return isLess
                ? one.holds() + ", less than the snapshot. That data is moved aside."
                : "WARNING: " + one.line() + " still has data. "
                        + BotCommand.recover(one.place().address()) + " may lose less.";
    }

    private HostView.WalIdentity log(EtcdHost place, Genesis genesis) {
        MemberId member =
                Optional.ofNullable(genesis.memberIds().get(name(place))).orElseThrow();
        return new HostView.WalIdentity(member, genesis.clusterId());
    }

    private List<Genesis.Founder> founders(List<EtcdHost> places) {
        return places.stream()
                .map(place -> new Genesis.Founder(name(place), List.of(cluster.peerUrl(place))))
                .toList();
    }

    private String initialCluster() {
        return cluster.places().stream()
                .map(place -> name(place) + "=" + cluster.peerUrl(place))
                .collect(Collectors.joining(","));
    }

    /// Uses the address, which is unique whatever the settings say. Each member publishes its own name when it starts.
    private static String name(EtcdHost place) {
        return place.address().value();
    }

    private static Version version(List<EtcdHost> places) {
        return places.stream().map(EtcdHost::version).min(Version::compareTo).orElse(new Version(3, 4, 0));
    }

    private RevisionJump jump() {
        return new RevisionJump(cluster, snapshot, version(cluster.places()));
    }

    private long bump() {
        return jump().by();
    }

    private Optional<ServingCluster> serving() {
        return ServingCluster.of(cluster);
    }

    /// The id that serves is the one that is replaced, even if it is an earlier one or not on record yet.
    private String token() {
        var lineage = cluster.seen().lineage();
        return serving()
                .map(now -> now.health().id())
                .filter(lineage::accepts)
                .map(Lineage::of)
                .orElse(lineage)
                .token(suffix());
    }

    /// Returns the suffix of the files that are set aside and sent. It is unique per plan.
    private String suffix() {
        return Stamp.suffix(cluster.seen());
    }

    private String snapshotName() {
        return "snapshot." + suffix() + ".db";
    }
}
