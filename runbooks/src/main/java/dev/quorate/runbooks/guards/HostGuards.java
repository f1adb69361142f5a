package dev.quorate.runbooks.guards;

import dev.quorate.core.assessment.backups.SnapshotCatalog;
import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.Copies;
import dev.quorate.core.assessment.health.RestoredData;
import dev.quorate.core.assessment.hosts.Repairs;
import dev.quorate.core.assessment.hosts.VersionStep;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.WalIdentity;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.Container;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.UnitUrls;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.cluster.versions.Generation;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.detect.facts.AdvisedSetting;
import dev.quorate.core.detect.facts.HostSettings;
import dev.quorate.core.detect.facts.SettingPlace;
import dev.quorate.core.plan.DiskSpace;
import dev.quorate.core.plan.Mask;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.core.text.Amounts;
import dev.quorate.runbooks.steps.EtcdHost;
import dev.quorate.runbooks.steps.RefusalFactory;
import dev.quorate.runbooks.steps.StartingVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// The reasons on a host to refuse making it a member, for the first time or again.
public final class HostGuards {

    /// The bot would work on the unit that it has found. Only without a login does it leave the unit's name blank.
    private static final String GET_SCRIPT =
            "take `ssh` out of this cluster's configuration, so that I print a script for the right unit.";

    private final RefusalFactory refusals;
    private final ClusterState seen;
    private final HostView.Reached host;
    private final HostView.UnitFacts unit;

    public HostGuards(RefusalFactory refusals, ClusterState seen, EtcdHost place) {
        this.refusals = refusals;
        this.seen = seen;
        this.host = place.host();
        this.unit = place.unit();
    }

    /// Checks that we can stop, change and start the unit, and that no earlier repair left anything in the way.
    public Optional<Refusal> checkUnit() {
        return refuseForceNewCluster().or(this::refuseLeftoverDropIn).or(this::checkUnitCanBeStopped);
    }

    public Optional<Refusal> checkUnitCanBeStopped() {
        return refuseIfMasked().or(this::refuseIfUnmaskable).or(this::refusePendingReload);
    }

    /// Checks the unit and the data directory, and that a log there belongs to this member.
    public Optional<Refusal> checkMemberHost(Member member, ClusterHealth.Clear health) {
        return checkUnit().or(this::checkDataDirectory).or(() -> checkWalOwner(member.id(), health.id()));
    }

    /// Checks that a start of kubelet would start etcd too.
    public Optional<Refusal> checkManifest() {
        return refusals.refuseIf(
                unit.supervisor().isParked() && !unit.isStartLocked(),
                RefusalCode.HOST_NOT_READY,
                "The manifest of etcd on " + host.address() + " is outside kubelet's folder.",
                Remedy.beforeAskingAgain("On " + host.address() + ": `systemctl stop kubelet`, then `mv -n "
                        + Container.PARKED + " " + Container.MANIFEST + "`. That does not start etcd."));
    }

    /// Checks that the host has space for the cluster's database.
    public Optional<Refusal> checkSpace() {
        return checkSpace(databaseBytes());
    }

    /// Checks that there is space for a copy of the member's data next to it. etcd 2 also writes a backup there, which
    /// has its own log segment.
    public Optional<Refusal> checkSpaceForCopy(Generation generation) {
        return checkSpaceForCopy(generation, host.facts().memberBytes());
    }

    /// The same for data of this size that is not in place yet.
    public Optional<Refusal> checkSpaceForCopy(Generation generation, long memberBytes) {
        var copy = DiskSpace.forCopy(memberBytes);
        var needed = generation == Generation.V2 ? 2 * copy + DiskSpace.LOG_BYTES / 2 : copy;
        return refusals.refuseIf(
                host.facts().freeBytes() < needed,
                RefusalCode.HOST_NOT_READY,
                "The disk of " + host.address() + " has "
                        + Amounts.bytes(host.facts().freeBytes()) + " free. The backup of its data needs "
                        + Amounts.bytes(needed) + ".",
                Remedy.beforeAskingAgain("Free space there, or choose another host that holds data."));
    }

