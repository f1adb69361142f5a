package dev.quorate.core.notice;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Remark;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// The data that a plan gives up, for its card and for the post-mortem.
public record DataLossText(Plan plan) {
    /// Returns the data that the plan gives up, if any. `verb` is `will be` or `are`.
    public Optional<String> describe(String verb) {
        var revisions = plan.typedRemarks().wordsOfKind(Remark.Kind.REVISIONS).map(" "::concat);
        if (plan.acceptedLoss().isPresent()) {
            return Optional.of("The writes that the cluster has lost " + verb + " given up."
                    + revisions.collect(Collectors.joining()));
        }
        if (plan.makesItAnew() && plan.survivor().isEmpty()) {
            var writes = plan.typedRemarks()
                    .wordsOfKind(Remark.Kind.MOMENT)
                    .findFirst()
                    .map(moment -> moment + " All later writes")
                    .orElse("All writes since the snapshot");
            return Optional.of(
                    writes + " and any v2 data " + verb + " lost." + revisions.collect(Collectors.joining()));
        }
        if (plan.typedRemarks().has(Remark.Kind.FROM_BACKUP)) {
            return Optional.of("All writes since the backup " + verb + " lost.");
        }
        return plan.survivor()
                .map(host -> describeRecoveryLoss(host.value(), verb))
                .or(() -> describeSingleCopyLoss(verb))
                .or(() -> plan.typedRemarks()
                        .wordsOfKind(Remark.Kind.DELETED_KEYS)
                        .findFirst()
                        .map(_ ->
                                "Most keys were deleted recently. Their values in etcd's history " + verb + " lost."));
    }

    private String describeRecoveryLoss(String host, String verb) {
        if (!plan.hostsBySplitSide().isEmpty()) {
            var others = plan.hostsBySplitSide().stream()
                    .map(side -> side.stream().map(Address::value).toList())
                    .filter(side -> !side.contains(host))
                    .flatMap(List::stream)
                    .toList();
            return "Only the data of " + host + " is kept. Writes that are only on " + Sentences.joinWithOr(others)
                    + " " + verb + " missing from the cluster.";
        }
        // Without that step etcd drops the uncommitted end of the member's own log, if there is one.
        var keepsLog = plan.actions(Action.CommitLog.class).findAny().isPresent()
                || plan.typedRemarks().has(Remark.Kind.KEEPS_ALL_WRITES, host);
        return "Writes that never reached " + host + " " + verb + " lost. That includes "
                + (plan.start().quorum().holds()
                        ? "everything that clients wrote to the other members after those members lost their data."
                        : "acknowledged writes.")
                + (keepsLog ? "" : " The last writes in the write-ahead log of " + host + " may be lost too.");
    }

    /// No step shows that a member which leaves has more data than the others. Only the plan's warning does.
    private Optional<String> describeSingleCopyLoss(String verb) {
        return plan.start().seats().stream()
                .map(seat -> seat.address().value())
                .filter(host -> plan.typedRemarks().has(Remark.Kind.LOSES_WRITES, host))
                .findFirst()
                .map(host -> "Writes that only " + host + " has " + verb + " missing from the cluster.");
    }
}
