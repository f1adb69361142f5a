package dev.quorate.core.intake;

import dev.quorate.core.approval.ApprovalDecision;
import dev.quorate.core.approval.ApprovalEligibility;
import dev.quorate.core.approval.ApprovalPolicy;
import dev.quorate.core.approval.Person;
import dev.quorate.core.command.ParsedCommand;
import dev.quorate.core.command.ParsedCommand.RunAction;
import dev.quorate.core.notice.KeyResultText;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.port.chat.People;
import dev.quorate.core.port.chat.PlanCheck;
import dev.quorate.core.port.store.AuditRecord.StoreException;
import dev.quorate.core.recording.Notifier;
import dev.quorate.core.recording.RunRecorder;
import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunId;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
import dev.quorate.core.runner.ApproverVerifier;
import dev.quorate.core.runner.RunQueue;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/// Handles commands to a run that is under way: stop, resume, retry, abort. They must come from its asker or from
/// somebody who may approve it.
public final class RunControlHandler {
    private final RoomDirectory rooms;
    private final RunRecorder recorder;
    private final Notifier notifier;
    private final People people;
    private final ApprovalPolicy policy;
    private final ApproverVerifier approvers;
    private final OtherChatAdvice otherChats;
    private final PlanExpiry expiry;
    private final Clock clock;
    /// Numbers the commands as they arrive.
    private final AtomicLong received = new AtomicLong();
    /// The number of each open run's latest stop.
    private final Map<RunId, Long> latestStopNumbers = new HashMap<>();

    public RunControlHandler(
            RoomDirectory rooms,
            RunRecorder recorder,
            Notifier notifier,
            People people,
            ApprovalPolicy policy,
            ApproverVerifier approvers,
            OtherChatAdvice otherChats,
            PlanExpiry expiry,
            Clock clock) {
        this.rooms = rooms;
        this.recorder = recorder;
        this.notifier = notifier;
        this.people = people;
        this.policy = policy;
        this.approvers = approvers;
        this.otherChats = otherChats;
        this.expiry = expiry;
        this.clock = clock;
    }

    void handle(IncomingMessage incoming, ParsedCommand.RunControl control) throws InterruptedException {
        var commandNumber = received.incrementAndGet();
        handle(incoming, control, commandNumber, refusalFor(incoming, control));
    }

    /// Looks up the account, outside of the lock. A stop needs no lookup: it must be quick, and does no harm.
    private Optional<Refusal> refusalFor(IncomingMessage incoming, ParsedCommand.RunControl control) {
        return control.order() == RunAction.STOP
                ? Optional.empty()
                : people.findByAccount(incoming.account())
                        .flatMap(_ -> approvers
                                .refusalFor(incoming.account(), incoming.place())
                                .or(() -> refuseIfUnreadable(incoming, control)))
                        .map(doubt -> CommandRefusals.nothingDone(doubt.code(), doubt.why(), doubt.instead()));
    }

    /// Before the first change these commands count as consent to the plan, so the sender must be able to read it.
    private Optional<Refusal> refuseIfUnreadable(IncomingMessage incoming, ParsedCommand.RunControl control) {
        if (control.order() == RunAction.ABORT
                || !(findQueue(incoming, control) instanceof RoomDirectory.Found(var queue))) {
            return Optional.empty();
        }
        var unchanged = queue.activeRun().filter(run -> !run.hasChangedAnything());
        if (unchanged.isPresent()
                && notifier.checkPlanShown(unchanged.get(), incoming) instanceof PlanCheck.NotShown(var why)) {
            return Optional.of(CommandRefusals.nothingDone(
                    RefusalCode.PLAN_NOT_SHOWN,
                    "This chat does not show the whole plan: " + why + ".",
                    "Wait until the plan is in the thread, read it, and then say `" + commandWord(control.order())
                            + "` again."));
        }
        return Optional.empty();
    }

    private synchronized void handle(
            IncomingMessage incoming, ParsedCommand.RunControl control, long commandNumber, Optional<Refusal> doubt)
            throws InterruptedException {
        // A stop does no harm and must not wait until somebody has left their sudo shell.
        var person = people.findByAccount(
                control.order() == RunAction.STOP ? incoming.account().withoutLogin() : incoming.account());
        if (person.isEmpty()) {
            notifier.refuseToAsker(incoming, CommandRefusals.unknownAccount(incoming.account()));
            return;
        }
        switch (findQueue(incoming, control)) {
            case RoomDirectory.NotFound(var refusal) -> notifier.refuse(incoming, refusal);
            case RoomDirectory.Found(var queue) -> {
                var holder = queue.activeRun();
                var refusal = holder.isEmpty()
                        ? Optional.of(refuseNoRun(queue))
                        : whyNotAllowed(holder.get(), control.order(), person.get(), commandNumber)
                                .or(() -> refuseOutsideTerminal(holder.get(), control.order(), incoming))
                                .or(() -> refuseSelfApproval(holder.get(), control.order(), person.get()))
                                .or(() -> refuseSharedLogin(holder.get(), control.order(), person.get(), incoming))
                                .or(() -> doubt)
                                .or(() -> refuseIfStoppedSince(holder.get(), control.order(), commandNumber));
                if (refusal.isPresent()) {
                    notifier.refuse(incoming, otherChats.addForCommand(refusal.get(), incoming));
                } else {
                    applyRunAction(incoming, queue, holder.orElseThrow(), control.order(), person.get());
                }
            }
        }
    }

