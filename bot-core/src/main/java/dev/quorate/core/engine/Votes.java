package dev.quorate.core.engine;

import dev.quorate.core.approval.Eligibility;
import dev.quorate.core.approval.Facts;
import dev.quorate.core.approval.Permit;
import dev.quorate.core.approval.Person;
import dev.quorate.core.approval.Ruling;
import dev.quorate.core.approval.Vote;
import dev.quorate.core.cluster.Utc;
import dev.quorate.core.command.CommandButton;
import dev.quorate.core.command.ParsedCommand;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.notice.Sentences;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.Incoming;
import dev.quorate.core.port.People;
import dev.quorate.core.run.Progress;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunState;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/// Handles votes on posted plans, one at a time, so that two final votes cannot both start a run. Each vote is
/// recorded before it has any effect, and each refusal is recorded once with its reason.
///
/// Where the vote was cast, only the voter sees a refusal. Terminals and the run's other chats see who tried what. A
/// vote that matches no plan gets an answer but creates no event.
final class Votes {
    private final Rooms rooms;
    private final Doubles doubles;
    private final Ledger ledger;
    private final Notifier notifier;
    private final People people;
    private final ApproverCheck approverCheck;
    private final Clock clock;
    private final PlanExpiry expiry;

    Votes(
            Rooms rooms,
            Doubles doubles,
            Ledger ledger,
            Notifier notifier,
            People people,
            ApproverCheck approverCheck,
            PlanExpiry expiry,
            Clock clock) {
        this.rooms = rooms;
        this.doubles = doubles;
        this.ledger = ledger;
        this.notifier = notifier;
        this.people = people;
        this.approverCheck = approverCheck;
        this.expiry = expiry;
        this.clock = clock;
    }

    /// Looks up people and clusters first, outside the lock, so that a slow chat or host blocks nobody.
    void approve(Incoming incoming, ParsedCommand.Approve said) throws InterruptedException {
        var run = waiting(incoming, said.plan());
        if (run.isPresent()) {
            var plan = run.get().request().plan();
            doubles.compare(rooms.queue(plan.ask().cluster()).orElseThrow(), plan.fingerprint());
        }
        var facts = run.map(plan -> approverCheck.facts(plan, rooms.of(plan), incoming))
                .orElseGet(() -> approverCheck.facts(incoming, Optional.of("its card is on its way")));
        approve(incoming, said, facts);
    }

    private synchronized void approve(Incoming incoming, ParsedCommand.Approve said, Facts facts) {
        if (toldCounted(incoming, said.plan())) {
            return;
        }
        onPlan(
                incoming,
                said.plan(),
                facts,
                (progress, person) -> cast(
                        incoming,
                        lapse(progress, facts),
                        person,
                        new Vote.Yes(
                                person.name(),
                                incoming.account().toString(),
                                progress.digest(),
                                clock.now(),
                                said.reason(),
                                said.cluster()),
                        facts));
    }

    private Optional<Progress> waiting(Incoming incoming, String digest) {
        var here = people.whois(incoming.account()).isEmpty()
                ? List.<Progress>of()
                : ledger.named(digest, rooms.clusters(incoming));
        return here.size() == 1 && here.getFirst().state() == RunState.WAITING
                ? Optional.of(here.getFirst())
                : Optional.empty();
    }

    void deny(Incoming incoming, ParsedCommand.Deny said) {
        var facts = approverCheck.facts(incoming, Optional.empty());
        onPlan(
                incoming,
                said.plan(),
                facts,
                (progress, person) -> cast(
                        incoming,
                        progress,
                        person,
                        new Vote.No(
                                person.name(),
                                incoming.account().toString(),
                                progress.digest(),
                                clock.now(),
                                said.reason()),
                        facts));
    }

    void withdraw(Incoming incoming, ParsedCommand.Withdraw said) {
        onPlan(incoming, said.plan(), approverCheck.facts(incoming, Optional.empty()), (progress, person) -> {
            if (!person.name().equals(progress.request().asker())) {
                refuse(
                        incoming,
                        progress,
                        person,
                        new Refusal(
                                "Plan " + said.plan() + " was not withdrawn.",
                                "Only " + progress.request().asker() + " asked for it.",
                                "Say `deny " + said.plan() + " because ...`."));
            } else {
                ledger.append(
                        progress.run(), new RunEvent.Closed(RunState.DENIED, person.name() + " withdrew the plan."));
                if (!notifier.shows(progress, incoming.place())) {
                    notifier.tell(
                            incoming.place(),
                            new Notice.Answered("Plan " + progress.digest() + " is withdrawn.", Notice.Audience.ASKER));
                }
            }
        });
    }

