package dev.quorate.core.detect.data;

import dev.quorate.core.assessment.backups.SnapshotCatalog;
import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.Copies;
import dev.quorate.core.assessment.health.DataComparison;
import dev.quorate.core.assessment.health.RestoredData;
import dev.quorate.core.assessment.hosts.BesideDisk;
import dev.quorate.core.assessment.hosts.StopAdvice;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.detect.facts.LostWritesCheck;
import dev.quorate.core.detect.facts.ObservedHost;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.plan.Verdict;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Cure;
import java.util.List;

/// Says what the loss of one member's data means, and what helps. That depends on who else still has the data.
public record DataLossCures(ObservedHost host) {

    /// Whether starting etcd from the data on this host loses nothing, as far as the observation shows.
    public static boolean isSafeToStart(ObservedHost host) {
        return host.hasWal()
                && !new RestoredData(host.seen()).holdsOutdatedLog(host.address())
                && host.compareDataToQuorum()
                        .filter(standing -> Copies.isUnique(standing) || standing instanceof Copies.Unsure)
                        .isEmpty();
    }

    /// Adds meaning and cures to a finding.
    public Finding addCures(Finding finding) {
        return host.quorum()
                .map(clear -> addCuresWithQuorum(finding, clear))
                .orElseGet(() -> addCuresWithoutQuorum(finding));
    }

    /// Whether the healthy members may lack data that this host has, or had.
    public boolean isDataInDoubt(ClusterHealth.Clear clear) {
        var copies = new Copies(host.seen(), clear);
        return (copies.lost().isPresent() && !(copies.standing(host.address()) instanceof Copies.Covered))
                || !copies.unique().isEmpty()
                || copies.standing(host.address()) instanceof Copies.Unsure
                || BesideDisk.in(host.seen(), clear).isMajority()
                || DataComparison.of(host.seen(), clear) instanceof DataComparison.Different;
    }

    private Finding addCuresWithQuorum(Finding finding, ClusterHealth.Clear clear) {
        if (isDataInDoubt(clear)) {
            // For a pod, the replacement has already halted at that doubt. Its refusal says how a person settles it.
            var needsPerson = host.view().pod().isPresent()
                    && host.compareDataToQuorum()
                            .filter(Copies.Unsure.class::isInstance)
                            .isPresent();
            return finding.as(Severity.CRITICAL)
                    .keepingStopped(List.of(host.address()))
                    .meaning("The healthy members may not have all of the cluster's data. Do not replace any member"
                            + " until you know which data is complete.")
                    .curedBy(
                            needsPerson
                                    ? new Cure.Command("Replace the member.", BotCommand.replace(host.address()))
                                    : adviseStop("Keep etcd stopped on " + host.address() + ", and keep its files."));
        }
        var meaning = switch (LostWritesCheck.judge(host.seen())) {
            case Verdict.Holds _ -> "The healthy members have the cluster's data, so a replacement loses nothing.";
            case Verdict.Not _ -> "This host has no data that the other members lack, so a replacement loses nothing.";
            case Verdict.Unchecked _ -> "A replacement leaves the data of the healthy members as it is.";
        };
        return finding.meaning(meaning)
                .curedBy(new Cure.Command(
                        "Replace the member. It gets its data from the others.", BotCommand.replace(host.address())));
    }

    /// Whether a recovery or a restore is needed depends on all members, so `QuorumLoss` says that.
    private Finding addCuresWithoutQuorum(Finding finding) {
        if (host.seen().endpoints().size() > 1) {
            var risk = finding.code().equals(WipedDataCause.DATA_WIPED)
                    ? "members without data could form a new, empty cluster."
                    : "the cluster could lose writes if a member runs with such data.";
            return finding.keepingStopped(List.of(host.address()))
                    .meaning("Starting this member would not restore the quorum safely. Keep etcd stopped on this host"
                            + (host.hasUnit(unit -> !unit.stopped())
                                    ? " (" + BotCommand.stop(host.address()) + ")"
                                    : "")
                            + ", because " + risk);
        }
        return finding.meaning("I know of no other member that has the data, and a restart will not help."
                + SnapshotCatalog.of(host.seen())
                        .latest()
                        .map(this::describeAge)
                        .orElse(""));
    }

    private String describeAge(Snapshot snapshot) {
        return " My newest snapshot is " + snapshot.describeAge(host.seen().at()) + ".";
    }

    private Cure adviseStop(String words) {
        return new StopAdvice(host.address(), host.seen())
                .unlessStopped(words).stream().findFirst().orElse(new Cure.ByHand(words));
    }
}