    /// Checks whether the addressed run is running and has no pending stop on record.
    boolean isStillRunning(IncomingMessage incoming, ParsedCommand.RunControl control) {
        return findQueue(incoming, control) instanceof RoomDirectory.Found(var queue)
                && queue.activeRun()
                        .filter(run -> run.state() == RunState.RUNNING && !run.stopAsked())
                        .isPresent();
    }

    /// Checks whether the run's record has a stop from this person, or a command that may have come after it.
    boolean hasLaterCommand(IncomingMessage incoming, ParsedCommand.RunControl control) {
        var name = people.findByAccount(incoming.account()).map(Person::name);
        return findQueue(incoming, control) instanceof RoomDirectory.Found(var queue)
                && queue.activeRun().stream()
                        .flatMap(run -> recorder.entries(run.run()).stream())
                        .map(RunEntry::event)
                        .anyMatch(event -> event instanceof RunEvent.Resumed
                                || event instanceof RunEvent.RetryAsked
                                || event instanceof RunEvent.AbortAsked
                                || (event instanceof RunEvent.StopAsked(var person, _)
                                        && name.equals(Optional.of(person))));
    }

    private static Refusal refuseNoRun(RunQueue queue) {
        return CommandRefusals.nothingDone(
                RefusalCode.NOTHING_TO_DO,
                "No run is under way in " + queue.name() + ".",
                "Ask `status` to see the open plans.");
    }

    /// Finds the cluster that a command is for. A named plan selects only the cluster that it holds: a button on an
    /// old card means that card's run. A bare `stop` goes to the room's only run, because it does no harm. Other
    /// bare commands do not, because they may have been meant for a run that has just ended.
    private RoomDirectory.Lookup findQueue(IncomingMessage incoming, ParsedCommand.RunControl control) {
        var held = findBusyQueues(incoming, control);
        if (held.size() == 1 && (control.plan().isPresent() || control.order() == RunAction.STOP)) {
            return new RoomDirectory.Found(held.getFirst());
        }
        if (control.plan().isEmpty()) {
            return rooms.findCluster(incoming, control.cluster());
        }
        var plan = control.plan().get();
        var undo = describeUndo(incoming, plan);
        var none = "No run of plan " + CommandRefusals.shortenDigest(plan) + " is under way here.";
        return new RoomDirectory.NotFound(
                held.isEmpty()
                        ? CommandRefusals.nothingDone(
                                RefusalCode.UNKNOWN_PLAN, none, undo.orElse("Ask `status` to see the open plans."))
                        : CommandRefusals.unknownPlan("I did nothing.", plan, held.size()));
    }

    /// An old run that cannot be read must not fail a `stop`, which would then be held for ever.
    private Optional<String> describeUndo(IncomingMessage incoming, String plan) {
        try {
            return recorder.findNewestRun(plan, rooms.clusters(incoming))
                    .filter(run -> run.state() == RunState.DONE)
                    .flatMap(KeyResultText::describeUndo);
        } catch (StoreException _) {
            return Optional.empty();
        }
    }

    private List<RunQueue> findBusyQueues(IncomingMessage incoming, ParsedCommand.RunControl control) {
        return rooms.queuesFor(incoming, control.cluster()).stream()
                .filter(queue -> queue.activeRun()
                        .filter(run -> control.plan().stream().allMatch(run.digest()::startsWith))
                        .isPresent())
                .toList();
    }

    private Optional<Refusal> whyNotAllowed(RunProgress run, RunAction action, Person person, long commandNumber) {
        if (!run.request().rule().allows(person)
                && !person.name().equals(run.request().asker())) {
            return Optional.of(CommandRefusals.nothingDone(
                    RefusalCode.NOT_AUTHORIZED,
                    person.name() + " did not ask for this run, and is not one of its approvers.",
                    "Ask somebody in " + String.join(", ", run.request().rule().from()) + "."));
        }
        // Remember even a stop that comes too late to stop anything: it is still the latest command.
        if (action == RunAction.STOP) {
            var open = recorder.openRuns().stream().map(RunProgress::run).toList();
            latestStopNumbers.keySet().retainAll(open);
            latestStopNumbers.put(run.run(), commandNumber);
        }
        var fits = switch (action) {
            // A supporter can withdraw their support even while the run is paused.
            case STOP ->
                run.state() == RunState.RUNNING
                        || (!run.hasChangedAnything() && run.support().people().containsKey(person.name()));
            case RESUME -> run.state() == RunState.STOPPED;
            case RETRY -> run.state() == RunState.NEEDS_PERSON;
            case ABORT -> run.state() == RunState.STOPPED || run.state() == RunState.NEEDS_PERSON;
        };
        return fits
                ? Optional.empty()
                : Optional.of(CommandRefusals.nothingDone(
                        RefusalCode.WRONG_RUN_STATE,
                        "The run is " + run.stateLabel() + ", so `" + commandWord(action) + "` does not apply.",
                        run.choices().isEmpty()
                                ? run.state() == RunState.RUNNING ? "Say `stop` first." : "Ask `status`."
                                : "Say `" + String.join("` or `", run.choices()) + "`."));
    }

