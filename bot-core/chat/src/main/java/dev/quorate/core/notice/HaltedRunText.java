package dev.quorate.core.notice;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.FindingText;
import dev.quorate.core.finding.Report;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Effects;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Step;
import dev.quorate.core.plan.Undo;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
import dev.quorate.core.run.UndoReview;
import dev.quorate.core.text.Amounts;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Describes in a sentence or two the state that a halted run leaves behind.
public final class HaltedRunText {

    private static final String ABORT_OF_STOPPED_ROLLBACK_TEXT = " Saying `abort` again also continues the rollback.";

    private static final String CERTIFICATES_TEXT =
            " A host keeps its new certificates if the old ones have expired by then.";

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

    /// Says how many steps are done, and whether one of them cannot be undone.
    public static String describeChanges(RunProgress progress) {
        return progress.hasChangedAnything()
                ? describeDoneSteps(progress)
                        + describeConcurrentSteps(progress)
                        + KeyResultText.describeUnfinished(progress)
                        + describePointOfNoReturn(progress, true)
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

    /// Returns the findings that a run posts before it halts.
    static Report reportCauses(List<Finding> findings) {
        var lead = Stream.of(
                Report.Row.text("I looked for the reason why this run cannot continue, and found this:"),
                Report.Row.GAP);
        return Report.of(Stream.concat(lead, FindingText.report(findings).rows().stream())
                        .toList())
                .about(findings);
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

    private static String describeConcurrentSteps(RunProgress progress) {
        var steps = progress.concurrentSteps();
        return steps.isEmpty()
                ? ""
                : " I have also begun "
                        + listStepTitles(progress, steps.stream().mapToInt(Integer::intValue)) + ".";
    }

    static IntStream stepsLeftInPlace(RunProgress progress) {
        return progress.left().stream().mapToInt(Integer::intValue).sorted();
    }

    /// Names steps that do the same on several hosts together.
    static String listStepTitles(RunProgress progress, IntStream steps) {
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

    /// Like `describeAbort`, with the undos that it would skip in this observation.
    public static String describeAbort(RunProgress progress, ClusterState seen) {
        var skipped = new LinkedHashMap<String, List<Integer>>();
        var forecast = UndoReview.forecast(progress, seen);
        forecast.forEach((number, why) ->
                skipped.computeIfAbsent(why, _ -> new ArrayList<>()).add(number));
        return (progress.mark().isUndo() ? describeAbort(progress) : describeFirstAbort(progress, forecast.keySet()))
                + skipped.entrySet().stream()
                        .map(reason -> " It will not undo "
                                + listStepTitles(
                                        progress, reason.getValue().stream().mapToInt(Integer::intValue))
                                + ", because " + reason.getKey() + ".")
                        .collect(Collectors.joining());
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
        return describeFirstAbort(progress, Set.of());
    }

    private static String describeFirstAbort(RunProgress progress, Set<Integer> skipped) {
        if (progress.plan().isAfterLastChange(progress.mark().step())) {
            var starts = progress.plan().actions(Action.StartDependents.class);
            return starts.findAny().isPresent()
                    ? " `abort` undoes nothing. It starts the dependent units that can start, and ends the run."
                    : " `abort` ends the run and leaves everything as it is.";
        }
        for (var number = progress.mark().isUndo() ? 0 : progress.firstStepToUndo(); number > 0; number--) {
            switch (progress.plan().step(number).undo()) {
                case Undo.By by -> {
                    return describeRollback(progress, number, describeUndo(progress, by), skipped.contains(number))
                            + (UndoReview.restoresCertificates(progress) ? CERTIFICATES_TEXT : "");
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
                .map(Action::effects)
                .filter(Effects::resumes)
                .flatMap(Effects::host)
                .filter(host -> undo.restarts().contains(host)
                        && progress.startedHosts().containsKey(host))
                .map(host ->
                        "check that etcd runs on " + host + ", and start it only if it is down and a start is safe")
                .orElse(undo.words());
    }

    /// Says how far the rollback goes, and what it does first. It ends at the first step that has no undo.
    private static String describeRollback(RunProgress progress, int first, String firstUndo, boolean isFirstSkipped) {
        var plan = progress.plan();
        var kept = IntStream.range(1, first)
                .filter(progress::isRollbackLimit)
                .max()
                .orElse(0);
        var undoesMore = IntStream.range(kept + 1, first)
                .anyMatch(number -> plan.step(number).undo() instanceof Undo.By);
        var steps = kept == 0 ? "this run's changes" : "the changes after step " + kept;
        String rollback;
        if (UndoReview.mayKeepPodHeld(progress)) {
            rollback = " `abort` undoes " + steps + " only where that is safe. A pod stays held if its start could"
                    + " lose data.";
        } else if (isFirstSkipped) {
            rollback = " `abort` undoes " + steps + " only where that is safe.";
        } else if (undoesMore) {
            rollback = " `abort` undoes " + steps + ", the latest first. It will first " + firstUndo + ".";
        } else {
            rollback = " `abort` will " + firstUndo + ". That undoes step " + first + " and ends the run.";
        }
        return kept == 0
                ? rollback
                : rollback + (kept == 1 ? " Step 1 stays" : " Steps 1 to " + kept + " stay") + " in effect.";
    }

    /// Leaves out a step that only ends a rollback, as a comparison may. The text about `abort` covers that.
    static String describePointOfNoReturn(RunProgress progress, boolean withTitle) {
        var plan = progress.plan();
        return progress.passedPointsOfNoReturn().stream()
                .filter(plan::isIrreversible)
                .findFirst()
                .map(number -> " Step " + number
                        + (withTitle ? " (" + plan.step(number).title() + ")" : "") + " cannot be undone: "
                        + whyNoUndo(plan.step(number)) + ".")
                .orElse("");
    }

    static String whyNoUndo(Step step) {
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
