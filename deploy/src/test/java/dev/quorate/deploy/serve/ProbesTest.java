package dev.quorate.deploy.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ProbesTest {

    @TempDir
    private Path folder;

    private static List<Integer> aliveAndReady(MonitoredBot bot) {
        return List.of(bot.get("/healthz").statusCode(), bot.get("/readyz").statusCode());
    }

    @Test
    void an_engine_that_hangs_is_first_not_ready_and_then_not_alive() throws InterruptedException {
        try (var bot = new MonitoredBot(folder, "")) {
            List.of(1, 2, 3).forEach(bot.cluster::kill);
            bot.seconds(200);
            assertThat(aliveAndReady(bot)).containsExactly(200, 200);
            bot.clock.advance(Duration.ofSeconds(31));
            assertThat(aliveAndReady(bot)).containsExactly(200, 503);
            bot.clock.advance(Duration.ofSeconds(90));
            assertThat(aliveAndReady(bot)).containsExactly(503, 503);

            assertThatThrownBy(() -> bot.heartbeat.runRound(() -> {
                        throw new IllegalStateException("the store is away");
                    }))
                    .hasMessageContaining("away");
            assertThat(aliveAndReady(bot)).containsExactly(200, 503);
        }
    }

    @Test
    void a_start_gets_longer_than_a_try_to_lead() throws Exception {
        try (var bot = new MonitoredBot(folder, "")) {
            bot.leads(views -> views, bot.engine.watch()).close();
            bot.clock.advance(Duration.ofMinutes(14));
            assertThat(aliveAndReady(bot)).containsExactly(200, 503);
            bot.clock.advance(Duration.ofMinutes(2));
            assertThat(aliveAndReady(bot)).containsExactly(503, 503);

            bot.web.processHealth().markStandby();
            assertThat(aliveAndReady(bot)).containsExactly(200, 503);
            bot.clock.advance(Duration.ofMinutes(3));
            assertThat(aliveAndReady(bot)).containsExactly(503, 503);
        }
    }

    @Test
    void the_watchdog_is_fed_only_while_the_bot_is_alive() {
        for (var name : List.of(folder.resolve("n").toString(), "@" + folder)) {
            try (var bot = new MonitoredBot(folder, "");
                    var systemd = new DatagramReceiver(name)) {
                assertThat(SystemdWatchdog.of(Map.of("NOTIFY_SOCKET", name), bot.web.processHealth()))
                        .isEmpty();
                var watchdog = SystemdWatchdog.of(
                                Map.of("NOTIFY_SOCKET", name, "WATCHDOG_USEC", "60000000"), bot.web.processHealth())
                        .orElseThrow();
                watchdog.pingIfAlive();
                assertThat(systemd.next()).isEqualTo("WATCHDOG=1");
                bot.clock.advance(Duration.ofMinutes(3));
                watchdog.pingIfAlive();
                assertThat(systemd.next()).isEmpty();
            }
        }
    }
}
