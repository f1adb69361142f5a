package dev.quorate.core.layout;

import dev.quorate.core.approval.Vote;
import dev.quorate.core.notice.Card;
import dev.quorate.core.notice.HealthText;
import dev.quorate.core.notice.PodNames;
import dev.quorate.core.notice.Sentences;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.run.RunState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The rows at the top of a card, from which people decide.
record CardSummaryRows(Card card) {

    private static final String DATA_LOSS_LABEL = "Data loss";

    private static final String RISK_LABEL = "Risk";
    private static final String NOW_LABEL = "Now";
    private static final String AFTER_LABEL = "After";
    private static final Map<String, String> LATER_LABELS = Map.of(NOW_LABEL, "Before", AFTER_LABEL, "Planned");
    private static final String FRAGILE = "One more failure stops the cluster.";
    private static final Set<Remark.Kind> KINDS_OF_LOSS =
            Set.of(Remark.Kind.LOSES_WRITES, Remark.Kind.DELETED_KEYS, Remark.Kind.FROM_BACKUP);
    private static final Set<Remark.Kind> NEVER_IN_NOTES = Set.of(
            Remark.Kind.READY,
            Remark.Kind.PROVEN,
            Remark.Kind.DETAIL,
            Remark.Kind.REMINDER,
            Remark.Kind.SAVES_FIRST,
            Remark.Kind.KEEPS_ALL_WRITES,
            Remark.Kind.ADVISED,
            Remark.Kind.POD_NAMES,
            Remark.Kind.ENDPOINT,
            Remark.Kind.MEMBER_NAME);
    private static final int MAX_VOTES = 6;

    /// Leaves room for the expiry in the status line, however many groups may approve.
    private static final int LONGEST_NEEDS = 120;

    /// Returns all rows for a reader who gets each state as a new text, and so needs no plan repeated.
    List<CardRow> rows() {
        return switch (card.state()) {
            case WAITING ->
                Stream.of(proposalRows(), voteRows(), presentRows())
                        .flatMap(List::stream)
                        .toList();
            case RUNNING, PAUSED, NEEDS_PERSON, STOPPED -> withPodNames(rowsWhileRunning());
            case DONE, FAILED, DENIED, EXPIRED, VOID -> withPodNames(rowsWhenOver());
        };
    }

    /// Returns what holds only at this moment, for a card that also shows the [#proposalRows].
    List<CardRow> presentRows() {
        var rows = new ArrayList<CardRow>();
        if (card.state() != RunState.WAITING) {
            statedLossRow().ifPresent(rows::add);
            membersRow()
                    .map(row -> isFragile()
                            ? CardRow.of(row.label(), row.parts().getFirst().and(". " + FRAGILE))
                            : row)
                    .ifPresent(rows::add);
            rows.addAll(progressRows());
        }
        nextStepRow().ifPresent(rows::add);
        return withPodNames(rows);
    }

    /// Tells the plan from the present. A waiting card has only the plan.
    Optional<Line> planHeading() {
        if (card.state() == RunState.WAITING) {
            return Optional.empty();
        }
        var isDropped = !hasRun() && !card.last().startsWith(Card.OLDER_RECORD_PREFIX);
        return Optional.of(
                Line.bold(isDropped ? "The proposed plan, not carried out:" : "The plan as shown for approval:"));
    }

    /// Returns one of the [#proposalRows] with a label that cannot be mistaken for the present.
    CardRow relabel(CardRow row) {
        return card.state() == RunState.WAITING
                ? row
                : row.withLabel(LATER_LABELS.getOrDefault(row.label(), row.label()));
    }

    private boolean hasRun() {
        return card.state().isUnderWay() || card.state() == RunState.DONE || card.state() == RunState.FAILED;
    }

    private List<CardRow> withPodNames(List<CardRow> rows) {
        var names = PodNames.of(plan());
        return rows.stream().map(row -> row.withPodNames(names)).toList();
    }

