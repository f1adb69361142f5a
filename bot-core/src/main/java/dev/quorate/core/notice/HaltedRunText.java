package dev.quorate.core.notice;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.Amounts;
import dev.quorate.core.cluster.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Copies;
import dev.quorate.core.cluster.StartVerdict;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Step;
import dev.quorate.core.plan.Undo;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Describes in a sentence or two the state that a halted run leaves behind.
public final class HaltedRunText {
    private static final int MAX_STEPS_NAMED = 3;
    private static final String ALL_UNDONE_TEXT = "All changes were undone.";

    private static final String ABORT_OF_STOPPED_ROLLBACK_TEXT = " Saying `abort` again also continues the rollback.";

    private HaltedRunText() {}

    /// Describes the state between two steps, with the health that the last step saw.
    public static String of(RunProgress progress) {
        return describeChanges(progress)
                + (progress.hasChangedAnything() ? " " + HealthText.describeLastSeen(progress) : "");
    }

    /// Describes the state at a halt, with the health that was just observed.
    public static String of(RunProgress progress, ClusterState seen) {
        return describeChanges(progress) + " " + HealthText.describeNow(seen);
    }

    private static String describeChanges(RunProgress progress) {
        return progress.hasChangedAnything()
                ? describeDoneSteps(progress) + describePointOfNoReturn(progress, true)
                : "Nothing has been changed.";
    }

    /// Describes a run that was stopped on request, and ends with what its two commands do.
    public static String describeStop(RunProgress progress) {
        var resume = describeContinuation(progress, "resume");
        var abort = progress.mark().isUndo() ? ABORT_OF_STOPPED_ROLLBACK_TEXT : describeFirstAbort(progress);
        return Sentences.joinLines(
                of(progress) + warnOfStoppedKubelets(progress),
                resume.isEmpty() ? "`resume` finishes the run." : resume,
                abort.isEmpty() ? "`abort` ends the run." : abort);
    }

    /// Says where `resume` or `retry` would go on, or nothing if no step is left.
    public static String describeContinuation(RunProgress progress, String command) {
        var mark = progress.mark();
        return mark.step() < 1 || mark.step() > progress.stepCount()
                ? ""
                : "`" + command + "` continues " + (mark.isUndo() ? "the rollback by undoing " : "with ")
                        + nameStep(progress) + ".";
    }

    /// Returns `step 3 (Remove member 10.0.1.2)` for the step at the mark.
    private static String nameStep(RunProgress progress) {
        return listStepTitles(progress, IntStream.of(progress.mark().step()));
    }

    /// Says that the step at the mark, or its undo, has failed, and why.
    public static String describeFailure(RunProgress progress) {
        var what = progress.mark().isUndo()
                ? introduceFailedUndo(
                        nameStep(progress), progress.plan().step(progress.mark().step()))
                : nameStep(progress) + " failed: ";
        return what + Sentences.withFullStop(progress.last());
    }

    /// Says what the undo of the step with this name had to do. The reason for its failure follows.
    static String introduceFailedUndo(String name, Step step) {
        return "I could not undo " + name + ". To undo it, I must "
                + step.undo().words() + ". That failed: ";
    }

    private static String describeDoneSteps(RunProgress progress) {
        var standing = progress.stepsInEffect();
        var count = standing + " of " + Amounts.count(progress.stepCount(), "step");
        if (progress.mark().step() < 1 && progress.left().isEmpty()) {
            return "All steps are undone.";
        }
        var done = progress.mark().isUndo()
                ? "The rollback is not finished: " + count + Amounts.plural(standing, " is", " are")
                        + " still in effect."
                : standing == 0 ? "No step is complete yet." : "I have completed " + count + ".";
        return progress.left().isEmpty()
                ? done
                : done + " Earlier, I skipped the undo of " + listStepTitles(progress, stepsLeftInPlace(progress))
                        + ".";
    }

    private static IntStream stepsLeftInPlace(RunProgress progress) {
        return progress.left().stream().mapToInt(Integer::intValue).sorted();
    }

    /// Names steps that do the same on several hosts together.
    private static String listStepTitles(RunProgress progress, IntStream steps) {
        var plan = progress.plan();
        var alike = steps.boxed()
                .collect(Collectors.groupingBy(
                        number -> titleWithoutHost(plan.step(number)), LinkedHashMap::new, Collectors.toList()));
        return Amounts.list(alike.values().stream()
                .map(numbers -> nameAlikeSteps(plan, numbers))
                .toList());
    }

