package dev.quorate.core.runner;

import dev.quorate.core.advice.Advice;
import dev.quorate.core.advice.Advisor;
import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.Copies;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.detect.Findings;
import dev.quorate.core.finding.FindingText;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.fingerprint.Fingerprint;
import dev.quorate.core.notice.DriftText;
import dev.quorate.core.notice.HaltedRunText;
import dev.quorate.core.notice.LogQuote;
import dev.quorate.core.notice.Sentences;
import dev.quorate.core.observe.Observer;
import dev.quorate.core.observe.Purpose;
import dev.quorate.core.observe.access.ClusterReader;
import dev.quorate.core.plan.Detail;
import dev.quorate.core.plan.Planner;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Step;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.Inventory;
import dev.quorate.core.recording.OpenRuns;
import dev.quorate.core.recording.RevisionTracker;
import dev.quorate.core.recording.RunRecorder;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.remedy.OpenRun;
import dev.quorate.core.run.HaltCode;
import dev.quorate.core.run.LastingCause;
import dev.quorate.core.run.PodDrift;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunId;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
import dev.quorate.core.run.StateDrift;
import dev.quorate.core.run.TransientOutageFinder;
import dev.quorate.core.run.UndoReview;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Ends a run's work: hands it to a person with the cause and the commands that can work, or voids a plan that has
/// changed nothing. The run continues only to take itself back, or to skip an undo.
record HaltHandler(
        RunId run,
        RunRecorder recorder,
        ClusterReader cluster,
        RevisionTracker past,
        Function<Inventory, Planner> planners,
        Clock clock) {
    private static final int MAX_FINDINGS = 2;

    /// The advisor gets the stored data that `diagnose` has too.
    private static final Set<Detail> CAUSES = Set.of(Detail.ALL_STORED_DATA, Detail.CAUSES);

    /// The step at the mark has failed.
    StepOutcome onStepFailed(RunProgress progress, ClusterState seen, StepFailure failure) throws InterruptedException {
        if (failsLikeSkippedUndo(progress, seen) || repeatsSkippedRefusal(progress)) {
            recorder.append(run, new RunEvent.Skipped(progress.mark()));
            return new StepOutcome.Continue();
        }
        var endedHelper = PodDrift.findEndedHelper(progress, seen)
                .map(pod -> " My helper container in " + pod.name()
                        + " has ended, as it does when the node reboots, and Kubernetes cannot start it again.");
        var retryCanWork = failure.advice() != StepFailure.Advice.NO_RETRY && endedHelper.isEmpty();
        var advice = diagnose(progress, seen, retryCanWork);
        var step = advice.isEmpty() && failure.advice() == StepFailure.Advice.ABORT
                ? "\nEnd this run first. Ask me:\n`abort " + progress.digest().brief() + "`"
                : advice;
        var quote = LogQuote.quoteFromRun(recorder.entries(run), progress.mark())
                .or(() -> LogQuote.quoteFromHosts(seen, suspectHosts(progress, seen)))
                .orElse("");
        var why = HaltedRunText.describeFailure(progress) + endedHelper.orElse("") + quote;
        return askPerson(
                failure.code(),
                Sentences.joinLines(why, HaltedRunText.of(progress, seen)),
                retryCanWork,
                step,
                describeAbort(progress, seen));
    }

    /// Whoever skips an undo for a host that is out of reach, or for a quorum that is missing or at stake, is not
    /// asked again for each step that fails for the same reason. Only a step of the risk DISASTER works without a
    /// quorum.
    private boolean failsLikeSkippedUndo(RunProgress progress, ClusterState seen) {
        var plan = progress.plan();
        var step = plan.step(progress.mark().step());
        var host = step.effects().host();
        var canSpareMember = ClusterHealth.of(seen) instanceof ClusterHealth.Clear clear
                && clear.quorum().failureTolerance() > 0;
        // A pod whose helper has ended still answers, but its volume is out of reach.
        var isOutOfReach = host.filter(at -> (seen.pod(at).isPresent() ? seen.data(at) : seen.facts(at)).isEmpty())
                .isPresent();
        Predicate<Step> sharesHost =
                skipped -> isOutOfReach && skipped.effects().host().equals(host);
        Predicate<Step> needsQuorum = skipped -> !canSpareMember
                && wasRefusedByGuard()
                && step.risk() != Risk.DISASTER
                && skipped.risk() != Risk.DISASTER;
        return progress.mark().isUndo()
                && progress.left().stream().map(plan::step).anyMatch(sharesHost.or(needsQuorum));
    }

    /// Several steps may have the same undo, such as the removal of the member that they added, started and promoted.
    private boolean repeatsSkippedRefusal(RunProgress progress) {
        return progress.mark().isUndo()
                && wasRefusedByGuard()
                && recorder.entries(run).stream()
                        .anyMatch(entry -> entry.event() instanceof RunEvent.Failed(var at, var why, _)
                                && at.isUndo()
                                && progress.left().contains(at.step())
                                && why.equals(progress.last()));
    }

    /// Whether a guard has refused the step, and not its host or etcd.
    private boolean wasRefusedByGuard() {
        return recorder.eventsNewestFirst(run)
                .takeWhile(event -> !(event instanceof RunEvent.Verified
                        || event instanceof RunEvent.Skipped
                        || event instanceof RunEvent.AbortAsked))
                .noneMatch(RunEvent.Intended.class::isInstance);
    }

    StepOutcome onDrift(RunProgress progress, ClusterState seen, List<Fingerprint.Difference> unexplained)
            throws InterruptedException {
        if (StateDrift.isQuorumBack(unexplained)
                && progress.hasChangedAnything()
                && !progress.mark().isUndo()
                && progress.passedPointsOfNoReturn().isEmpty()) {
            if (wasBotRestarted()) {
                // A person may have done the rest by hand, or the bot itself in a part of the audit record that is
                // lost. An undo would then stop a working cluster and set its data aside.
                var why = "The cluster regained its quorum while Quorate was not running. Somebody may have finished"
                        + " this run by hand, so I neither continue nor undo it. Say `diagnose` to see what is left.";
                recorder.appendHalt(run, new RunEvent.Closed(RunState.FAILED, why), HaltCode.CLUSTER_CHANGED);
                return new StepOutcome.AtRest();
            }
            // Clients write again, and nobody has approved the loss of that.
            var failure = "the cluster has a quorum again, and this plan is only for a cluster without one";
            recorder.append(run, new RunEvent.Failed(progress.mark(), failure, false));
            return abortRun();
        }

        var hasFallenBack = StateDrift.hasRemovedMemberBack(progress, unexplained);
        var why = "The cluster changed after the plan was made: "
                + DriftText.of(unexplained, progress.baseline(), explainUnreached(seen)) + "."
                + (hasFallenBack
                        ? " The member that I removed is listed again, so the other members have lost data."
                        : "")
                + LogQuote.quoteFromHosts(seen, suspectHosts(progress, seen)).orElse("");
        if (!progress.hasChangedAnything()) {
            return halt(progress, HaltCode.CLUSTER_CHANGED, why);
        }
        var retryCanWork = !StateDrift.isPermanent(unexplained) && !hasFallenBack;
        var advice = diagnose(progress, seen, retryCanWork);
        var condition =
                retryCanWork && advice.isEmpty() ? " The run can continue only if that change is reversed." : "";
        return askPerson(
                HaltCode.CLUSTER_CHANGED,
                Sentences.joinLines(why + condition, HaltedRunText.of(progress, seen)),
                retryCanWork,
                advice,
                describeAbort(progress, seen));
    }

    /// Whether the bot has been away since the run last acted.
    private boolean wasBotRestarted() {
        return recorder.eventsNewestFirst(run)
                .takeWhile(event -> !(event instanceof RunEvent.Acted))
                .anyMatch(RunEvent.Recovered.class::isInstance);
    }

    /// Before anything was changed the plan is simply void; later a person has to decide.
    StepOutcome halt(RunProgress progress, HaltCode code, String why) {
        return progress.hasChangedAnything()
                ? askPerson(code, Sentences.joinLines(why, HaltedRunText.of(progress)), true)
                : voidPlan(code, why + " Nothing was changed. Ask again for a new plan.");
    }

    /// Records the causes that a person has to cure before the run can go on, and returns the next step. That is
    /// left out if it is the command that every halt ends with.
    private String diagnose(RunProgress progress, ClusterState seen, boolean retryCanWork) throws InterruptedException {
        var halting = OpenRuns.asHalted(progress, retryCanWork, recorder);
        var advice = advise(withPast(
                new Observer(clock).observe(cluster, new Purpose.MoreDetails(seen), CAUSES), List.of(halting)));
        var causes = advice.findings().stream()
                .filter(finding -> finding.matters()
                        && !Findings.isAboutOpenRun(finding)
                        && finding.layer() != Layer.UNKNOWN
                        && finding.layer() != Layer.CLUSTER)
                .limit(MAX_FINDINGS)
                .map(finding -> finding.withCures(List.of()))
                .toList();
        if (!causes.isEmpty()) {
            recorder.append(run, new RunEvent.Diagnosed(causes));
        }

        var cures = advice.nextStep();
        var beginsWithRetry = !cures.isEmpty() && cures.getFirst().isCommand(BotCommand.retry(halting));
        var isUsual = cures.stream().allMatch(Cure.Command.class::isInstance)
                && (!retryCanWork || (causes.isEmpty() && beginsWithRetry));
        return isUsual ? "" : "\n" + FindingText.inOneText(advice.rows());
    }

    /// The step cannot go on, though it has not failed.
    StepOutcome onHalt(RunProgress progress, ClusterState seen, HaltCode code, String why, boolean retryCanWork)
            throws InterruptedException {
        return askPerson(
                code, why, retryCanWork, diagnose(progress, seen, retryCanWork), HaltedRunText.describeAbort(progress));
    }

    Optional<LastingCause> findLastingCause(RunProgress progress) throws InterruptedException {
        return LastingCause.find(progress, observeAnew(List.of(OpenRuns.asHalted(progress, true, recorder))));
    }

    /// Returns the next step, on a new line, if the run that ends now leaves an outage or a loss of data behind.
    String adviseAfterEnd(ClusterState seen) throws InterruptedException {
        if (ClusterHealth.of(seen) instanceof ClusterHealth.Clear health
                && new Copies(seen, health).unique().isEmpty()) {
            return "";
        }
        var rows = advise(observeAnew(List.of())).rows();
        return rows.isEmpty() ? "" : "\n" + FindingText.inOneText(rows);
    }

    private ClusterState observeAnew(List<OpenRun> runs) throws InterruptedException {
        return new Observer(clock)
                .observe(cluster, new Purpose.ForAnswer(List.of(), seen -> withPast(seen, runs)), CAUSES);
    }

    private ClusterState withPast(ClusterState seen, List<OpenRun> runs) {
        var known = past.addClusterHistory(seen, cluster.inventory());
        return known.withExam(known.exam().withRuns(runs));
    }

    private Advice advise(ClusterState seen) {
        return new Advisor(planners.apply(cluster.inventory()), seen).advise();
    }

    /// Undoes the steps of a plan whose reason is gone.
    StepOutcome abortRun() {
        recorder.append(run, RunEvent.AbortAsked.BY_QUORATE);
        return new StepOutcome.Continue();
    }

    StepOutcome voidPlan(HaltCode code, String why) {
        recorder.appendHalt(run, new RunEvent.Closed(RunState.VOID, why), code);
        return new StepOutcome.AtRest();
    }

    /// If no retry can work during an undo, the next `abort` leaves everything as it is.
    StepOutcome askPerson(HaltCode code, String why, boolean retryCanWork) {
        return askPerson(code, why, retryCanWork, "", HaltedRunText.describeAbort(recorder.progress(run)));
    }

    private String describeAbort(RunProgress progress, ClusterState seen) throws InterruptedException {
        var details = UndoReview.restoresCertificates(progress) ? Set.of(Detail.RENEWAL) : Set.<Detail>of();
        return HaltedRunText.describeAbort(
                progress, new Observer(clock).observe(cluster, new Purpose.MoreDetails(seen), details));
    }

    private StepOutcome askPerson(HaltCode code, String why, boolean retryCanWork, String nextStep, String abort) {
        var progress = recorder.progress(run);
        var text = Sentences.joinLines(
                why + HaltedRunText.warnOfStoppedKubelets(progress) + (retryCanWork ? "" : " Retrying will not help."),
                (retryCanWork ? HaltedRunText.describeContinuation(progress, "retry") : "")
                        + (abort.isEmpty() ? " `abort` ends the run." : abort));
        var choices = retryCanWork ? List.of("retry", "abort") : List.of("abort");
        recorder.appendHalt(run, new RunEvent.NeedsPerson(text + nextStep, choices), code);
        return new StepOutcome.AtRest();
    }

    /// Returns the hosts whose logs may explain the halt: those of members that have gone silent, then the step's own.
    /// A masked unit was stopped by us, so its log is about the time before.
    private static List<Address> suspectHosts(RunProgress progress, ClusterState seen) {
        var absent = TransientOutageFinder.findMissing(progress, seen);
        var plan = progress.plan();
        var own = plan.focusOf(plan.step(progress.mark().step())).stream().map(focus -> focus.address());
        var silent = seen.hosts().stream()
                .map(HostView::address)
                .filter(host -> absent.contains(host.value()) || absent.contains(TransientOutageFinder.QUORUM_LABEL));
        return Stream.concat(silent, own)
                .filter(host ->
                        seen.supervisor(host).filter(found -> !found.fenced()).isPresent())
                .toList();
    }

    private static Map<String, String> explainUnreached(ClusterState seen) {
        return seen.unreachedHosts()
                .collect(
                        Collectors.toMap(host -> host.address().value(), HostView.Unreached::why, (first, _) -> first));
    }
}