    /// Closes the plans that were not decided in time.
    synchronized void expire() {
        var open = ledger.open();
        expiry.keep(open);
        open.stream()
                .filter(progress -> progress.state() == RunState.WAITING)
                .filter(expiry::isOver)
                .forEach(progress -> ledger.append(
                        progress.run(),
                        new RunEvent.Closed(RunState.EXPIRED, expired(progress) + ". Ask again for a new plan.")));
        expiry.ifClockJumped(() -> askAgain("my clock jumped, as it does when a machine is resumed from a snapshot"));
    }

    /// Drops the approvals of all waiting plans. Whoever gave one may have denied the plan in a part of the record that
    /// is lost.
    ///
    /// - `what`: a clause that says what has happened since the votes
    synchronized void askAgain(String what) {
        for (var run : ledger.open()) {
            if (run.state() == RunState.WAITING && !expiry.isOver(run)) {
                for (var vote : run.votes()) {
                    var why = vote.person() + " must approve again, because " + what + ".";
                    ledger.append(run.run(), new RunEvent.VoteLapsed(vote.person(), vote.account(), why));
                }
            }
        }
    }

    private String expired(Progress progress) {
        var request = progress.request();
        return clock.now().isBefore(request.posted())
                ? "It was posted at " + Utc.day(request.posted())
                        + ", which is in the future. My clock was set back, so the plan has expired"
                : (progress.votes().isEmpty() ? "Nobody decided" : "Not enough people approved") + " until "
                        + Utc.day(request.expires());
    }

    /// Rechecks a plan after startup: the configured people may have changed since the plan was asked for.
    synchronized void review(Progress found) {
        var facts = approverCheck.known(found);
        Eligibility.orphaned(found.request(), facts.asker().person()).ifPresentOrElse(why -> close(found, why), () -> {
            var _ = lapse(found, facts);
        });
    }

    /// Revokes only the votes that have stopped counting. The plan then waits for another vote.
    private Progress lapse(Progress progress, Facts facts) {
        var now = progress;
        for (var lapsed :
                Eligibility.lapsed(progress.request(), progress.votes(), facts).entrySet()) {
            var vote = lapsed.getKey();
            now = ledger.append(
                    progress.run(), new RunEvent.VoteLapsed(vote.person(), vote.account(), lapsed.getValue()));
        }
        return now;
    }

    private void close(Progress progress, String why) {
        ledger.append(
                progress.run(),
                new RunEvent.Closed(RunState.VOID, why + " Nothing was changed. Ask again for a new plan."));
    }

    /// Applies the result of the recorded votes, in case it could not be written after the last vote.
    synchronized void follow() {
        ledger.open().stream()
                .filter(progress -> progress.state() == RunState.WAITING)
                .forEach(this::follow);
    }

    private void follow(Progress progress) {
        var ruling = Ruling.of(progress.request(), progress.votes(), clock.now());
        if (ruling instanceof Ruling.Denied(var no)) {
            close(progress, no);
        } else if (ruling instanceof Ruling.Permitted(var permit)
                && clock.now().isBefore(progress.request().expires())) {
            rooms.queue(permit.plan().ask().cluster())
                    .filter(queue -> closed(queue, permit).isEmpty())
                    .ifPresent(queue -> begin(queue, progress, permit));
        }
    }

    private Optional<Refusal> closed(RunQueue queue, Permit permit) {
        return queue.closed().or(() -> doubles.taken(queue, permit.plan().fingerprint()));
    }

    private void begin(RunQueue queue, Progress progress, Permit permit) {
        var by = permit.votes().stream().map(Vote::person).toList();
        queue.execute(permit, progress.run(), new RunEvent.Permitted(by));
    }

    private void close(Progress progress, Vote.No no) {
        ledger.append(
                progress.run(),
                new RunEvent.Closed(RunState.DENIED, no.person() + " denied it: " + Sentences.ended(no.reason())));
    }

    private synchronized void onPlan(
            Incoming incoming, String digest, Facts facts, BiConsumer<Progress, Person> decision) {
        expire();
        var here = ledger.named(digest, rooms.clusters(incoming));
        if (here.isEmpty() && toldOver(incoming, digest)) {
            return;
        }
        if (here.size() != 1) {
            tell(incoming, UnknownPlans.refusal(Eligibility.NOT_COUNTED, digest, here.size()));
            return;
        }
        var progress = here.getFirst();
        var person = people.whois(incoming.account());
        var doubt = facts.voter(incoming.account().toString()).doubt();
        if (person.isEmpty()) {
            refuse(incoming, progress, "", UnknownAccounts.refusal(Eligibility.NOT_COUNTED, incoming.account()));
        } else if (progress.state() != RunState.WAITING) {
            refuse(
                    incoming,
                    progress,
                    person.get(),
                    new Refusal(
                            Eligibility.NOT_COUNTED,
                            "Plan " + progress.digest() + " is " + progress.word() + " already.",
                            "Ask `status`."));
        } else if (doubt.isPresent()) {
            refuse(
                    incoming,
                    progress,
                    person.get(),
                    new Refusal(
                            Eligibility.NOT_COUNTED,
                            doubt.get().why(),
                            doubt.get().instead()));
        } else {
            decision.accept(progress, person.get());
        }
    }

