package dev.quorate.core.notice;

import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.plan.Verdict;
import dev.quorate.core.run.MeasuredLoss;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
import dev.quorate.core.text.Utc;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// The data that a plan gives up, and the only statement of what its run has lost.
public record DataLossText(Plan plan) {
    /// Says what the run has lost. Empty while an abort brings all data back, and if the plan gives none up.
    public static Optional<String> describeResult(RunProgress run) {
        var plan = run.plan();
        var text = new DataLossText(plan);
        var isFinal = run.state() == RunState.DONE
                || !run.passedPointsOfNoReturn().isEmpty()
                || IntStream.rangeClosed(1, run.verified()).anyMatch(run::isRollbackLimit);
        var earlier = plan.remarks().has(Remark.Kind.LOSS_STAYS_OPEN)
                ? " The data that was lost before this run may still be missing."
                : "";
        return run.measuredLoss()
                .map(loss -> text.describeMeasured(loss, run.historyAtEnd().orElse(null) instanceof Verdict.Holds))
                .or(() -> isFinal ? text.describeUnmeasured() : Optional.empty())
                .map(words -> words + earlier);
    }

    /// A later step may lose data too, so the assurance needs a run that `isProvenToEnd`.
    private String describeMeasured(MeasuredLoss loss, boolean isProvenToEnd) {
        return switch (loss) {
            case MeasuredLoss.NothingSeen(var revision, var at) ->
                isProvenToEnd
                        ? "No write that I had seen is missing. I had seen revision " + revision + " at " + Utc.day(at)
                                + "."
                        : describeMeasured(new MeasuredLoss.MaybeAfter(at), false);
            case MeasuredLoss.Revisions(var first, var last, var isExact) ->
                (first == last
                                ? "Revision " + last + " is"
                                : (isExact ? "Revisions " : "Some or all of revisions ") + first + " to " + last
                                        + " are")
                        + " missing. Any later write from before the run may be missing too.";
            case MeasuredLoss.MaybeAfter(var at) ->
                "Writes after " + Utc.day(at) + " may be missing."
                        + (plan.makesItAnew() && plan.hasV2Keys() ? " No v2 key was restored." : "")
                        + (plan.hostsBySplitSide().isEmpty()
                                ? ""
                                : " " + describeUnmeasured().orElse(""));
        };
    }

    /// A recovery or a restore names its worst case. What any other plan gives up is certain.
    private Optional<String> describeUnmeasured() {
        var source = plan.survivor().map(Address::value);
        if (plan.remarks().has(Remark.Kind.FROM_BACKUP)
                || plan.actions(Action.PutBack.class).findAny().isPresent()) {
            return Optional.of("Writes after the backup was made may be missing.");
        }
        if (source.isPresent() && plan.hostsBySplitSide().isEmpty()) {
            return Optional.of("Writes that never reached " + source.get() + " may be missing.");
        }
        return plan.makesItAnew() && source.isEmpty()
                ? Optional.of("Writes after the restored moment may be missing, and so may any v2 data.")
                : describe(source.isPresent() ? "may be" : "are");
    }

    /// Returns the data that the plan gives up, if any.
    public Optional<String> describePlanned() {
        return describe("will be");
    }

    private Optional<String> describe(String verb) {
        var revisions = plan.remarks().wordsOfKind(Remark.Kind.REVISIONS).map(" "::concat);
        if (plan.givesUpData()) {
            var what = plan.acceptedLoss().isPresent() ? "The writes that the cluster has lost " : "The deleted keys ";
            return Optional.of(what + verb + " given up." + revisions.collect(Collectors.joining()));
        }
        if (plan.makesItAnew() && plan.survivor().isEmpty()) {
            var writes = plan.remarks()
                    .wordsOfKind(Remark.Kind.MOMENT)
                    .findFirst()
                    .map(moment -> moment + " All later writes")
                    .orElse("All writes since the snapshot");
            return Optional.of(
                    writes + " and any v2 data " + verb + " lost." + revisions.collect(Collectors.joining()));
        }
        if (plan.remarks().has(Remark.Kind.FROM_BACKUP)) {
            return Optional.of("All writes since the backup " + verb + " lost.");
        }
        return plan.survivor()
                .map(host -> describeRecoveryLoss(host.value(), verb))
                .or(() -> describeSingleCopyLoss(verb))
                .or(() -> plan.remarks()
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
                || plan.remarks().has(Remark.Kind.KEEPS_ALL_WRITES, host);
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
                .filter(host -> plan.remarks().has(Remark.Kind.LOSES_WRITES, host))
                .findFirst()
                .map(host -> "Writes that only " + host + " has " + verb + " missing from the cluster.");
    }
}