    /// Refuses the command if it must come from somebody other than the asker.
    private Optional<Refusal> refuseSelfApproval(RunProgress run, RunAction action, Person person) {
        if (!isConsent(action) || !person.name().equals(run.request().asker())) {
            return Optional.empty();
        }
        return ApprovalEligibility.refuseAskerAlone(
                run.request(), run.support(), run.hasChangedAnything(), expiry.isExpired(run), commandWord(action));
    }

    private static Optional<Refusal> refuseSharedLogin(
            RunProgress run, RunAction action, Person person, IncomingMessage incoming) {
        var account = incoming.account().toString();
        return isConsent(action)
                ? ApprovalEligibility.refuseSharedLogin(
                        run.request(), run.votes(), run.support(), person.name(), account)
                : Optional.empty();
    }

    private Optional<Refusal> refuseOutsideTerminal(RunProgress run, RunAction action, IncomingMessage incoming) {
        return isConsent(action)
                ? ApprovalEligibility.refuseOutsideTerminal(
                        run.request(), policy, incoming.account().toString(), commandWord(action))
                : Optional.empty();
    }

    private static boolean isConsent(RunAction action) {
        return action == RunAction.RESUME || action == RunAction.RETRY;
    }

    /// Refuses a command that a later stop overtook during a slow account lookup. The run must stay stopped.
    private Optional<Refusal> refuseIfStoppedSince(RunProgress run, RunAction action, long commandNumber) {
        return action != RunAction.STOP && latestStopNumbers.getOrDefault(run.run(), commandNumber) > commandNumber
                ? Optional.of(CommandRefusals.nothingDone(
                        RefusalCode.WRONG_RUN_STATE,
                        "Somebody said `stop` in the meantime.",
                        "Say `" + commandWord(action) + "` again if you still mean it."))
                : Optional.empty();
    }

    private void applyRunAction(
            IncomingMessage incoming, RunQueue queue, RunProgress run, RunAction action, Person person)
            throws InterruptedException {
        var account = incoming.account().toString();
        var event = switch (action) {
            case STOP -> new RunEvent.StopAsked(person.name(), account);
            case RESUME -> new RunEvent.Resumed(person.name(), account);
            case RETRY -> new RunEvent.RetryAsked(person.name(), account);
            case ABORT -> new RunEvent.AbortAsked(person.name(), account);
        };
        // The state right after the command. The run may have moved on by the time somebody reads it.
        RunState state;
        if (action == RunAction.STOP) {
            var received = appendOrHoldStop(incoming, run, event);
            if (received.isEmpty()) {
                notifier.refuse(incoming, refuseNoRun(queue));
                return;
            }
            state = received.get().state();
        } else if (ApprovalDecision.of(run.request(), run.votes(), clock.now())
                instanceof ApprovalDecision.Permitted(var permit)) {
            queue.awaitIdle(Duration.ofSeconds(5));
            state = queue.execute(permit, run.run(), event).state();
        } else {
            var why = "The approvals in the audit record no longer permit this run.";
            notifier.refuse(
                    incoming,
                    CommandRefusals.nothingDone(RefusalCode.SECOND_PERSON_NEEDED, why, "Ask for a new plan."));
            return;
        }
        if (!notifier.isRunVisibleAt(run, incoming.place())) {
            var heard = new Notice.RunChanged(
                    run.run(), run.digest().brief(), state, "heard: " + commandWord(action), Optional.empty());
            notifier.tell(incoming.place(), heard);
        }
    }

    private Optional<RunProgress> appendOrHoldStop(IncomingMessage incoming, RunProgress run, RunEvent stop) {
        try {
            return recorder.appendIfOpen(run.run(), stop);
        } catch (StoreException e) {
            var refused = new RunEntry(run.run(), run.sequence() + 1, clock.now(), stop);
            notifier.outage().heldStops().put(incoming, Optional.of(refused));
            throw e;
        }
    }

    /// Whether the run is still open and lacks this stop. A write that has failed may have been kept.
    boolean isStopMissing(RunEntry refused) {
        return recorder.openRuns().stream().anyMatch(run -> run.run().equals(refused.run()))
                && recorder.entries(refused.run()).stream()
                        .noneMatch(entry -> entry.sequence() >= refused.sequence()
                                && entry.event().equals(refused.event()));
    }

    private static String commandWord(RunAction action) {
        return action.name().toLowerCase(Locale.ROOT);
    }
}
