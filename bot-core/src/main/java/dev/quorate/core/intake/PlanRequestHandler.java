package dev.quorate.core.intake;

import dev.quorate.core.advice.Advisor;
import dev.quorate.core.approval.ApprovalPolicy;
import dev.quorate.core.approval.Origin;
import dev.quorate.core.approval.Person;
import dev.quorate.core.approval.Request;
import dev.quorate.core.cluster.ClusterName;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.command.ParsedCommand;
import dev.quorate.core.detect.survey.Survey;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.notice.Card;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.observe.Purpose;
import dev.quorate.core.observe.access.ClusterReader;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.LatestRestoreGuard;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.Target;
import dev.quorate.core.planning.AdvisedReason;
import dev.quorate.core.planning.EarlierDenials;
import dev.quorate.core.planning.KeyRequestReader;
import dev.quorate.core.planning.PlanFactory;
import dev.quorate.core.planning.RequestPlanner;
import dev.quorate.core.planning.RestoreKeyCounter;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.IncomingMessage;
import dev.quorate.core.port.People;
import dev.quorate.core.port.store.Store;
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
import dev.quorate.core.snapshot.SnapshotProvider;
import dev.quorate.core.watch.Watch;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Turns a request into a posted plan: who asks, which cluster is meant, what its state is, and what would be done.
public record PlanRequestHandler(
        PlanFactory planning,
        RoomDirectory rooms,
        DuplicateClusterGuard duplicates,
        RunRecorder recorder,
        Notifier notifier,
        EndpointChooser endpointChooser,
        Supplier<SnapshotProvider> snapshots,
        People people,
        ApprovalPolicy policy,
        Store store,
        UnaryOperator<ClusterState> addPast,
        Watch watch,
        ClusterQuestionHandler questions,
        Clock clock) {

    void handle(IncomingMessage incoming, ParsedCommand.PlanRequest planRequest) throws InterruptedException {
        var person = people.findByAccount(incoming.account());
        if (person.isEmpty() && (!planRequest.preview() || KeyRequestReader.isNeededFor(planRequest))) {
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
        var taken = planRequest.preview() ? Optional.<Refusal>empty() : queue.whyCannotStart();
        if (taken.isPresent()) {
            notifier.refuseInRoom(incoming, taken.get());
            return;
        }
        var supplied = obtainSnapshot(incoming, planRequest, queue.name(), person.isPresent());
        if (supplied instanceof SnapshotProvider.Failed(var refusal)) {
            notifier.refuseInRoom(incoming, refusal);
            return;
        }
        var attempt = plan(
                incoming,
                withSnapshotOf(supplied, planRequest),
                person.map(Person::name).orElse("nobody"),
                queue);
        var question = askAboutLatest(planRequest, supplied, attempt.seen());
        if (question.isPresent()) {
            // The advisor would take out the command that it does not prefer.
            notifier.refuseInRoom(incoming, question.get());
            return;
        }
        var denials = new EarlierDenials(recorder, clock);
        var planned = attempt.planned();
        // A stranger's preview has only the snapshot that a replay would start from.
        if (planned instanceof Plan plan && person.isPresent()) {
            planned = new RestoreKeyCounter(queue.cluster().etcd(), clock).addTo(plan, attempt.seen());
        }
        switch (supplied.applyTo(planned)) {
            case Refusal refusal ->
                explainRefusal(
                        incoming,
                        warnOfLastVotes(refusal, planRequest, attempt.seen()),
                        queue,
                        attempt.seen(),
                        person.isPresent());
            case Plan plan
            when planRequest.preview() -> {
                attempt.keyNames()
                        .map(names -> new Notice.Reported("", names.toBeContinued(), Notice.Audience.ASKER))
                        .ifPresent(names -> notifier.tell(incoming.place(), names));
                preview(incoming, denials.addTo(plan, incoming.text()), queue, attempt.seen());
            }
            case Plan plan -> {
                var speakers = ApproverShortage.Speakers.of(queue.name(), people, kind -> hasRoom(queue, kind));
                var shortage =
                        ApproverShortage.find(policy.ruleFor(plan), plan.ask().asker(), speakers);
                if (shortage.isPresent()) {
                    var command = formatCommand(incoming, plan, planRequest);
                    notifier.refuseInRoom(
                            incoming,
                            shortage.get().toRefusal(command, incoming.account().chat()));
                    return;
                }
                var explained = addMissingReason(plan, planRequest, attempt.seen(), queue.cluster());
                propose(incoming, denials.addTo(explained, incoming.text()), queue);
            }
        }
    }

    private boolean hasRoom(RunQueue queue, String accountKind) {
        return notifier.chatForAccounts(accountKind).stream()
                .anyMatch(chat -> queue.inventory().rooms().stream()
                        .anyMatch(room -> new Place(room, "").chat().equals(chat.chat())));
    }

    /// Returns the request as one would type it in this room, without its reason.
    private String formatCommand(IncomingMessage incoming, Plan plan, ParsedCommand.PlanRequest request) {
        var ask = plan.ask();
        var phrase = planning.findRunbook(request).phrase();
        return new Ask(ask.runbook(), ask.cluster(), request.slots(), Optional.empty(), ask.asker()).words(phrase)
                + (rooms.clusters(incoming).size() > 1 ? " on " + ask.cluster() : "");
    }

    /// An advised command has no `because`. Some findings need facts that no runbook reads, so if the plan's own
    /// observation does not call for the plan, the cluster is observed as for a question.
    private Plan addMissingReason(
            Plan plan, ParsedCommand.PlanRequest request, ClusterState seen, ClusterReader cluster)
            throws InterruptedException {
        if (request.reason().isPresent() || !policy.ruleFor(plan).reason()) {
            return plan;
        }
        var reason = new AdvisedReason(planning, request, plan);
        var planner = planning.plannerForAdvice(cluster, clock, Purpose.Effort.LIGHT);
        var explained = reason.findIn(seen, planner);
        if (explained.isEmpty()) {
            explained = reason.findIn(questions.observeHealth(cluster, List.of()), planner);
        }
        return explained.orElse(plan);
    }

    /// Gets the snapshot that the request names, before the cluster is observed. A stranger's preview fetches
    /// nothing.
    private SnapshotProvider.Result obtainSnapshot(
            IncomingMessage incoming, ParsedCommand.PlanRequest planRequest, ClusterName cluster, boolean isKnown)
            throws InterruptedException {
        if (!(planRequest.slots().get("SNAPSHOT") instanceof Ask.ForName(var word)) || !isKnown) {
            return new SnapshotProvider.Ready(List.of());
        }
        return snapshots.get().obtain(cluster, word, progressFor(incoming));
    }

    /// A script takes the first answer for the last, so it is told no progress.
    private Consumer<String> progressFor(IncomingMessage incoming) {
        return text -> {
            if (!notifier.isLive(incoming.place())) {
                notifier.answerInRoom(incoming, text);
            }
        };
    }

    /// The observation may show a loss that nobody knew of when the file for `latest` was prepared.
    private static Optional<Refusal> askAboutLatest(
            ParsedCommand.PlanRequest asked, SnapshotProvider.Result supplied, ClusterState seen) {
        if (asked.slots().get("SNAPSHOT") instanceof Ask.ForName(var word)
                && word.equalsIgnoreCase("latest")
                && supplied instanceof SnapshotProvider.Ready(_, var fileName)) {
            return LatestRestoreGuard.findRefusal(
                    seen, Survey.chooseRestore(seen), fileName.flatMap(seen.catalog()::findByName));
        }
        return Optional.empty();
    }

    /// A moment becomes the name of its replayed snapshot, so that the plan and the record name one exact file.
    private static ParsedCommand.PlanRequest withSnapshotOf(
            SnapshotProvider.Result supplied, ParsedCommand.PlanRequest asked) {
        if (!(supplied instanceof SnapshotProvider.Ready(_, var fileName)) || fileName.isEmpty()) {
            return asked;
        }
        var slots = new HashMap<>(asked.slots());
        slots.put("SNAPSHOT", new Ask.ForName(fileName.get()));
        return new ParsedCommand.PlanRequest(asked.runbook(), asked.cluster(), slots, asked.reason(), asked.preview());
    }

    private synchronized void propose(IncomingMessage incoming, Plan plan, RunQueue queue) {
        var place = incoming.place();
        for (var run : recorder.openRuns(queue.name())) {
            var isWaiting = run.state() == RunState.WAITING && run.request().isOpen(clock.now());
            var isShownHere = run.places().stream().map(Place::room).anyMatch(place.room()::equals);
            if (isWaiting && isSamePlan(run.plan(), plan) && isShownHere) {
                notifier.tell(place, new Notice.AlreadyAsked(Card.of(run, endpointChooser.chooseEndpoint(run))));
                return;
            }
        }
        recorder.propose(toRequest(plan, incoming), place, mirrorPlaces(queue, incoming));
    }

    /// Compares the titles, which name the member however it was typed, and the fingerprints: a plan for a cluster
    /// that has changed since would be void.
    private static boolean isSamePlan(Plan waiting, Plan asked) {
        return waiting.title().equals(asked.title()) && waiting.fingerprint().equals(asked.fingerprint());
    }

    /// Somebody who is refused may do it by hand. Any other objection to a reboot is not about what they asked for.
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
        return new Refusal(refusal.code(), lead + refusal.what(), refusal.why(), refusal.remedy());
    }

    private void explainRefusal(
            IncomingMessage incoming, Refusal refusal, RunQueue queue, ClusterState observed, boolean mayReadLogs) {

        var seen = OpenRuns.addTo(observed, recorder);
        var advisor = new Advisor(planning.plannerForAdvice(queue.cluster(), clock, Purpose.Effort.LIGHT), seen);
        var advice = advisor.advise();
        var findings = advice.findings().stream()
                .filter(Finding::matters)
                .map(finding -> mayReadLogs ? finding : finding.withoutLogs())
                .toList();
        var completed = advisor.addNextStep(refusal, advice);
        notifier.tell(incoming.place(), new Notice.Refused(completed, Notice.Audience.ROOM, findings));
    }

    private RequestPlanner.Attempt plan(
            IncomingMessage incoming, ParsedCommand.PlanRequest planRequest, String asker, RunQueue queue)
            throws InterruptedException {
        var planner = new RequestPlanner(planning, queue.cluster(), store.disk(), clock);
        var seen = planner.observe(planRequest);
        if (!planRequest.preview()) {
            duplicates.compareWithOthers(queue, seen.fingerprint());
            var busy = duplicates.whyBusy(queue, seen.fingerprint());
            if (busy.isPresent()) {
                return new RequestPlanner.Attempt(busy.get(), seen, Optional.empty());
            }
            queue.pollLostHosts(seen);
        }
        var withPast = addPast.apply(seen);
        var keys = new KeyRequestReader(snapshots.get(), queue.cluster(), watch, recorder);
        return switch (keys.read(planRequest, withPast, progressFor(incoming))) {
            case KeyRequestReader.Refused(var refusal) ->
                new RequestPlanner.Attempt(refusal, withPast, Optional.empty());
            case KeyRequestReader.Read(var complete, var names) ->
                planner.plan(planRequest, asker, seen, complete).withKeyNames(names);
        };
    }

    private void preview(IncomingMessage incoming, Plan plan, RunQueue queue, ClusterState seen) {
        var proposed = new RunEvent.Proposed(toRequest(plan, incoming), incoming.place(), List.of());
        var progress = RunProgress.of(List.of(new RunEntry(new RunId("preview"), 1, clock.now(), proposed)));
        var card = Card.of(progress, endpointChooser.chooseEndpoint(progress));
        var script = new RequestPlanner(planning, queue.cluster(), store.disk(), clock).writeScript(plan, seen);
        notifier.tell(incoming.place(), new Notice.PlanPreviewed(card, script.orElse("")));
    }

    /// Leaves out chats that are not connected, so that the audit record does not claim that they showed the plan.
    private List<Place> mirrorPlaces(RunQueue queue, IncomingMessage incoming) {
        return queue.mirrorPlaces(incoming.place()).stream()
                .filter(notifier::hasChatFor)
                .toList();
    }

    private Request toRequest(Plan plan, IncomingMessage incoming) {

        var own = people.accounts(plan.ask().asker()).stream().map(People.Account::toString);
        var accounts = Stream.concat(Stream.of(incoming.account().toString()), own.sorted())
                .distinct()
                .toList();
        return Request.of(plan, policy, clock.now(), new Origin(accounts, clock.bootId(), clock.elapsed()));
    }
}
