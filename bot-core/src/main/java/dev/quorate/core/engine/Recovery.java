package dev.quorate.core.engine;

import dev.quorate.core.approval.Permit;
import dev.quorate.core.approval.Policy;
import dev.quorate.core.approval.Ruling;
import dev.quorate.core.notice.Leavings;
import dev.quorate.core.port.Clock;
import dev.quorate.core.run.Progress;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunState;
import java.util.List;
import java.util.Optional;

/// After a start, and after the store has failed: what the journal holds open is said in its room, looked at again,
/// and gone on with where no person has to decide. Nothing is replayed; the walk begins with a look.
final class Recovery {
    private static final String AWAY = "I was away. ";

    private final Rooms rooms;
    private final Ledger ledger;
    private final Votes votes;
    private final Policy policy;
    private final Expiry expiry;
    private final Clock clock;

    Recovery(Rooms rooms, Ledger ledger, Votes votes, Policy policy, Expiry expiry, Clock clock) {
        this.expiry = expiry;
        this.rooms = rooms;
        this.ledger = ledger;
        this.votes = votes;
        this.policy = policy;
        this.clock = clock;
    }

    /// `heard`: hears who said `stop` while no bot was there; nothing walks before that.
    void recover(Runnable heard) {
        var walks =
                ledger.load().stream().flatMap(found -> recover(found).stream()).toList();
        heard.run();
        walks.forEach(Runnable::run);
        votes.follow();
    }

    /// Runs that are to go on by the record, and that nobody walks since a write failed. One caller at a time, so
    /// that no two find the same.
    synchronized void takeUpAbandoned() {
        rooms.queues()
                .forEach(queue -> queue.abandoned()
                        .ifPresent(found -> permit(found)
                                .ifPresent(permit -> queue.walk(
                                        permit, found.run(), foundAgain(found, "My record could not be written. ")))));
    }

    /// Says where it stood; how it goes on, if it does.
    private Optional<Runnable> recover(Progress found) {
        var queue = rooms.queue(found.request().plan().ask().cluster());
        var walks = found.state() == RunState.RUNNING || found.state() == RunState.PAUSED;
        if (queue.isPresent() && walks && !found.touched() && expiry.isOver(found)) {
            needsPerson(
                    ledger.append(found.run(), foundAgain(found, AWAY)),
                    "The plan was approved until " + found.request().expires()
                            + ", and nothing had been changed by then. It goes on when somebody other than "
                            + found.request().asker() + " says so.",
                    List.of("retry", "abort"));
            return Optional.empty();
        }
        if (queue.isPresent() && walks) {
            return permit(found).map(permit -> {
                ledger.append(found.run(), foundAgain(found, AWAY));
                return () -> queue.get().walk(permit, found.run());
            });
        }
        var now = ledger.append(found.run(), foundAgain(found, AWAY));
        if (now.state() == RunState.WAITING) {
            compare(now);
        } else if (queue.isEmpty()) {
            needsPerson(now, "Its cluster is not in my configuration. Put it back and restart me.", List.of());
        } else if (now.choices().isEmpty()) {
            needsPerson(
                    now,
                    "Its cluster is in my configuration again." + Leavings.ofAbort(now),
                    List.of("retry", "abort"));
        }
        return Optional.empty();
    }

    private static RunEvent foundAgain(Progress found, String why) {
        return new RunEvent.Recovered(why + Leavings.found(found));
    }

    /// Nobody could do anything about a run that its votes do not permit; it does not keep the cluster.
    private Optional<Permit> permit(Progress found) {
        if (Ruling.of(found.request(), found.votes(), clock.now()) instanceof Ruling.Permitted(var permit)) {
            return Optional.of(permit);
        }
        ledger.append(
                found.run(),
                new RunEvent.Closed(
                        RunState.FAILED,
                        "The votes in my record do not permit it; everything is left as it is. " + Leavings.of(found)));
        return Optional.empty();
    }

    /// A plan that waits under a rule that holds no more is asked for anew: its card promises what a stricter rule
    /// forbids. Under the same rule other people may be known by now.
    private void compare(Progress waiting) {
        var risk = waiting.request().plan().risk();
        if (!policy.rule(risk).equals(waiting.request().rule())) {
            ledger.append(
                    waiting.run(),
                    new RunEvent.Closed(
                            RunState.VOID,
                            "The rule for " + risk.word()
                                    + " plans is not that of its card any more: my configuration was changed while it"
                                    + " waited. Nothing was changed. Ask again for a plan under the rule of now."));
        } else {
            votes.review(waiting);
        }
    }

    private void needsPerson(Progress progress, String why, List<String> choices) {
        ledger.append(progress.run(), new RunEvent.NeedsPerson(why, choices));
    }
}
