package dev.quorate.runbooks.recover;

import dev.quorate.core.cluster.hosts.Container;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.StaticPod;
import dev.quorate.core.cluster.keys.KeyPattern;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.pods.PodTemplate;
import dev.quorate.core.detect.BlockingFindings;
import dev.quorate.core.detect.SharedHostGuard;
import dev.quorate.core.detect.pod.ObservedPod;
import dev.quorate.core.detect.pod.RebuildObstacles;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.core.text.Amounts;
import dev.quorate.runbooks.guards.HostGuards;
import dev.quorate.runbooks.guards.RootCauseGuards;
import dev.quorate.runbooks.steps.EtcdHost;
import dev.quorate.runbooks.steps.RefusalFactory;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The reasons to refuse any work on a cluster without quorum: a member may be alive where the bot cannot see it.
record RecoveryGuards(RefusalFactory refusals, ClusterWithoutQuorum cluster) {
    /// `lost`: hosts that somebody has stated to be off.
    Optional<Refusal> findRefusal(Set<Address> lost) {
        return refusals.refuseWithoutLogin(cluster.seen())
                .or(() -> BlockingFindings.findBotFault(cluster.seen()).map(refusals::forCause))
                .or(this::refuseForeignManager)
                .or(this::refuseSharedHost)
                .or(() -> refuseUnreachedHost(lost))
                .or(() -> refuseWrongLostHost(lost))
                .or(this::refuseUnstoppable)
                .or(() -> refusals.refuseMixedMajors(cluster.versions()))
                .or(this::checkUnits)
                .or(this::checkPods)
                .or(this::refuseParkedManifest)
                .or(() -> cluster.hasSplitBrain()
                        ? Optional.empty()
                        : refuseSeveralClusters().or(this::refuseDuplicateMembers));
    }

    /// An old peer that comes back talks to the new cluster, because the id stays the same. Two are the old majority.
    private Optional<Refusal> refuseUnreachedHost(Set<Address> lost) {
        var unreached =
                cluster.unreachedAddresses().stream().map(Address::value).collect(Collectors.joining(","));
        return cluster.unreachedHosts().stream()
                .filter(host -> !lost.contains(host.address()))
                .findFirst()
                .map(host -> refusals.refuse(
                        RefusalCode.HOST_UNREACHABLE,
                        "I cannot reach " + host.address() + ": " + host.why()
                                + ". If a member is on that host, it could come back in the middle of the recovery.",
                        "Make it reachable, then ask again. " + explainLostOption()
                                + " So only if you know that "
                                + Amounts.plural(
                                        cluster.unreachedHosts().size(),
                                        "the host is off and stays off",
                                        "the hosts are off and stay off")
                                + ", ask again and add `lost "
                                + unreached
                                + "`."));
    }

    private String explainLostOption() {
        var gone = cluster.unreachedHosts().size();
        return gone == 1
                ? "To go on without it, you can declare it `lost`."
                        + " But if it is only cut off by the network, that discards any writes that only that host"
                        + " has."
                : gone + " hosts are unreachable at once, which suggests a network partition."
                        + " They may be the majority and still be serving clients."
                        + " Declaring them `lost` would remove them from the cluster, and discard all writes that"
                        + " they have accepted since then.";
    }

    /// A pod that can run is held and read in any case.
    private Optional<Refusal> refuseWrongLostHost(Set<Address> lost) {
        return lost.stream()
                .filter(address -> cluster.seen().pod(address).isEmpty())
                .filter(address -> !cluster.hostsWithoutUnit().contains(address))
                .filter(address -> !cluster.unreachedAddresses().contains(address))
                .findFirst()
                .map(address -> cluster.memberHosts().contains(address)
                        ? refusals.refuse(
                                RefusalCode.INVALID_ARGUMENT,
                                "You listed " + address + " as `lost`, but I can reach it over SSH.",
                                "Leave it out of `lost` and ask again. The plan then stops and masks etcd there.")
                        : refusals.refuse(
                                RefusalCode.UNKNOWN_MEMBER,
                                "You listed " + address + " as `lost`, but it is not in this cluster. The hosts are "
                                        + cluster.hostList() + ".",
                                Remedy.beforeAskingAgain("Leave it out of `lost`, or correct it.")));
    }

    private Optional<Refusal> refuseForeignManager() {
        for (var host : cluster.memberHosts()) {
            var owner = cluster.seen().facts(host).map(HostView.Facts::owner);
            if (owner.orElse(null) instanceof HostView.Foreign(var manager, _)) {
                return Optional.of(offerKeysFirst(refusals.foreignWithoutQuorum(
                        host, manager, cluster.memberHosts().size())));
            }
        }
        return Optional.empty();
    }

    private Optional<Refusal> refuseSharedHost() {
        return cluster.memberHosts().stream()
                .flatMap(member -> SharedHostGuard.refuseIfOnSharedHost(member, cluster.seen()).stream())
                .findFirst();
    }

    /// A cluster that serves can get its lost keys through etcd's API, whoever runs it.
    private Refusal offerKeysFirst(Refusal refusal) {
        var lost = cluster.survey().listRestoresOfLostData();
        if (lost.isEmpty()) {
            return refusal;
        }
        var keys = new Cure.Command(
                "I can write the missing keys back instead. That needs no restart, and overwrites nothing."
                        + " If clients have deleted or overwritten them, `changes` prints the `revert keys` command.",
                BotCommand.restoreKeys(KeyPattern.ALL, lost.getFirst().command().object()));
        var cures = refusal.remedy().cures().stream()
                .map(cure -> cure.withPrefix("Or restore the whole cluster yourself. "));
        return refusal.withRemedy(
                Remedy.of(Stream.concat(Stream.of(keys), cures).toList()));
    }

