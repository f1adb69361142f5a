package dev.quorate.deploy.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.backup.Schedule;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SnapshotsSectionTest {
    @TempDir
    Path temporary;

    private static String with(String snapshots) {
        return ConfigurationFolder.CONSOLE_ONLY.replace("    rooms:", "    snapshots: " + snapshots + "\n    rooms:");
    }

    @Test
    void a_cluster_inherits_the_schedule_key_by_key() {
        var file = ConfigurationFolder.in(temporary).write(with("{keep: 4}") + "defaults: {snapshots: {every: 6h}}\n");

        assertThat(ConfigurationFile.read(file)
                        .clusters()
                        .getFirst()
                        .snapshots()
                        .map(SnapshotSettings::schedule))
                .contains(new Schedule(Duration.ofHours(6), 4));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{keep: 4} | every",
                "{every: 1s} | from 5s to 168h",
                "{every: 6h, keep: 0} | keep",
                "{every: 6h, drill-with: [absent]} | there is no folder",
                "{every: 6h, copy-to: {folder: /mnt}} | always encrypted",
                "{every: 6h, copy-to: {key-file: bot.key}} | write either folder",
                "{every: 6h, copy-to: {folder: /mnt, key-file: bot.key}} | holds no key of age",
                "{every: 6h, copy-to: {folder: /mnt, recipients: [AGE-SECRET-KEY-1]}} | not public keys of age",
                "{every: 6h, copy-to: {key-file: bot.key, s3: {url: \"https://s3.example\"}}} | not the address of a"
                        + " bucket"
            })
    void a_mistake_is_named_and_no_key_is_quoted(String snapshots, String expected) {
        assertThat(ConfigurationFolder.in(temporary).complaint(with(snapshots)))
                .contains(expected)
                .doesNotContain("secret of", "AGE-SECRET");
    }
}
