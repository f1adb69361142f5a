package dev.quorate.core.engine;

import dev.quorate.core.approval.ApprovalDecision;
import dev.quorate.core.approval.ApprovalEligibility;
import dev.quorate.core.approval.Person;
import dev.quorate.core.command.ParsedCommand;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.Incoming;
import dev.quorate.core.port.People;
import dev.quorate.core.run.Entry;
import dev.quorate.core.run.Progress;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunId;
import dev.quorate.core.run.RunState;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/// Handles commands to a run that is under way: stop, resume, retry, abort. They must come from its asker or from
/// somebody who may approve it.
final class Orders {
    private final Rooms rooms;
    private final Ledger recorder;
    private final Notifier notifier;
    private final People people;
    private final ApproverCheck approvers;
    private final PlanExpiry expiry;
    private final Clock clock;
    /// Numbers the commands as they arrive.
    private final AtomicLong received = new AtomicLong();
    /// The number of each open run's latest stop.
    private final Map<RunId, Long> stops = new HashMap<>();

    Orders(
            Rooms rooms,
            Ledger recorder,
            Notifier notifier,
            People people,
            ApproverCheck approvers,
            PlanExpiry expiry,
            Clock clock) {
        this.rooms = rooms;
        this.recorder = recorder;
        this.notifier = notifier;
        this.people = people;
        this.approvers = approvers;
        this.expiry = expiry;
        this.clock = clock;
    }

    void order(Incoming incoming, ParsedCommand.RunControl control) throws InterruptedException {
        var number = received.incrementAndGet();
        order(incoming, control, number, refusalFor(incoming, control));
    }

    /// Looks up the account, outside of the lock. A stop needs no lookup: it must be quick, and does no harm.
    private Optional<Refusal> refusalFor(Incoming incoming, ParsedCommand.RunControl control) {
        return control.order() == ParsedCommand.RunAction.STOP
                ? Optional.empty()
                : people.whois(incoming.account())
                        .flatMap(_ -> approvers
                                .refusalFor(incoming.account(), incoming.place())
                                .or(() -> unread(incoming, control)))
                        .map(doubt -> Refusals.nothingDone(doubt.why(), doubt.instead()));
    }

    /// Before the first change these commands count as consent to the plan, so the sender must be able to read it.
    private Optional<Refusal> unread(Incoming incoming, ParsedCommand.RunControl control) {
        var word = word(control.order());
        return control.order() != ParsedCommand.RunAction.ABORT
                        && queue(incoming, control) instanceof Rooms.One(var queue)
                ? queue.holder()
                        .filter(run -> !run.touched())
                        .flatMap(run -> notifier.unread(run, incoming.place().chat()))
                        .map(why -> Refusals.nothingDone(
                                "Not all of the plan can be read here: " + why + ".",
                                "Read it when it is in the thread, then say `" + word + "` again."))
                : Optional.empty();
    }

    private synchronized void order(
            Incoming incoming, ParsedCommand.RunControl control, long number, Optional<Refusal> doubt)
            throws InterruptedException {
        // A stop does no harm and must not wait until somebody has left their sudo shell.
        var person = people.whois(
                control.order() == ParsedCommand.RunAction.STOP
                        ? incoming.account().withoutLogin()
                        : incoming.account());
        if (person.isEmpty()) {
            notifier.refuseToAsker(incoming, Refusals.unknownAccount(incoming.account()));
            return;
        }
        switch (queue(incoming, control)) {
            case Rooms.No(var refusal) -> notifier.refuse(incoming, refusal);
            case Rooms.One(var queue) -> {
                var holder = queue.holder();
                var refusal = holder.isEmpty()
                        ? Optional.of(nothingIn(queue))
                        : objection(holder.get(), control.order(), person.get(), number)
                                .or(() -> alone(holder.get(), control.order(), person.get()))
                                .or(() -> sharedLogin(holder.get(), control.order(), person.get(), incoming))
                                .or(() -> doubt)
                                .or(() -> overtaken(holder.get(), control.order(), number));
                if (refusal.isPresent()) {
                    notifier.refuse(incoming, refusal.get());
                } else {
                    carryOut(incoming, queue, holder.orElseThrow(), control.order(), person.get());
                }
            }
        }
    }

    /// Checks whether the addressed run is running and has no pending stop on record.
    boolean goesOn(Incoming incoming, ParsedCommand.RunControl control) {
        return queue(incoming, control) instanceof Rooms.One(var queue)
                && queue.holder()
                        .filter(run -> run.state() == RunState.RUNNING && !run.stopAsked())
                        .isPresent();
    }

    /// Checks whether the run's record has a stop from this person, or a command that may have come after it.
    boolean hasMovedOn(Incoming incoming, ParsedCommand.RunControl control) {
        var name = people.whois(incoming.account()).map(Person::name);
        return queue(incoming, control) instanceof Rooms.One(var queue)
                && queue.holder().stream()
                        .flatMap(run -> recorder.entries(run.run()).stream())
                        .map(Entry::event)
                        .anyMatch(event -> event instanceof RunEvent.Resumed
                                || event instanceof RunEvent.RetryAsked
                                || event instanceof RunEvent.AbortAsked
                                || (event instanceof RunEvent.StopAsked(var person, _)
                                        && name.equals(Optional.of(person))));
    }

    private static Refusal nothingIn(RunQueue queue) {
        return Refusals.nothingDone(
                "No run is under way in " + queue.name() + ".", "Ask `status` to see the open plans.");
    }

