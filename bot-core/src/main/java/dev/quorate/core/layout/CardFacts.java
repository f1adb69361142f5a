package dev.quorate.core.layout;

import dev.quorate.core.approval.Vote;
import dev.quorate.core.cluster.Amounts;
import dev.quorate.core.notice.Card;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.run.RunState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The rows at the top of a card, from which people decide.
record CardFacts(Card card) {

    static final String WHO = "Who";
    static final String WHY = "Why";
    static final String MILDER = "Milder cure";
    static final String LOSS = "Data loss";

    private static final int MOST_VOTES = 6;
    private static final Pattern IN_RISK =
            Pattern.compile(" (After the last step|Step \\d+ cannot be undone): .{1,120}?\\.(?= |$)");

    List<Row> rows() {
        return switch (card.state()) {
            case WAITING -> waiting();
            case RUNNING, PAUSED, NEEDS_PERSON, STOPPED -> underWay();
            case DONE, FAILED, DENIED, EXPIRED, VOID -> over();
        };
    }

    /// Returns the line below the title: what the plan waits for, or how far it is.
    Line status() {
        if (card.state() == RunState.WAITING) {
            return Line.of("Needs " + missing() + ", until ")
                    .andTime(card.request().expires());
        }
        var steps = plan().steps().size();
        if (card.state().underWay()) {
            var at = Math.clamp(card.mark().step(), 1, steps);
            var phases = Phase.of(plan());
            var phase = phases.stream().filter(one -> one.has(at)).findFirst().orElseThrow();
            var standing = card.mark().isBack() ? Math.min(card.verified(), at) : card.verified();
            return Line.of(Symbols.bar(standing, steps) + " " + (card.mark().isBack() ? "Undoing phase " : "Phase ")
                    + (phases.indexOf(phase) + 1) + " of " + phases.size() + ": " + phase.title());
        }
        if (card.last().startsWith(Card.OLDER_COPY)) {
            return Line.of("I cannot tell how much of the plan ran.");
        }
        return Line.of(
                switch (card.state()) {
                    case DONE -> Symbols.DONE + " All " + steps + " steps are done.";
                    case FAILED -> "The plan did not finish.";
                    case EXPIRED -> "The time to approve it is over. Nothing was changed.";
                    case VOID -> "The plan is no longer valid. Nothing was changed.";
                    case WAITING, RUNNING, PAUSED, NEEDS_PERSON, STOPPED, DENIED -> "Nothing was changed.";
                });
    }

    /// `1 approval`, or `1 more approval`.
    String missing() {
        var given = Vote.approvals(card.votes()).stream()
                .map(Vote::person)
                .distinct()
                .count();
        var missing = Math.max(1, card.request().rule().approvals() - given);
        return Amounts.count(missing, given > 0 ? "more approval" : "approval");
    }

    /// `etcd-oncall or platform-leads`.
    String groups() {
        return String.join(
                " or ", card.request().rule().from().stream().sorted().toList());
    }

    /// Returns what can be lost and the members now and after, as a form repeats them before a vote.
    List<Row> stakes() {
        var rows = new ArrayList<Row>();
        loss("will be").ifPresent(rows::add);
        rows.addAll(risk());
        return rows;
    }

    private Optional<String> remark(Remark.Kind kind) {
        return plan().typedRemarks().words(kind).findFirst();
    }

    private List<Row> waiting() {
        var rows = new ArrayList<Row>();
        plan().denials().forEach(denial -> rows.add(new Row("Denied before", Line.of(denial))));
        remark(Remark.Kind.MILDER).ifPresent(cure -> rows.add(new Row(MILDER, Line.prose(cure))));
        loss("will be").ifPresent(rows::add);
        rows.add(why(remark(Remark.Kind.CAUSE)));
        rows.addAll(risk());
        ready().ifPresent(ready -> rows.add(new Row("Ready", Line.prose(ready))));
        rows.addAll(votes());
        return rows;
    }

    private Optional<String> ready() {
        return Stream.of(
                        remark(Remark.Kind.READY),
                        plan().typedRemarks().of(Remark.Kind.PROVEN).findFirst().map(Remark::text))
                .flatMap(Optional::stream)
                .reduce((tried, proven) -> tried + " " + proven);
    }

    private List<Row> risk() {
        return List.of(
                new Row("Risk", Line.of(new Stakes(plan()).risk())),
                new Row("Now", Line.of(Symbols.members(plan().start()))),
                new Row(
                        "After",
                        Line.of(Symbols.members(
                                plan().membersAfter(plan().steps().size())))));
    }

