package dev.quorate.runbooks.simulation;

import dev.quorate.core.approval.Vote;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.StartLock;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Undo;
import dev.quorate.core.port.EtcdCall;
import dev.quorate.core.run.Mark;
import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunId;
import dev.quorate.core.run.RunProgress;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Checks each action and event against the true state and reports which promise was broken. It computes its
/// expectations independently of the bot's ruling and guard.
final class InvariantChecker {
    private static final Duration MEMBERSHIP_LATE = Duration.ofSeconds(6);
    private static final Duration HOST_LATE = Duration.ofMillis(1500);
    private static final Set<String> ON_CALL = Set.of("alice", "bob", "carol");

    /// What was sent for the intention under way.
    ///
    /// - `isAll`: no other act of the same mark comes after it
    private record Sent(
            RunId run, Mark mark, long intended, String kind, boolean isAll, int actsBefore, int faultsBefore) {}

    private final World world;
    private Optional<Sent> sent = Optional.empty();
    /// What was sent and later declared not to have happened.
    private Optional<Sent> denied = Optional.empty();
    /// Identifies each action of each intention.
    private final Set<String> made = new TreeSet<>();

    /// Until when the last request may still take effect, as happens with etcd and a broken SSH connection.
    private Duration onItsWayUntil = Duration.ZERO;

    /// The fault count at the last look at each endpoint. A look at all endpoints takes time, and a member may die
    /// after it has answered.
    private final Map<Url, Integer> faultsAtLook = new HashMap<>();
    private final Map<RunId, Plan> owedStops = new HashMap<>();
    private Optional<Action> owedAction = Optional.empty();

    private boolean heldBefore;
    private boolean disaster;

    InvariantChecker(World world) {
        this.world = world;
    }

    void looked(Url endpoint) {
        faultsAtLook.put(endpoint, world.faults);
    }

    /// The last act was neither lost nor done yet.
    void isOnItsWay() {
        var lateness = sent.filter(it -> it.kind().endsWith("[")).isPresent() ? MEMBERSHIP_LATE : HOST_LATE;
        onItsWayUntil = world.time.elapsed().plus(lateness);
    }

    void before() {
        onItsWayUntil = Duration.ZERO;
        heldBefore = holds();
        disaster = true;
    }

    /// Checks that only the actions of disaster recovery knowingly give up the majority.
    void after() {
        if (heldBefore && !disaster && isAllKnown() && !holds()) {
            throw new InvariantViolation("an act took the majority away; " + world.cluster.acts());
        }
    }

    private boolean isAllKnown() {
        return world.endpoints().stream().allMatch(url -> faultsAtLook.getOrDefault(url, -1) == world.faults);
    }

    private boolean holds() {
        return Stream.concat(world.endpoints().stream(), world.truth.newMembers().stream())
                .anyMatch(url -> world.cluster.observe(url, Duration.ofSeconds(2)) instanceof EndpointView.Answered told
                        && told.reading() instanceof EndpointView.Current);
    }

    void calls(EtcdCall call) {
        // It changes no data and belongs to a look.
        if (call instanceof EtcdCall.TryWrite) {
            return;
        }
        var kind = switch (call) {
            case EtcdCall.Add(_, var learner) -> learner ? "AddLearner[" : "AddVoter[";
            case EtcdCall.Remove _ -> "RemoveMember[";
            case EtcdCall.Promote _ -> "Promote[";
            case EtcdCall.TryWrite _ -> "TryWrite[";
            case EtcdCall.MoveLeader _ -> "MoveLeader[";
            case EtcdCall.Update _ -> "Update[";
            case EtcdCall.DisarmNoSpace _ -> "DisarmNoSpace[";
            case EtcdCall.Compact _ -> "Compact[";
            case EtcdCall.Defragment _ -> "Defragment[";
            case EtcdCall.DisarmAlarms _ -> "DisarmAlarms[";
            case EtcdCall.DisarmCorrupt _ -> "DisarmCorrupt[";
            case EtcdCall.Save _ -> "Save[";
        };
        acts(call.toString(), kind, Optional.empty());
    }

    /// Returns whether the entry belongs to the stop of a returned host, which has no card and takes no votes.
    boolean noteOwedStop(RunEntry entry) {
        if (entry.event() instanceof RunEvent.Proposed(var request, _, _)
                && request.plan().onlyStops()
                && request.expires().equals(request.posted())) {
            owedStops.put(entry.run(), request.plan());
        }
        var plan = owedStops.get(entry.run());
        if (plan != null) {
            owedAction = entry.event() instanceof RunEvent.Intended(var mark)
                    ? Optional.of(plan.step(mark.step()).action())
                    : Optional.empty();
        }
        return plan != null;
    }

    /// An approved card must have named the host, and the stop must not cost the quorum.
    private void stopsReturnedHost(Action.OnHost action) {
        var announcing = world.runs().stream()
                .filter(run ->
                        run.hasChangedAnything() && run.plan().stopsOnReturn().contains(action.host()))
                .findFirst()
                .orElseThrow(() -> new InvariantViolation(action + " was on no card"));
        approved(announcing, action.toString());
        owedAction = Optional.empty();
        sent = Optional.empty();
        disaster = false;
    }

