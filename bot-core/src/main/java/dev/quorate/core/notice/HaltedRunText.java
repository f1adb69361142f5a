package dev.quorate.core.notice;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Copies;
import dev.quorate.core.cluster.StartVerdict;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Step;
import dev.quorate.core.plan.Undo;
import dev.quorate.core.run.RunProgress;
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

    private HaltedRunText() {}

    /// Describes the state between two steps, or at a failed step.
    public static String of(RunProgress progress) {
        if (!progress.hasChangedAnything()) {
            return "Nothing has been changed.";
        }
        var next = progress.mark().step() <= progress.stepCount()
                        && progress.mark().step() >= 1
                ? " Next is " + progress.mark() + ": "
                        + progress.plan().step(progress.mark().step()).title() + "."
                : "";
        return describeDoneSteps(progress) + describePointOfNoReturn(progress) + next;
    }

    private static String describeDoneSteps(RunProgress progress) {
        var standing = progress.stepsInEffect();
        var steps = progress.stepCount();
        var done = switch (standing) {
            case 0 -> "None of the " + steps + " steps is done";
            case 1 -> "Step 1 of " + steps + " is done";
            default -> "Steps 1 to " + standing + " of " + steps + " are done";
        };
        if (!progress.left().isEmpty()) {
            return done + ". Not undone: " + listStepTitles(progress, stepsLeftInPlace(progress)) + ".";
        }
        return done + ". After the last step: " + ThreadNoticeFilter.describeQuorum(progress.quorum()) + ".";
    }

    private static IntStream stepsLeftInPlace(RunProgress progress) {
        return progress.left().stream().mapToInt(Integer::intValue).sorted();
    }

    private static String listStepTitles(RunProgress progress, IntStream steps) {
        var plan = progress.plan();
        return steps.mapToObj(
                        number -> "step " + number + " (" + plan.step(number).title() + ")")
                .collect(Collectors.joining(", "));
    }

    /// Warns of what a masked kubelet costs while the run stands, with a leading space.
    public static String warnOfStoppedKubelets(RunProgress progress) {
        var hosts = StoppedHostsText.hostsWithoutKubelet(progress);
        return hosts.isEmpty()
                ? ""
                : " kubelet is stopped on " + hosts.stream().map(Address::value).collect(Collectors.joining(", "))
                        + ". Five minutes after that stop, Kubernetes evicts the node's pods. To prevent that,"
                        + " continue this run before then.";
    }

    /// Describes what `abort` would do at this point, with a leading space.
    public static String describeAbort(RunProgress progress) {
        if (!progress.mark().isUndo()) {
            return describeFirstAbort(progress);
        }
        return progress.phase() == RunProgress.StepPhase.UNTOUCHED
                ? " Another `abort` ends the run and leaves everything as it is."
                : " `abort` skips this step and undoes the rest.";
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
                    return " `abort` will " + by.words() + "." + describeRollbackExtent(progress, number);
                }
                case Undo.Impossible _ -> {
                    return " `abort` ends the run and undoes nothing.";
                }
                case Undo.NotNeeded _ -> {}
            }
        }
        return "";
    }

    /// Says how far the rollback goes after its first step. It ends at the first step that has no undo.
    private static String describeRollbackExtent(RunProgress progress, int first) {
        var plan = progress.plan();
        var stays = IntStream.range(1, first).filter(progress::isRollbackLimit).max();
        var last = IntStream.range(stays.orElse(0) + 1, first)
                .filter(number -> plan.step(number).undo() instanceof Undo.By)
                .min();
        return (last.isEmpty() ? "" : " Then it undoes the earlier steps, back to step " + last.getAsInt() + ".")
                + (stays.isEmpty()
                        ? ""
                        : stays.getAsInt() == 1
                                ? " Step 1 stays done."
                                : " Steps 1 to " + stays.getAsInt() + " stay done.");
    }

    /// Returns what is left to do after an abort, in sentences with a leading space each.
    public static String describeWorkAfterAbort(RunProgress progress) {
        if (progress.plan().isLastComparison(progress.mark().step())) {
            return " Ask `health` to compare the data again.";
        }
        return StoppedHostsText.describeStoppedKubelets(progress)
                + (stepsNotUndone(progress).isEmpty()
                        ? ""
                        : " First ask `health`." + StoppedHostsText.describe(progress));
    }

    /// Like `describeAfterAbort`, where the undo could not start etcd again on these hosts.
    public static String describeAfterAbort(RunProgress progress, Set<Address> stopped) {
        if (stopped.isEmpty()) {
            return describeAfterAbort(progress);
        }
        var hosts = stopped.stream().map(Address::value).collect(Collectors.joining(" and "));
        var rest = describeAfterAbort(progress);
        return "etcd stays stopped on " + hosts + ". "
                + (rest.equals(ALL_UNDONE_TEXT) ? "The other changes were undone." : rest);
    }

    /// Describes the state after every reversible step was either undone or deliberately left in place.
    public static String describeAfterAbort(RunProgress progress) {
        if (progress.plan().isLastComparison(progress.mark().step())) {
            return "All changes of this plan are done and stay. I could not confirm that the voters hold the same"
                    + " data.";
        }
        if (progress.plan().isAfterLastChange(progress.mark().step())) {
            return "All changes to the cluster are done and stay.";
        }
        if (DefragmentResultText.appliesTo(progress.plan()) && progress.hasChangedAnything()) {
            return "What was compacted or defragmented stays so. A defragmentation that has begun goes on until etcd"
                    + " has finished it.";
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
            return "The backup is restored. It lacks any writes made while the member ran alone.";
        }
        return kept.isEmpty()
                ? ALL_UNDONE_TEXT
                : (AbortedRecoveryText.of(progress)
                                + describeNotUndone(progress)
                                + describePointOfNoReturn(progress)
                                + noteOthersUndone(progress))
                        .strip();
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
            return " Not undone: " + listStepTitles(progress, kept.stream().mapToInt(Integer::intValue)) + ".";
        }
        return " Steps 1 to " + last + " were not undone."
                + (progress.left().isEmpty()
                        ? ""
                        : " Not undone: " + listStepTitles(progress, stepsLeftInPlace(progress)) + ".");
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

    private static String describePointOfNoReturn(RunProgress progress) {
        var passed = progress.passedPointsOfNoReturn();
        return !passed.isEmpty() && progress.plan().step(passed.getFirst()).undo() instanceof Undo.Impossible(var why)
                ? " Step " + passed.getFirst() + " cannot be undone: " + why + "."
                : "";
    }

    /// Returns what a restarted bot reports about a run that it finds open.
    public static String describeOpenRun(RunProgress progress) {
        return switch (progress.state()) {
            case WAITING ->
                "The plan still waits. It " + progress.request().describeNeededVotes(progress.votes()) + ".";
            case NEEDS_PERSON, STOPPED ->
                Sentences.joinLines(
                        "The run is still halted: " + progress.last(),
                        EventNotices.describeChoices(progress.choices()));
            case RUNNING, PAUSED, DONE, FAILED, DENIED, EXPIRED, VOID ->
                "When I left, " + progress.mark() + " " + describePhase(progress.phase()) + ". " + of(progress);
        };
    }

    private static String describePhase(RunProgress.StepPhase phase) {
        return switch (phase) {
            case UNTOUCHED -> "had not begun";
            case INTENDED, UNKNOWN -> "had begun, with an unknown outcome";
            case ACTED, ACTED_IN_VAIN -> "had run, but was not confirmed";
            case FAILED -> "had failed";
            case GIVEN_UP -> "was skipped";
        };
    }
}