    /// Returns the line below the title: what the plan waits for, or how far it is.
    Line statusLine() {
        if (card.state() == RunState.WAITING) {
            return Line.of(CardHeadline.capitalize(card.request().describeNeededVotes(card.votes())))
                    .truncate(LONGEST_NEEDS)
                    .and(", until ")
                    .andTime(card.request().expires());
        }
        var steps = plan().steps().size();
        if (card.state().isUnderWay()) {
            var at = Math.clamp(card.mark().step(), 1, steps);
            var phases = PlanPhase.of(plan());
            var phase = phases.stream()
                    .filter(one -> one.containsStep(at))
                    .findFirst()
                    .orElseThrow();
            var standing = card.mark().isUndo() ? Math.min(card.verified(), at) : card.verified();
            return Line.of(CardSymbols.progressBar(standing, steps) + " "
                    + (card.mark().isUndo() ? "Undoing phase " : "Phase ") + (phases.indexOf(phase) + 1) + " of "
                    + phases.size() + ": " + PodNames.of(plan()).shorten(phase.title()));
        }
        if (card.last().startsWith(Card.OLDER_RECORD_PREFIX)) {
            return Line.of("I cannot tell how much of the plan ran.");
        }
        return Line.of(
                switch (card.state()) {
                    case DONE ->
                        CardSymbols.DONE_ICON
                                + (steps == 1 ? " The step is done." : " All " + steps + " steps are done.");
                    case FAILED -> "The plan did not finish.";
                    case EXPIRED -> "The plan was not approved in time. Nothing was changed.";
                    case VOID -> "The plan is no longer valid. Nothing was changed.";
                    case WAITING, RUNNING, PAUSED, NEEDS_PERSON, STOPPED, DENIED -> "Nothing was changed.";
                });
    }

    /// Returns what can be lost and the members now and after, as a form repeats them before a vote.
    List<CardRow> lossAndRiskRows() {
        var rows = new ArrayList<>(announcedLossRows());
        rows.addAll(riskRows());
        return withPodNames(rows);
    }

    private Optional<Remark> findRemark(Remark.Kind kind) {
        return plan().remarks().ofKind(kind).findFirst();
    }

    /// Returns what a waiting card shows for approval. No vote changes it.
    List<CardRow> proposalRows() {
        var rows = new ArrayList<CardRow>();
        plan().remarks()
                .wordsOfKind(Remark.Kind.DENIED)
                .forEach(denial -> rows.add(CardRow.of("Denied before", Line.of(denial), denial)));
        rows.addAll(remarkRows("Milder cure", Remark.Kind.MILDER));
        rows.addAll(remarkRows("Keys", Remark.Kind.KEYS));
        rows.addAll(announcedLossRows());
        rows.add(reasonRow(findRemark(Remark.Kind.CAUSE)));
        rows.addAll(riskRows());
        rows.addAll(remarkRows("Patroni", Remark.Kind.PATRONI));
        rows.addAll(remarkRows("Kubernetes", Remark.Kind.KUBERNETES));
        rows.addAll(remarkRows("Untested", Remark.Kind.UNTESTED));
        card.request().explainApprovals().ifPresent(why -> rows.add(CardRow.of("Rule", Line.of(why))));
        return withPodNames(rows);
    }

    private List<CardRow> remarkRows(String label, Remark.Kind kind) {
        return plan().remarks()
                .wordsOfKind(kind)
                .map(words -> CardRow.ofProse(label, words))
                .toList();
    }

    /// Returns the remarks that go below the steps: those that can change the decision, without the sentences that
    /// these rows have.
    List<Line> notesBelow(List<CardRow> facts) {
        var said = facts.stream().flatMap(row -> row.quotes().keySet().stream()).toList();
        var notes = new ArrayList<List<String>>();
        for (var remark : plan().remarks().all()) {
            var unsaid = new ArrayList<>(Sentences.split(remark.words()).toList());
            unsaid.removeAll(said);
            if (remark.isWarning()
                    || NEVER_IN_NOTES.contains(remark.kind())
                    || isExplainedByCause(remark)
                    || unsaid.isEmpty()) {
                continue;
            }
            unsaid.set(0, remark.label() + unsaid.getFirst());
            if (!notes.isEmpty() && differOnlyInFirstSentence(notes.getLast(), unsaid)) {
                unsaid.set(0, notes.removeLast().getFirst() + " " + unsaid.getFirst());
            }
            notes.add(unsaid);
        }
        return notes.stream()
                .distinct()
                .map(note -> Line.fromProse(String.join(" ", note)))
                .toList();
    }

    /// Such notes say the same of several hosts, so they become one.
    private static boolean differOnlyInFirstSentence(List<String> one, List<String> other) {
        return one.size() > 1
                && !one.equals(other)
                && one.subList(1, one.size()).equals(other.subList(1, other.size()));
    }

