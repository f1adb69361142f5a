package dev.quorate.core.runner;

import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Effects;
import dev.quorate.core.plan.PodAction;
import dev.quorate.core.port.HostReader;
import dev.quorate.core.port.store.HostOutputSpool;
import dev.quorate.core.recording.RunRecorder;
import dev.quorate.core.run.Mark;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunId;
import java.util.Optional;

/// Records the journal of the host on which a step starts a unit, from before the action until it is verified.
final class JournalRecorder implements AutoCloseable {
    private final RunId run;
    private final HostReader hosts;
    private final RunRecorder recorder;
    private final HostOutputSpool spool;
    private Optional<JournalBatcher> batcher = Optional.empty();
    private Optional<Address> followedHost = Optional.empty();
    private PublishErrorAnnotator annotator = new PublishErrorAnnotator();

    JournalRecorder(RunId run, HostReader hosts, RunRecorder recorder, HostOutputSpool spool) {
        this.run = run;
        this.hosts = hosts;
        this.recorder = recorder;
        this.spool = spool;
    }

    /// Starts listening if the action starts a unit or a container; at most once per step.
    void startFollowing(Mark mark, Action action) {
        var effects = action.effects();
        var unit = action instanceof PodAction.RunRestoreTool tool
                ? Optional.of(tool.container())
                : effects.starts().map(Effects.Lifecycle.Started::unit);
        if (!mark.isUndo() && unit.isPresent() && batcher.isEmpty()) {
            followedHost = effects.host();
            annotator = new PublishErrorAnnotator();
            batcher = Optional.of(
                    new JournalBatcher(hosts, followedHost.orElseThrow(), unit.get(), () -> spool.create(run)));
        }
    }

    void flush(Mark mark) {
        batcher.ifPresent(handler -> record(mark, handler.take()));
    }

    private void record(Mark mark, JournalBatcher.Batch batch) {
        var host = followedHost.orElseThrow();
        if (!batch.lines().isEmpty()) {
            recorder.append(run, new RunEvent.Heard(mark, host, annotator.annotate(batch.lines())));
        }
        batch.beyond()
                .ifPresent(beyond -> recorder.append(
                        run, new RunEvent.Spilled(new RunEvent.Heard(mark, host, beyond.last()), beyond.slice())));
    }

    /// Waits for lines still in transit and records them, because they belong to this step.
    void finishStep(Mark mark) throws InterruptedException {
        if (batcher.isPresent()) {
            batcher.get().awaitLastLines();
            record(mark, batcher.get().takeAll());
        }
        close();
    }

    @Override
    public void close() {
        batcher.ifPresent(JournalBatcher::close);
        batcher = Optional.empty();
    }
}