    /// Returns the largest size that an answering member reports, or else the size of the newest snapshot.
    private long databaseBytes() {
        return seen.answered().stream()
                .mapToLong(view -> view.status().dbBytes())
                .max()
                .orElseGet(() -> SnapshotCatalog.of(seen)
                        .latestToRestore()
                        .map(Snapshot::bytes)
                        .orElse(0L));
    }

    private Optional<Refusal> refuseIfMasked() {
        return refusals.refuseIf(
                unit.masked(),
                RefusalCode.HOST_NOT_READY,
                unit.name() + " on " + host.address() + " is masked, so I cannot read its settings.",
                Remedy.beforeAskingAgain("Run `" + Mask.lift(unit) + "` there. That does not start etcd."));
    }

    /// This is the only directory that takes precedence over the one with our mask.
    private Optional<Refusal> refuseIfUnmaskable() {
        return refusals.refuseIf(
                unit.fragmentPath().startsWith("/etc/systemd/system.control/"),
                RefusalCode.UNSUPPORTED_INSTALLATION,
                unit.name() + " on " + host.address() + " is installed as " + unit.fragmentPath()
                        + ". A runtime mask has no effect there, so etcd could start in the middle of the repair.",
                Remedy.beforeAskingAgain(
                        "On that host, move the file to /etc/systemd/system, and run `systemctl daemon-reload`."));
    }

    private Optional<Refusal> refusePendingReload() {
        return refusals.refuseIf(
                unit.needsReload(),
                RefusalCode.HOST_NOT_READY,
                "The files of " + unit.name() + " on " + host.address()
                        + " were changed, and systemd has not read them yet. My daemon-reload would apply changes that"
                        + " are not in the plan.",
                Remedy.beforeAskingAgain("On that host, check the changes with `systemctl cat " + unit.name()
                        + "`. If they are right, run `systemctl daemon-reload`."));
    }

    /// A forgotten force-new-cluster throws out every other member at the next restart, wherever it is set.
    private Optional<Refusal> refuseForceNewCluster() {
        return seen.hosts().stream()
                .filter(one ->
                        one.unit().filter(HostView.UnitFacts::forcesNewCluster).isPresent())
                .findFirst()
                .map(one -> refusals.refuse(
                        RefusalCode.HOST_NOT_READY,
                        "force-new-cluster is still set on " + one.address()
                                + ". At its next restart, it would remove all other members from the cluster.",
                        Remedy.beforeAskingAgain(HostSettings.of(one.address(), seen)
                                .locate("force-new-cluster")
                                .remove()
                                .toSentence(one.address()))));
    }

    /// Checks every host and directory: a drop-in of ours in /etc would hide the one that we write to /run.
    private Optional<Refusal> refuseLeftoverDropIn() {
        return seen.hosts().stream()
                .flatMap(one -> one.unit().stream()
                        .flatMap(facts -> facts.dropIns().stream())
                        .filter(file -> Repairs.isOne(file.fileName()))
                        .map(file -> refuseLeftoverDropIn(one, file)))
                .findFirst();
    }

    private Refusal refuseLeftoverDropIn(HostView where, HostView.DropIn file) {
        return refusals.refuse(
                RefusalCode.HOST_NOT_READY,
                "A temporary drop-in of an earlier repair was left on " + where.address() + ": " + file.path() + ".",
                Remedy.beforeAskingAgain(
                        "On that host, read the file and delete it. Run `systemctl daemon-reload` there."));
    }

    /// Checks that the data directory can be set aside as a whole.
    public Optional<Refusal> checkDataDirectory() {
        var log = unit.setting("ETCD_WAL_DIR").filter(path -> !path.isEmpty());
        if (log.isPresent() && !canMoveSeparateWal()) {
            return Optional.of(refusals.refuse(
                    RefusalCode.UNSUPPORTED_INSTALLATION,
                    "etcd on " + host.address() + " keeps its WAL in " + log.get()
                            + ", which I cannot move aside together with its data."
                            + " I can move a separate WAL only if it has a subfolder of its own, and only"
                            + " for etcd 3.",
                    Remedy.beforeAskingAgain("On " + host.address()
                            + ", stop etcd and move the WAL into such a subfolder, for example"
                            + " /wal/etcd. After that, "
                            + HostSettings.of(host.address(), seen)
                                    .set(AdvisedSetting.WAL_DIR, "/wal/etcd")
                                    .toClause() + ".")));
        }
        var data = host.data();
        return refusals.refuseIf(
                data.isEmpty() || !data.get().path().startsWith("/"),
                RefusalCode.HOST_NOT_READY,
                "The settings of " + unit.name() + " on " + host.address()
                        + " do not give an absolute path for the data directory.",
                Remedy.beforeAskingAgain(HostSettings.of(host.address(), seen)
                        .setOutsideScript(AdvisedSetting.DATA_DIR, "PATH")
                        .withSuffix(". PATH must be absolute, and name the directory where the data is now, if there is"
                                + " any")
                        .toSentence(host.address())));
    }

