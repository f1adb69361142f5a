package dev.quorate.runbooks.recover;

import dev.quorate.core.assessment.safety.StartRequest;
import dev.quorate.core.assessment.safety.StartSafety;
import dev.quorate.core.cluster.versions.Generation;
import dev.quorate.core.fingerprint.Fingerprint;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Check;
import dev.quorate.core.plan.ClusterCheck;
import dev.quorate.core.plan.DataCheck;
import dev.quorate.core.plan.HostCheck;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.plan.Remarks;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Step;
import dev.quorate.core.text.Amounts;
import dev.quorate.runbooks.guards.HostWarnings;
import dev.quorate.runbooks.steps.EtcdHost;
import dev.quorate.runbooks.steps.HostSteps;
import dev.quorate.runbooks.steps.VerifySteps;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The plan for a majority that still has its data and was only stopped. It starts all members before it waits for
/// any, because one alone finds no quorum (k0sproject/k0sctl#561). The start loses nothing that a disk still holds. A
/// member that lags behind the majority starts last, after a comparison.
record MajorityRestartPlanner(Ask ask, ClusterWithoutQuorum cluster) {
    Plan plan(List<SurvivingMember> survivors) {
        var steps = new ArrayList<Step>();
        var empty = emptyMembersToStop(survivors);
        empty.forEach(place -> steps.add(HostSteps.stopAndMask(place, Risk.DISASTER, new Check.Anything())));
        var last = findLaggingMembers(survivors);
        var first = survivors.stream().filter(one -> !last.contains(one)).toList();
        last.stream()
                .map(MajorityRestartPlanner::hostOf)
                .filter(place -> !place.unit().stopped())
                .forEach(place -> steps.add(HostSteps.holdStopped(place, Risk.DISASTER, new Check.Anything())));
        steps.addAll(compareWalSteps(first));
        first.forEach(one -> steps.add(startStep(hostOf(one), new Check.Anything())));
        if (!last.isEmpty()) {
            steps.add(VerifySteps.votersHealthy(ask, countVoters(first), 120));
        }
        last.forEach(one -> steps.addAll(startLaggingSteps(one)));
        var voters = countVoters(survivors);
        steps.add(VerifySteps.votersHealthy(ask, voters, 120));
        steps.add(VerifySteps.compareData(ask, voters));
        var alarms = new StoredAlarms(ask, survivors);
        if (!alarms.isEmpty()) {
            steps.add(alarms.disarmStep());
        }
        empty.forEach(place ->
                steps.add(HostSteps.unmaskUnchanged(place, new ClusterCheck.HealthyVoters(voters), Risk.DISASTER)));
        return new Plan(
                "start all members of " + ask.cluster() + " that have their data",
                ask,
                survivors.getFirst().log().cluster(),
                cluster.versionOn(survivors.getFirst().address()).describe(),
                cluster.seen().at(),
                Fingerprint.of(cluster.seen()),
                cluster.votingSeats(),
                Stream.concat(survivors.stream().map(MajorityRestartPlanner::hostOf), empty.stream())
                        .map(EtcdHost::focus)
                        .toList(),
                remarks(survivors),
                steps);
    }

    /// Returns the members that a majority is ahead of. Such a member may merely lag, or hold the only copy of another
    /// history if the majority lost its disks and has written more since. Only the running majority can tell which;
    /// logs cannot.
    private List<SurvivingMember> findLaggingMembers(List<SurvivingMember> survivors) {
        return survivors.stream()
                .filter(one -> cluster.isMajority(
                        survivors.stream().filter(other -> other.isAheadOf(one)).toList()))
                .toList();
    }

    /// A majority may need a member that lacks committed entries, and that member must not win the election. A running
    /// member does not report the term of its last entry, so it is stopped to read it.
    private List<Step> compareWalSteps(List<SurvivingMember> first) {
        var furthest = first.getFirst();
        var lacking =
                first.stream().filter(one -> one.lacksCommittedOf(furthest)).toList();
        var running = Stream.concat(Stream.of(furthest), lacking.stream())
                .filter(one -> one.walEnd().isEmpty())
                .map(MajorityRestartPlanner::hostOf)
                .toList();
        if (lacking.isEmpty() || running.isEmpty()) {
            return List.of();
        }
        var steps = new ArrayList<Step>();
        running.forEach(place -> steps.add(HostSteps.holdStopped(place, Risk.DISASTER, new Check.Anything())));
        var check = new DataCheck.NotOverruled(furthest.address(), SurvivingMember.hostsOf(lacking));
        steps.add(VerifySteps.waitUntil(ask, "Compare the WALs of the stopped members", check, 120));
        running.forEach(place -> steps.add(HostSteps.unmaskWithoutUndo(place, new Check.Anything(), Risk.DISASTER)));
        return steps;
    }