    /// A runbook says what is wrong with its member. A cause or a milder cure that names the host says it better.
    /// Without a cause, the runbook's note is all that the approver has.
    private boolean isExplainedByCause(Remark note) {
        return note.kind() == Remark.Kind.MEMBER_DOWN
                && plan().remarks().has(Remark.Kind.CAUSE)
                && Stream.of(Remark.Kind.CAUSE, Remark.Kind.MILDER)
                        .flatMap(plan().remarks()::wordsOfKind)
                        .flatMap(words -> Stream.of(words.split(" ", -1)))
                        .anyMatch(word -> note.host().equals(Optional.of(word)));
    }

    /// A loss that only a warning knows of is told in the words of that warning.
    private List<CardRow> announcedLossRows() {
        var rows = new ArrayList<CardRow>();
        if (new PlanRiskText(plan()).losesDataBySteps()) {
            plannedLossRow().ifPresent(rows::add);
        }
        rows.addAll(warningRows(DATA_LOSS_LABEL, KINDS_OF_LOSS::contains));
        return rows;
    }

    private List<CardRow> riskRows() {
        var after = CardSymbols.drawMembers(plan().membersAfter(plan().steps().size()));
        var summary = CardRow.ofProse(RISK_LABEL, new PlanRiskText(plan()).describeRisk());
        var rows = new ArrayList<>(riskRowsAround(summary));
        var now = HealthText.describeHiddenQuorum(plan(), plan().start().quorum())
                .orElseGet(() -> CardSymbols.drawMembers(plan().start()));
        rows.add(CardRow.of(NOW_LABEL, Line.of(now)));
        if (!after.equals(now)) {
            rows.add(CardRow.of(AFTER_LABEL, Line.of(after)));
        }
        return rows;
    }

    /// Returns what may damage data, then the summary, then the other warnings.
    private List<CardRow> riskRowsAround(CardRow summary) {
        var rows = new ArrayList<>(warningRows(RISK_LABEL, kind -> kind == Remark.Kind.DATA_RISK));
        rows.add(summary);
        if (isBeforeFirstChange()) {
            rows.addAll(
                    warningRows(RISK_LABEL, kind -> kind != Remark.Kind.DATA_RISK && !KINDS_OF_LOSS.contains(kind)));
        }
        return rows;
    }

    private List<CardRow> warningRows(String label, Predicate<Remark.Kind> isWanted) {
        return plan().remarks().all().stream()
                .filter(remark -> remark.isWarning() && isWanted.test(remark.kind()))
                .map(remark -> CardRow.ofWarning(label, remark.words()))
                .toList();
    }

    /// The remarks describe the cluster before the first change. Until then `resume` and `retry` count as approvals.
    boolean isBeforeFirstChange() {
        return plan().steps().stream().limit(card.verified()).allMatch(step -> step.risk() == Risk.READ_ONLY);
    }

    private List<CardRow> rowsWhileRunning() {
        var rows = new ArrayList<CardRow>();
        if (isBeforeFirstChange() && !card.mark().isUndo()) {
            rows.addAll(announcedLossRows());
        } else {
            statedLossRow()
                    .or(() -> card.mark().isUndo() ? Optional.empty() : plannedLossRow())
                    .ifPresent(rows::add);
        }
        membersRow().ifPresent(rows::add);
        var risk = (isFragile() ? FRAGILE + " " : "") + new PlanRiskText(plan()).describeIrreversible();
        rows.addAll(riskRowsAround(CardRow.of(RISK_LABEL, Line.fromProse(risk))));
        rows.addAll(progressRows());
        rows.add(reasonRow(Optional.empty()));
        rows.addAll(voteRows());
        return rows;
    }

    private List<CardRow> rowsWhenOver() {
        var rows = new ArrayList<CardRow>();
        statedLossRow().ifPresent(rows::add);
        membersRow().ifPresent(rows::add);
        rows.addAll(progressRows());
        rows.add(reasonRow(Optional.empty()));
        rows.addAll(voteRows());
        nextStepRow().ifPresent(rows::add);
        return rows;
    }

    private List<CardRow> progressRows() {
        var rows = new ArrayList<CardRow>();
        // The title or a vote already says how the others ended.
        if (card.state() != RunState.DONE
                && card.state() != RunState.EXPIRED
                && Vote.findDenial(card.votes()).isEmpty()) {
            latestStatusRow().ifPresent(rows::add);
        }
        if (card.state() == RunState.PAUSED) {
            rows.add(CardRow.of(
                    "Next", Line.of("Quorate is shutting down. The run continues when Quorate starts again.")));
        }
        if (card.state().isUnderWay() && !card.now().abort().isEmpty()) {
            var onward = card.state() == RunState.STOPPED
                    ? "`resume` continues with the next step. "
                    : "`retry` checks the step again, and repeats it if needed. ";
            rows.add(CardRow.of("Choose", Line.fromProse(onward + card.now().abort())));
        }
        return rows;
    }

