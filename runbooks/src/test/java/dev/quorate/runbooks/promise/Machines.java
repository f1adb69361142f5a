package dev.quorate.runbooks.promise;

import dev.quorate.core.port.Clock;
import java.time.Duration;
import java.time.Instant;

/// The machines that the bots run on, and true time. Each machine counts from its own start; the wall clock of the
/// one that leads can be set.
final class Machines {
    private static final Instant START = Instant.parse("2026-11-22T02:11:40Z");

    private Duration time = Duration.ZERO;
    private Duration skew = Duration.ZERO;
    private Duration lost = Duration.ZERO;
    private boolean isSet;

    synchronized Duration time() {
        return time;
    }

    synchronized void advance(Duration more) {
        time = time.plus(more);
    }

    /// Adds a millisecond so that no earlier instant repeats exactly. A plan that is identical to the millisecond
    /// would be mistaken for the earlier one.
    synchronized void set(Duration by) {
        skew = skew.plus(by).plusMillis(1);
        isSet = true;
    }

    /// After a power loss, a machine's clock starts days before the first plan, earlier each time.
    synchronized void loseTime(int days) {
        lost = time.plusDays(days);
    }

    /// Gives the machine back the time that it lost.
    synchronized void findTime() {
        lost = Duration.ZERO;
    }

    synchronized boolean isSet() {
        return isSet;
    }

    private synchronized Instant wall() {
        return START.plus(time).plus(skew).minus(lost);
    }

    Clock clock(int machine) {
        return new Clock() {
            @Override
            public Instant now() {
                return wall();
            }

            @Override
            public Duration elapsed() {
                return time().plusDays(machine);
            }

            @Override
            public String bootId() {
                return "machine " + machine;
            }

            @Override
            public void pause(Duration wait) throws InterruptedException {
                if (Thread.interrupted()) {
                    throw new InterruptedException();
                }
                advance(wait);
            }
        };
    }
}
