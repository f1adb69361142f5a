package dev.quorate.runbooks.simulation;

import dev.quorate.core.approval.Vote;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.port.store.Outbox.Outgoing;
import dev.quorate.core.run.Place;
import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/// Tracks each message from people once, however often it was delivered. Checks that nothing is recorded that nobody
/// said, that each message has one effect, and that the bot answers what it has accepted.
final class MessageAudit {
    private final World world;
    private final List<IncomingMessage> all = new ArrayList<>();
    private final Map<Place, IncomingMessage> taken = new HashMap<>();
    private final Set<Place> places = new HashSet<>();
    private final Set<Place> answeredPrivately = new HashSet<>();
    private final Set<Place> answeredFromMemory = new HashSet<>();
    private final Map<Place, Integer> effects = new HashMap<>();
    /// `PERSON VERB` of each vote and order on record: its line in the thread is the answer.
    private final List<String> inThread = new ArrayList<>();

    MessageAudit(World world) {
        this.world = world;
    }

    void said(IncomingMessage incoming) {
        all.add(incoming);
        places.add(incoming.place());
    }

    /// Notes that the message was acknowledged to the chat.
    void taken(IncomingMessage incoming) {
        taken.put(incoming.place(), incoming);
    }

    /// The bot answers such a message from memory. That answer is lost with the process, and the next process cannot
    /// know of it. So it does not count, but whatever goes on record for the message does.
    void refusedByInbox(IncomingMessage incoming) {
        answeredFromMemory.add(incoming.place());
        effects.putIfAbsent(incoming.place(), 0);
    }

    /// Counts an answer shown where the user wrote. Reports of an interruption or a failed write do not count. One
    /// private answer may go beside the room's, with the lines that the room must not see.
    void shown(Outgoing told) {
        var beside = told.notice() instanceof Notice.Broken
                || (told.notice() instanceof Notice.Answered(var text, _) && text.startsWith("I was interrupted"));
        if (isAnswer(told)) {
            var isFirstPrivate =
                    told.notice().audience() == Notice.Audience.CONFIDENTIAL && answeredPrivately.add(told.place());
            effect(told.place(), beside || isFirstPrivate || answeredFromMemory.remove(told.place()) ? 0 : 1);
        }
    }

    /// In the place where a run was asked for, notices belong to that run and are not answers.
    private boolean isAnswer(Outgoing told) {
        return places.contains(told.place())
                && world.runs().stream().noneMatch(run -> run.place().equals(told.place()));
    }

    void recorded(RunEntry entry, RunProgress run) {
        switch (entry.event()) {
            case RunEvent.Proposed(_, var place, _) -> effect(place, 1);
            case RunEvent.Voted(var vote, _) -> voted(run, vote.account(), vote);
            case RunEvent.VoteRefused(_, var account, _) -> refused(run, account);
            case RunEvent.StopAsked(var person, _) -> ordered(run, person, "stop");
            case RunEvent.Resumed(var person, _) -> ordered(run, person, "resume");
            case RunEvent.RetryAsked(var person, _) -> ordered(run, person, "retry");
            case RunEvent.AbortAsked(var person, _) -> ordered(run, person, "abort");
            case RunEvent.Closed closed when closed.state() == RunState.DENIED -> withdrawn(run);
            default -> {}
        }
    }

    /// A user who withdraws a plan sees the result where the plan is shown.
    private void withdrawn(RunProgress run) {
        all.stream()
                .filter(one -> one.text().equals("withdraw " + brief(run)))
                .forEach(one -> effects.putIfAbsent(one.place(), 0));
    }

    private void effect(Place place, int more) {
        if (effects.merge(place, more, Integer::sum) > 1) {
            throw new InvariantViolation("what was said in " + place.thread() + " had two effects");
        }
    }

    private void voted(RunProgress run, String account, Vote vote) {
        var word = vote instanceof Vote.Yes ? "approve " : "deny ";
        inThread.add(vote.person() + " " + word.strip());
        if (!account.endsWith(":" + vote.person())) {
            throw new InvariantViolation("a vote from " + account + " counts as one of " + vote.person());
        }
        if (count(account, text -> text.startsWith(word + brief(run))) == 0) {
            throw new InvariantViolation(vote + " is on record, and nobody said so");
        }
        refused(run, account);
    }

    /// No more votes of an account are on record, counted or refused, than it has cast.
    private void refused(RunProgress run, String account) {
        var onRecord = world.memory.auditRecord().entries(run.run()).stream()
                .map(RunEntry::event)
                .filter(event -> switch (event) {
                    case RunEvent.Voted(var vote, _) -> vote.account().equals(account);
                    case RunEvent.VoteRefused refused -> refused.account().equals(account);
                    default -> false;
                })
                .count();
        var cast = count(account, text -> text.contains(" " + brief(run)));
        if (onRecord > cast) {
            throw new InvariantViolation(
                    account + " voted " + cast + " times, and " + onRecord + " votes are on record");
        }
    }

    private void ordered(RunProgress run, String person, String word) {
        // A run whose reason is gone aborts itself, and only while all of it can be undone.
        if (person.equals("Quorate")
                && word.equals("abort")
                && run.passedPointsOfNoReturn().isEmpty()) {
            return;
        }
        inThread.add(person + " " + word);
        var onRecord = world.runs().stream()
                .flatMap(one -> world.memory.auditRecord().entries(one.run()).stream())
                .filter(entry -> switch (entry.event()) {
                    case RunEvent.StopAsked(var who, _) -> word.equals("stop") && who.equals(person);
                    case RunEvent.Resumed(var who, _) -> word.equals("resume") && who.equals(person);
                    case RunEvent.RetryAsked(var who, _) -> word.equals("retry") && who.equals(person);
                    case RunEvent.AbortAsked(var who, _) -> word.equals("abort") && who.equals(person);
                    default -> false;
                })
                .count();
        var given = all.stream()
                .filter(one -> one.account().id().equals(person) && one.text().startsWith(word))
                .count();
        if (onRecord > given) {
            throw new InvariantViolation(person + " said " + word + " " + given + " times, and " + onRecord
                    + " are on record, " + "the last of " + run.run());
        }
    }

    private long count(String account, Predicate<String> said) {
        return all.stream()
                .filter(one -> one.account().toString().equals(account) && said.test(one.text()))
                .count();
    }

    private static String brief(RunProgress run) {
        return run.request().digest().brief();
    }

    void ended() {
        var left = world.memory.inbox().unfinished(world.time.wall());
        if (!left.isEmpty()) {
            throw new InvariantViolation("taken and never answered: " + left);
        }
        // Under the first draw, messages arrive before the chats are connected, and their answers are lost.
        taken.values().stream()
                .filter(_ -> world.draw.isCrowded())
                .filter(one -> !effects.containsKey(one.place()))
                .filter(one ->
                        !inThread.remove(one.account().id() + " " + one.text().split(" ", 2)[0]))
                .findFirst()
                .ifPresent(one -> {
                    throw new InvariantViolation("nothing came of what " + one.account() + " said, " + one.text());
                });
    }
}
