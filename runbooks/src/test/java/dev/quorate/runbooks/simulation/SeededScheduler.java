package dev.quorate.runbooks.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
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
        for (var turn = arriving.poll(); turn != null; turn = arriving.poll()) {
            ready.add(turn);
        }
        if (dead || ready.isEmpty()) {
            return false;
        }
        ready.remove(random.nextInt(ready.size())).run();
        return true;
    }

    void die() {
        dead = true;
    }

    boolean isDead() {
        return dead;
    }
}
