package dev.quorate.core.testing;

import dev.quorate.core.port.Clock;
import java.time.Duration;
import java.time.Instant;

/// A clock that moves only when it is advanced or a caller pauses on it, so that hours pass instantly.
public final class SettableClock implements Clock {
    private Instant now;
    private Duration skew = Duration.ZERO;
    private int boots;
    private volatile Duration shortestPause = Duration.ZERO;
    private boolean isRealTime;

    public SettableClock(Instant start) {
        now = start;
    }

    @Override
    public synchronized Instant now() {
        return now.plus(skew);
    }

    @Override
    public synchronized Duration elapsed() {
        return Duration.between(Instant.EPOCH, now);
    }

    @Override
    public synchronized String bootId() {
        return "rehearsal " + boots;
    }

    /// Simulates a reboot or a replacement of the machine.
    public synchronized void reboot() {
        boots++;
    }

    /// Shifts the wall clock forward or back. No time elapses.
    public synchronized void set(Duration by) {
        skew = skew.plus(by);
    }

    /// Makes the bot use the threads that it uses in real time. The time itself stays simulated.
    public synchronized void pretendRealTime() {
        isRealTime = true;
    }

    @Override
    public synchronized boolean isRealTime() {
        return isRealTime;
    }

    /// Makes the bot poll less often, for a test with very many runs.
    public void pauseAtLeast(Duration time) {
        shortestPause = time;
    }

    public synchronized void advance(Duration time) {
        now = now.plus(time);
    }

    @Override
    public void pause(Duration time) throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        advance(time.isPositive() && time.compareTo(shortestPause) < 0 ? shortestPause : time);
    }
}