    /// Finds the cluster that a command is for. A named plan selects only the cluster that it holds: a button on an
    /// old card means that card's run. A bare `stop` goes to the room's only run, because it does no harm. Other
    /// bare commands do not, because they may have been meant for a run that has just ended.
    private Rooms.Found queue(Incoming incoming, ParsedCommand.RunControl control) {
        var held = held(incoming, control);
        if (held.size() == 1 && (control.plan().isPresent() || control.order() == ParsedCommand.RunAction.STOP)) {
            return new Rooms.One(held.getFirst());
        }
        return control.plan()
                .<Rooms.Found>map(plan -> new Rooms.No(
                        held.isEmpty()
                                ? Refusals.nothingDone(
                                        "No run of plan " + Refusals.shortenDigest(plan) + " is under way here.",
                                        "Ask `status` to see the open plans.")
                                : Refusals.unknownPlan("I did nothing.", plan, held.size())))
                .orElseGet(() -> rooms.find(incoming, control.cluster()));
    }

    private List<RunQueue> held(Incoming incoming, ParsedCommand.RunControl control) {
        return rooms.in(incoming, control.cluster()).stream()
                .filter(queue -> queue.holder()
                        .filter(run -> control.plan().stream().allMatch(run.digest()::startsWith))
                        .isPresent())
                .toList();
    }

    private Optional<Refusal> objection(Progress run, ParsedCommand.RunAction order, Person person, long number) {
        if (!run.request().rule().allows(person)
                && !person.name().equals(run.request().asker())) {
            return Optional.of(Refusals.nothingDone(
                    person.name() + " neither asked for this run nor may approve it.",
                    "Ask somebody in " + String.join(", ", run.request().rule().from()) + "."));
        }
        // Remember even a stop that comes too late to stop anything: it is still the latest command.
        if (order == ParsedCommand.RunAction.STOP) {
            stops.keySet().retainAll(recorder.open().stream().map(Progress::run).toList());
            stops.put(run.run(), number);
        }
        var fits = switch (order) {
            // A supporter can withdraw their support even while the run is paused.
            case STOP ->
                run.state() == RunState.RUNNING
                        || (!run.touched() && run.support().people().containsKey(person.name()));
            case RESUME -> run.state() == RunState.STOPPED;
            case RETRY -> run.state() == RunState.NEEDS_PERSON;
            case ABORT -> run.state() == RunState.STOPPED || run.state() == RunState.NEEDS_PERSON;
        };
        return fits
                ? Optional.empty()
                : Optional.of(Refusals.nothingDone(
                        "The run is " + run.word() + ", so `" + word(order) + "` does not apply.",
                        run.choices().isEmpty()
                                ? run.state() == RunState.RUNNING ? "Say `stop` first." : "Ask `status`."
                                : "Say `" + String.join("` or `", run.choices()) + "`."));
    }

    /// Refuses the command if it must come from somebody other than the asker.
    private Optional<Refusal> alone(Progress run, ParsedCommand.RunAction order, Person person) {
        return isConsent(order) && person.name().equals(run.request().asker())
                ? ApprovalEligibility.refuseAskerAlone(
                        run.request(), run.support(), run.touched(), expiry.isOver(run), word(order))
                : Optional.empty();
    }

    private static Optional<Refusal> sharedLogin(
            Progress run, ParsedCommand.RunAction order, Person person, Incoming incoming) {
        var account = incoming.account().toString();
        return isConsent(order)
                ? ApprovalEligibility.refuseSharedLogin(
                        run.request(), run.votes(), run.support(), person.name(), account)
                : Optional.empty();
    }

    private static boolean isConsent(ParsedCommand.RunAction order) {
        return order == ParsedCommand.RunAction.RESUME || order == ParsedCommand.RunAction.RETRY;
    }

    /// Refuses a command that a later stop overtook during a slow account lookup. The run must stay stopped.
    private Optional<Refusal> overtaken(Progress run, ParsedCommand.RunAction order, long number) {
        return order != ParsedCommand.RunAction.STOP && stops.getOrDefault(run.run(), number) > number
                ? Optional.of(Refusals.nothingDone(
                        "Somebody said `stop` in the meantime.",
                        "Say `" + word(order) + "` again if you still mean it."))
                : Optional.empty();
    }

    private void carryOut(Incoming incoming, RunQueue queue, Progress run, ParsedCommand.RunAction order, Person person)
            throws InterruptedException {
        var account = incoming.account().toString();
        var event = switch (order) {
            case STOP -> new RunEvent.StopAsked(person.name(), account);
            case RESUME -> new RunEvent.Resumed(person.name(), account);
            case RETRY -> new RunEvent.RetryAsked(person.name(), account);
            case ABORT -> new RunEvent.AbortAsked(person.name(), account);
        };
        // The state right after the command. The run may have moved on by the time somebody reads it.
        RunState state;
        if (order == ParsedCommand.RunAction.STOP) {
            var received = recorder.handle(run.run(), event);
            if (received.isEmpty()) {
                notifier.refuse(incoming, nothingIn(queue));
                return;
            }
            state = received.get().state();
        } else if (ApprovalDecision.of(run.request(), run.votes(), clock.now())
                instanceof ApprovalDecision.Permitted(var permit)) {
            queue.quiet(Duration.ofSeconds(5));
            state = queue.execute(permit, run.run(), event).state();
        } else {
            notifier.refuse(
                    incoming,
                    Refusals.nothingDone(
                            "The votes in my record do not permit this run any more.", "Ask for a new plan."));
            return;
        }
        if (!notifier.shows(run, incoming.place())) {
            notifier.tell(
                    incoming.place(),
                    new Notice.RunChanged(run.run(), run.digest().brief(), state, "heard: " + word(order)));
        }
    }

    private static String word(ParsedCommand.RunAction order) {
        return order.name().toLowerCase(Locale.ROOT);
    }
}
