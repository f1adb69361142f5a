package dev.quorate.core.engine;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.notice.RecheckText;
import dev.quorate.core.observe.ClusterReader;
import dev.quorate.core.observe.Observer;
import dev.quorate.core.observe.Purpose;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.Incoming;
import dev.quorate.core.run.Drift;
import dev.quorate.core.run.Progress;
import java.util.List;

/// Rechecks a plan for somebody who is about to decide on it, exactly as the runner will: with the same hosts, the
/// same waiting time and the same criteria.
record Rechecks(Rooms rooms, Ledger recorder, Notifier notifier, Clock clock) {

    void recheck(Incoming incoming, String plan) throws InterruptedException {
        var here = recorder.named(plan, rooms.clusters(incoming));
        if (here.size() != 1) {
            notifier.refuse(incoming, Refusals.unknownPlan("I did not recheck anything.", plan, here.size()));
            return;
        }
        var run = here.getFirst();
        var queue = rooms.queue(run.plan().ask().cluster()).orElseThrow();
        var seen = settled(run, queue.cluster());
        notifier.tell(
                incoming.place(),
                new Notice.Answered(RecheckText.of(run, seen, clock.now())),
                List.of(seen.at(), run.request().expires()));
    }

    private ClusterState settled(Progress run, ClusterReader cluster) throws InterruptedException {
        var wait = new Polling(clock, StepRunner.SETTLE);
        var observer = new Observer(clock);
        var purpose = new Purpose.Decision(run.plan().focus());
        var seen = observer.observe(cluster, purpose);
        while (!Drift.of(run, seen.fingerprint()).isEmpty() && wait.more()) {
            wait.pause();
            seen = observer.observe(cluster, purpose);
        }
        return seen;
    }
}
