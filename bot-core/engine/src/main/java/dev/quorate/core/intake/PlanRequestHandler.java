package dev.quorate.core.intake;

import dev.quorate.core.advice.Advisor;
import dev.quorate.core.approval.ApprovalPolicy;
import dev.quorate.core.approval.Origin;
import dev.quorate.core.approval.Person;
import dev.quorate.core.approval.Request;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.command.ParsedCommand;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.notice.Card;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.observe.Purpose;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.Target;
import dev.quorate.core.planning.RequestPlanner;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.port.chat.People;
import dev.quorate.core.question.RebootWarning;
import dev.quorate.core.recording.EndpointChooser;
import dev.quorate.core.recording.Notifier;
import dev.quorate.core.recording.OpenRuns;
import dev.quorate.core.recording.RunRecorder;
import dev.quorate.core.run.Place;
import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunId;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
import dev.quorate.core.runner.RunQueue;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Answers a request for a plan. It finds who asks and which cluster is meant, has [RequestPlanner] make the plan,
/// and posts the card or the refusal.
public record PlanRequestHandler(
        RequestPlanner planner,
        RoomDirectory rooms,
        DuplicateClusterGuard duplicates,
        RunRecorder recorder,
        Notifier notifier,
        EndpointChooser endpointChooser,
        People people,
        ApprovalPolicy policy,
        ClusterQuestionHandler questions,
        Clock clock) {

    void handle(IncomingMessage incoming, ParsedCommand.PlanRequest planRequest) throws InterruptedException {
        var person = people.findByAccount(incoming.account());
        if (person.isEmpty() && !RequestPlanner.isOpenToAnybody(planRequest)) {
            notifier.refuseToAsker(incoming, CommandRefusals.unknownAccount(incoming.account()));
            return;
        }
        switch (rooms.findCluster(incoming, planRequest.cluster())) {
            case RoomDirectory.NotFound(var refusal) -> notifier.refuseInRoom(incoming, refusal);
            case RoomDirectory.Found(var queue) -> handle(incoming, planRequest, person, queue);
        }
    }

    private void handle(
            IncomingMessage incoming, ParsedCommand.PlanRequest planRequest, Optional<Person> person, RunQueue queue)
            throws InterruptedException {
        var lastChange = recorder.findLastChange(queue.name());
        var taken = planRequest.preview()
                ? Optional.<Refusal>empty()
                : RequestPlanner.mayMakeRoom(planRequest) ? queue.whyBusy() : queue.whyCannotStart();
        if (taken.isPresent()) {
            notifier.refuseInRoom(incoming, taken.get());
            return;
        }
        switch (planner.plan(new ChatRequester(this, incoming, planRequest, person, queue))) {
            case RequestPlanner.Declined(var refusal) -> notifier.refuseInRoom(incoming, refusal);
            case RequestPlanner.Refused(var refusal, var seen) ->
                explainRefusal(incoming, warnOfLastVotes(refusal, planRequest, seen), queue, seen);
            case RequestPlanner.Made made when planRequest.preview() -> preview(incoming, made, queue);
            case RequestPlanner.Made made -> {
                // Only a plan that can be posted is worth an old snapshot, and a mistyped request is not.
                planner.makeRoomToStart(planRequest, queue.name());
                var refusal = queue.whyCannotStart();
                if (refusal.isPresent()) {
                    notifier.refuseInRoom(incoming, refusal.get());
                } else if (!propose(incoming, made.plan(), queue, lastChange)) {
                    // Each repetition is caused by another plan, so they come to an end.
                    clock.pause(Duration.ofSeconds(1));
                    handle(incoming, planRequest, person, queue);
                }
            }
        }
    }

    /// Records the plan, which posts its card. If the same plan is waiting in this room, it points to that one
    /// instead. Returns false if the plan must be made again.
    private synchronized boolean propose(
            IncomingMessage incoming, Plan plan, RunQueue queue, Optional<RunId> lastChange) {
        var place = incoming.place();
        for (var run : recorder.openRuns(queue.name())) {
            var isWaiting = run.state() == RunState.WAITING && run.request().isOpen(clock.now());
            var isShownHere = run.places().stream().map(Place::room).anyMatch(place.room()::equals);
            if (isWaiting && isSamePlan(run.plan(), plan) && isShownHere) {
                notifier.tell(place, new Notice.AlreadyAsked(Card.of(run, endpointChooser.chooseEndpoint(run))));
                return true;
            }
        }
        return recorder.propose(toRequest(plan, incoming, queue), place, mirrorPlaces(queue, incoming), lastChange)
                .isPresent();
    }

    /// Compares the titles, which name the member however it was typed, and the fingerprints: a plan for a cluster
    /// that has changed since would be void.
    private static boolean isSamePlan(Plan waiting, Plan asked) {
        return waiting.title().equals(asked.title()) && waiting.fingerprint().equals(asked.fingerprint());
    }

    /// Begins the refusal with a warning if the quorum depends on a named member, because the asker may now stop it
    /// by hand. Other objections to a reboot do not concern this request.
    private static Refusal warnOfLastVotes(Refusal refusal, ParsedCommand.PlanRequest planRequest, ClusterState seen) {
        var named = planRequest.slots().values().stream()
                .flatMap(argument -> switch (argument) {
                    case Ask.ForMember(var target) -> Stream.of(target);
                    case Ask.ForMembers(var targets) -> targets.stream();
                    case Ask.ForAddress _, Ask.ForName _ -> Stream.<Target>empty();
                })
                .toList();
        var lead = RebootWarning.of(named, seen).stream()
                .filter(RebootWarning::isAboutLastVotes)
                .map(warning -> warning.headline() + " ")
                .collect(Collectors.joining());
        return refusal.withWhat(lead + refusal.what());
    }

    private void explainRefusal(IncomingMessage incoming, Refusal refusal, RunQueue queue, ClusterState observed) {
        var seen = OpenRuns.addTo(observed, recorder);
        var advisor =
                new Advisor(planner.planning().plannerForAdvice(queue.cluster(), clock, Purpose.Effort.LIGHT), seen);
        var advice = advisor.advise();
        var findings = advice.findings().stream().filter(Finding::matters).toList();
        var completed = advisor.addNextStep(refusal, advice);
        notifier.tell(incoming.place(), new Notice.Refused(completed, Notice.Audience.ROOM, findings));
    }

    private void preview(IncomingMessage incoming, RequestPlanner.Made made, RunQueue queue) {
        made.forAsker()
                .map(report -> new Notice.Reported("", report.toBeContinued(), incoming.confidentialAudience()))
                .ifPresent(report -> notifier.tell(incoming.place(), report));
        var proposed = new RunEvent.Proposed(toRequest(made.plan(), incoming, queue), incoming.place(), List.of());
        var progress = RunProgress.of(List.of(new RunEntry(new RunId("preview"), 1, clock.now(), proposed)));
        var card = Card.of(progress, endpointChooser.chooseEndpoint(progress));
        var script = RequestPlanner.writeScript(made.plan(), made.seen(), queue.cluster());
        notifier.tell(incoming.place(), new Notice.PlanPreviewed(card, script.orElse("")));
    }

    /// Leaves out chats that are not connected, so that the audit record does not claim that they showed the plan.
    private List<Place> mirrorPlaces(RunQueue queue, IncomingMessage incoming) {
        return queue.mirrorPlaces(incoming.place()).stream()
                .filter(notifier::hasChatFor)
                .toList();
    }

    /// Records all accounts of the asker, so that none of them can approve the plan.
    private Request toRequest(Plan plan, IncomingMessage incoming, RunQueue queue) {
        var own = people.accounts(plan.ask().asker()).stream().map(People.Account::toString);
        var accounts = Stream.concat(Stream.of(incoming.account().toString()), own.sorted())
                .distinct()
                .toList();
        var rule = ApproverShortage.Speakers.of(queue.inventory(), people, notifier)
                .fitRule(policy, plan);
        return Request.of(plan, rule, clock.now(), new Origin(accounts, clock.bootId(), clock.elapsed()));
    }
}
