package dev.quorate.runbooks.simulation;

import dev.quorate.core.testing.Await;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;

/// Runs the threads of one bot process one at a time, on the thread that calls `take`, in an order drawn from the
/// seed. The bot's virtual threads inherit the scheduler of the thread that created them, so the bot need not know. A
/// dead process takes no more turns, wherever its threads were.
///
/// Java has no public way to give a virtual thread a scheduler, so its builder is opened. The build passes
/// `--add-opens java.base/java.lang=ALL-UNNAMED` for this package.
public final class SeededScheduler implements Executor {
    private final Queue<Runnable> arriving = new ConcurrentLinkedQueue<>();
    private final List<Runnable> ready = new ArrayList<>();
    /// The turns that have ended at a monitor, or have yielded, and have not arrived again.
    private final Set<Runnable> blocked = new HashSet<>();

    private Optional<Runnable> yielded = Optional.empty();
    private boolean dead;

    @Override
    public void execute(Runnable turn) {
        arriving.add(turn);
    }

    public void begin(String name, Runnable work) {
        var _ = builder().name(name).start(work);
    }

    private Thread.Builder.OfVirtual builder() {
        try {
            var builders = Class.forName("java.lang.ThreadBuilders$VirtualThreadBuilder");
            var maker = builders.getDeclaredConstructor(Executor.class);
            maker.setAccessible(true);
            return (Thread.Builder.OfVirtual) maker.newInstance(this);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this Java hands no scheduler to a virtual thread", e);
        }
    }

    /// Runs one thread until it waits. Returns false if all threads are waiting.
    public boolean take(Random random) {
        return take(Optional.empty(), random);
    }

    /// For a thread that yields while it holds a monitor. If others ran first they would queue at that monitor, and the
    /// JVM would wake them in real time, which no seed repeats.
    public boolean takeYieldedFirst(Random random) {
        return take(yielded, random);
    }

    private boolean take(Optional<Runnable> first, Random random) {
        for (var turn = arriving.poll(); turn != null; turn = arriving.poll()) {
            ready.add(turn);
            blocked.remove(turn);
        }
        if (dead || ready.isEmpty()) {
            return false;
        }
        var turn = first.filter(ready::remove).orElseGet(() -> ready.remove(random.nextInt(ready.size())));
        turn.run();
        var state = threadOf(turn).getState();
        yielded = Optional.of(turn).filter(_ -> state == Thread.State.RUNNABLE);
        if (state == Thread.State.BLOCKED || state == Thread.State.RUNNABLE) {
            blocked.add(turn);
        }
        return true;
    }

    /// The JVM hands a free monitor to a waiting thread in real time, and simulated time must not pass meanwhile.
    /// Returns whether a thread has become ready.
    public boolean awaitMonitors() {
        Await.until("a monitor for a blocked thread", () -> blocked.isEmpty() || !arriving.isEmpty());
        return !arriving.isEmpty();
    }

    /// A turn is a lambda that holds only its thread.
    private static Thread threadOf(Runnable turn) {
        try {
            var field = turn.getClass().getDeclaredFields()[0];
            field.setAccessible(true);
            return (Thread) field.get(turn);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this Java does not tell the thread of a turn", e);
        }
    }

    void die() {
        dead = true;
    }

    boolean isDead() {
        return dead;
    }
}
