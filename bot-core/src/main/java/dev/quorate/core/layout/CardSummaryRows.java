package dev.quorate.core.layout;

import dev.quorate.core.approval.Vote;
import dev.quorate.core.notice.Card;
import dev.quorate.core.notice.DataLossText;
import dev.quorate.core.notice.HealthText;
import dev.quorate.core.notice.PodNames;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.RecoveryCheck;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.run.RunState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/// The rows at the top of a card, from which people decide.
record CardSummaryRows(Card card) {

    private static final String DATA_LOSS_LABEL = "Data loss";

    private static final String RISK_LABEL = "Risk";
    private static final Set<Remark.Kind> KINDS_OF_LOSS =
            Set.of(Remark.Kind.LOSES_WRITES, Remark.Kind.DELETED_KEYS, Remark.Kind.FROM_BACKUP);
    private static final Set<Remark.Kind> NEVER_IN_NOTES = Set.of(
            Remark.Kind.READY,
            Remark.Kind.PROVEN,
            Remark.Kind.DETAIL,
            Remark.Kind.ADVISED,
            Remark.Kind.POD_NAMES,
            Remark.Kind.MEMBER_NAME);
    private static final int MAX_VOTES = 6;

    /// Leaves room for the expiry in the status line, however many groups may approve.
    private static final int LONGEST_NEEDS = 120;

    List<CardRow> rows() {
        var rows = switch (card.state()) {
            case WAITING -> rowsWhileWaiting();
            case RUNNING, PAUSED, NEEDS_PERSON, STOPPED -> rowsWhileRunning();
            case DONE, FAILED, DENIED, EXPIRED, VOID -> rowsWhenOver();
        };
        return withPodNames(rows);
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
                    case DONE -> CardSymbols.DONE_ICON + " All " + steps + " steps are done.";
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
        return plan().typedRemarks().ofKind(kind).findFirst();
    }

    private List<CardRow> rowsWhileWaiting() {
        var rows = new ArrayList<CardRow>();
        plan().typedRemarks()
                .ofKind(Remark.Kind.DENIED)
                .forEach(denial ->
                        rows.add(new CardRow("Denied before", Line.of(denial.words())).quoting(List.of(denial))));
        findRemark(Remark.Kind.MILDER)
                .ifPresent(cure ->
                        rows.add(new CardRow("Milder cure", Line.fromProse(cure.words())).quoting(List.of(cure))));
        findRemark(Remark.Kind.KEYS)
                .ifPresent(keys -> rows.add(new CardRow("Keys", Line.fromProse(keys.words())).quoting(List.of(keys))));
        rows.addAll(announcedLossRows());
        rows.add(reasonRow(findRemark(Remark.Kind.CAUSE)));
        rows.addAll(riskRows());
        clientRow("Patroni", Remark.Kind.PATRONI).ifPresent(rows::add);
        clientRow("Kubernetes", Remark.Kind.KUBERNETES).ifPresent(rows::add);
        plan().typedRemarks()
                .ofKind(Remark.Kind.UNTESTED)
                .forEach(gap -> rows.add(new CardRow("Untested", Line.fromProse(gap.words())).quoting(List.of(gap))));
        rows.addAll(voteRows());
        return rows;
    }

    private Optional<CardRow> clientRow(String label, Remark.Kind kind) {
        return findRemark(kind)
                .map(remark -> new CardRow(label, Line.fromProse(remark.words())).quoting(List.of(remark)));
    }

    /// Returns the remarks that go below the steps: those that can change the decision, and are not in these rows.
    List<Line> notesBelow(List<CardRow> facts) {
        var shown =
                facts.stream().flatMap(row -> row.quotes().keySet().stream()).toList();
        var loss = new DataLossText(plan());
        var showsLoss = facts.stream().anyMatch(row -> row.label().equals(DATA_LOSS_LABEL));
        return plan().typedRemarks().all().stream()
                .filter(remark -> !remark.isWarning() && !shown.contains(remark))
                .filter(remark -> !NEVER_IN_NOTES.contains(remark.kind()))
                .filter(remark -> shown.stream().noneMatch(cause -> explains(cause, remark)))
                .map(remark -> Line.fromProse(showsLoss ? loss.withoutRecoveryLoss(remark.text()) : remark.text()))
                .toList();
    }