    private boolean toldOver(Incoming incoming, String digest) {
        var over = ledger.recorded(digest, rooms.clusters(incoming))
                .filter(run -> run.state().over());
        over.ifPresent(run -> {
            var next = run.state() == RunState.EXPIRED || run.state() == RunState.VOID
                    ? "ask again " + run.digest().brief()
                    : "status";
            notifier.offer(
                    incoming.place(),
                    new Notice.Refused(
                            new Refusal(
                                    Eligibility.NOT_COUNTED,
                                    "Plan " + run.digest().brief() + " is over: " + run.word() + " at "
                                            + Utc.clock(run.updated()) + ".",
                                    "Say `" + next + "`."),
                            Notice.Audience.ASKER),
                    CommandButton.each(List.of(next)),
                    run.updated());
        });
        return over.isPresent();
    }

    /// A double click, which may come after the end of a quick run. It changes nothing and is no event.
    private boolean toldCounted(Incoming incoming, String digest) {
        var counted = !notifier.isLive(incoming.place())
                && ledger.named(digest, rooms.clusters(incoming)).stream()
                        .findFirst()
                        .or(() -> ledger.recorded(digest, rooms.clusters(incoming)))
                        .stream()
                        .filter(run -> run.state() == RunState.RUNNING || run.state() == RunState.DONE)
                        .flatMap(run -> run.votes().stream())
                        .anyMatch(vote -> vote instanceof Vote.Yes
                                && vote.account().equals(incoming.account().toString()));
        if (counted) {
            notifier.tell(
                    incoming.place(), new Notice.Answered("Yes, your approval is counted.", Notice.Audience.ASKER));
        }
        return counted;
    }

    private void cast(Incoming incoming, Progress progress, Person person, Vote vote, Facts facts) {
        switch (Ruling.with(progress.request(), progress.votes(), vote, facts, clock.now())) {
            case Ruling.NotCounted(var refusal) -> {
                refuse(incoming, progress, person, refusal);
                if (vote instanceof Vote.Yes) {
                    Eligibility.orphaned(progress.request(), facts.asker().person())
                            .ifPresent(why -> close(progress, why));
                }
            }
            case Ruling.Expired _, Ruling.Waiting _ -> {
                count(progress, vote);
                confirm(incoming, progress, vote);
            }
            case Ruling.Denied(var no) -> {
                count(progress, vote);
                close(progress, no);
                confirm(incoming, progress, vote);
            }
            case Ruling.Permitted(var permit) -> permit(incoming, progress, person, vote, permit);
        }
    }

    private void permit(Incoming incoming, Progress progress, Person person, Vote vote, Permit permit) {
        var queue = rooms.queue(permit.plan().ask().cluster()).orElseThrow();
        var closed = closed(queue, permit);
        if (closed.isPresent()) {
            refuse(
                    incoming,
                    progress,
                    person,
                    new Refusal(
                            Eligibility.NOT_COUNTED,
                            closed.get().why(),
                            "When that has changed, say `approve " + progress.digest() + "` again."));
            return;
        }
        count(progress, vote);
        begin(queue, progress, permit);
        confirm(incoming, progress, vote);
    }

    private void count(Progress progress, Vote vote) {
        ledger.append(progress.run(), new RunEvent.Voted(vote));
    }

    /// Confirms the vote. This comes last, so that the vote takes effect even if the confirmation fails.
    private void confirm(Incoming incoming, Progress progress, Vote vote) {
        if (!notifier.shows(progress, incoming.place())) {
            notifier.tell(
                    incoming.place(),
                    new Notice.VoteCast(
                            progress.run(),
                            progress.digest().brief(),
                            vote.person(),
                            true,
                            "The vote of " + vote.person() + " on " + progress.digest() + " counts.",
                            Notice.Audience.ASKER));
        }
    }

    private void refuse(Incoming incoming, Progress progress, Person person, Refusal refusal) {
        refuse(incoming, progress, person.name(), refusal);
    }

    /// Records the refusal and also shows it where the vote was cast. If the run has ended, it is shown only there.
    private void refuse(Incoming incoming, Progress progress, String name, Refusal refusal) {
        var event = new RunEvent.VoteRefused(name, incoming.account().toString(), refusal);
        if (ledger.handle(progress.run(), event).isEmpty()
                || !notifier.isLive(incoming.place())
                || !progress.places().contains(incoming.place())) {
            var answer = new Notice.Refused(refusal, Notice.Audience.ASKER);
            notifier.tell(incoming.place(), answer, List.of(progress.request().expires()));
        }
    }

    private void tell(Incoming incoming, Refusal refusal) {
        notifier.tell(incoming.place(), new Notice.Refused(refusal, Notice.Audience.ASKER));
    }
}