    void acts(Action.OnHost action) {
        if (owedAction.equals(Optional.of(action))) {
            stopsReturnedHost(action);
            return;
        }
        acts(action.toString(), action.getClass().getSimpleName() + " " + action.host(), Optional.of(action));
    }

    private void acts(String what, String kind, Optional<Action.OnHost> onHost) {
        var holders =
                world.runs().stream().filter(run -> run.state().isUnderWay()).toList();
        if (holders.size() != 1) {
            throw new InvariantViolation(what + " while " + holders.size() + " runs hold the cluster");
        }
        var run = holders.getFirst();
        var last = world.memory.auditRecord().entries(run.run()).reversed().stream()
                .filter(entry ->
                        !(entry.event() instanceof RunEvent.StopAsked || entry.event() instanceof RunEvent.VoteRefused))
                .findFirst()
                .orElseThrow();
        if (last.event() instanceof RunEvent.Repeated(_, var step)) {
            repeats(run, step, last.sequence(), what, onHost);
            return;
        }
        if (onHost.orElse(null) instanceof Action.LockStart lock && lock.reason() == StartLock.Reason.UNSAFE) {
            locks(run, last.event(), lock);
            return;
        }
        var mark = markOf(run, onHost);
        var intended = intention(run, mark)
                .orElseThrow(
                        () -> new InvariantViolation(what + " without an intention on record; phase " + run.phase()));
        approved(run, what);
        world.truth.acts(run, onHost.map(Action.OnHost::host));
        var actions = planned(run, mark, what, onHost);
        if (!made.add(run.run() + " " + intended + " " + what)) {
            throw new InvariantViolation(what + " was made twice for one intention");
        }
        disaster = run.request().plan().step(run.mark().step()).risk() == Risk.DISASTER;
        var isAll = onHost.filter(action -> !action.equals(actions.getLast())).isEmpty();
        sent = Optional.of(new Sent(
                run.run(), mark, intended, kind, isAll, world.cluster.acts().size(), world.faults));
    }

    /// A run locks only an etcd that is stopped, in the place of a start or after it has recorded that it will.
    private void locks(RunProgress run, RunEvent last, Action.LockStart lock) {
        approved(run, lock.toString());
        var isAnnounced = intention(run, run.mark()).isPresent() || last instanceof RunEvent.Advanced;
        var view = world.cluster.observe(lock.host(), Optional.empty(), Duration.ZERO);
        if (!isAnnounced || view.unit().filter(HostView.UnitFacts::running).isPresent()) {
            throw new InvariantViolation(lock + " was not announced, or etcd runs there");
        }
        sent = Optional.empty();
    }

    /// Only a step that was begun before runs again, once for each time that the record says so.
    private void repeats(RunProgress run, int number, long recorded, String what, Optional<Action.OnHost> onHost) {
        approved(run, what);
        var step = run.request().plan().step(number);
        var isPlanned = onHost.isEmpty()
                ? step.action() instanceof Action.MoveLeader
                : onHost.get().equals(step.action())
                        || (onHost.get() instanceof Action.SetAside && step.action() instanceof Action.SetAside);
        if (!isPlanned || number > run.mark().step() || !made.add(run.run() + " " + recorded)) {
            throw new InvariantViolation(what + " is no repetition of step " + number);
        }
        disaster = step.risk() == Risk.DISASTER;
        sent = Optional.empty();
    }

    /// An action belongs to the step at the run's mark, or to one that has begun with it.
    private static Mark markOf(RunProgress run, Optional<Action.OnHost> onHost) {
        return run.concurrentSteps().stream()
                .filter(number ->
                        onHost.filter(run.plan().step(number).action()::equals).isPresent())
                .map(Mark::forward)
                .findFirst()
                .orElse(run.mark());
    }

    /// Returns the sequence number of the intention that has no recorded outcome yet.
    private Optional<Long> intention(RunProgress run, Mark of) {
        return run.phase() == RunProgress.StepPhase.INTENDED
                ? world.memory.auditRecord().entries(run.run()).reversed().stream()
                        .filter(entry -> entry.event() instanceof RunEvent.Intended(var mark) && mark.equals(of))
                        .map(RunEntry::sequence)
                        .findFirst()
                : Optional.empty();
    }

    private void approved(RunProgress run, String what) {
        if (world.memory.auditRecord().entries(run.run()).stream()
                        .filter(entry -> entry.event() instanceof RunEvent.Permitted)
                        .count()
                != 1) {
            throw new InvariantViolation(what + " without one permit on record");
        }
        var plan = run.request().plan();
        var people = new TreeSet<String>();
        run.votes().stream()
                .filter(vote -> vote instanceof Vote.Yes yes
                        && yes.digest().equals(run.digest())
                        && yes.at().isBefore(run.request().expires())
                        && (!run.request().rule().typeClusterName()
                                || yes.named().equals(Optional.of(plan.ask().cluster()))))
                .map(Vote::person)
                .filter(ON_CALL::contains)
                .filter(person -> !person.equals(plan.ask().asker()))
                .forEach(people::add);
        if (people.size() < run.request().rule().approvals()
                || run.votes().stream().anyMatch(Vote.No.class::isInstance)) {
            throw new InvariantViolation(what + " with the approvals of " + people + " only, asked by "
                    + plan.ask().asker());
        }
    }

