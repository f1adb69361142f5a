package dev.quorate.core.notice;

import dev.quorate.core.history.RunEvidence;
import dev.quorate.core.plan.Verdict;
import dev.quorate.core.run.RunProgress;
import java.util.Optional;
import java.util.stream.IntStream;

/// What a finished run has found when it compared the members with each other, and with their earlier data.
record ComparisonText(RunProgress run) {
    static final String NOT_PLANNED_TEXT = "No plan compared the members' data at the end.";
    private static final String NOT_MADE_TEXT = "The members' data could not be compared.";

    private enum Outcome {
        PASSED,
        NOT_MADE,
        /// The step has no recorded checks, so a comparison without hashes looks like one that passed.
        NOT_RECORDED,
        NOT_PLANNED
    }

    boolean isPlanned() {
        return findOutcome() != Outcome.NOT_PLANNED;
    }

    /// Returns sentences with a leading space, or nothing.
    String describeForResult() {
        return describeMembers() + describeUncheckedHistory().map(" "::concat).orElse("");
    }

    /// Only a start can exchange a member's data unnoticed.
    Optional<String> describeUncheckedHistory() {
        if (run.startedHosts().isEmpty() || !(run.historyAtEnd().orElse(null) instanceof Verdict.Unchecked verdict)) {
            return Optional.empty();
        }
        return Optional.of(
                verdict.why().equals(RunEvidence.ONLY_STABLE_KEYS)
                        ? "Old keys are unchanged, so the data was not emptied or exchanged for another cluster's."
                                + " I could not check that the latest writes were kept."
                        : "The keys were not compared with those before the run.");
    }

    private String describeMembers() {
        return switch (findOutcome()) {
            case PASSED -> (areAllUp() ? " All members" : " The members that are up") + " hold " + describeSameData();
            case NOT_MADE -> " " + NOT_MADE_TEXT;
            case NOT_RECORDED, NOT_PLANNED -> "";
        };
    }

    String describeForRecap() {
        return switch (findOutcome()) {
            case PASSED ->
                "After the repair, " + (areAllUp() ? "all members" : "the members that were up") + " held "
                        + describeSameData();
            case NOT_MADE -> NOT_MADE_TEXT;
            case NOT_RECORDED ->
                "The repair found no difference between the members, but may not have compared their keys.";
            case NOT_PLANNED -> NOT_PLANNED_TEXT;
        };
    }

    private Outcome findOutcome() {
        var step = IntStream.rangeClosed(1, run.stepCount())
                .filter(run.plan()::isLastComparison)
                .findFirst();
        if (step.isEmpty()) {
            return Outcome.NOT_PLANNED;
        }
        if (run.hasPassed(step.getAsInt())) {
            return Outcome.PASSED;
        }
        return run.checks().containsKey(step.getAsInt()) ? Outcome.NOT_MADE : Outcome.NOT_RECORDED;
    }

    /// The v2 API lists no key whose name begins with an underscore.
    private String describeSameData() {
        return run.plan().hasV2Keys() ? "the same visible keys. Hidden keys were not compared." : "the same data.";
    }

    private boolean areAllUp() {
        return run.quorum().healthy() == run.quorum().voters();
    }
}
