package dev.quorate.core.backup;

import dev.quorate.core.cluster.ClusterName;
import dev.quorate.core.delivery.Result;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.port.Brake;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.Journal;
import dev.quorate.core.run.Progress;
import dev.quorate.core.run.RunState;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps the snapshots of all clusters, with one transfer at a time. What it does by itself gives way at once to any
/// run, and to a restore that needs a snapshot.
public final class Keeper implements SnapshotSupply {
    private static final Logger LOG = LoggerFactory.getLogger(Keeper.class);

    /// The schedule lets go within seconds, unless a member is hashing. Another restore may take long.
    private static final Duration TURN = Duration.ofMinutes(3);

    private final List<Backups> clusters;
    private final BooleanSupplier leads;
    private final Clock clock;
    private final ReentrantLock turn = new ReentrantLock(true);

    /// The bot is shutting down, or another one leads. Nothing is missed by that.
    static final class Ended extends Brake.GaveWay {
        private static final long serialVersionUID = 1;

        Ended() {
            super("I am shutting down, or another bot leads");
        }
    }

    public Keeper(List<Backups> clusters, BooleanSupplier leads, Clock clock) {
        this.clusters = List.copyOf(clusters);
        this.leads = leads;
        this.clock = clock;
    }

    /// Returns a round of the schedule. Run it about once a second, on one thread. It may take an hour.
    ///
    /// - `open`: the plans that wait, and the runs that are not over
    public Runnable rounds(Supplier<List<Progress>> open, BiConsumer<ClusterName, String> rooms) {
        var upkeeps = clusters.stream()
                .flatMap(backups -> backups.schedule().stream()
                        .map(schedule -> new Upkeep(
                                backups,
                                schedule,
                                clock,
                                () -> named(open.get()),
                                text -> rooms.accept(backups.cluster(), text))))
                .toList();
        return () -> upkeeps.forEach(upkeep -> tend(upkeep, open));
    }

    private void tend(Upkeep upkeep, Supplier<List<Progress>> open) {
        if (upkeep.isDue() && leads.getAsBoolean() && !turn.hasQueuedThreads() && turn.tryLock()) {
            try {
                upkeep.tend(() -> giveWay(open));
            } catch (RuntimeException e) {
                LOG.error("a round of scheduled snapshots broke off", e);
                upkeep.brokeOff();
            } finally {
                turn.unlock();
            }
        }
    }

    /// A run of another cluster shares the bot's disk and network. One that waits for a person uses nothing.
    private void giveWay(Supplier<List<Progress>> open) throws Brake.GaveWay {
        needLead();
        if (turn.hasQueuedThreads()) {
            throw new Brake.GaveWay("a restore needed a snapshot first");
        }
        try {
            for (var run : open.get()) {
                if (run.state() == RunState.RUNNING) {
                    throw new Brake.GaveWay("I take none while a plan runs");
                }
            }
        } catch (Journal.JournalException _) {
            throw new Brake.GaveWay("my record cannot be read");
        }
    }

    private void needLead() throws Ended {
        if (!leads.getAsBoolean() || Thread.currentThread().isInterrupted()) {
            throw new Ended();
        }
    }

    private static Set<String> named(List<Progress> open) {
        return open.stream()
                .flatMap(run -> run.request().plan().actions(Action.SendSnapshot.class))
                .map(Action.SendSnapshot::fileName)
                .collect(Collectors.toSet());
    }

    @Override
    public Result obtain(ClusterName cluster, String word, Consumer<String> meanwhile) throws InterruptedException {
        var backups = clusters.stream()
                .filter(one -> one.cluster().equals(cluster))
                .findFirst()
                .orElseThrow();
        if (Supply.isHere(backups, word)) {
            return new Ready(List.of());
        }
        if (!turn.tryLock(TURN.toSeconds(), TimeUnit.SECONDS)) {
            return new Failed(new Refusal(
                    "I did not plan to restore " + cluster + ".",
                    "I am still fetching another snapshot.",
                    "Ask again in a few minutes, or name one that `snapshots` lists."));
        }
        try {
            return new Supply(backups, clock, meanwhile, this::needLead).obtain(word);
        } finally {
            turn.unlock();
        }
    }
}
