package dev.quorate.core.recording;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.safety.Arithmetic;
import dev.quorate.core.cluster.hosts.HostFocus;
import dev.quorate.core.cluster.hosts.StartLock;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.past.DataTrail.Retirement;
import dev.quorate.core.cluster.past.Lineage;
import dev.quorate.core.cluster.past.PlannedStop;
import dev.quorate.core.cluster.past.RecordedSnapshotUses;
import dev.quorate.core.cluster.snapshots.Provenance;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.ClusterCheck;
import dev.quorate.core.plan.DataCheck;
import dev.quorate.core.plan.Effects;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.PodAction;
import dev.quorate.core.plan.RecoveryCheck;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.port.store.AuditRecord;
import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// What one run says about the past of its cluster. [RunSummaries] stores it, and has a version for its rules.
///
/// - `id`: that of its plan; for a restore, the new one
/// - `replaced`: the id before a restore or the end of a split, if its plan names it
/// - `suffix`: under which a restore sets the old data aside
/// - `served`: whether it has passed a point of no return, or has left a majority started; after that a restored
///   cluster has clients
/// - `revision`: one that the cluster had, or that this run may have given it; 0 if it names none
/// - `hosts`: those of its plan, unless an abort has given them back to the cluster that served before
/// - `leftToJoin`: the hosts that its plan empties, and leaves to a later `add member`
/// - `replaces`: whether its plan takes members out and brings their hosts back
/// - `at`: of its last event
/// - `name`: its id in the audit record
record PastRun(
        RecordedSnapshotUses snapshots,
        Kind kind,
        ClusterId id,
        Optional<ClusterId> replaced,
        Optional<String> suffix,
        RunState state,
        boolean touched,
        boolean served,
        long revision,
        List<Address> hosts,
        List<Address> leftToJoin,
        boolean replaces,
        Instant at,
        String name,
        Outcome outcome,
        Stops stops) {

    /// `begun` are the hosts that it keeps stopped on request. On the `ended` ones, it has tried to start etcd or to
    /// set its data aside, and on the `started` ones the former. `retired` are those that it takes out.
    record Stops(
            Map<Address, PlannedStop> begun,
            List<Address> ended,
            List<Address> started,
            Map<Address, Retirement> retired) {
        Stops {
            begun = Map.copyOf(begun);
            ended = List.copyOf(ended);
            started = List.copyOf(started);
            retired = Map.copyOf(retired);
        }
    }

    enum Kind {
        ORDINARY,
        RECOVERY,
        /// A recovery that keeps one side of a split or starts from a backup, whose id may not be on record.
        SPLIT_RECOVERY,
        RESTORE,
        /// `accept data loss`. Its id, too, may not be on record.
        ACCEPTANCE
    }

    /// What its plan does with the cluster's history.
    sealed interface Outcome {}

    /// It loses no write, as far as its card said.
    record Keeps() implements Outcome {}

    /// It starts the members as they are, and its card warned that writes may be missing.
    record MayLose() implements Outcome {}

    /// The cluster continues from one copy, which may lack the data that was lost in a break.
    record Rebuilds(boolean leavesLossOpen) implements Outcome {}

    /// The cluster continues from a lesser copy. The mark still holds, so the next check finds what is missing.
    record PassesOver() implements Outcome {}

    record Accepts(Instant breakNoticed) implements Outcome {}

    static PastRun of(List<RunEntry> entries) {
        if (entries.isEmpty()) {
            throw new AuditRecord.StoreException("the record has nothing of a run that it lists");
        }
        var run = RunProgress.of(entries);
        var plan = run.plan();
        var kind = classify(plan);
        var suffixes = plan.actions(Action.SetAside.class).map(Action.SetAside::suffix);
        var isLeftServing = leavesMajorityStarted(run) || wasStartedByOthers(run, entries);
        return new PastRun(
                findSnapshotUses(run, kind, entries),
                kind,
                plan.onlyStops() ? new ClusterId(0) : plan.clusterId(),
                findReplacedId(plan),
                suffixes.findFirst().filter(_ -> kind == Kind.RESTORE),
                run.state(),
                run.hasChangedAnything(),
                run.passedPointsOfNoReturn().stream().anyMatch(step -> step <= run.verified())
                        || (kind == Kind.RESTORE && isLeftServing)
                        || leavesPodAlone(run),
                kind == Kind.RESTORE && !run.hasChangedAnything() ? 0 : highestRevision(plan),
                undidLiveRestore(run) && !isLeftServing ? List.of() : affectedHosts(run),
                plan.leftToJoin(),
                plan.ask().runbook().startsWith("replace-"),
                entries.getLast().at(),
                entries.getFirst().run().value(),
                findOutcome(plan, kind),
                findStops(run, entries.getLast().at()));
    }

    private static Stops findStops(RunProgress run, Instant at) {
        var plan = run.plan();
        var stop = new PlannedStop(plan.ask().asker(), at, plan.ask().reason());
        var begun = plan.actions(Action.LockStart.class)
                .filter(lock -> lock.reason() == StartLock.Reason.REQUESTED && run.state() == RunState.DONE)
                .collect(Collectors.toMap(Action.LockStart::host, _ -> stop));
        var ended = plan.steps().stream()
                .limit(run.begun())
                .filter(step -> step.effects().starts().isPresent()
                        || step.action().as(Action.SetAside.class).isPresent())
                .flatMap(step -> step.effects().host().stream())
                .distinct()
                .toList();
        var started = plan.steps().stream()
                .limit(run.begun())
                .filter(step -> step.effects().starts().isPresent())
                .flatMap(step -> step.effects().host().stream())
                .distinct()
                .toList();
        return new Stops(begun, ended, started, findRetired(run, at));
    }

    /// A retirement holds from the step that takes the member out, however the run ends. A host that the plan works
    /// on is retired only by a finished run, because until then it may be needed for a second try.
    private static Map<Address, Retirement> findRetired(RunProgress run, Instant at) {
        var plan = run.plan();
        var leaving = new HashMap<Address, MemberId>();
        plan.stopsOnReturn().forEach(host -> leaving.put(host, MemberId.NOBODY));
        plan.start().seats().forEach(seat -> leaving.put(seat.address(), seat.id()));
        if (run.state() != RunState.DONE) {
            if (run.passedPointsOfNoReturn().stream().noneMatch(step -> step <= run.verified())) {
                return Map.of();
            }
            plan.focus().forEach(host -> leaving.remove(host.address()));
        }
        Stream.of(run.verified(), plan.steps().size())
                .flatMap(done -> plan.membersAfter(done).seats().stream())
                .forEach(seat -> leaving.remove(seat.address()));
        var retired = new HashMap<Address, Retirement>();
        leaving.forEach((host, member) -> retired.put(
                host,
                new Retirement(
                        run.run().value(), at, member, plan.stopsOnReturn().contains(host))));
        return retired;
    }

    private static Outcome findOutcome(Plan plan, Kind kind) {
        if (kind != Kind.ORDINARY && plan.remarks().has(Remark.Kind.LESSER_COPY)) {
            return new PassesOver();
        }
        var rebuilds = new Rebuilds(plan.remarks().has(Remark.Kind.LOSS_STAYS_OPEN));
        return switch (kind) {
            case ORDINARY -> new Keeps();
            case RESTORE, SPLIT_RECOVERY -> rebuilds;
            case ACCEPTANCE -> new Accepts(plan.acceptedLoss().orElseThrow().noticed());
            case RECOVERY ->
                plan.survivor().isPresent()
                        ? rebuilds
                        : plan.remarks().has(Remark.Kind.DATA_RISK) ? new MayLose() : new Keeps();
        };
    }

    /// A host that is gone has no focus, but a plan that has removed its member has dealt with it. A plan that only
    /// removes a learner cleans up after an unfinished one, and leaves open what becomes of the host.
    private static List<Address> affectedHosts(RunProgress run) {
        var plan = run.plan();
        var removed = plan.actions(Action.RemoveMember.class)
                .filter(_ -> run.state() == RunState.DONE)
                .flatMap(removal ->
                        plan.start().seats().stream().filter(seat -> seat.id().equals(removal.member())))
                .toList();
        var startsNothing =
                plan.steps().stream().allMatch(step -> step.effects().starts().isEmpty());
        if (!removed.isEmpty() && removed.stream().noneMatch(Arithmetic.Seat::voter) && startsNothing) {
            return List.of();
        }
        var focused = plan.focus().stream().map(HostFocus::address);
        return Stream.concat(focused, removed.stream().map(Arithmetic.Seat::address))
                .distinct()
                .toList();
    }

    /// Only the restore of a cluster that serves begins with a snapshot.
    private static boolean undidLiveRestore(RunProgress run) {
        var plan = run.plan();
        return plan.makesItAnew()
                && plan.step(1).effects().pace() == Effects.Pace.DOWNLOADS_DATA
                && run.state() == RunState.FAILED
                && run.mark().isUndo()
                && run.left().isEmpty();
    }

    /// A restore that was given up is not undone once its members may have elected a leader.
    private static boolean leavesMajorityStarted(RunProgress run) {
        var plan = run.plan();
        var starts = IntStream.rangeClosed(1, plan.steps().size())
                .filter(number -> plan.step(number).effects().starts().isPresent())
                .filter(number -> plan.step(number)
                        .effects()
                        .host()
                        .filter(plan.founders()::contains)
                        .isPresent())
                .boxed()
                .toList();
        var standing = starts.stream()
                .filter(number -> number <= run.mark().step() || run.left().contains(number))
                .count();
        return run.state() == RunState.FAILED && run.mark().isUndo() && 2 * standing > starts.size();
    }

    /// The rollback of a recovery ends at a lone start that may have had clients.
    private static boolean leavesPodAlone(RunProgress run) {
        var number = run.mark().step();
        return run.state() == RunState.FAILED
                && number >= 1
                && run.isRollbackLimit(number)
                && run.plan()
                        .step(number)
                        .action()
                        .as(PodAction.StartInPod.class)
                        .filter(PodAction.StartInPod::forcesNewCluster)
                        .isPresent();
    }

    /// A playbook or a reboot may start the members of a paused restore. Its rollback then halts for good, and the next
    /// `abort` leaves the restored data on the hosts.
    private static boolean wasStartedByOthers(RunProgress run, List<RunEntry> entries) {
        var plan = run.plan();
        var standing = plan.steps().stream()
                .limit(Math.max(0, run.mark().step()))
                .filter(step -> step.action().as(Action.RestoreData.class).isPresent())
                .count();
        var lastHalt = entries.reversed().stream()
                .flatMap(entry -> entry.event() instanceof RunEvent.NeedsPerson halt ? Stream.of(halt) : Stream.empty())
                .findFirst();
        return run.state() == RunState.FAILED
                && run.phase() == RunProgress.StepPhase.GIVEN_UP
                && lastHalt.filter(halt -> !halt.choices().contains("retry")).isPresent()
                && 2 * standing > plan.actions(Action.RestoreData.class).count();
    }

    /// `quiet` is on record without an observation, and `stop member` says nothing about which data is the cluster's.
    boolean hasClusterId() {
        return !id.equals(new ClusterId(0));
    }

    boolean isDone() {
        return state == RunState.DONE;
    }

    /// Whether people have approved that the cluster continues from another copy, and it does.
    private boolean rebuildsCluster() {
        return outcome instanceof Rebuilds && (served || isDone());
    }

    boolean closesBreak() {
        return rebuildsCluster() && outcome instanceof Rebuilds(var leavesLossOpen) && !leavesLossOpen;
    }

    /// Whether people have chosen by this run to go on without whatever the cluster now lacks.
    boolean settlesLosses() {
        return closesBreak() || (isDone() && (outcome instanceof Accepts || outcome instanceof MayLose));
    }

    /// Whether writes may be missing since this run, with the consent of its approvers.
    boolean replacesHistory() {
        return rebuildsCluster() || (outcome instanceof MayLose && isDone());
    }

    /// Whether this cluster may be a copy that the run has started, and can still take back.
    boolean mayBeOnTrial(ClusterHealth.Clear health) {
        if (!touched || state.isOver() || replacesHistory()) {
            return false;
        }
        return switch (kind) {
            case ORDINARY, ACCEPTANCE -> false;
            case RESTORE -> health.id().equals(id);
            case RECOVERY ->
                outcome instanceof MayLose
                        || outcome instanceof PassesOver
                        || (outcome instanceof Rebuilds && health.members().size() == 1);
            case SPLIT_RECOVERY -> true;
        };
    }

    boolean hasAccepted(Instant breakNoticed) {
        return isDone() && outcome.equals(new Accepts(breakNoticed));
    }

    List<Address> hostsHeldDown() {
        if (isDone()) {
            return leftToJoin;
        }
        return (kind != Kind.ORDINARY || replaces) && touched ? hosts : List.of();
    }

    private static Kind classify(Plan plan) {
        if (plan.acceptedLoss().isPresent()) {
            return Kind.ACCEPTANCE;
        }
        if (plan.makesItAnew()) {
            return Kind.RESTORE;
        }
        if (!plan.hostsBySplitSide().isEmpty() || plan.remarks().has(Remark.Kind.FROM_BACKUP)) {
            return Kind.SPLIT_RECOVERY;
        }
        return (plan.ask().runbook().startsWith("recover-") && !plan.onlyPrepares()) ? Kind.RECOVERY : Kind.ORDINARY;
    }

    private static Optional<ClusterId> findReplacedId(Plan plan) {
        return plan.actions(Action.RestoreData.class)
                .findFirst()
                .flatMap(made -> Lineage.replacedWith(made.token()))
                .or(() -> plan.acceptedLoss().map(DataCheck.LossAccepted::lostAs))
                .or(() -> plan.steps().stream()
                        .flatMap(step -> step.after() instanceof RecoveryCheck.FurthestOfSide kept
                                ? kept.knownAs().stream()
                                : Stream.empty())
                        .findFirst());
    }

    private static long highestRevision(Plan plan) {
        return plan.steps().stream()
                .mapToLong(step -> step.after() instanceof ClusterCheck.AllHealthy(_, var revision)
                        ? revision
                        : step.after() instanceof RecoveryCheck.Reached(var least) ? least : 0)
                .max()
                .orElse(0);
    }

    private static RecordedSnapshotUses findSnapshotUses(RunProgress run, Kind kind, List<RunEntry> entries) {
        var plan = run.plan();
        var purpose = kind == Kind.RESTORE
                ? Provenance.Purpose.BEFORE_RESTORE
                : plan.ask().runbook().equals("save-snapshot")
                        ? Provenance.Purpose.REQUESTED
                        : Provenance.Purpose.BEFORE_REPAIR;
        return new RecordedSnapshotUses(
                plan.actions(Action.SaveSnapshot.class)
                        .filter(_ -> run.begun() > 0)
                        .collect(Collectors.toMap(Action.SaveSnapshot::fileName, _ -> purpose, (first, _) -> first)),
                plan.actions(Action.SendSnapshot.class)
                        .map(Action.SendSnapshot::fileName)
                        .map(path -> path.substring(path.lastIndexOf('/') + 1))
                        .findFirst(),
                RecordedDeletions.findGivenUp(run).stream().toList(),
                Optional.empty(),
                RecordedDeletions.listApproved(run, entries),
                List.of(),
                0,
                RecordedDeletions.listKeySources(run));
    }
}
