package dev.quorate.core.run;

import dev.quorate.core.approval.PlanSupporters;
import dev.quorate.core.approval.Request;
import dev.quorate.core.approval.Vote;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Quorum;
import dev.quorate.core.fingerprint.Fingerprint;
import dev.quorate.core.plan.Digest;
import dev.quorate.core.plan.Effects;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.RecoveryCheck;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Undo;
import dev.quorate.core.plan.Verdict;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The state of a run, derived only from its events.
///
/// - `place`: where it was asked for; `mirrors`: where else it is shown, at most one in each other chat
/// - `votes`: the counted votes; `support`: who currently supports the run
/// - `mark`, `phase`: the step that is next or under way, and what is known about it
/// - `verified`: the steps verified so far, going forward; `begun`: the last step that was ever intended
/// - `baseline`: the last accepted observation, which the next observation is compared with
/// - `deferrals`: how many times in a row the step at `mark` was deferred
/// - `misses`: how many times in a row it was tried and found not to have happened
/// - `left`: steps that could not be undone and that a person chose to leave
/// - `last`: the latest status sentence; `choices`: the commands that a person may give
/// - `quorum`: as seen by the last verification, or by the plan before the first one
/// - `permitted`: when the last vote came in; Instant.EPOCH until then
/// - `checks`: what each verified step has proven, by its number
public record RunProgress(
        RunId run,
        Request request,
        Place place,
        List<Place> mirrors,
        RunState state,
        List<Vote> votes,
        PlanSupporters support,
        Mark mark,
        StepPhase phase,
        int verified,
        int begun,
        Fingerprint baseline,
        int deferrals,
        int misses,
        boolean stopAsked,
        List<Integer> left,
        List<String> choices,
        String last,
        Instant permitted,
        Instant updated,
        long sequence,
        Quorum quorum,
        Map<Integer, RunEvent.Checks> checks) {
    /// What is known of the step at the mark.
    public enum StepPhase {
        UNTOUCHED,
        INTENDED,
        ACTED,
        UNKNOWN,
        /// Refused, or the check before it did not hold.
        FAILED,
        /// The action reported success, but it was not verified in time.
        ACTED_IN_VAIN,
        /// The undo could not continue, and a person chose to leave this step and all before it.
        GIVEN_UP;

        boolean mayHaveActed() {
            return this != UNTOUCHED && this != FAILED;
        }
    }

    public RunProgress {
        mirrors = List.copyOf(mirrors);
        votes = List.copyOf(votes);
        left = List.copyOf(left);
        choices = List.copyOf(choices);
        checks = Map.copyOf(checks);
    }

    /// Folds the entries of a run. The first entry must be its proposal.
    public static RunProgress of(List<RunEntry> entries) {
        if (entries.isEmpty() || !(entries.getFirst().event() instanceof RunEvent.Proposed proposed)) {
            throw new IllegalArgumentException("a run begins with its proposal");
        }
        var progressBuilder = new RunProgressBuilder(entries.getFirst(), proposed);
        entries.subList(1, entries.size()).forEach(progressBuilder::apply);
        return progressBuilder.build();
    }

    /// Returns the progress after one more event.
    public RunProgress withEntry(RunEntry entry) {
        var progressBuilder = new RunProgressBuilder(this);
        progressBuilder.apply(entry);
        return progressBuilder.build();
    }

    /// Returns all places where the run is shown, beginning with the one where it was asked for.
    public List<Place> places() {
        return Stream.concat(Stream.of(place), mirrors.stream()).toList();
    }

    /// Where it is shown in this chat, if it is.
    public Optional<Place> placeIn(String chat) {
        return places().stream().filter(one -> one.chat().equals(chat)).findFirst();
    }

    /// The plan that this run carries out.
    public Digest digest() {
        return request.digest();
    }

    public Plan plan() {
        return request.plan();
    }

    /// Returns the account ids of the asker and the approvers in this chat.
    public List<String> accountsIn(String chat) {
        return Stream.concat(
                        request.origin().accounts().stream(),
                        Vote.approvals(votes).stream().map(Vote::account))
                .filter(account -> account.startsWith(chat + ":"))
                .map(account -> account.substring(chat.length() + 1))
                .distinct()
                .toList();
    }

    /// Returns the state as people read it.
    public String stateLabel() {
        return state.labelFor(mark, votes);
    }

    public String statusInOneLine() {
        return last.replace('\n', ' ');
    }

    public int stepCount() {
        return request.plan().steps().size();
    }

    /// Whether the check after this step is known to have been made, and to have held.
    public boolean hasPassed(int step) {
        var recorded = checks.get(step);
        return recorded != null && recorded.passed();
    }

    /// Whether the cluster had its earlier data after the last step. Empty if the run has no such result.
    public Optional<Verdict> historyAtEnd() {
        return Optional.ofNullable(checks.get(stepCount())).flatMap(RunEvent.Checks::history);
    }

    public Optional<MeasuredLoss> measuredLoss() {
        return checks.values().stream().flatMap(made -> made.loss().stream()).findAny();
    }

    /// How many steps, from the first on, are verified and not undone.
    public int stepsInEffect() {
        return mark.isUndo() ? Math.min(verified, mark.step()) : verified;
    }

    /// Returns the later steps that have begun together with the one at the mark, and have no result yet.
    public List<Integer> concurrentSteps() {
        return mark.isUndo()
                ? List.of()
                : IntStream.rangeClosed(mark.step() + 1, begun).boxed().toList();
    }

    /// Returns the step with which an abort begins. A step that failed or was not done may still be half done, such
    /// as a unit that was masked but could not be stopped. If it has an undo, that first checks whether there is
    /// anything to undo.
    public int firstStepToUndo() {
        if (!concurrentSteps().isEmpty()) {
            return begun;
        }
        return mark.isUndo() || phase.mayHaveActed() || isHalfDone() || isOnlyComparisonLeft() || mayFollowLoneStart()
                ? mark.step()
                : mark.step() - 1;
    }

    /// Whether the rollback ends at this step, so that it and all before it stay.
    public boolean isRollbackLimit(int step) {
        return request.plan().step(step).pointOfNoReturn() || (verified >= step && mayHaveServedAlone(step));
    }

    private boolean mayFollowLoneStart() {
        return mark.step() > 1 && mayHaveServedAlone(mark.step() - 1);
    }

    /// A member that may have served alone is never rolled back. The undo of the next step restarts it with its usual
    /// settings instead. A plan without this check has no such undo.
    private boolean mayHaveServedAlone(int step) {
        return request.plan().step(step).after() instanceof RecoveryCheck.MayServe;
    }

    /// Whether all changes are done and verified, and only the data comparison is left. Removing the member that
    /// joined would not repair another member's data.
    private boolean isOnlyComparisonLeft() {
        return request.plan().isAfterLastChange(mark.step());
    }

    private boolean isHalfDone() {
        return begun >= mark.step() && request.plan().step(mark.step()).undo() instanceof Undo.By;
    }

    /// Returns the hosts on which a verified step has started etcd, each with that step. A host whose start or stop
    /// is under way is left out. The undo of a restore stops every member, so it has none.
    public SortedMap<Address, Integer> startedHosts() {
        var started = new TreeMap<Address, Integer>();
        if (mark.isUndo() && request.plan().makesItAnew()) {
            return started;
        }
        for (var number = 1; number <= Math.min(mark.step(), stepCount()); number++) {
            var effects = request.plan().step(number).effects();
            if (effects.runsUnit() && number < mark.step() && number <= verified) {
                started.put(effects.host().orElseThrow(), number);
            } else if (!(effects.etcd() instanceof Effects.Lifecycle.Untouched)) {
                effects.host().ifPresent(started::remove);
            }
        }
        return started;
    }

    /// Whether anything was changed, or may have been.
    public boolean hasChangedAnything() {
        return changesAnything(request.plan(), begun);
    }

    /// Whether the first `steps` steps change anything.
    static boolean changesAnything(Plan plan, int steps) {
        return plan.steps().subList(0, Math.min(steps, plan.steps().size())).stream()
                .anyMatch(step -> step.changes() && step.risk() != Risk.READ_ONLY);
    }

    /// Whether this step is the first one that changes something.
    public boolean isFirstChange(Mark step) {
        return !hasChangedAnything() && changesAnythingUpTo(step);
    }

    public boolean changesAnythingUpTo(Mark step) {
        return changesAnything(request.plan(), step.step());
    }

    /// Returns the points of no return that were or may have been passed, in order.
    public List<Integer> passedPointsOfNoReturn() {
        var last = mark.isUndo() || !phase.mayHaveActed() ? verified : Math.max(verified, mark.step());
        return IntStream.rangeClosed(1, Math.min(last, stepCount()))
                .filter(number -> request.plan().step(number).pointOfNoReturn())
                .boxed()
                .toList();
    }
}