    private Optional<Refusal> checkUnits() {
        return ClusterWithoutQuorum.machinesAmong(cluster.usableHosts()).stream()
                .flatMap(place -> checkUnit(place).stream())
                .findFirst();
    }

    private Optional<Refusal> checkPods() {
        var seen = cluster.seen();
        var confirmed = ObservedPod.all(seen)
                .map(ObservedPod::facts)
                .filter(pod -> pod.isReady()
                        && pod.template()
                                .findProbe(PodTemplate.KubeletProbe.Kind.READINESS)
                                .filter(PodTemplate.KubeletProbe::needsQuorum)
                                .isPresent())
                .count();
        if (seen.answered().isEmpty() && 2 * confirmed > cluster.voterCount()) {
            return Optional.of(refusals.refuse(
                    RefusalCode.HAS_QUORUM,
                    "No member answers me, but most pods pass a readiness probe that needs a quorum.",
                    Remedy.beforeAskingAgain(
                            "If clients work, stop nothing, and check my way to etcd's client ports. Otherwise"
                                    + " wait until the pods are no longer ready.")));
        }
        return ObservedPod.all(seen)
                .filter(ObservedPod::canRunHelper)
                .flatMap(pod -> BlockingFindings.findHostBlocker(pod.host().address(), seen).stream())
                .filter(RebuildObstacles::blocksRebuild)
                .findFirst()
                .map(refusals::forCause)
                .or(() -> new RebuildObstacles(seen)
                        .find()
                        .map(found -> refusals.refuse(found.code(), found.why(), found.remedy())));
    }

    private Optional<Refusal> checkUnit(EtcdHost place) {
        var guards = new HostGuards(refusals, cluster.seen(), place);
        return new RootCauseGuards(refusals, cluster.seen())
                .checkHost(place)
                .or(guards::checkUnit)
                .or(guards::checkDataDirectory)
                .or(() -> guards.checkClientPort(cluster.seen().endpoints()))
                .or(() -> new PeerUrlFinder(place.address(), cluster.seen())
                        .find()
                        .flatMap(guards::checkUnitRunsMember));
    }

    /// kubelet would start, and etcd would not.
    private Optional<Refusal> refuseParkedManifest() {
        return ClusterWithoutQuorum.machinesAmong(cluster.usableHosts()).stream()
                .flatMap(place -> new HostGuards(refusals, cluster.seen(), place).checkManifest().stream())
                .findFirst();
    }

    /// A member that answers without a quorum is alive and must be stopped. If its host cannot be worked on, nobody
    /// can stop it, even if it was declared lost.
    private Optional<Refusal> refuseUnstoppable() {
        return cluster.seen().answered().stream()
                .filter(view ->
                        cluster.unreachedAddresses().contains(view.endpoint().address()))
                .findFirst()
                .map(view -> refusals.refuse(
                        RefusalCode.MEMBER_RUNNING,
                        view.endpoint()
                                + " answers, so etcd still runs there. I cannot work on its host, so I could not stop"
                                + " it.",
                        Remedy.beforeAskingAgain("Make its host reachable for me (see `health`), or switch it off.")));
    }

    /// The steps for one version would fail on another, and only after the point of no return.
    Refusal refuseUnknownVersion(EtcdHost place) {
        var unit = place.unit();
        var edit = unit.supervisor() instanceof StaticPod
                ? "give the image in " + Container.MANIFEST + " its version as the tag, as in `etcd:3.5.16-0`."
                : "run `systemctl edit " + unit.name()
                        + "`, and write `Environment=ETCD_IMAGE_TAG=vX.Y.Z` below `[Service]`,"
                        + " with that version. Do not restart etcd.";
        return refusals.refuse(
                RefusalCode.HOST_NOT_READY,
                "No member answers, and I cannot tell which version of etcd the unit " + unit.name() + " on "
                        + place.address() + " would start. The steps of a recovery depend on it.",
                Remedy.beforeAskingAgain("etcd logs its version at each start. On " + place.address() + ", " + edit));
    }

    private Optional<Refusal> refuseSeveralClusters() {
        var ids = cluster.survivors().stream()
                .map(one -> one.address() + " has cluster id " + one.log().cluster())
                .collect(Collectors.joining(", "));
        return refusals.refuseIf(
                cluster.clusterIds().size() > 1,
                RefusalCode.CLUSTER_MISMATCH,
                "The hosts hold data of different clusters: " + ids + ".",
                Remedy.beforeAskingAgain(
                        "Delete nothing. Find out which id belongs to this cluster, from old entries in etcd's"
                                + " journal. Check that the other host has the right disk and belongs in my"
                                + " configuration."));
    }

    /// Two copies of one member would be two voters with one id.
    private Optional<Refusal> refuseDuplicateMembers() {
        var survivors =
                cluster.survivors().stream().filter(one -> !one.isUnread()).toList();
        return survivors.stream()
                .filter(one -> survivors.stream()
                                .filter(other -> other.log().equals(one.log()))
                                .count()
                        > 1)
                .map(one -> one.log().member())
                .findFirst()
                .map(member -> refusals.refuse(
                        RefusalCode.CLUSTER_MISMATCH,
                        "More than one host holds the data of member " + member + ": "
                                + survivors.stream()
                                        .filter(one -> one.log().member().equals(member))
                                        .map(one -> one.address().value())
                                        .collect(Collectors.joining(", "))
                                + ".",
                        Remedy.beforeAskingAgain(
                                "One of them is a copy. Find out which, and move its `member` directory away.")));
    }
}
