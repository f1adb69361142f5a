package dev.quorate.core.planning;

import dev.quorate.core.approval.ApprovalPolicy;
import dev.quorate.core.approval.Person;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.command.ParsedCommand;
import dev.quorate.core.finding.Report;
import dev.quorate.core.json.StoredJson;
import dev.quorate.core.observe.Observer;
import dev.quorate.core.observe.Purpose;
import dev.quorate.core.observe.SourceLogReader;
import dev.quorate.core.observe.access.ClusterReader;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Detail;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.plan.Runbook;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.Disk;
import dev.quorate.core.port.KeyWorkQueue;
import dev.quorate.core.port.store.AuditRecord;
import dev.quorate.core.recording.RunRecorder;
import dev.quorate.core.shell.SeenHostShell;
import dev.quorate.core.snapshot.SnapshotProvider;
import dev.quorate.core.watch.Watch;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/// Makes the plan that a person has requested: it reads what the command needs, and then runs the list in
/// [PlanPass].
///
/// - `addPast`: adds to an observation what the bot remembers of the cluster
public record RequestPlanner(
        PlanFactory planning,
        Supplier<SnapshotProvider> snapshots,
        UnaryOperator<ClusterState> addPast,
        Watch watch,
        RunRecorder recorder,
        ApprovalPolicy policy,
        Disk disk,
        Clock clock) {
    /// The credentials are read from local files, without a call to etcd.
    private static final Duration CREDENTIALS_DEADLINE = Duration.ofSeconds(5);

    public sealed interface Result {}

    /// `forAsker` is confidential, and goes with a preview.
    public record Made(Plan plan, ClusterState seen, Optional<Report> forAsker) implements Result {}

    /// The refusal is about this state of the cluster, so the diagnosis belongs to it.
    public record Refused(Refusal refusal, ClusterState seen) implements Result {}

    /// The refusal is about the request, and must be posted as it is.
    public record Declined(Refusal refusal) implements Result {}

    /// Somebody who is not in the configuration may only preview, and only a plan that reads no keys.
    public static boolean isOpenToAnybody(ParsedCommand.PlanRequest command) {
        return command.preview() && !KeyRequestReader.isNeededFor(command);
    }

    /// Gives up old snapshots if the disk is too full for this request's run to start.
    public void makeRoomToStart(ParsedCommand.PlanRequest command, ClusterName cluster) {
        try {
            makeRoom(command, cluster, -disk.space().spareBytes());
        } catch (AuditRecord.StoreException _) {
            // The check before the run reports this failure.
        }
    }

    /// Whoever restores something may need the very snapshot that would go, so no such request deletes one.
    public static boolean mayMakeRoom(ParsedCommand.PlanRequest command) {
        return !command.preview() && !RequestedSnapshot.isNamedIn(command) && !KeyRequestReader.isNeededFor(command);
    }

    void makeRoom(ParsedCommand.PlanRequest command, ClusterName cluster, long missingBytes) {
        if (mayMakeRoom(command)) {
            snapshots.get().makeRoom(cluster, missingBytes);
        }
    }

    /// Planning may decrypt, replay and hash gigabytes, so it has a platform thread.
    public Result plan(Requester requester) throws InterruptedException {
        try {
            return planning.keyWork().runBeside(() -> obtainAndPlan(requester));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    KeyWorkQueue.Asker joinQueue(Requester requester) {
        return planning.keyWork().forPerson(requester::tellOfWait);
    }

    private Result obtainAndPlan(Requester requester) throws InterruptedException {
        // Get the snapshot before the observation, which must be fresh when the plan is posted.
        return switch (RequestedSnapshot.obtain(snapshots.get(), requester)) {
            case SnapshotProvider.Failed(var refusal) -> new Declined(refusal);
            case SnapshotProvider.Ready ready ->
                observeAndPlan(requester, new RequestedSnapshot(requester.command(), ready));
        };
    }

    private Result observeAndPlan(Requester requester, RequestedSnapshot snapshot) throws InterruptedException {
        var command = requester.command();
        var cluster = requester.cluster();
        var runbook = planning.findRunbook(command);
        var observed = new Observer(clock).observe(cluster, new Purpose.PlanStart(runbook));
        var request = new ObservedRequest(this, requester, snapshot, observed);
        var busy = command.preview() ? Optional.<Refusal>empty() : requester.refuseIfBusy(observed);
        if (busy.isPresent()) {
            return refuse(request, busy.get(), observed);
        }
        var withPast = addPast.apply(observed);
        var keys = new KeyRequestReader(snapshots.get(), cluster, watch, recorder, joinQueue(requester));
        return switch (keys.read(command, withPast, requester::tellProgress)) {
            case KeyRequestReader.Refused(var refusal) -> refuse(request, refusal, withPast);
            case KeyRequestReader.Read(var seen, var keyNames) -> runPasses(request, runbook, seen, keyNames);
        };
    }

    private Result runPasses(ObservedRequest request, Runbook runbook, ClusterState seen, Optional<Report> forAsker)
            throws InterruptedException {
        var command = request.requester().command();
        var cluster = request.requester().cluster();
        var objection = PlanFactory.refuseBeforePlanning(runbook, cluster.inventory(), seen);
        if (objection.isPresent()) {
            return refuse(request, objection.get(), seen);
        }
        var slots = new TargetResolver(cluster.names(), request.observed())
                .resolveSlots(request.snapshot().exactSlots());
        var asker = request.requester().person().map(Person::name).orElse("nobody");
        var ask = new Ask(command.runbook(), seen.name(), slots, command.reason(), asker);
        var complete = addSourceLogs(
                ask,
                runbook,
                cluster,
                new Observer(clock)
                        .queuedAs(joinQueue(request.requester()))
                        .observe(cluster, new Purpose.PlanCompletion(seen, runbook)));
        var question = request.snapshot().askAboutLatest(complete);
        if (question.isPresent()) {
            return new Declined(question.get());
        }
        // Only a listed person may make the bot write a copy to its disk.
        if (request.requester().person().isPresent()) {
            try {
                complete = request.snapshot().protectClients(complete, cluster.etcd());
            } catch (IOException e) {
                return new Declined(RequestedSnapshot.refuseUnprotected(complete, e));
            }
        }
        var job = new PlanJob(
                runbook, ask, seen, complete, Optional.of(new PlanJob.Access(cluster, disk)), Optional.of(request));
        return switch (PlanPass.plan(command.preview() ? PlanPass.PREVIEW : PlanPass.REQUEST, job)) {
            case Plan plan -> new Made(plan, complete, forAsker);
            case Refusal refusal when refusal.code() == RefusalCode.SECOND_PERSON_NEEDED -> new Declined(refusal);
            case Refusal refusal -> refuse(request, refusal, complete);
        };
    }

    /// Only a recovery replays a log.
    private static ClusterState addSourceLogs(Ask ask, Runbook runbook, ClusterReader cluster, ClusterState seen)
            throws InterruptedException {
        if (!runbook.details().contains(Detail.REPLAYED_DATA)) {
            return seen;
        }
        var logs = new SourceLogReader(cluster.hosts());
        return ask.slots().get("DIR") instanceof Ask.ForName(var backup)
                ? logs.addLogOfBackup(backup, seen)
                : logs.markDamagedLiveLogs(seen);
    }

    /// The question of which snapshot is meant goes before any refusal. It gets no diagnosis, because the advisor
    /// would take out the command that it does not prefer.
    private static Result refuse(ObservedRequest request, Refusal refusal, ClusterState seen) {
        return request.snapshot()
                .askAboutLatest(seen)
                .<Result>map(Declined::new)
                .orElseGet(() -> new Refused(request.snapshot().supplied().addTo(refusal), seen));
    }

    /// Returns the plan as a script for a person. Empty for pods, and if no script can do the plan.
    public static Optional<String> writeScript(Plan plan, ClusterState seen, ClusterReader cluster) {
        if (cluster.inventory().isStatefulSet()) {
            return Optional.empty();
        }
        var endpoint = cluster.inventory().endpoints().getFirst();
        var bot = cluster.etcd()
                .readVitals(endpoint, Set.of(), CREDENTIALS_DEADLINE)
                .credentials();
        return new SeenHostShell(plan, seen, bot).writeScript(StoredJson.digestOfNew(plan));
    }
}
