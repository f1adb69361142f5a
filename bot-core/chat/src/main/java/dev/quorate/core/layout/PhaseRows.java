package dev.quorate.core.layout;

import dev.quorate.core.notice.Card;
import dev.quorate.core.notice.PodNames;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Undo;
import dev.quorate.core.run.RunState;
import dev.quorate.core.text.Amounts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The steps of a card: a row for each phase, in which each step has its number and its label.

public record PhaseRows(Card card) {
    public enum StepStatus {
        PENDING(""),
        DONE("done"),
        NOW("now"),
        NEXT("next"),
        HALTED("needs a person"),
        FAILED("failed"),
        UNDOING("being undone"),
        UNDONE("undone, unless skipped"),
        UNFINISHED("not finished"),
        NOT_RUN("not run");

        private final String words;

        StepStatus(String words) {
            this.words = words;
        }

        public String label() {
            return words;
        }
    }

    /// Steps that read the same, apart from their hosts, share one entry. Their outcomes never split it, so that it
    /// reads the same in every state.
    private record StepGroup(int first, int last, String words, List<String> hosts, boolean isFinal) {
        boolean canMergeWith(StepGroup next) {
            return words.equals(next.words) && !isFinal && !next.isFinal;
        }

        StepGroup merge(StepGroup next) {
            var all = Stream.concat(hosts.stream(), next.hosts.stream())
                    .distinct()
                    .toList();
            return new StepGroup(first, next.last, words, all, false);
        }
    }

    CardRow rowOf(PlanPhase phase) {
        var status = statusOfStep(phase.first());
        var isAlike = haveOneStatus(phase.first(), phase.last())
                && (status == StepStatus.DONE || status == StepStatus.NOT_RUN || status == StepStatus.UNDONE);
        var label = !isAlike
                ? phase.title()
                : status == StepStatus.DONE
                        ? CardSymbols.DONE_ICON + " " + phase.title()
                        : phase.title() + " (" + status.words + ")";
        var parts = groupSteps(phase).stream().map(group -> formatGroup(phase, group, !isAlike));
        return new CardRow(label, parts.toList(), false, Map.of());
    }

    /// Returns the outcomes of all steps in one row, for a card that has no room to mark each.
    Optional<CardRow> summarizeOutcomes() {
        var outcomes = describeOutcomes(1, card.plan().steps().size());
        return outcomes.isEmpty() ? Optional.empty() : Optional.of(CardRow.of("Steps", Line.of(outcomes)));
    }

    /// Such as `1-7 done; 8 failed; 9-14 not run`.
    private String describeOutcomes(int first, int last) {
        var outcomes = new ArrayList<String>();
        var from = first;
        for (var number = first; number <= last; number++) {
            var status = statusOfStep(number);
            if (number == last || statusOfStep(number + 1) != status) {
                if (status != StepStatus.PENDING) {
                    outcomes.add(formatRange(from, number) + " " + status.words);
                }
                from = number + 1;
            }
        }
        return String.join("; ", outcomes);
    }

    private boolean haveOneStatus(int first, int last) {
        return IntStream.rangeClosed(first, last).allMatch(number -> statusOfStep(number) == statusOfStep(first));
    }

    private static String formatRange(int first, int last) {
        return first + (last > first ? "-" + last : "");
    }

    private List<StepGroup> groupSteps(PlanPhase phase) {
        var plan = card.plan();
        var entries = new ArrayList<StepGroup>();
        for (var number = phase.first(); number <= phase.last(); number++) {
            var label = StepLabel.of(plan, number);
            var hosts = label.host().stream().toList();
            var group = new StepGroup(number, number, label.words(), hosts, isIrreversible(number));
            var merges = !entries.isEmpty() && entries.getLast().canMergeWith(group);
            entries.add(merges ? entries.removeLast().merge(group) : group);
        }
        return entries;
    }

    private Line formatGroup(PlanPhase phase, StepGroup group, boolean withStatus) {
        var isSaid = group.hosts().isEmpty() || phase.host().isPresent() || worksOnOneHost();
        var line = Line.of(formatRange(group.first(), group.last()) + " " + group.words()
                + (isSaid ? "" : " on " + Amounts.list(group.hosts())));
        if (group.isFinal()) {
            line = line.and(" ").andBold("(no way back)");
        }
        if (!haveOneStatus(group.first(), group.last())) {
            return line.and(" ").andBold("(" + describeOutcomes(group.first(), group.last()) + ")");
        }
        var status = statusOfStep(group.first());
        if (!withStatus || status == StepStatus.PENDING) {
            return line;
        }
        return status == StepStatus.DONE
                ? line.and(" " + CardSymbols.DONE_ICON)
                : line.and(" ").andBold("(" + status.words + ")");
    }

    /// The title of such a plan names the host.
    private boolean worksOnOneHost() {
        var plan = card.plan();
        var hosts = plan.steps().stream()
                .filter(step -> step.risk() != Risk.READ_ONLY)
                .flatMap(step -> step.effects().host().stream())
                .distinct()
                .toList();
        return hosts.size() == 1
                && plan.title()
                        .contains(PodNames.of(plan).shorten(hosts.getFirst().value()));
    }

    /// Whether the step is marked as having no way back.
    public boolean isIrreversible(int number) {
        return card.plan().isIrreversible(number);
    }

    public StepStatus statusOfStep(int number) {
        // An older copy of the record cannot tell that a step did not run.
        if (card.state() == RunState.WAITING
                || (number > card.verified()
                        && card.state().isOver()
                        && card.last().startsWith(Card.OLDER_RECORD_PREFIX))) {
            return StepStatus.PENDING;
        }
        if (card.state().isOver() && number > card.verified() + 1) {
            return StepStatus.NOT_RUN;
        }
        return card.mark().isUndo() ? rollbackStatus(number) : forwardStatus(number);
    }

    private StepStatus forwardStatus(int number) {
        if (number <= card.verified()) {
            return StepStatus.DONE;
        }
        if (number != card.mark().step()) {
            return card.state().isOver() ? StepStatus.NOT_RUN : StepStatus.PENDING;
        }
        return switch (card.state()) {
            case RUNNING -> StepStatus.NOW;
            case PAUSED, STOPPED -> StepStatus.NEXT;
            case NEEDS_PERSON -> StepStatus.HALTED;
            case FAILED -> StepStatus.FAILED;
            case DENIED, EXPIRED, VOID -> StepStatus.NOT_RUN;
            case WAITING, DONE -> StepStatus.PENDING;
        };
    }

    private StepStatus rollbackStatus(int number) {
        if (number == card.mark().step() && card.state().isUnderWay()) {
            return StepStatus.UNDOING;
        }
        if (number > card.verified()) {
            return card.state().isOver() ? StepStatus.UNFINISHED : StepStatus.PENDING;
        }
        var hasUndo = card.plan().step(number).undo() instanceof Undo.By;
        return number > card.mark().step() && hasUndo ? StepStatus.UNDONE : StepStatus.DONE;
    }
}
