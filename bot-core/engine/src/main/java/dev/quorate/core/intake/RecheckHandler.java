package dev.quorate.core.intake;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.fingerprint.Fingerprint;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.notice.RecheckText;
import dev.quorate.core.observe.Observer;
import dev.quorate.core.observe.Purpose;
import dev.quorate.core.observe.access.ClusterReader;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.recording.Notifier;
import dev.quorate.core.recording.RunRecorder;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.StateDrift;
import dev.quorate.core.runner.PollTimer;
import dev.quorate.core.runner.StepRunner;
import java.util.List;

/// Rechecks a plan for somebody who is about to decide on it, exactly as the runner will: with the same hosts, the
/// same waiting time and the same criteria.
public record RecheckHandler(RoomDirectory rooms, RunRecorder recorder, Notifier notifier, Clock clock) {

    void recheck(IncomingMessage incoming, String plan) throws InterruptedException {
        var here = recorder.findOpenRuns(plan, rooms.clusters(incoming));
        if (here.size() != 1) {
            notifier.refuse(incoming, CommandRefusals.unknownPlan("I did not recheck anything.", plan, here.size()));
            return;
        }
        var run = here.getFirst();
        var queue = rooms.findQueue(run.plan().ask().cluster()).orElseThrow();
        var seen = awaitNoDrift(run, queue.cluster());
        var answer = new Notice.Answered(RecheckText.of(run, seen, clock.now()));
        notifier.tell(incoming.place(), answer, List.of(seen.at(), run.request().expires()));
    }

    private ClusterState awaitNoDrift(RunProgress run, ClusterReader cluster) throws InterruptedException {
        var wait = new PollTimer(clock, StepRunner.DRIFT_GRACE);
        var observer = new Observer(clock);
        var purpose = new Purpose.ForDecision(run.plan().focus());
        var seen = observer.observe(cluster, purpose);
        while (!StateDrift.findBlocking(run, Fingerprint.of(seen)).isEmpty() && wait.hasTimeLeft()) {
            wait.pause();
            seen = observer.observe(cluster, purpose);
        }
        return seen;
    }
}