    /// A missing reason is mentioned only while somebody has to give one.
    private Optional<CardRow> nextStepRow() {
        if (card.state() == RunState.WAITING && CardButtons.needsReason(card)) {
            return Optional.of(CardRow.of("Next", Line.of("To approve it, you must give a reason.")));
        }
        var again = "For a new plan, say `ask again " + card.digest().brief() + "`.";
        return card.state() == RunState.EXPIRED || card.state() == RunState.VOID
                ? Optional.of(CardRow.of("Next", Line.fromProse(again)))
                : Optional.empty();
    }

    private boolean isFragile() {
        return card.state().isUnderWay()
                && card.now()
                        .quorum()
                        .filter(seen -> seen.failureTolerance() == 0)
                        .isPresent();
    }

    private Optional<CardRow> plannedLossRow() {
        return new PlanRiskText(plan()).describeLoss().map(loss -> CardRow.of(DATA_LOSS_LABEL, Line.of(loss), loss));
    }

    private Optional<CardRow> statedLossRow() {
        var loss = card.now().loss();
        return loss.isEmpty() ? Optional.empty() : Optional.of(CardRow.of("Data", Line.of(loss), loss));
    }

    private CardRow reasonRow(Optional<Remark> cause) {
        var asker = card.request().asker();
        var advised = findRemark(Remark.Kind.ADVISED);
        var lead = cause.or(() -> advised).map(Remark::words).orElse("");
        var reason = plan().ask().reason();
        if (lead.isEmpty() && reason.isEmpty()) {
            return CardRow.of("Asked by", Line.of(asker));
        }
        var withoutReason = advised.isPresent() ? " asked for a repair that I suggest." : " asked for this plan.";
        var text = Line.fromProse(lead.isEmpty() ? "" : Sentences.withFullStop(lead) + " ")
                .and(asker + reason.map(why -> ": \"" + why + "\"").orElse(withoutReason));
        return CardRow.of("Why", text, lead);
    }

    /// Only the numbers of the last observation are stored. Where they are as expected, the plan knows the members'
    /// order.
    private Optional<CardRow> membersRow() {
        if (!hasRun()) {
            return Optional.empty();
        }
        var expected = plan().membersAfter(card.verified());
        return card.now()
                .quorum()
                .map(seen -> HealthText.describeHiddenQuorum(plan(), seen)
                        .orElseGet(() -> !card.mark().isUndo() && seen.equals(expected.quorum())
                                ? CardSymbols.drawMembers(expected)
                                : CardSymbols.drawMembers(seen)))
                .map(words -> CardRow.of(card.state().isOver() ? "At the end" : NOW_LABEL, Line.of(words)));
    }

    private Optional<CardRow> latestStatusRow() {
        return card.last().isBlank()
                ? Optional.empty()
                : Optional.of(CardRow.of(
                        "Latest", Line.of("").andTime(card.updated()).and(" ").and(Line.fromProse(latestStatus()))));
    }

    /// Returns the run's last status, without what the row of choices says of `abort`.
    private String latestStatus() {
        return card.last().replace(card.now().abort(), "").strip();
    }

    List<CardRow> voteRows() {
        var rows = new ArrayList<>(card.votes().stream()
                .limit(MAX_VOTES)
                .map(CardSummaryRows::voteRow)
                .toList());
        if (card.votes().size() > MAX_VOTES) {
            rows.add(CardRow.of("Votes", Line.of((card.votes().size() - MAX_VOTES) + " more are in the thread.")));
        }
        return withPodNames(rows);
    }

    private static CardRow voteRow(Vote vote) {
        var who = Line.of(vote.person() + " at ");
        return switch (vote) {
            case Vote.Yes yes -> {
                var reason = yes.reason().map(why -> ": \"" + why + "\"").orElse("");
                yield CardRow.of("Approved", who.andTime(yes.at()).and(reason));
            }
            case Vote.No no -> CardRow.of("Denied", who.andTime(no.at()).and(": \"" + no.reason() + "\""));
        };
    }

    private Plan plan() {
        return card.plan();
    }
}
