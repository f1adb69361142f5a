package dev.quorate.runbooks.recover;

import dev.quorate.core.assessment.backups.RestoreChoice;
import dev.quorate.core.assessment.backups.RestoreReach;
import dev.quorate.core.assessment.backups.SnapshotCatalog;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.detect.survey.Survey;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.plan.Remarks;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.core.text.Amounts;
import dev.quorate.runbooks.steps.RefusalFactory;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// The hosts that take no part in a restore. A member's host is left out only if the asker has named it after `lost`.
/// Any other host that is out of reach only gets a warning, because it cannot talk to a cluster with another id.
record LostHosts(Ask ask, ClusterWithoutQuorum cluster, RefusalFactory refusals) {
    static final String HOSTS_PLACEHOLDER = "Y,Z";

    /// Returns the hosts that are out of reach, and those that the asker says are.
    Set<Address> absentHosts() {
        var absent = new TreeSet<>(declaredLost());
        absent.addAll(cluster.unreachedAddresses());
        return absent;
    }

    Optional<Refusal> findRefusal() {
        if (cluster.usableHosts().isEmpty() && cluster.isStatefulSet()) {
            return Optional.of(refusals.refuse(
                    RefusalCode.HOST_UNREACHABLE,
                    "No pod can run, so there is none to restore the snapshot in.",
                    Remedy.diagnose()));
        }
        if (cluster.usableHosts().isEmpty()) {
            return Optional.of(refusals.refuse(
                    RefusalCode.HOST_UNREACHABLE,
                    "I cannot reach any host that has an etcd unit. The hosts are " + cluster.hostList() + ".",
                    Remedy.beforeAskingAgain("Make at least one of them reachable, with etcd's unit installed.")));
        }
        var gone = unreachedMemberHosts();
        var usable = cluster.usableHosts().size();
        var reach = gone.size() == 1
                ? "Make it reachable and ask again, because it may have newer data."
                : "Make them reachable and ask again, because they may have newer data.";
        var leaveOut = gone.size() == 1
                ? "If it is off and stays off, restore without it."
                : "If they are off and stay off, restore without them.";
        // As `diagnose` says it, so that the advisor knows its own advice and does not repeat it.
        var word = ask.word("SNAPSHOT");
        var asked = Survey.chooseRestore(cluster.seen())
                .map(RestoreChoice::best)
                .filter(best -> word.equalsIgnoreCase("latest")
                        || SnapshotCatalog.of(cluster.seen())
                                .findByName(word)
                                .filter(file -> file.isReplayed() && file.revision() == best.revision())
                                .isPresent())
                .map(RestoreReach::command)
                .orElseGet(() -> new BotCommand(BotCommand.Verb.RESTORE_CLUSTER, word, ""));
        return refusals.refuseIf(
                !declaredLost().containsAll(gone),
                RefusalCode.HOST_UNREACHABLE,
                "I cannot reach " + Amounts.list(gone) + ", so I can only restore " + usable + " of the "
                        + (usable + gone.size()) + " members.",
                Remedy.byHand(reach).orCommand(leaveOut, asked.losing(gone)));
    }

    Remarks remarks() {
        var remarks = new Remarks.Builder();
        var gone = unreachedMemberHosts();
        if (!gone.isEmpty()) {
            remarks.add(
                    Remark.Kind.DATA_RISK,
                    "You declared " + Amounts.list(gone)
                            + (gone.size() == 1
                                    ? " lost, so it will not be in the restored cluster. It may have newer data than"
                                            + " the snapshot. If it comes back, never start etcd on it with its old"
                                            + " data."
                                    : " lost, so they will not be in the restored cluster. They may have newer data"
                                            + " than the snapshot. If they come back, never start etcd on them with"
                                            + " their old data."));
        }
        if (2 * gone.size() > cluster.voterCount()) {
            remarks.add(
                    Remark.Kind.DATA_RISK,
                    "Make sure that " + Amounts.list(gone)
                            + " are really off. If they are only cut off by the network, they are the majority and are"
                            + " still serving clients. After the restore, clients would write to two separate"
                            + " clusters.");
        }
        cluster.unreachedAddresses().stream()
                .filter(host -> !gone.contains(host))
                .forEach(host -> remarks.add(
                        Remark.Kind.DATA_RISK,
                        "I cannot see the data on " + host
                                + ". If it is only cut off by the network, it may still serve newer data than"
                                + " the snapshot."));
        cluster.hostsWithoutUnit()
                .forEach(host -> remarks.add(
                        Remark.Kind.WARNING, host + " has no etcd unit, so it will not be in the restored cluster."));
        return remarks.build();
    }

    private List<Address> unreachedMemberHosts() {
        return cluster.unreachedAddresses().stream()
                .filter(host -> cluster.memberHosts().contains(host)
                        || cluster.voters().stream().anyMatch(voter -> voter.isAt(host)))
                .toList();
    }

    List<Address> declaredLost() {
        return ask.targets(HOSTS_PLACEHOLDER).stream()
                .map(target ->
                        cluster.findHosts(target).stream().findFirst().orElseGet(() -> new Address(target.word())))
                .toList();
    }
}
