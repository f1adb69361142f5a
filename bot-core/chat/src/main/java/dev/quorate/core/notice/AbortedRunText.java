package dev.quorate.core.notice;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.Copies;
import dev.quorate.core.assessment.safety.StartVerdict;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Step;
import dev.quorate.core.plan.Undo;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunProgress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// The last message of an aborted run: what stays in effect, and what is left to do.
public final class AbortedRunText {
    private static final int MAX_STEPS_NAMED = 3;
    private static final String ALL_UNDONE_TEXT = "All changes were undone.";

    private AbortedRunText() {}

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

    /// Like the other one, but says what the undo has answered about keys: clients may have changed some, which stay.
    public static String describeAfterAbort(RunProgress progress, List<RunEntry> entries, Set<Address> stopped) {
        return KeyResultText.of(progress, entries).orElseGet(() -> describeAfterAbort(progress, stopped));
    }

    /// Describes the state after every reversible step was either undone or deliberately left in place. `stopped` are
    /// the hosts where the undo could not start etcd again.
    public static String describeAfterAbort(RunProgress progress, Set<Address> stopped) {
        var rest = describeKeptSteps(progress, stopped);
        if (stopped.isEmpty()) {
            return rest;
        }
        var hosts = stopped.stream().map(Address::value).collect(Collectors.joining(" and "));
        return "etcd stays stopped on " + hosts + ". "
                + (rest.equals(ALL_UNDONE_TEXT) ? "The other changes were undone." : rest);
    }

    private static String describeKeptSteps(RunProgress progress, Set<Address> stopped) {
        if (progress.plan().isLastComparison(progress.mark().step())) {
            return "All changes of this plan stay in effect. I could not confirm that the members hold the same"
                    + " data.";
        }
        if (progress.plan().isAfterLastChange(progress.mark().step())) {
            return "All changes to the cluster were made, and stay in effect.";
        }
        if ((DefragmentResultText.appliesTo(progress.plan()) || hasOnlyLastingCalls(progress))
                && progress.hasChangedAnything()) {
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

    /// Whether there was nothing to undo, although the run has changed etcd itself, as by disarming an alarm.
    private static boolean hasOnlyLastingCalls(RunProgress progress) {
        var begun = progress.plan().steps().stream().limit(progress.begun()).toList();
        return begun.stream().allMatch(step -> step.undo() instanceof Undo.NotNeeded)
                && begun.stream()
                        .anyMatch(step -> step.changes()
                                && step.risk() != Risk.READ_ONLY
                                && step.effects().host().isEmpty());
    }

    private static String noteRunningDefragment(RunProgress progress) {
        return progress.plan()
                .step(progress.begun())
                .action()
                .as(Action.Defragment.class)
                .filter(_ -> progress.begun() > progress.verified())
                .map(one -> " etcd may still be defragmenting " + one.endpoint().brief()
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
                        IntStream.rangeClosed(1, Math.max(0, progress.mark().step())),
                        HaltedRunText.stepsLeftInPlace(progress))
                .filter(number -> !(plan.step(number).undo() instanceof Undo.NotNeeded))
                .boxed()
                .toList();
    }

    /// Names each step, except for a long run of steps that the plan meant to stay.
    private static String describeNotUndone(RunProgress progress) {
        var kept = stepsNotUndone(progress);
        var last = progress.mark().step();
        if (kept.size() <= MAX_STEPS_NAMED || last < 1 || !progress.isRollbackLimit(last)) {
            return " Still in effect: "
                    + HaltedRunText.listStepTitles(progress, kept.stream().mapToInt(Integer::intValue)) + "."
                    + explainRollbackEnd(progress, false);
        }
        return " Steps 1 to " + last + " are still in effect." + explainRollbackEnd(progress, true)
                + (progress.left().isEmpty()
                        ? ""
                        : " These later steps also stay in effect, because I could not undo them: "
                                + HaltedRunText.listStepTitles(progress, HaltedRunText.stepsLeftInPlace(progress))
                                + ".");
    }

    /// Describes data that hosts have and the cluster lacks, and why etcd stays `stopped` on others, in whole
    /// sentences with a leading space each.
    public static String describeHostOnlyData(ClusterState seen, Map<Address, StartVerdict> stopped) {
        var copies = ClusterHealth.of(seen) instanceof ClusterHealth.Clear health
                ? Optional.of(new Copies(seen, health))
                : Optional.<Copies>empty();
        var unique = copies.map(Copies::unique).orElse(List.of());
        return stopped.entrySet().stream()
                        .filter(host -> !unique.contains(host.getKey()))
                        .map(host -> RefusedStartText.describeAfterAbort(host.getKey(), host.getValue()))
                        .collect(Collectors.joining())
                + copies.map(AbortedRunText::describeHostOnlyData).orElse("");
    }

    private static String describeHostOnlyData(Copies copies) {
        return copies.unique().stream()
                .map(host -> " " + host + " has data that the cluster lacks: " + copies.words(host)
                        + ". Keep etcd stopped there, and ask " + BotCommand.DIAGNOSE + ".")
                .collect(Collectors.joining());
    }

    private static String noteOthersUndone(RunProgress progress) {
        return progress.begun() > progress.mark().step() ? " The other steps were undone." : "";
    }

    /// Says why an abort has left steps in effect.
    private static String explainRollbackEnd(RunProgress progress, boolean withTitle) {
        var irreversible = HaltedRunText.describePointOfNoReturn(progress, withTitle);
        var passed = progress.passedPointsOfNoReturn();
        return irreversible.isEmpty() && !passed.isEmpty()
                ? " A rollback cannot go back past step " + passed.getLast() + ", because "
                        + HaltedRunText.whyNoUndo(progress.plan().step(passed.getLast())) + "."
                : irreversible;
    }
}
