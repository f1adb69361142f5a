package dev.quorate.deploy.incidents;

import dev.quorate.chat.slack.fake.FakeSlack;
import java.util.concurrent.locks.LockSupport;

/// One person who types a thousand commands a second, until closed.
final class CommandFlood implements AutoCloseable {
    private static final int AT_ONCE = 10;
    private static final long BETWEEN_NANOS = 10_000_000;

    private final FakeSlack slack;
    private final String room;
    private final Thread thread = Thread.ofPlatform().daemon().unstarted(this::type);
    private volatile boolean ended;
    private volatile int typed;
    private volatile long nanos;

    private CommandFlood(FakeSlack slack, String room) {
        this.slack = slack;
        this.room = room;
    }

    static CommandFlood begun(FakeSlack slack, String room) {
        var flood = new CommandFlood(slack, room);
        flood.thread.start();
        return flood;
    }

    private void type() {
        var person = slack.person(Engineer.FLOODER.slack());
        var began = System.nanoTime();
        var next = began;
        var count = 0;
        while (!ended) {
            for (var i = 0; i < AT_ONCE; i++) {
                person.commands(room, "status");
            }
            count += AT_ONCE;
            typed = count;
            nanos = System.nanoTime() - began;
            next += BETWEEN_NANOS;
            LockSupport.parkNanos(Math.max(0, next - System.nanoTime()));
        }
    }

    int typed() {
        return typed;
    }

    long perSecond() {
        return typed * 1_000_000_000L / Math.max(1, nanos);
    }

    @Override
    public void close() {
        ended = true;
    }
}
