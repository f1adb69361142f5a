package dev.quorate.core.detect.loss;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.Amounts;
import dev.quorate.core.cluster.BotCommand;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Copy;
import dev.quorate.core.cluster.DataPresence;
import dev.quorate.core.cluster.HostView;
import dev.quorate.core.cluster.KeptCopies;
import dev.quorate.core.cluster.RestoreChoice;
import dev.quorate.core.cluster.RestoreReach;
import dev.quorate.core.detect.facts.AbsentHostCures;
import dev.quorate.core.detect.pod.AbsentPodCures;
import dev.quorate.core.detect.pod.ObservedPod;
import dev.quorate.core.finding.Cure;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Chooses what a cluster without quorum is rebuilt from: the furthest data on a host, or a snapshot that has more.
public record RebuildSource(ClusterState seen) {
    /// The hosts that cannot take part as they are.
    public List<Address> absentHosts() {
        return seen.hosts().stream()
                .map(HostView::address)
                .filter(host -> AbsentHostCures.isUnreachable(host, seen)
                        || isEtcdUninstalled(host)
                        || ObservedPod.at(host, seen)
                                .filter(ObservedPod::isStranded)
                                .isPresent())
                .toList();
    }

    /// The hosts that a recovery or a restore must be told to leave out.
    public List<Address> unreachableHosts() {
        return Stream.concat(
                        absentHosts().stream().filter(host -> AbsentHostCures.isUnreachable(host, seen)),
                        new AbsentPodCures(seen)
                                .pods().stream().map(pod -> pod.host().address()))
                .toList();
    }

    /// Whether the host answers, has a member's endpoint, and has nothing any more that could start etcd.
    private boolean isEtcdUninstalled(Address host) {
        return seen.facts(host)
                        .filter(facts -> facts.owner() instanceof HostView.Nobody)
                        .isPresent()
                && seen.voterHosts().contains(host);
    }

    /// Returns the host with the furthest data. A recovery is refused while any host has more, also one whose log is
    /// damaged. Data that could not be read comes last, and among equals a voter comes first.
    public Optional<Address> bestSurvivor() {
        return bestSurvivor(_ -> true);
    }

    /// An unread pod comes first if the best known copy lacks writes. Otherwise the recovery compares the two.
    public Optional<Address> bestSurvivor(Predicate<Address> isFit) {
        var known = rankSurvivors().stream().filter(isFit).findFirst();
        var isAfterLoss = known.flatMap(host -> ObservedPod.at(host, seen))
                .filter(ObservedPod::hasServedSinceLoss)
                .isPresent();
        return known.isEmpty() || isAfterLoss || findBetterRestore(known).isPresent()
                ? unreadPods().stream().findFirst().or(() -> known)
                : known;
    }

    /// The furthest first.
    public List<Address> rankSurvivors() {
        var away = absentHosts();
        var hosts = Stream.concat(seen.voterHosts().stream().sorted(), seen.addresses().stream())
                .distinct()
                .filter(host -> !seen.isRetired(host) && !away.contains(host) && mayHaveData(host))
                .filter(host -> !seen.holdsForeignRestore(host))
                .toList();
        return Copy.furthestFirst(hosts, host -> Copy.on(host, seen));
    }

    /// The pods whose volumes may hold a better copy than any that is known. Only a recovery can read them. Those that
    /// cannot run are left to [AbsentPodCures].
    public List<Address> unreadPods() {
        return ObservedPod.all(seen)
                .filter(pod -> pod.canRunHelper() && (pod.mayHaveUnreadData() || answersApart(pod)))
                .sorted(Comparator.comparing(ObservedPod::hasServedSinceLoss)
                        .thenComparing(pod -> !pod.host().isMember()))
                .map(pod -> pod.host().address())
                .toList();
    }

    /// A survivor may answer, and ignore a leader that lacks its writes.
    private boolean answersApart(ObservedPod pod) {
        return pod.isLeftOutOfLoss()
                && pod.host().data().isEmpty()
                && mayHaveData(pod.host().address());
    }

    private boolean mayHaveData(Address host) {
        return Copy.on(host, seen)
                .map(copy -> !copy.isEmpty() || clusterHadNoWrites())
                .orElseGet(() -> seen.data(host)
                        .filter(data -> data.wal().isPresent() && !data.damaged())
                        .isPresent());
    }

    private boolean clusterHadNoWrites() {
        return !DataPresence.of(seen.lineage().reached(), seen.lineage().v2()).hasData()
                && seen.catalog().all().stream()
                        .noneMatch(snapshot ->
                                DataPresence.ofDatabase(snapshot.revision()).hasData());
    }

    /// Returns the best restore, if it has more than every host. The revision of an aborted restore was raised, and
    /// counts no writes.
    public Optional<RestoreReach> findBetterRestore(Optional<Address> survivor) {
        return survivor.isEmpty() || holdsAbortedRestore(survivor.get())
                ? RestoreChoice.of(seen).map(RestoreChoice::best)
                : survivor.flatMap(host -> Copy.on(host, seen))
                        .flatMap(copy -> new KeptCopies(seen)
                                .restoresAheadOf(copy).stream().findFirst());
    }

    private boolean holdsAbortedRestore(Address host) {
        var lineage = seen.lineage();
        return seen.holdsUnusedRestore(host)
                && seen.wal(host)
                        .filter(log ->
                                lineage.knows(log.cluster()) && !lineage.had().contains(log.cluster()))
                        .isPresent();
    }

    public BotCommand recoverCommand(Address survivor) {
        return BotCommand.recover(survivor).losing(unreachableHosts());
    }

    public BotCommand restoreCommand(RestoreReach reach) {
        return reach.command().losing(unreachableHosts());
    }

    /// Offers a recovery or a restore, and says whom it leaves out.
    public static Cure offer(String words, BotCommand command) {
        var leftOut = command.clause().isEmpty()
                ? ""
                : " The rebuilt cluster will not include "
                        + Amounts.list(List.of(command.clause().split(",", -1)))
                        + ". That is what `lost` in the command means.";
        return new Cure.Command(words + leftOut, command);
    }

    /// Advises a recovery from a pod beside a cluster that serves. Its approval may come too late, so the holds are
    /// first.
    List<Cure> adviseUnread(Address source) {
        var holds = unreadPods().stream()
                .flatMap(host -> ObservedPod.at(host, seen).flatMap(ObservedPod::holdAgainstLeader).stream());
        var recovery = offer(
                "I have not read the volume of " + source + ", which may still have the lost writes."
                        + " A recovery reads it first, and stops the cluster only if it has them.",
                recoverCommand(source));
        return Stream.concat(holds, Stream.of(recovery)).toList();
    }
}
