package dev.quorate.runbooks.recover;

import dev.quorate.core.assessment.health.SplitBrain;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.WalIdentity;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.detect.survey.RebuildCommands;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Check;
import dev.quorate.core.plan.RecoveryCheck;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.plan.Remarks;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Step;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.runbooks.guards.HostGuards;
import dev.quorate.runbooks.steps.FileTimestamp;
import dev.quorate.runbooks.steps.HostSteps;
import dev.quorate.runbooks.steps.Launcher;
import dev.quorate.runbooks.steps.RefusalFactory;
import dev.quorate.runbooks.steps.VerifySteps;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What a recovery has to consider if the cluster is split. The plan stops sides that serve, and gives up their data
/// by people's choice, however far it goes.
record SplitBrainRecovery(ClusterWithoutQuorum cluster, SplitBrain split, SplitBrain.Side side) {

    /// Returns empty if the cluster is not split, or the host is on no side.
    static Optional<SplitBrainRecovery> of(ClusterWithoutQuorum cluster, Address host) {
        return SplitBrain.detect(cluster.seen())
                .flatMap(split -> split.findSideOf(host).map(side -> new SplitBrainRecovery(cluster, split, side)));
    }

    /// A member that answers stands for its side. The plan uses the leader, since a follower may lack the last writes.
    SurvivingMember chooseSource(SurvivingMember named) {
        return isAnswering(named.place()) ? findSurvivor(side.source()).orElse(named) : named;
    }

    /// The members of this side that are down. Those that run are compared once they are stopped.
    List<SurvivingMember> stoppedMembers() {
        return side.hosts().stream()
                .flatMap(host -> findSurvivor(host).stream())
                .filter(one -> !isAnswering(one.place()))
                .toList();
    }

    Optional<Refusal> findRefusal(RefusalFactory refusals) {
        if (!split.sidesWorthKeeping().contains(side)) {
            var best = split.sidesWorthKeeping().getFirst();
            return Optional.of(refusals.refuse(
                    RefusalCode.DATA_UNUSABLE,
                    "I see no data to keep on " + side.joinHosts() + ". The cluster is split into these sides: "
                            + describeSides() + ".",
                    Remedy.ofCommand(new RebuildCommands(seen()).recover(best.source()))));
        }
        return split.sides().stream()
                .flatMap(one -> refuseUnstoppable(one, refusals).or(() -> refuseForeignSide(one, refusals)).stream())
                .findFirst()
                .or(() -> hostsToBackUp()
                        .flatMap(place -> place.asHost().stream())
                        .flatMap(place -> new HostGuards(refusals, seen(), place)
                                .checkSpaceForCopy(cluster.generation()).stream())
                        .findFirst());
    }

    private Optional<Refusal> refuseUnstoppable(SplitBrain.Side one, RefusalFactory refusals) {
        return one.answers().stream()
                .filter(view -> findSurvivor(seen().nameOf(view))
                        .filter(found -> found.log()
                                .equals(new WalIdentity(
                                        view.status().memberId(), view.status().clusterId())))
                        .isEmpty())
                .findFirst()
                .map(view -> refusals.refuse(
                        RefusalCode.UNSUPPORTED_INSTALLATION,
                        view.endpoint() + " answers, but I cannot find its data directory and its unit on that"
                                + " host. So I could not stop it.",
                        Remedy.beforeAskingAgain("If it belongs to another cluster, take it out of `endpoints` in my"
                                + " configuration. Otherwise stop it by hand.")));
    }

    /// A wrong endpoint looks like a side too, and its cluster must not lose a member.
    private Optional<Refusal> refuseForeignSide(SplitBrain.Side one, RefusalFactory refusals) {
        var voters = one.members().stream().filter(Member::voter).toList();
        var unseen = voters.stream()
                .filter(member -> seen().answeringAs(member.id()).isEmpty()
                        && seen().addresses().stream().noneMatch(member::isAt))
                .toList();
        var commands = unseen.stream()
                .map(member -> " " + Remedy.describeAddHost(member.address(), seen().name()))
                .collect(Collectors.joining());
        return refusals.refuseIf(
                !unseen.isEmpty() && 2 * unseen.size() >= voters.size(),
                RefusalCode.NOT_CONFIGURED,
                one.joinHosts() + " has a quorum with "
                        + unseen.stream().map(Member::where).collect(Collectors.joining(" and "))
                        + ", which my configuration does not name.",
                Remedy.beforeAskingAgain(
                        "If that is another cluster, correct `endpoints`. Otherwise add those hosts." + commands));
    }