    /// A runbook says that its member is down. A cause that names the member's host also says why.
    private static boolean explains(Remark cause, Remark note) {
        return note.kind() == Remark.Kind.MEMBER_DOWN
                && (cause.kind() == Remark.Kind.CAUSE || cause.kind() == Remark.Kind.MILDER)
                && note.host()
                        .filter(List.of(cause.words().split(" ", -1))::contains)
                        .isPresent();
    }

    /// A loss that only a warning knows of is told in the words of that warning.
    private List<CardRow> announcedLossRows() {
        var rows = new ArrayList<CardRow>();
        if (new PlanRiskText(plan()).losesDataBySteps()) {
            var revisions = plan().typedRemarks().ofKind(Remark.Kind.REVISIONS).toList();
            var quoted = plan().survivor().isEmpty() ? revisions : List.<Remark>of();
            lossRow("will be").ifPresent(row -> rows.add(row.quoting(quoted)));
        }
        rows.addAll(warningRows(DATA_LOSS_LABEL, KINDS_OF_LOSS::contains));
        return rows;
    }

    private List<CardRow> riskRows() {
        var after = CardSymbols.drawMembers(plan().membersAfter(plan().steps().size()));
        var summary = new CardRow(RISK_LABEL, Line.fromProse(new PlanRiskText(plan()).describeRisk()))
                .quoting(findRemark(Remark.Kind.DEPENDENTS).stream().toList());
        var rows = new ArrayList<>(riskRowsAround(summary));
        var now = HealthText.describeHiddenQuorum(plan(), plan().start().quorum())
                .orElseGet(() -> CardSymbols.drawMembers(plan().start()));
        rows.add(new CardRow("Now", Line.of(now)));
        if (!after.equals(now)) {
            rows.add(new CardRow("After", Line.of(after)));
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
        return plan().typedRemarks().all().stream()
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
        } else if (isPastPointOfNoReturn() || !card.mark().isUndo()) {
            lossRow(isPastPointOfNoReturn() ? "are" : "will be").ifPresent(rows::add);
        }
        membersRow().ifPresent(rows::add);
        var isFragile =
                card.now().quorum().filter(seen -> seen.failureTolerance() == 0).isPresent();
        var risk = (isFragile ? "One more failure stops the cluster. " : "")
                + new PlanRiskText(plan()).describeIrreversible();
        rows.addAll(riskRowsAround(new CardRow(RISK_LABEL, Line.fromProse(risk))));
        latestStatusRow().ifPresent(rows::add);
        if (card.state() == RunState.PAUSED) {
            rows.add(new CardRow(
                    "Next", Line.of("Quorate is shutting down. The run continues when Quorate starts again.")));
        }
        if (!card.now().abort().isEmpty()) {
            var onward = card.state() == RunState.STOPPED
                    ? "`resume` continues with the next step. "
                    : "`retry` checks the step again, and repeats it if needed. ";
            rows.add(new CardRow("Choose", Line.fromProse(onward + card.now().abort())));
        }
        rows.add(reasonRow(Optional.empty()));
        rows.addAll(voteRows());
        return rows;
    }