    private List<Step> startLaggingSteps(SurvivingMember one) {
        var place = hostOf(one);
        var covered = new DataCheck.DownWithoutMore(one.log().member(), place.address());
        return place.unit().stopped()
                ? List.of(startStep(place, covered))
                : List.of(HostSteps.unmaskWithoutUndo(place, covered, Risk.DISASTER), startStep(place, covered));
    }

    private int countVoters(List<SurvivingMember> some) {
        return (int) some.stream().filter(one -> !one.isLearner(cluster.seen())).count();
    }

    /// Returns the members without data that systemd starts. Together with lagging members they could form a
    /// majority and elect one of those before the member with all data is up, which would overwrite what only that
    /// member has. They stay down until the others have a quorum.
    private List<EtcdHost> emptyMembersToStop(List<SurvivingMember> survivors) {
        var whole = survivors.stream()
                .filter(one -> survivors.stream().noneMatch(one::lacksCommittedOf))
                .toList();
        return cluster.isMajority(whole)
                ? List.of()
                : ClusterWithoutQuorum.machinesAmong(cluster.usableHosts()).stream()
                        .filter(place -> !place.unit().stopped())
                        .filter(place -> SurvivingMember.findAt(place.address(), survivors)
                                .isEmpty())
                        .toList();
    }

    private Remarks remarks(List<SurvivingMember> survivors) {
        var remarks = new Remarks.Builder();
        remarks.add(describeOutcome(survivors));
        if (!cluster.isMajority(survivors.stream().filter(this::hasOriginalData).toList())) {
            survivors.forEach(one -> remarks.add(one.describe() + "."
                    + findDefect(one).map(MajorityRestartPlanner::explainDefect).orElse("")));
        }
        findLaggingMembers(survivors)
                .forEach(one -> remarks.add(
                        Remark.Kind.DETAIL,
                        one.address() + " has older data than the others, so "
                                + (one.supervisor().stopped()
                                        ? "it starts last."
                                        : "I stop its etcd, and start it last.")
                                + " Before that start, I check that the others have all of its writes."));
        remarks.addAll(cluster.warnOfNewerCopies(survivors));
        remarks.addAll(new StoredAlarms(ask, survivors).remarks());
        cluster.memberHosts().stream()
                .filter(address -> SurvivingMember.findAt(address, survivors).isEmpty())
                .forEach(address -> remarks.add("This plan does not bring " + address
                        + " back. When the others have a quorum, ask `"
                        + (cluster.seen().facts(address).isPresent() ? "replace" : "remove") + " member " + address
                        + "`."));
        if (cluster.generation() == Generation.V2) {
            remarks.add(
                    Remark.Kind.DETAIL,
                    "The hosts have etcd " + cluster.versions().oldest()
                            + ", so I check health with a quorum read over the v2 API.");
        }
        remarks.addAll(cluster.remarks());
        remarks.addAll(HostWarnings.of(cluster.seen()));
        return remarks.build();
    }

    /// An acknowledged write is on a majority of the disks. Unless a majority is intact, it may be on none of those.
    private Remark describeOutcome(List<SurvivingMember> survivors) {
        var intact = survivors.stream().filter(this::hasOriginalData).toList();
        var ofAll = " of " + Amounts.count(cluster.voterCount(), "member");
        return cluster.isMajority(intact)
                ? Remark.note(survivors.size() + ofAll
                        + " still have their data (" + Amounts.list(SurvivingMember.hostsOf(survivors))
                        + "), so the cluster does not need to be rebuilt. This plan gets them running together"
                        + " again. Nothing is lost.")
                : Remark.of(
                        Remark.Kind.DATA_RISK,
                        (intact.isEmpty()
                                        ? "No member has its original data"
                                        : "Only " + intact.size() + ofAll
                                                + Amounts.plural(intact.size(), " has its", " have their")
                                                + " original data, which is not a majority")
                                + ". Recent writes may be missing from the cluster after the start.");
    }

    private static String explainDefect(StartSafety.Defect defect) {
        return switch (defect) {
            case EMPTY -> " Its etcd started with an empty data directory, so earlier writes may be missing.";
            case REMOVED -> " That data belongs to a member that was removed.";
            case COPIED -> " That data was copied there, so it may be out of date.";
        };
    }

    private boolean hasOriginalData(SurvivingMember one) {
        return findDefect(one).isEmpty();
    }

    private Optional<StartSafety.Defect> findDefect(SurvivingMember one) {
        var start = StartRequest.toRejoin(one.address(), one.log().cluster(), cluster.voterCount());
        return new StartSafety(cluster.seen(), start).defect();
    }

    /// The step itself is harmless, but the guards need the risk DISASTER for work on a cluster without quorum.
    private Step startStep(EtcdHost place, Check before) {
        var runs = new HostCheck.Runs(place.address(), place.unit().name());
        return HostSteps.startEtcd(place, cluster.seatKey(place.address()), Risk.DISASTER, before, runs, 60);
    }

    /// Pods get no joint start, because Kubernetes makes that by itself.
    private static EtcdHost hostOf(SurvivingMember one) {
        return one.place().asHost().orElseThrow();
    }
}