    private SettingPlace locate(String flag) {
        return HostSettings.of(host.address(), seen).locate(flag);
    }

    private boolean canMoveSeparateWal() {
        var folder = unit.onHost("ETCD_WAL_DIR");
        var version = host.facts().etcdVersion();
        return folder.filter(path -> path.matches("(/\\w[\\w.@:+-]*){2,}")).isPresent()
                && unit.walDirectory().filter(path -> path.contains("/member/")).isEmpty()
                && version.filter(etcd -> etcd.generation() == Generation.V2).isEmpty();
    }

    /// Checks that the unit's settings serve this cluster's endpoint on the host. Two clusters may share hosts, and we
    /// see only one etcd on each.
    public Optional<Refusal> checkClientPort(List<EndpointView> endpoints) {
        var ports = UnitUrls.clientPorts(unit);
        return endpoints.stream()
                .map(EndpointView::endpoint)
                .filter(endpoint -> endpoint.address().equals(host.address()))
                .filter(endpoint -> !ports.isEmpty() && !ports.contains(endpoint.port()))
                .findFirst()
                .map(endpoint -> refusals.refuse(
                        RefusalCode.CLUSTER_MISMATCH,
                        unit.name() + " on " + host.address() + " serves port "
                                + ports.stream().map(String::valueOf).collect(Collectors.joining(", "))
                                + ", but the endpoint in my configuration is " + endpoint
                                + ". The unit may belong to another cluster.",
                        Remedy.beforeAskingAgain("If it does, " + GET_SCRIPT + " If not, correct the endpoint, or "
                                + locate("advertise-client-urls")
                                        .change("correct")
                                        .toClause() + ".")));
    }

    /// Whether the host has the log of a member that was removed or restored, and nothing that the cluster lacks. A
    /// plan may set it aside.
    boolean holdsObsoleteWal() {
        return ClusterHealth.of(seen) instanceof ClusterHealth.Clear health
                && new Copies(seen, health).standing(host.address()) instanceof Copies.Covered
                && host.data()
                        .filter(data -> data.end().isPresent())
                        .flatMap(HostView.DataDirectory::wal)
                        .filter(log -> log.cluster().equals(health.id())
                                ? health.member(log.member()).isEmpty()
                                : new RestoredData(seen).holdsOutdatedLog(host.address()))
                        .isPresent();
    }

    /// Checks that an existing log belongs to this member, or was given up by a restore or a removal.
    public Optional<Refusal> checkWalOwner(MemberId member, ClusterId cluster) {
        var expected = new WalIdentity(member, cluster);
        return findUsedWal()
                .filter(wal -> !wal.equals(expected)
                        && !new RestoredData(seen).holdsOutdatedLog(host.address())
                        && !holdsObsoleteWal())
                .map(wal -> refusals.refuse(
                        RefusalCode.CLUSTER_MISMATCH,
                        describeWalOwner(wal) + ", not of member " + member
                                + ". This may be the wrong host, the wrong disk or an old copy of the data.",
                        Remedy.beforeAskingAgain("Do not delete that data. Before you move it, check that "
                                + host.address() + " is the right host and has the right disk mounted.")));
    }

    /// Checks that this unit runs the member that the others know at `peer`. A stopped unit was found only by its
    /// name, and the member may use another unit. Without a log, the settings must prove it.
    public Optional<Refusal> checkUnitRunsMember(Url peer) {
        if (findUsedWal().isPresent()) {
            return Optional.empty();
        }
        return ListenUrlValidator.explainUnreachable(unit, peer)
                .map(problem -> refusals.refuse(
                        RefusalCode.HOST_NOT_READY,
                        unit.name() + " on " + host.address() + " may not be this member's unit. Its data directory"
                                + " has no write-ahead log, and the unit " + problem + ".",
                        Remedy.beforeAskingAgain("If another unit ran this member, " + GET_SCRIPT + " If not, "
                                + locate("listen-peer-urls").change("correct").toClause() + ".")));
    }