    private List<CardRow> rowsWhenOver() {
        var rows = new ArrayList<CardRow>();
        if (card.state() == RunState.DONE || isPastPointOfNoReturn()) {
            lossRow("are").ifPresent(rows::add);
        }
        if (card.state() == RunState.DONE || card.state() == RunState.FAILED) {
            membersRow().ifPresent(rows::add);
        }
        // The title or a vote already says how the others ended.
        if (card.state() != RunState.DONE
                && card.state() != RunState.EXPIRED
                && Vote.findDenial(card.votes()).isEmpty()) {
            latestStatusRow().ifPresent(rows::add);
        }
        rows.add(reasonRow(Optional.empty()));
        rows.addAll(voteRows());
        if (card.state() == RunState.EXPIRED || card.state() == RunState.VOID) {
            var again = "For a new plan, say `ask again " + plan().digest().brief() + "`.";
            rows.add(new CardRow("Next", Line.fromProse(again)));
        }
        return rows;
    }

    /// From here on an abort does not bring back what the plan gives up.
    private boolean isPastPointOfNoReturn() {
        return IntStream.rangeClosed(1, Math.min(card.verified(), plan().steps().size()))
                .anyMatch(number -> plan().step(number).pointOfNoReturn()
                        || plan().step(number).after() instanceof RecoveryCheck.MayServe);
    }

    private Optional<CardRow> lossRow(String verb) {
        return new PlanRiskText(plan()).describeLoss(verb).map(loss -> new CardRow(DATA_LOSS_LABEL, Line.of(loss)));
    }

    private CardRow reasonRow(Optional<Remark> cause) {
        var asker = card.request().asker();
        var advised = findRemark(Remark.Kind.ADVISED);
        var lead = cause.or(() -> advised)
                .map(Remark::words)
                .map(text -> text + (text.endsWith(".") ? " " : ". "))
                .orElse("");
        var reason = plan().ask().reason().map(why -> asker + ": \"" + why + "\"");
        var withoutReason = asker + (advised.isPresent() ? " asked for a repair that I suggest." : " gave no reason.");
        return new CardRow("Why", Line.fromProse(lead).and(reason.orElse(withoutReason)))
                .quoting(cause.stream().toList(), Line.fromProse(lead.strip()).length());
    }

    /// Only the numbers of the last observation are stored. Where they are as expected, the plan knows the members'
    /// order.
    private Optional<CardRow> membersRow() {
        var expected = plan().membersAfter(card.verified());
        return card.now()
                .quorum()
                .map(seen -> HealthText.describeHiddenQuorum(plan(), seen)
                        .orElseGet(() -> !card.mark().isUndo() && seen.equals(expected.quorum())
                                ? CardSymbols.drawMembers(expected)
                                : CardSymbols.drawMembers(seen)))
                .map(words -> new CardRow(card.state().isOver() ? "At the end" : "Now", Line.of(words)));
    }

    private Optional<CardRow> latestStatusRow() {
        return card.last().isBlank()
                ? Optional.empty()
                : Optional.of(new CardRow(
                        "Latest", Line.of("").andTime(card.updated()).and(" ").and(Line.fromProse(latestStatus()))));
    }

    /// Returns the run's last status, without what the row of choices says of `abort`.
    private String latestStatus() {
        return card.last().replace(card.now().abort(), "").strip();
    }

    private List<CardRow> voteRows() {
        var rows = new ArrayList<>(card.votes().stream()
                .limit(MAX_VOTES)
                .map(CardSummaryRows::voteRow)
                .toList());
        if (card.votes().size() > MAX_VOTES) {
            rows.add(new CardRow("Votes", Line.of((card.votes().size() - MAX_VOTES) + " more are in the thread.")));
        }
        return rows;
    }

    private static CardRow voteRow(Vote vote) {
        var who = Line.of(vote.person() + " at ");
        return switch (vote) {
            case Vote.Yes yes -> {
                var reason = yes.reason().map(why -> ": \"" + why + "\"").orElse("");
                yield new CardRow("Approved", who.andTime(yes.at()).and(reason));
            }
            case Vote.No no -> new CardRow("Denied", who.andTime(no.at()).and(": \"" + no.reason() + "\""));
        };
    }

    private Plan plan() {
        return card.plan();
    }
}
