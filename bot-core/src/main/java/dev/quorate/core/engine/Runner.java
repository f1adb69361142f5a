package dev.quorate.core.engine;

import dev.quorate.core.approval.Permit;
import dev.quorate.core.notice.Leavings;
import dev.quorate.core.notice.SetAsideText;
import dev.quorate.core.notice.Summary;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.Journal;
import dev.quorate.core.port.Spool;
import dev.quorate.core.run.Mark;
import dev.quorate.core.run.Next;
import dev.quorate.core.run.Progress;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunId;
import dev.quorate.core.run.RunState;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Walks one permitted plan: asks `Next` what comes next, and does that, until the run is over or
/// waits for a person. Cannot be made without a Permit.
final class Runner {
    private static final Logger LOG = LoggerFactory.getLogger(Runner.class);

    private final Permit permit;
    private final RunId run;
    private final Ledger ledger;
    private final Clock clock;
    private final StepRunner steps;
    private final ApproverCheck approverCheck;
    private final Engine.Watched cluster;
    private final BooleanSupplier goingDown;
    /// The event after which everybody who is for it was looked at last.
    private long passed;

    Runner(
            Permit permit,
            RunId run,
            Engine.Watched cluster,
            Ledger ledger,
            ApproverCheck approverCheck,
            Spool spool,
            Clock clock,
            BooleanSupplier goingDown) {
        this.permit = permit;
        this.run = run;
        this.ledger = ledger;
        this.approverCheck = approverCheck;
        this.cluster = cluster;
        this.clock = clock;
        this.goingDown = goingDown;
        this.steps = new StepRunner(permit.plan(), run, cluster, ledger, spool, clock, goingDown);
    }

    /// Returns when the run is over, waits for a person, or was parked because the bot goes down.
    void walk() {
        try (steps) {
            var onward = goingDown.getAsBoolean() || passesGate(ledger.progress(run));
            while (onward) {
                onward = walkOn(ledger.progress(run));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            park();
        } catch (Journal.JournalException e) {
            LOG.error("run {} stands still: its record cannot be written", run, e);
            ledger.lament(
                    run,
                    "Run " + run
                            + " stands still: its record cannot be written, and nothing runs that is not on record. "
                            + e.getMessage()
                            + ". When that is mended, the bot that leads looks where it stood and goes on, within a"
                            + " minute.");
        } catch (RuntimeException e) {
            LOG.error("run {} met a bug", run, e);
            var _ = steps.needsPerson(
                    "Something in me broke (" + e.getClass().getSimpleName() + "); nothing more is done.");
        }
    }

    /// However the run got here, by a vote, by somebody's word or after a crash: those who approved it are
    /// looked at again. Nobody has to approve that everything is left as it is.
    private boolean passesGate(Progress progress) {
        var objection = Next.of(progress) instanceof Next.GiveUp
                ? Optional.<String>empty()
                : approverCheck.objection(progress, cluster.inventory().rooms());
        objection.ifPresent(why -> hold(progress, why));
        passed = progress.sequence();
        return objection.isEmpty();
    }

    private void hold(Progress progress, String why) {
        if (!progress.touched()) {
            close(RunState.VOID, why + " Nothing was changed; ask again for a plan of what is there now.");
        } else {
            var _ = steps.needsPerson(why + " `retry` looks again. " + Leavings.of(progress));
        }
    }

    /// Looked at again right before the first change, if something has happened since the walk began.
    private boolean mayBegin(Progress progress, Mark mark) {
        return mark.isBack() || !progress.changesFirst(mark) || progress.sequence() == passed || passesGate(progress);
    }

    private boolean walkOn(Progress progress) throws InterruptedException {
        if (!permit.digest().equals(progress.digest())) {
            throw new IllegalStateException("the permit is for another plan");
        }
        var next = Next.of(progress);
        if (goingDown.getAsBoolean() && !standsStill(next)) {
            park();
            return false;
        }
        return switch (next) {
            case Next.Begin(var mark) -> mayBegin(progress, mark) && steps.begin(progress, mark);
            case Next.Prove(var mark) -> steps.prove(mark);
            case Next.FindOut(var mark) -> steps.findOut(mark);
            case Next.Stop _ -> {
                ledger.append(run, new RunEvent.Stopped(Leavings.of(progress) + Leavings.ofFirstAbort(progress)));
                yield false;
            }
            case Next.Ask(var mark) ->
                steps.needsPerson(mark + " failed: " + progress.last() + ". " + Leavings.of(progress));
            case Next.Finish _ ->
                close(RunState.DONE, Summary.done(progress, ledger.journal().entries(run), clock.now()));
            case Next.GiveUp _ ->
                close(
                        RunState.FAILED,
                        Leavings.afterAbort(progress)
                                + SetAsideText.of(
                                        permit.plan(), ledger.journal().entries(run))
                                + lacking());
            case Next.Wait _, Next.Nothing _ -> false;
        };
    }

    /// Who must not be started now: what is taken back may leave a majority that lacks what another host has.
    private String lacking() throws InterruptedException {
        var seen = new Observer(cluster, clock).look(permit.plan().focus());
        return Leavings.ofData(new StoredData(cluster).in(seen));
    }

    private static boolean standsStill(Next next) {
        return next instanceof Next.Nothing || next instanceof Next.Wait || next instanceof Next.Stop;
    }

    private boolean close(RunState state, String summary) {
        ledger.append(run, new RunEvent.Closed(state, summary));
        return false;
    }

    private void park() {
        var progress = ledger.progress(run);
        if (progress.state() == RunState.RUNNING) {
            ledger.append(run, new RunEvent.Parked(Leavings.of(progress)));
        }
    }
}
