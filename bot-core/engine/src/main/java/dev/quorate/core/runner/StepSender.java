package dev.quorate.core.runner;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.observe.BatchRunner;
import dev.quorate.core.port.SnapshotReader;
import dev.quorate.core.run.Mark;
import dev.quorate.core.run.RunEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Records the intention of a step and sends its actions, together with those of its [ConcurrentSteps].
final class StepSender {
    private final StepContext run;
    private final ActionExecutor executor;

    /// The answers to steps that were sent before their turn. Without one, as after a crash, an observation decides.
    private final Map<Mark, Answer> earlyAnswers = new HashMap<>();

    record Answer(Mark mark, ActionExecutor.Result result, Duration at) {}

    StepSender(StepContext run, ActionExecutor executor) {
        this.run = run;
        this.executor = executor;
    }

    /// Returns the steps that were recorded before anybody said stop. A step that is tried again goes alone.
    List<StepAttempt> recordIntentions(StepAttempt first, ClusterState seen) {
        var wanted = new ArrayList<>(List.of(first));
        if (run.progress().begun() < first.mark().step()) {
            ConcurrentSteps.listFollowing(first, seen).stream()
                    .takeWhile(run.observer()::isHostFresh)
                    .forEach(wanted::add);
        }
        var intended = new ArrayList<StepAttempt>();
        for (var attempt : wanted) {
            if (!run.recorder().appendUnlessStopped(run.id(), new RunEvent.Intended(attempt.mark()))) {
                break;
            }
            intended.add(attempt);
        }
        return intended;
    }

    /// Returns the first step's answer, and keeps the others for their turn.
    Answer sendIntended(List<StepAttempt> intended, ClusterState seen) throws InterruptedException {
        var answers = sendAll(intended, seen);
        answers.stream().skip(1).forEach(early -> earlyAnswers.put(early.mark(), early));
        return answers.getFirst();
    }

    Optional<Answer> takeEarlyAnswer(Mark mark) {
        return Optional.ofNullable(earlyAnswers.remove(mark));
    }

    void forgetEarlyAnswers() {
        earlyAnswers.clear();
    }

    /// In simulated time, threads would save nothing, and make the order a matter of chance.
    private List<Answer> sendAll(List<StepAttempt> attempts, ClusterState seen) throws InterruptedException {
        if (attempts.size() > 1 && run.clock().isRealTime()) {
            return BatchRunner.mapAllInParallel(attempts, attempt -> send(attempt, seen));
        }
        var answers = new ArrayList<Answer>();
        for (var attempt : attempts) {
            answers.add(send(attempt, seen));
        }
        return answers;
    }

    private Answer send(StepAttempt attempt, ClusterState seen) throws InterruptedException {
        var mark = attempt.mark();
        var deadline = Duration.ofSeconds(attempt.step().waitSeconds());
        var result = executor.execute(mark, attempt.actions(seen), seen, deadline, transferListener(mark, seen));
        return new Answer(mark, result, run.clock().elapsed());
    }

    /// Reports the snapshot's progress, and cancels the transfer once somebody says stop.
    private SnapshotReader.TransferListener transferListener(Mark mark, ClusterState seen) {
        var report = new TransferProgress(run.clock());
        var total = TransferProgress.databaseBytes(seen);
        return bytes -> {
            report.reportIfDue(bytes, total).ifPresent(how -> run.reportProgress(mark, how));
            return !run.isStopRequested();
        };
    }
}