    /// Leaves out a log that never had a leader or a key. A wiped member writes such a log
    /// when it starts from a static list, under whatever ids that list gives it.
    private Optional<WalIdentity> findUsedWal() {
        return host.data()
                .filter(data -> data.end().filter(end -> end.term() <= 1).isEmpty()
                        || !data.presence().isEmpty())
                .flatMap(HostView.DataDirectory::wal);
    }

    /// Checks that the host has no log, so it has never been a member of any cluster.
    public Optional<Refusal> checkHasNoWal() {
        return host.wal()
                .map(wal -> refusals.refuse(
                        RefusalCode.HOST_IN_USE,
                        describeWalOwner(wal) + ". A new member must start without data.",
                        Remedy.beforeAskingAgain(
                                "Find out whose data this is. If a removed member left it, move its `member`"
                                        + " directory away.")));
    }

    private String describeWalOwner(WalIdentity wal) {
        return host.data().orElseThrow().path() + " on " + host.address() + " holds the data of member " + wal.member()
                + " of cluster " + wal.cluster();
    }

    /// Checks the space for a database whose size differs from the cluster's.
    public Optional<Refusal> checkSpace(long databaseBytes) {
        var needed = DiskSpace.forMember(databaseBytes);
        return refusals.refuseIf(
                host.facts().freeBytes() < needed,
                RefusalCode.HOST_NOT_READY,
                "The disk of " + host.address() + " has "
                        + Amounts.bytes(host.facts().freeBytes()) + " free. A new member needs " + Amounts.bytes(needed)
                        + ": two WAL segments, twice the database, and a margin.",
                "Free space there. Then ask `health`: if the full disk stopped etcd, a restart may be enough."
                        + " Otherwise ask again.");
    }

    /// Returns what was planned, if these hosts have the version that the cluster runs. Otherwise the refusal names
    /// each that has another, and the further work that the plan needs.
    public static Planned requireVersion(
            StartingVersion version,
            List<EtcdHost> places,
            RefusalFactory refusals,
            ClusterState seen,
            Planned planned) {
        var running = version.describe();
        var unfit = new ArrayList<>(places);
        unfit.removeIf(place -> version.atLeast().stream().allMatch(new HostGuards(refusals, seen, place)::hasVersion));
        if (unfit.isEmpty()) {
            return planned;
        }
        var first = unfit.removeFirst();
        var remedy = Remedy.beforeAskingAgain("Install " + running + " there.");
        for (var other : unfit) {
            remedy = remedy.thenByHand("Also install " + running + " on " + other.address() + ".");
        }
        var why = "etcd " + first.host().facts().etcdVersion().orElseThrow() + " is installed on " + first.address()
                + ", but the cluster runs " + running + ". A repair must not mix minor versions.";
        return ManualWorkCollector.addRemainingManualWork(
                refusals.refuse(RefusalCode.UNSUPPORTED_VERSION, why, remedy), planned, seen);
    }

    private boolean hasVersion(Version running) {
        return host.facts().etcdVersion().stream()
                .allMatch(installed -> installed.sameMinor(running) || isUpgradingTo(installed, running));
    }

    /// During an upgrade a member may join with either version. One is under way if another member runs the new
    /// version, or if every host has it installed.
    private boolean isUpgradingTo(Version installed, Version running) {
        return ClusterHealth.of(seen) instanceof ClusterHealth.Clear health
                && running.generation() == Generation.V3
                && new VersionStep(running, installed, running).kind() == VersionStep.Kind.NEXT_MINOR
                && (health.versions().stream().anyMatch(installed::sameMinor)
                        || seen.answered().stream()
                                .allMatch(view -> seen.facts(view.endpoint().address())
                                        .flatMap(HostView.Facts::etcdVersion)
                                        .filter(installed::sameMinor)
                                        .isPresent()));
    }
}