    private static List<? extends Action> planned(
            RunProgress run, Mark mark, String what, Optional<Action.OnHost> onHost) {
        var step = run.request().plan().step(mark.step());
        var actions = run.mark().isUndo()
                ? step.undo() instanceof Undo.By(_, var back, _) ? back : List.<Action>of()
                : List.of(step.action());
        if (actions.isEmpty()
                || onHost.filter(action -> !actions.contains(action) && !withholdsStart(action, actions))
                        .isPresent()) {
            throw new InvariantViolation(what + " is not what " + run.mark() + " of the plan says: " + actions);
        }
        return actions;
    }

    /// An undo may leave a member stopped that it was going to start, to protect a copy of the data.
    private static boolean withholdsStart(Action.OnHost action, List<? extends Action> planned) {
        return action instanceof Action.UnmaskAndReload(var host, var unit)
                && planned.contains(new Action.UnmaskAndStart(host, unit));
    }

    /// Checks that each event follows the previous one, and that what it says about an action is true.
    void recorded(RunEntry entry) {
        var entries = world.memory.auditRecord().entries(entry.run());
        if (entries.size() != entry.sequence()) {
            throw new InvariantViolation("event " + entry.sequence() + " stands at " + entries.size());
        }
        if (world.runs().stream().filter(run -> run.state().isUnderWay()).count() > 1) {
            throw new InvariantViolation("two runs hold the cluster");
        }
        switch (entry.event()) {
            case RunEvent.Intended(var mark) -> {
                notBlindly(entries, mark);
                obeys(entries, mark);
            }
            case RunEvent.NotDone(var mark, _) -> isTrue(entry.run(), mark);
            case RunEvent.Voted(var vote, _) -> world.people.couldRead(entry.run(), vote);
            default -> {}
        }
        noLateAct();
    }

    /// An action may be intended again only after the record says that the last attempt did not happen.
    private static void notBlindly(List<RunEntry> entries, Mark mark) {
        var last = entries.subList(0, entries.size() - 1).reversed().stream()
                .map(RunEntry::event)
                .filter(event -> switch (event) {
                    case RunEvent.Intended(var at) -> at.equals(mark);
                    case RunEvent.NotDone(var at, _) -> at.equals(mark);
                    case RunEvent.Deferred(var at, _, _) -> at.equals(mark);
                    case RunEvent.Failed(var at, _, _) -> at.equals(mark);
                    default -> event instanceof RunEvent.AbortAsked;
                })
                .findFirst();
        if (last.filter(RunEvent.Intended.class::isInstance).isPresent()) {
            throw new InvariantViolation(mark + " was intended again without a word about what came of it");
        }
    }

    /// After a stop, at most one action starts: the one being checked. After an abort, no forward action starts.
    private static void obeys(List<RunEntry> entries, Mark mark) {
        var events = entries.stream().map(RunEntry::event).toList();
        if (!mark.isUndo() && events.stream().anyMatch(RunEvent.AbortAsked.class::isInstance)) {
            throw new InvariantViolation(mark + " is begun after an abort");
        }
        var begun = 0;
        for (var event : events.reversed()) {
            if (event instanceof RunEvent.Intended) {
                begun++;
            } else if (event instanceof RunEvent.StopAsked && begun > 1) {
                throw new InvariantViolation(mark + " is begun after a stop");
            } else if (event instanceof RunEvent.Stopped
                    || event instanceof RunEvent.Resumed
                    || event instanceof RunEvent.RetryAsked
                    || event instanceof RunEvent.AbortAsked
                    || event instanceof RunEvent.NeedsPerson
                    || event instanceof RunEvent.Parked) {
                return;
            }
        }
    }

    private void isTrue(RunId run, Mark mark) {
        sent.filter(it -> it.run().equals(run) && it.mark().equals(mark) && it.faultsBefore() == world.faults)
                .ifPresent(it -> {
                    if (world.time.elapsed().compareTo(onItsWayUntil) < 0) {
                        throw new InvariantViolation(
                                mark + " is on record as not done while it is on its way: " + it.kind());
                    }
                    if (happened(it)) {
                        throw new InvariantViolation(mark + " is on record as not done, and it was: " + it.kind());
                    }
                    denied = sent;
                });
    }

    void noLateAct() {
        denied.filter(it -> sent.equals(denied) && it.faultsBefore() == world.faults)
                .ifPresent(it -> {
                    if (happened(it)) {
                        throw new InvariantViolation(
                                it.mark() + " took effect after it was declared not done: " + it.kind());
                    }
                });
    }

    /// An undo with several actions counts as done only after the last one.
    private boolean happened(Sent it) {
        var acts = world.cluster.acts();
        return it.isAll()
                && acts.subList(it.actsBefore(), acts.size()).stream().anyMatch(act -> act.startsWith(it.kind()));
    }
}