    private static String titleWithoutHost(Step step) {
        var onHost = step.effects()
                .host()
                .map(host -> " on " + host)
                .filter(step.title()::endsWith)
                .orElse("");
        return step.title().substring(0, step.title().length() - onHost.length());
    }

    private static String nameAlikeSteps(Plan plan, List<Integer> numbers) {
        var first = plan.step(numbers.getFirst());
        if (numbers.size() == 1) {
            return "step " + numbers.getFirst() + " (" + first.title() + ")";
        }
        var hosts = numbers.stream()
                .flatMap(number -> plan.step(number).effects().host().stream())
                .map(Address::value)
                .distinct()
                .toList();
        var title = titleWithoutHost(first);
        return "steps " + Amounts.list(numbers.stream().map(String::valueOf).toList()) + " (" + title
                + (title.equals(first.title()) ? "" : " on " + Amounts.list(hosts)) + ")";
    }

    /// Warns of what a masked kubelet costs while the run stands, with a leading space.
    public static String warnOfStoppedKubelets(RunProgress progress) {
        var hosts = StoppedHostsText.hostsWithoutKubelet(progress);
        return hosts.isEmpty()
                ? ""
                : " kubelet is stopped on " + hosts.stream().map(Address::value).collect(Collectors.joining(", "))
                        + ". Five minutes after that stop, Kubernetes evicts the node's pods. To prevent that,"
                        + " continue this run within those five minutes.";
    }

    /// Describes what `abort` would do at this point, with a leading space.
    public static String describeAbort(RunProgress progress) {
        if (!progress.mark().isUndo()) {
            return describeFirstAbort(progress);
        }
        if (progress.state() == RunState.STOPPED) {
            return ABORT_OF_STOPPED_ROLLBACK_TEXT;
        }
        return progress.phase() == RunProgress.StepPhase.UNTOUCHED
                ? " Saying `abort` again ends the run and leaves everything as it is."
                : " Saying `abort` again leaves step " + progress.mark().step() + " in effect"
                        + (progress.mark().step() > 1
                                ? ", and continues the rollback with the earlier steps."
                                : ", and ends the run.");
    }

    /// Describes the first thing that `abort` would do, because it may have a cost. Returns an empty string if there
    /// is nothing to undo or the rollback is already under way.
    public static String describeFirstAbort(RunProgress progress) {
        if (progress.plan().isAfterLastChange(progress.mark().step())) {
            var starts = progress.plan().actions(Action.StartDependents.class);
            return starts.findAny().isPresent()
                    ? " `abort` undoes nothing. It starts the dependent units that can start, and ends the run."
                    : " `abort` ends the run and leaves everything as it is.";
        }
        for (var number = progress.mark().isUndo() ? 0 : progress.firstStepToUndo(); number > 0; number--) {
            switch (progress.plan().step(number).undo()) {
                case Undo.By by -> {
                    return describeRollback(progress, number, describeUndo(progress, by));
                }
                case Undo.Impossible _ -> {
                    return " `abort` ends the run here: the completed steps stay in effect, and the others do not run.";
                }
                case Undo.NotNeeded _ -> {}
            }
        }
        return "";
    }

    /// An undo that only starts etcd has nothing to do where a later step has started it, unless it is down again.
    private static String describeUndo(RunProgress progress, Undo.By undo) {
        return undo.actions().stream()
                .findFirst()
                .filter(_ -> undo.actions().size() == 1)
                .flatMap(action -> action.as(Action.UnmaskAndStart.class))
                .map(Action.UnmaskAndStart::host)
                .filter(host -> undo.restarts().contains(host)
                        && progress.startedHosts().containsKey(host))
                .map(host ->
                        "check that etcd runs on " + host + ", and start it only if it is down and a start is safe")
                .orElse(undo.words());
    }

    /// Says how far the rollback goes, and what it does first. It ends at the first step that has no undo.
    private static String describeRollback(RunProgress progress, int first, String firstUndo) {
        var plan = progress.plan();
        var kept = IntStream.range(1, first)
                .filter(progress::isRollbackLimit)
                .max()
                .orElse(0);
        var undoesMore = IntStream.range(kept + 1, first)
                .anyMatch(number -> plan.step(number).undo() instanceof Undo.By);
        var steps = kept == 0 ? "this run's changes" : "the changes after step " + kept;
        var rollback = undoesMore
                ? " `abort` undoes " + steps + ", the latest first. It will first " + firstUndo + "."
                : " `abort` will " + firstUndo + ". That undoes step " + first + " and ends the run.";
        return kept == 0
                ? rollback
                : rollback + (kept == 1 ? " Step 1 stays" : " Steps 1 to " + kept + " stay") + " in effect.";
    }

