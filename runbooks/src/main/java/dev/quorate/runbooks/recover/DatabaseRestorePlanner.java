package dev.quorate.runbooks.recover;

import dev.quorate.core.assessment.health.DataExtent;
import dev.quorate.core.assessment.hosts.StopAdvice;
import dev.quorate.core.assessment.members.Spares;
import dev.quorate.core.cluster.data.AsideCopy;
import dev.quorate.core.cluster.data.DataTimes;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Genesis;
import dev.quorate.core.detect.survey.RebuildCommands;
import dev.quorate.core.fingerprint.Fingerprint;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.plan.Remarks;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Step;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.runbooks.guards.HostWarnings;
import dev.quorate.runbooks.steps.HostSteps;
import dev.quorate.runbooks.steps.Launcher;
import dev.quorate.runbooks.steps.RefusalFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The recovery from a removed member, or from a member or a backup whose log is unusable. etcd starts from none of
/// them, so its database is restored like a snapshot, as a new cluster of one. The other hosts are left empty and
/// stopped,
/// for `add member`. Pods join at once.
///
/// - `displaced`: the warnings about data that the stop steps set aside
record DatabaseRestorePlanner(
        Ask ask, ClusterWithoutQuorum cluster, RefusalFactory refusals, SurvivingMember chosen, Remarks displaced) {
    /// `stopSteps`: the steps with which any recovery stops all members and compares their data.
    Planned plan(List<Step> stopSteps) {
        var replaced = Optional.of(chosen.log().cluster());
        var newCluster = new NewClusterSteps(ask, cluster, List.of(chosen.place()), source(), replaced);
        var refusal = refuseIfUnreadable().or(this::refuseIfVoterHasMore);
        return refusal.isPresent()
                ? refusal.get()
                : newCluster.plan(refusals, (genesis, joins) -> plan(stopSteps, newCluster, genesis, joins));
    }

    private Optional<Refusal> refuseIfUnreadable() {

        return revision() > 0
                ? Optional.empty()
                : Optional.of(refusals.refuse(
                        RefusalCode.DATA_UNUSABLE,
                        describeRole() + ", so only its database file can be used. I cannot read that file.",
                        chosen.supervisor().running()
                                ? new StopAdvice(chosenHost(), cluster.seen())
                                        .remedy("Stop etcd on " + chosenHost() + ".")
                                        .thenAskAgain()
                                : Remedy.diagnose(chosenHost()).withCaution("Delete nothing.")));
    }

    /// A member that starts alone applies its whole log.
    private Optional<Refusal> refuseIfVoterHasMore() {
        return UnappliedLogEntries.of(chosen)
                .filter(log -> !log.isEmpty())
                .flatMap(log -> cluster.survivors().stream()
                        .filter(one -> one.canStartAlone(cluster.seen()) && !one.isCrashing())
                        .filter(one -> one.dataExtent().isPresent() && !chosen.isAheadOf(one))
                        .findFirst()
                        .map(voter -> refusals.refuse(
                                RefusalCode.DATA_AT_RISK,
                                describeRole() + ", so only its database file can be used. That file lacks "
                                        + log.describe() + ". " + voter.address()
                                        + " has these writes, and a recovery from that host would keep them.",
                                Remedy.ofCommand(new RebuildCommands(cluster.seen()).recover(voter.address())))));
    }

    /// The alarms of a member that answers are not read, so the plan always clears them.
    private NewClusterSteps.RestoreSource source() {
        var facts = chosen.place().facts();
        return new NewClusterSteps.RestoreSource(
                "database",
                Action.RestoreData.databaseAside(
                        chosen.backup().map(AsideCopy::suffix).orElseGet(cluster::fileSuffix)),
                facts.data()
                        .flatMap(HostView.DataDirectory::times)
                        .map(DataTimes::written)
                        .orElse(cluster.seen().at()),
                revision(),
                chosen.databaseBytes(),
                true,
                true);
    }

    private Plan plan(List<Step> stopSteps, NewClusterSteps newCluster, Genesis genesis, List<Step> joins) {
        var all =
                Stream.concat(Stream.of(chosen.place()), otherHosts().stream()).toList();
        var steps = new ArrayList<Step>();
        stopSteps.forEach(step -> steps.addAll(withDisableStep(step)));
        // The chosen data goes last, so that it comes back first.
        var emptied = cluster.isStatefulSet() ? newCluster.places() : all.reversed();
        emptied.forEach(place -> steps.add(HostSteps.moveDataAside(place, cluster.fileSuffix(), Risk.DISASTER)));
        steps.addAll(newCluster.runToolSteps());
        steps.addAll(newCluster.restoreAndStartSteps(genesis));
        ClusterWithoutQuorum.machinesAmong(otherHosts())
                .forEach(place -> steps.add(place.launcher().unmaskLocked(Risk.CHANGING)));
        steps.addAll(newCluster.verifySteps(genesis));
        steps.addAll(joins);
        return new Plan(
                "recover cluster " + ask.cluster() + " from " + chosen.nameInCommand(),
                ask,
                genesis.clusterId(),
                newCluster.describeVersion(),
                cluster.seen().at(),
                Fingerprint.of(cluster.seen()),
                cluster.votingSeats(),
                all.stream().map(Launcher::focus).toList(),
                remarks(newCluster, genesis),
                new VolumeSteps(ask, cluster).secure(steps));
    }

    /// A lone start disables only some hosts. Here each is disabled before it is masked, because all get an empty data
    /// directory, on which a boot could bootstrap an empty cluster.
    private List<Step> withDisableStep(Step step) {
        var machines = ClusterWithoutQuorum.machinesAmong(cluster.usableHosts());
        if (machines.stream().anyMatch(place -> step.equals(HostSteps.disableUnit(place, Risk.DISASTER)))) {
            return List.of();
        }
        return machines.stream()
                .filter(place -> step.effects().stops()
                        && step.effects().host().equals(Optional.of(place.address()))
                        && place.unit().startsAtBoot())
                .findFirst()
                .map(place -> List.of(HostSteps.disableUnit(place, Risk.DISASTER), step))
                .orElse(List.of(step));
    }

    private Remarks remarks(NewClusterSteps newCluster, Genesis genesis) {
        var remarks = new Remarks.Builder();
        remarks.addAll(describeLoss());
        remarks.addAll(displaced);
        remarks.add(describeRole()
                + ". etcd cannot start from that, so I restore its database as a new one-member"
                + " cluster. Data of the v2 API is not restored.");
        if (!cluster.survivors().isEmpty()) {
            remarks.add(cluster.describeSurvivors());
        }
        remarks.addAll(cluster.warnOfNewerCopies(List.of(chosen)));
        StaleMajority.find(ask, cluster)
                .filter(_ -> chosen.backup().isEmpty())
                .map(StaleMajority::warning)
                .ifPresent(remarks::add);
        remarks.addAll(newCluster.remarks(genesis));
        remarks.addAll(new StoredAlarms(ask, List.of(chosen)).remarks());
        cluster.unreachedAddresses()
                .forEach(host -> remarks.add(
                        Remark.Kind.DATA_RISK,
                        "You declared " + host
                                + " lost. If it is only cut off by the network, it may still be serving clients, and"
                                + " this plan discards the writes that only that host has. Never start etcd there with"
                                + " its old data again."));
        cluster.hostsWithoutUnit()
                .forEach(address ->
                        remarks.add(address + " has no etcd unit, so I could not compare its data with the others."));
        remarks.addAll(newCluster.bootWarnings());
        var others = otherHosts().stream().map(Launcher::address).toList();
        var growth = " " + chosenHost() + " is the only member."
                + (others.isEmpty()
                        ? " Ask " + BotCommand.DIAGNOSE + " how to add more."
                        : " To bring the others back, ask " + Spares.commandToAdd(others, cluster.seen()) + ".");
        var example = cluster.seen().lineage().clients().kubernetes() ? "" : ", such as kube-apiserver";
        remarks.add(
                Remark.Kind.AFTERWARDS,
                "Restart every client that has a watch cache" + example + "."
                        + (cluster.isStatefulSet() ? "" : growth));
        remarks.addAll(cluster.remarks());
        remarks.addAll(HostWarnings.of(cluster.seen(), Optional.of(chosenHost())));
        return remarks.build();
    }

    private Remarks describeLoss() {
        if (chosen.backup().isPresent()) {
            var unread = "Writes that are only in the backup's write-ahead log (WAL) will be lost too.";
            return new Remarks(
                    List.of(BackupRecovery.describe(chosen, cluster.seen()), Remark.of(Remark.Kind.DATA_RISK, unread)));
        }
        var loss = "Writes that never reached " + chosenHost() + " will be lost. ";
        var kept = loss + "Its database is kept, and has at least revision " + revision() + ".";
        var log = UnappliedLogEntries.of(chosen);
        if (log.isEmpty()) {
            var why = chosen.supervisor().running() && chosen.wasRemoved(cluster.seen())
                    ? "etcd is running there."
                    : "I cannot read the WAL.";
            var warning = "Writes that are only in the write-ahead log (WAL) of " + chosenHost()
                    + " will be lost too. I cannot count them, because " + why;
            return new Remarks(List.of(Remark.note(kept), Remark.of(Remark.Kind.DATA_RISK, warning)));
        }
        if (log.get().isEmpty()) {
            var words = loss + "All writes on " + chosenHost() + " are kept, up to revision " + revision() + ".";
            return new Remarks(List.of(Remark.aboutHost(chosenHost().value(), Remark.Kind.KEEPS_ALL_WRITES, words)));
        }
        var warning = "The database on " + chosenHost() + " is behind its write-ahead log (WAL). It lacks "
                + log.get().describe() + ", which will be lost too. The WAL is moved aside, not deleted.";
        return new Remarks(List.of(Remark.note(kept), Remark.of(Remark.Kind.DATA_RISK, warning)));
    }

    private long revision() {
        return chosen.dataExtent().map(DataExtent::revision).orElse(0L);
    }

    private List<Launcher> otherHosts() {
        return cluster.hostsBesides(chosen);
    }

    private Address chosenHost() {
        return chosen.address();
    }

    private String describeRole() {
        if (chosen.backup().isPresent()) {
            return "The backup's write-ahead log is unreadable, or belongs to another member";
        }
        return chosenHost()
                + (chosen.wasRemoved(cluster.seen())
                        ? " has the data of a removed member"
                        : " has a damaged write-ahead log");
    }
}
