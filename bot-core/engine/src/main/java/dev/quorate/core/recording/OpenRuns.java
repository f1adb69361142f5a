package dev.quorate.core.recording;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.notice.HaltedRunText;
import dev.quorate.core.plan.Detail;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.remedy.OpenRun;
import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
import dev.quorate.core.run.UndoReview;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Adds to an observation what the bot itself is doing to the cluster, so that its own steps are not taken for
/// faults.
public final class OpenRuns {
    private OpenRuns() {}

    public static ClusterState addTo(ClusterState seen, RunRecorder recorder) {
        return seen.withExam(
                seen.exam().withRuns(listFor(seen.name(), recorder, run -> HaltedRunText.describeAbort(run, seen))));
    }

    /// Returns what an observation needs to tell which undos an `abort` would skip.
    public static Set<Detail> detailsFor(ClusterName cluster, RunRecorder recorder) {
        return recorder.openRuns(cluster).stream()
                        .anyMatch(run -> !run.choices().isEmpty() && UndoReview.restoresCertificates(run))
                ? Set.of(Detail.RENEWAL)
                : Set.of();
    }

    public static List<OpenRun> listFor(ClusterName cluster, RunRecorder recorder) {
        return listFor(cluster, recorder, HaltedRunText::describeAbort);
    }

    private static List<OpenRun> listFor(
            ClusterName cluster, RunRecorder recorder, Function<RunProgress, String> describeAbort) {
        return recorder.openRuns(cluster).stream()
                .map(run -> toOpenRun(run, stateOf(run, recorder), failureLine(run, recorder), describeAbort))
                .toList();
    }

    /// For a run that is about to halt.
    public static OpenRun asHalted(RunProgress run, boolean retryCanWork, RunRecorder recorder) {
        return toOpenRun(run, haltedState(run, retryCanWork, recorder), "", HaltedRunText::describeAbort);
    }

    private static OpenRun toOpenRun(
            RunProgress run, OpenRun.State state, String failure, Function<RunProgress, String> describeAbort) {
        var plan = run.plan();
        var hosts = plan.steps().stream()
                .limit(run.begun())
                .filter(step -> step.changes() && step.risk() != Risk.READ_ONLY)
                .flatMap(step -> step.effects().host().stream())
                .collect(Collectors.toSet());
        return new OpenRun(
                run.digest().brief(),
                plan.title(),
                state,
                "step " + run.mark().step() + " of " + run.stepCount(),
                run.updated(),
                hosts,
                run.choices().isEmpty() ? "" : describeAbort.apply(run).strip(),
                Set.copyOf(run.startedHosts().keySet()),
                failure,
                run.mark().isUndo());
    }

    /// A halt has its cause in its first line.
    private static String failureLine(RunProgress run, RunRecorder recorder) {
        return run.state() != RunState.NEEDS_PERSON
                ? ""
                : recorder.eventsNewestFirst(run.run())
                        .flatMap(event ->
                                event instanceof RunEvent.NeedsPerson(var why, _) ? why.lines() : Stream.empty())
                        .findFirst()
                        .orElse("");
    }

    private static OpenRun.State stateOf(RunProgress run, RunRecorder recorder) {
        return switch (run.state()) {
            case WAITING, DONE, FAILED, DENIED, EXPIRED, VOID -> OpenRun.State.WAITING;
            case RUNNING, PAUSED -> OpenRun.State.RUNNING;
            case STOPPED -> OpenRun.State.STOPPED;
            case NEEDS_PERSON -> haltedState(run, run.choices().contains("retry"), recorder);
        };
    }

    private static OpenRun.State haltedState(RunProgress run, boolean retryCanWork, RunRecorder recorder) {
        if (!retryCanWork) {
            return OpenRun.State.STUCK;
        }
        var events = recorder.entries(run.run()).stream().map(RunEntry::event).toList();
        // An undo is one try as a whole, since what stops one of its steps mostly stops the next.
        var sinceProgress = run.mark().isUndo()
                ? events.stream().dropWhile(event -> !(event instanceof RunEvent.AbortAsked))
                : events.reversed().stream().takeWhile(event -> !(event instanceof RunEvent.Verified));
        var wasRetried = sinceProgress.anyMatch(RunEvent.RetryAsked.class::isInstance);
        return wasRetried ? OpenRun.State.HALTED_AGAIN : OpenRun.State.HALTED;
    }
}
