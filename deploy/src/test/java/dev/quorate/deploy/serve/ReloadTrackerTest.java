package dev.quorate.deploy.serve;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.testing.SettableClock;
import dev.quorate.deploy.config.ConfigurationFile;
import dev.quorate.deploy.config.ConfigurationFolder;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ReloadTrackerTest {
    @Test
    void the_rooms_hear_of_a_failed_reload_at_once_then_hourly_and_once_that_it_is_over(@TempDir Path folder) {
        var clock = new SettableClock(Instant.EPOCH);
        var reloads = new ReloadTracker(clock);
        var read = ConfigurationFile.read(ConfigurationFolder.in(folder).write(ConfigurationFolder.CONSOLE_ONLY));
        assertThat(reloads.takeAnnouncement()).isEmpty();

        reloads.recordFailure(List.of("line 3 is wrong"));
        assertThat(reloads.takeAnnouncement().orElseThrow()).contains("line 3 is wrong");
        reloads.recordWorkingConfig(read);
        assertThat(reloads.takeAnnouncement()).isEmpty();
        clock.advance(Duration.ofHours(1));
        assertThat(reloads.takeAnnouncement())
                .isEqualTo(reloads.statusWarning())
                .isPresent();

        var _ = reloads.beginReload(read);
        reloads.recordWorkingConfig(read);
        assertThat(reloads.takeAnnouncement()).contains("My configuration is reloaded now.");
        assertThat(reloads.takeAnnouncement()).isEmpty();
    }

    @Test
    void the_rooms_hear_where_a_mistake_is_and_not_its_value() {
        var reloads = new ReloadTracker(new SettableClock(Instant.EPOCH));

        reloads.recordFailure(
                List.of("/etc/q.yaml:9: chats.slack.bot-token-file: there is no file /etc/xoxb-1-secret"));

        assertThat(reloads.takeAnnouncement().orElseThrow())
                .contains("/etc/q.yaml:9: chats.slack.bot-token-file.")
                .doesNotContain("xoxb");
    }
}