    /// Returns what is left to do after an abort, in sentences with a leading space each.
    public static String describeWorkAfterAbort(RunProgress progress) {
        if (progress.plan().isLastComparison(progress.mark().step())) {
            return " Ask `health` to compare the data again.";
        }
        var hosts = StoppedHostsText.describe(progress);
        // The way back for each host needs a quorum.
        var work = hosts.isEmpty() || !progress.quorum().holds()
                ? " Before you change anything, ask `diagnose`." + hosts
                : hosts;
        return StoppedHostsText.describeStoppedKubelets(progress)
                + (stepsNotUndone(progress).isEmpty() ? "" : work);
    }

    /// Like `describeAfterAbort`, where the undo could not start etcd again on these hosts.
    public static String describeAfterAbort(RunProgress progress, Set<Address> stopped) {
        if (stopped.isEmpty()) {
            return describeAfterAbort(progress);
        }
        var hosts = stopped.stream().map(Address::value).collect(Collectors.joining(" and "));
        var rest = describeKeptSteps(progress, stopped);
        return "etcd stays stopped on " + hosts + ". "
                + (rest.equals(ALL_UNDONE_TEXT) ? "The other changes were undone." : rest);
    }

    /// Describes the state after every reversible step was either undone or deliberately left in place.
    public static String describeAfterAbort(RunProgress progress) {
        return describeKeptSteps(progress, Set.of());
    }

    private static String describeKeptSteps(RunProgress progress, Set<Address> stopped) {
        if (progress.plan().isLastComparison(progress.mark().step())) {
            return "All changes of this plan stay in effect. I could not confirm that the members hold the same"
                    + " data.";
        }
        if (progress.plan().isAfterLastChange(progress.mark().step())) {
            return "All changes to the cluster were made, and stay in effect.";
        }
        if (DefragmentResultText.appliesTo(progress.plan()) && progress.hasChangedAnything()) {
            return "The completed steps stay in effect, and the remaining steps will not run."
                    + noteRunningDefragment(progress);
        }
        var kept = stepsNotUndone(progress);
        var running = hostsLeftRunning(progress);
        if (kept.isEmpty() && !running.isEmpty() && !AbortedRecoveryText.wasStartedAlone(progress)) {
            return "etcd keeps running on " + running + ", with all writes made since its start. The rest was undone.";
        }
        var renewed = hostsLeftRenewed(progress);
        if (kept.isEmpty() && !renewed.isEmpty()) {
            return "The new certificates stay on " + renewed
                    + ", because the old ones have expired. The rest was undone.";
        }
        if (kept.isEmpty() && AbortedRecoveryText.wasStartedAlone(progress)) {
            return "The member's data was restored from its backup. That backup lacks any writes made while the member"
                    + " ran alone.";
        }
        return kept.isEmpty()
                ? ALL_UNDONE_TEXT
                : (AbortedRecoveryText.of(progress, stopped) + describeNotUndone(progress) + noteOthersUndone(progress))
                        .strip();
    }

    private static String noteRunningDefragment(RunProgress progress) {
        return progress.plan()
                .step(progress.begun())
                .action()
                .as(Action.Defragment.class)
                .filter(_ -> progress.begun() > progress.verified())
                .map(one -> " etcd may still be defragmenting " + one.endpoint().host()
                        + ", and will finish that by itself.")
                .orElse("");
    }

    /// Lists the hosts of a joint start, which has no undo. Other plans start only what they have stopped or added.
    private static String hostsLeftRunning(RunProgress progress) {
        var plan = progress.plan();
        return plan.steps().stream()
                .limit(plan.makesItAnew() ? 0 : progress.verified())
                .filter(step -> step.risk() == Risk.DISASTER && step.undo() instanceof Undo.NotNeeded)
                .filter(step -> step.effects().starts().isPresent())
                .map(Step::target)
                .collect(Collectors.joining(", "));
    }

    private static String hostsLeftRenewed(RunProgress progress) {
        return progress.plan().steps().stream()
                .limit(progress.verified())
                .filter(step -> step.undo() instanceof Undo.NotNeeded)
                .flatMap(step -> step.action().as(Action.InstallCertificates.class).stream())
                .map(install -> install.host().value())
                .collect(Collectors.joining(", "));
    }

