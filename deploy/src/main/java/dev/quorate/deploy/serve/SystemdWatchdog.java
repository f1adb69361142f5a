package dev.quorate.deploy.serve;

import dev.quorate.core.port.Clock;
import dev.quorate.http.monitoring.ProcessHealth;
import java.io.IOException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Feeds systemd's watchdog for as long as `/healthz` would say ok. systemd restarts a bot that stops doing so.
public final class SystemdWatchdog {

    private static final Logger LOG = LoggerFactory.getLogger(SystemdWatchdog.class);

    /// A few feedings may be lost or late.
    private static final int PINGS_PER_TIMEOUT = 4;

    private final SystemdNotifySocket systemd;
    private final Duration timeout;
    private final ProcessHealth processHealth;

    private SystemdWatchdog(SystemdNotifySocket systemd, Duration timeout, ProcessHealth processHealth) {
        this.systemd = systemd;
        this.timeout = timeout;
        this.processHealth = processHealth;
    }

    /// Empty unless a unit with `WatchdogSec` has started the bot.
    public static Optional<SystemdWatchdog> of(Map<String, String> environment, ProcessHealth processHealth) {
        var socket = environment.getOrDefault("NOTIFY_SOCKET", "");
        var micros = environment.getOrDefault("WATCHDOG_USEC", "");
        if (socket.isEmpty() || !micros.matches("[1-9][0-9]{0,17}")) {
            return Optional.empty();
        }
        var timeout = Duration.of(Long.parseLong(micros), ChronoUnit.MICROS);
        return Optional.of(new SystemdWatchdog(new SystemdNotifySocket(socket), timeout, processHealth));
    }

    /// Uses a platform thread, because virtual ones wait while a start keeps all processors busy.
    public void start(Clock clock) {
        Thread.ofPlatform().daemon().name("watchdog").start(() -> {
            try {
                while (true) {
                    pingIfAlive();
                    clock.pause(timeout.dividedBy(PINGS_PER_TIMEOUT));
                }
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        });
    }

    void pingIfAlive() {
        var hang = processHealth.livenessProblem();
        if (hang.isPresent()) {
            LOG.error("{} systemd will restart me.", hang.get());
            return;
        }
        try {
            systemd.send("WATCHDOG=1");
        } catch (IOException e) {
            LOG.warn("systemd's watchdog was not fed", e);
        }
    }
}
