package dev.quorate.deploy.wiring;

import dev.quorate.core.port.Clock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Supplier;

/// This machine's clock. It is the only class of the product that reads the wall-clock time.
public final class SystemClock implements Clock {
    private static final String BOOT_ID = readBootId();

    private final CpuStarvationMeter meter = new CpuStarvationMeter(this::elapsed);

    @Override
    public Instant now() {
        return Instant.now();
    }

    @Override
    public Duration elapsed() {
        return Duration.ofNanos(System.nanoTime());
    }

    /// On Linux the `elapsed` counter runs from the machine's boot and is the same for every process.
    @Override
    public String bootId() {
        return BOOT_ID;
    }

    private static String readBootId() {
        try {
            return Files.readString(Path.of("/proc/sys/kernel/random/boot_id")).strip();
        } catch (IOException _) {
            return "";
        }
    }

    @Override
    public <T> Measured<T> measureStall(Supplier<T> wait) {
        return meter.measure(wait);
    }

    @Override
    public Duration recentStall() {
        return meter.recentTimeLost();
    }

    @Override
    public boolean isRealTime() {
        return true;
    }

    @Override
    public void pause(Duration time) throws InterruptedException {
        Thread.sleep(time);
    }
}
