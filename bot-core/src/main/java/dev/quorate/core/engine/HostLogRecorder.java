package dev.quorate.core.engine;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.plan.Action;
import dev.quorate.core.port.HostReader;
import dev.quorate.core.port.Spool;
import dev.quorate.core.run.Mark;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunId;
import java.util.Optional;

/// Records the journal of the host on which a step starts a unit, from before the action until it is verified.
final class HostLogRecorder implements AutoCloseable {
    private final RunId run;
    private final HostReader hosts;
    private final Ledger recorder;
    private final Spool spool;
    private Optional<HostLogBatches> listening = Optional.empty();
    private Optional<Address> followed = Optional.empty();
    private PublishErrors errors = new PublishErrors();

    HostLogRecorder(RunId run, HostReader hosts, Ledger recorder, Spool spool) {
        this.run = run;
        this.hosts = hosts;
        this.recorder = recorder;
        this.spool = spool;
    }

    /// Starts listening if the action starts a unit; at most once per step.
    void listen(Mark mark, Action action) {
        var effects = action.effects();
        if (!mark.isBack() && effects.starts().isPresent() && listening.isEmpty()) {
            followed = effects.host();
            errors = new PublishErrors();
            listening = Optional.of(new HostLogBatches(
                    hosts, followed.orElseThrow(), effects.starts().get().unit(), () -> spool.create(run)));
        }
    }

    void flush(Mark mark) {
        listening.ifPresent(handler -> record(mark, handler.take()));
    }

    private void record(Mark mark, HostLogBatches.Taken taken) {
        var host = followed.orElseThrow();
        if (!taken.lines().isEmpty()) {
            recorder.append(run, new RunEvent.Heard(mark, host, errors.explained(taken.lines())));
        }
        taken.beyond()
                .ifPresent(beyond -> recorder.append(
                        run, new RunEvent.Spilled(new RunEvent.Heard(mark, host, beyond.last()), beyond.slice())));
    }

    /// Waits for lines still in transit and records them, because they belong to this step.
    void end(Mark mark) throws InterruptedException {
        if (listening.isPresent()) {
            listening.get().settle();
            record(mark, listening.get().takeAll());
        }
        close();
    }

    @Override
    public void close() {
        listening.ifPresent(HostLogBatches::close);
        listening = Optional.empty();
    }
}
