package dev.quorate.runbooks.simulation;

import dev.quorate.core.engine.Engine;
import dev.quorate.core.port.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;

/// One process of the bot: its engine, threads and view of time. Its memory is lost when it dies.
final class SimulatedProcess implements Clock {
    private final World world;
    private final SeededScheduler scheduler = new SeededScheduler();
    private final Engine engine;
    /// Chats begin to listen when the record has been read.
    private boolean recovered;
    /// How many acts of this process are under way.
    private int acts;

    SimulatedProcess(World world, Function<SimulatedProcess, Engine> maker) {
        this.world = world;
        this.engine = maker.apply(this);
    }

    /// Runs incoming work on its own thread.
    void handle(String name, Consumer<Engine> work) {
        scheduler.begin(name, () -> work.accept(engine));
    }

    boolean takesTurn() {
        return scheduler.take(world.random);
    }

    boolean lives() {
        return !scheduler.isDead();
    }

    void hasRecovered() {
        recovered = true;
    }

    /// Returns whether messages reach the bot.
    boolean listens() {
        return lives() && (recovered || !world.draw.isCrowded());
    }

    /// Checks that only one action on the cluster is under way at a time.
    void beginsAct(String what) {
        if (acts++ > 0) {
            throw new InvariantViolation(what + " while another act is under way");
        }
    }

    void endsAct() {
        acts--;
    }

    /// Lets time pass while a request or its answer travels.
    void takes(Duration time) {
        if (time.isPositive()) {
            try {
                pause(time);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            blockIfDead();
        }
    }

    /// Simulates kill -9. If one of the bot's own threads calls this, that thread does not return.
    void die() {
        scheduler.die();
        world.note("the bot dies");
    }

    /// Called in a port: lets other threads go first, and halts if the process is dead. The simulation's own scheduler
    /// honors the yield.
    @SuppressWarnings("ThreadPriorityCheck")
    void breathe() {
        Thread.yield();
        blockIfDead();
    }

    void blockIfDead() {
        while (scheduler.isDead()) {
            LockSupport.park();
        }
    }

    @Override
    public Instant now() {
        return world.time.wall();
    }

    @Override
    public Duration elapsed() {
        return world.time.elapsed();
    }

    @Override
    public void pause(Duration wait) throws InterruptedException {
        world.time.pause(wait);
    }
}