    /// Stops all hosts, and backs up the other sides. Those go first, each leader after its followers, and `chosen`
    /// last. So it has every write that its side has acknowledged. `disabled` must not start at a boot.
    List<Step> stopSteps(Ask ask, SurvivingMember chosen, List<Launcher> disabled) {
        var at = chosen.address();
        var steps = new ArrayList<Step>();
        var order = cluster.usableHosts().stream()
                .sorted(Comparator.comparing((Launcher place) -> place.address().equals(at))
                        .thenComparing(this::isAnswering)
                        .thenComparing(place -> side.hosts().contains(place.address()))
                        .thenComparing(this::isLeader))
                .toList();
        for (var place : order) {
            if (disabled.contains(place)) {
                steps.add(HostSteps.disableUnit(place.asHost().orElseThrow(), Risk.DISASTER));
            }
            var before = new Check.Anything();
            steps.add(isAnswering(place) ? place.stopForRebuild(before) : place.stopWithUniqueData(before));
        }
        var sides = split.sides().stream().map(SplitBrain.Side::hosts).toList();
        var isFurthest =
                new RecoveryCheck.FurthestOfSide(at, sides, seen().lineage().current());
        steps.add(VerifySteps.waitUntil(
                ask, "Verify that " + at + " has the newest data on its side of the split", isFurthest, 120));
        hostsToBackUp()
                .forEach(place ->
                        steps.add(HostSteps.copyData(place, FileTimestamp.suffix(seen()) + "-copy", Risk.DISASTER)));
        return steps;
    }

    Remarks remarks() {
        var remarks = new Remarks.Builder();
        remarks.add("The cluster is split into these sides: " + describeSides() + ".");
        otherSides()
                .forEach(other -> other.ownKeys(seen())
                        .filter(own -> !own.isNone())
                        .ifPresent(own -> remarks.add(
                                Remark.Kind.DATA_RISK,
                                "This plan gives up the data on " + other.joinHosts() + ", which has " + own.words()
                                        + ".")));
        otherSides()
                .filter(other -> other.ownKeys(seen()).isEmpty() && !other.isEmpty())
                .flatMap(other -> warnOfUncompared(other).stream())
                .forEach(warning -> remarks.add(Remark.Kind.DATA_RISK, warning));
        remarks.add("I keep a backup of each side's data in that side's data directory. Nothing is deleted.");
        return remarks.build();
    }

    /// After a loss of data, a lower revision does not show that the kept side has the writes of another.
    private Optional<String> warnOfUncompared(SplitBrain.Side other) {
        if (other.copy()
                .flatMap(theirs -> side.copy().filter(theirs::isAheadOf))
                .isPresent()) {
            return Optional.of(
                    "The data on " + other.joinHosts() + " may be newer than the data that this plan keeps.");
        }
        return seen().lineage()
                .continuity()
                .openBreak()
                .map(_ -> "This plan gives up the data on " + other.joinHosts()
                        + ". I could not compare its keys, so it may have writes that the kept data lacks.");
    }

    private String describeSides() {
        return split.sides().stream().map(one -> one.describe(seen())).collect(Collectors.joining("; "));
    }

    private Stream<SplitBrain.Side> otherSides() {
        return split.sides().stream().filter(other -> !other.equals(side));
    }

    private Stream<Launcher> hostsToBackUp() {
        return otherSides()
                .flatMap(other -> findSurvivor(other.source()).stream())
                .map(SurvivingMember::place);
    }

    private Optional<SurvivingMember> findSurvivor(Address host) {
        return SurvivingMember.findAt(host, cluster.hostsWithWal());
    }

    private boolean isAnswering(Launcher place) {
        return findStatus(place).isPresent();
    }

    private boolean isLeader(Launcher place) {
        return findStatus(place).filter(own -> own.isLeader()).isPresent();
    }

    private Optional<EndpointView.Status> findStatus(Launcher place) {
        return seen().answered().stream()
                .filter(view -> seen().nameOf(view).equals(place.address()))
                .map(EndpointView.Answered::status)
                .findFirst();
    }

    private ClusterState seen() {
        return cluster.seen();
    }
}