    private static List<Integer> stepsNotUndone(RunProgress progress) {
        var plan = progress.plan();
        return IntStream.concat(
                        IntStream.rangeClosed(1, Math.max(0, progress.mark().step())), stepsLeftInPlace(progress))
                .filter(number -> !(plan.step(number).undo() instanceof Undo.NotNeeded))
                .boxed()
                .toList();
    }

    /// Names each step, except for a long run of steps that the plan meant to stay.
    private static String describeNotUndone(RunProgress progress) {
        var kept = stepsNotUndone(progress);
        var last = progress.mark().step();
        if (kept.size() <= MAX_STEPS_NAMED || last < 1 || !progress.isRollbackLimit(last)) {
            return " Still in effect: " + listStepTitles(progress, kept.stream().mapToInt(Integer::intValue)) + "."
                    + explainRollbackEnd(progress, false);
        }
        return " Steps 1 to " + last + " are still in effect." + explainRollbackEnd(progress, true)
                + (progress.left().isEmpty()
                        ? ""
                        : " I could not undo " + listStepTitles(progress, stepsLeftInPlace(progress)) + ".");
    }

    /// Describes data that hosts have and the cluster lacks, and why etcd stays `stopped` on others, in whole
    /// sentences with a leading space each.
    public static String describeHostOnlyData(ClusterState seen, Map<Address, StartVerdict> stopped) {
        var copies = seen.health() instanceof ClusterHealth.Clear health
                ? Optional.of(new Copies(seen, health))
                : Optional.<Copies>empty();
        var unique = copies.map(Copies::unique).orElse(List.of());
        return stopped.entrySet().stream()
                        .filter(host -> !unique.contains(host.getKey()))
                        .map(host -> RefusedStartText.describeAfterAbort(host.getKey(), host.getValue()))
                        .collect(Collectors.joining())
                + copies.map(HaltedRunText::describeHostOnlyData).orElse("");
    }

    private static String describeHostOnlyData(Copies copies) {
        return copies.unique().stream()
                .map(host -> " " + host + " has data that the cluster lacks: " + copies.words(host)
                        + ". Keep etcd stopped there, and ask " + copies.rescueCommand(host) + ".")
                .collect(Collectors.joining());
    }

    private static String noteOthersUndone(RunProgress progress) {
        return progress.begun() > progress.mark().step() ? " The other steps were undone." : "";
    }

    /// Leaves out a step that only ends a rollback, as a comparison may. The text about `abort` covers that.
    private static String describePointOfNoReturn(RunProgress progress, boolean withTitle) {
        var plan = progress.plan();
        return progress.passedPointsOfNoReturn().stream()
                .filter(plan::isIrreversible)
                .findFirst()
                .map(number -> " Step " + number
                        + (withTitle ? " (" + plan.step(number).title() + ")" : "") + " cannot be undone: "
                        + whyNoUndo(plan.step(number)) + ".")
                .orElse("");
    }

    /// Says why an abort has left steps in effect.
    private static String explainRollbackEnd(RunProgress progress, boolean withTitle) {
        var irreversible = describePointOfNoReturn(progress, withTitle);
        var passed = progress.passedPointsOfNoReturn();
        return irreversible.isEmpty() && !passed.isEmpty()
                ? " A rollback cannot go back past step " + passed.getLast() + ", because "
                        + whyNoUndo(progress.plan().step(passed.getLast())) + "."
                : irreversible;
    }

    private static String whyNoUndo(Step step) {
        return step.undo() instanceof Undo.Impossible(var why)
                ? why
                : step.undo().words();
    }

    /// Returns what a restarted bot reports about a run that it finds open.
    public static String describeOpenRun(RunProgress progress) {
        return switch (progress.state()) {
            case WAITING ->
                "The plan is still waiting. It " + progress.request().describeNeededVotes(progress.votes()) + ".";
            case STOPPED -> "The run is still stopped. " + describeStop(progress);
            case NEEDS_PERSON ->
                Sentences.joinLines(
                        "The run is still halted: " + progress.last(),
                        EventNotices.describeChoices(progress.choices()));
            case RUNNING, PAUSED, DONE, FAILED, DENIED, EXPIRED, VOID ->
                "At that time, " + progress.mark() + " " + describePhase(progress.phase()) + ". " + of(progress);
        };
    }

    private static String describePhase(RunProgress.StepPhase phase) {
        return switch (phase) {
            case UNTOUCHED -> "had not begun";
            case INTENDED, UNKNOWN -> "had begun, with an unknown outcome";
            case ACTED, ACTED_IN_VAIN -> "had run, but I had not verified it yet";
            case FAILED -> "had failed";
            case GIVEN_UP -> "was skipped";
        };
    }
}