    private List<Row> underWay() {
        var rows = new ArrayList<Row>();
        if (isPastReturn() || !card.mark().isBack()) {
            loss(isPastReturn() ? "are" : "will be").ifPresent(rows::add);
        }
        members().ifPresent(rows::add);
        var isFragile =
                card.now().quorum().filter(seen -> seen.failureTolerance() == 0).isPresent();
        rows.add(new Row(
                "Risk",
                Line.of((isFragile ? "One more failure stops the cluster. " : "") + new Stakes(plan()).undoing())));
        latest().ifPresent(rows::add);
        if (card.state() == RunState.PAUSED) {
            rows.add(new Row("Next", Line.of("I am shutting down. When I am started again, I go on by myself.")));
        }
        if (!card.now().abort().isEmpty()) {
            var onward = card.state() == RunState.STOPPED
                    ? "`resume` goes on with the next step. "
                    : "`retry` looks again and repeats the step if needed. ";
            rows.add(new Row("Choose", Line.prose(onward + card.now().abort())));
        }
        rows.add(why(Optional.empty()));
        rows.addAll(votes());
        return rows;
    }

    private List<Row> over() {
        var rows = new ArrayList<Row>();
        if (card.state() == RunState.DONE || isPastReturn()) {
            loss("are").ifPresent(rows::add);
        }
        if (card.state() == RunState.DONE || card.state() == RunState.FAILED) {
            members().ifPresent(rows::add);
        }
        // The title or a vote already says how the others ended.
        if (card.state() != RunState.DONE
                && card.state() != RunState.EXPIRED
                && Vote.findDenial(card.votes()).isEmpty()) {
            latest().ifPresent(rows::add);
        }
        rows.add(why(Optional.empty()));
        rows.addAll(votes());
        if (card.state() == RunState.EXPIRED || card.state() == RunState.VOID) {
            rows.add(new Row(
                    "Next",
                    Line.prose(
                            "For a new plan, say `ask again " + plan().digest().brief() + "`.")));
        }
        return rows;
    }

    /// Returns who may decide now, and what they will be asked for. Empty if there is nothing to decide.
    Optional<Row> deciders() {
        var request = card.request();

        if (card.state() == RunState.WAITING) {
            return Optional.of(new Row(
                    WHO,
                    Line.of("Anybody in " + groups() + " may approve, except " + request.asker() + "."
                            + (Choices.wantsReason(card) ? " Give a reason." : "")
                            + (request.rule().typeClusterName() ? " Type the cluster's name." : ""))));
        }
        return card.state().over()
                        || (card.state() == RunState.RUNNING && card.now().stopping())
                ? Optional.empty()
                : Optional.of(new Row(
                        WHO,
                        Line.of(request.asker() + " and anybody in " + groups()
                                + (card.state() == RunState.RUNNING || card.state() == RunState.PAUSED
                                        ? " can stop it."
                                        : " can decide how it goes on."))));
    }

    /// From here on an abort does not bring back what the plan gives up.
    private boolean isPastReturn() {
        return plan().steps().stream().limit(card.verified()).anyMatch(Stakes::isFinal);
    }

    private Optional<Row> loss(String verb) {
        return new Stakes(plan()).loss(verb).map(loss -> new Row(LOSS, Line.of(loss)));
    }

    private Row why(Optional<String> cause) {
        var asker = card.request().asker();
        return new Row(
                WHY,
                Line.prose(cause.map(text -> text + (text.endsWith(".") ? " " : ". "))
                                .orElse(""))
                        .and(plan().ask()
                                .reason()
                                .map(why -> asker + ": \"" + why + "\"")
                                .orElse(asker + " gave no reason.")));
    }

    /// Only the numbers of the last observation are stored. Where they are as expected, the plan knows the members'
    /// order.
    private Optional<Row> members() {
        var expected = plan().membersAfter(card.verified());
        return card.now()
                .quorum()
                .map(seen -> !card.mark().isBack() && seen.equals(expected.quorum())
                        ? Symbols.members(expected)
                        : Symbols.members(seen))
                .map(words -> new Row(card.state().over() ? "At the end" : "Now", Line.of(words)));
    }

    private Optional<Row> latest() {
        return card.last().isBlank()
                ? Optional.empty()
                : Optional.of(new Row(
                        "Latest", Line.of("").andTime(card.updated()).and(" ").and(Line.prose(news()))));
    }

    /// Returns the run's last status, without the sentences that other rows have.
    private String news() {
        var words = card.last().replace(card.now().abort(), "");
        return (card.state().underWay() ? IN_RISK.matcher(words).replaceAll("") : words)
                .replace(" Nothing was changed. Ask again for a new plan.", "")
                .strip();
    }

    private List<Row> votes() {
        var rows = new ArrayList<>(
                card.votes().stream().limit(MOST_VOTES).map(CardFacts::vote).toList());
        if (card.votes().size() > MOST_VOTES) {
            rows.add(new Row("Votes", Line.of((card.votes().size() - MOST_VOTES) + " more are in the thread.")));
        }
        return rows;
    }

    private static Row vote(Vote vote) {
        var who = Line.of(vote.person() + " at ");
        return switch (vote) {
            case Vote.Yes yes ->
                new Row(
                        "Approved",
                        who.andTime(yes.at())
                                .and(yes.reason()
                                        .map(why -> ": \"" + why + "\"")
                                        .orElse("")));
            case Vote.No no -> new Row("Denied", who.andTime(no.at()).and(": \"" + no.reason() + "\""));
        };
    }

    private Plan plan() {
        return card.plan();
    }
}
