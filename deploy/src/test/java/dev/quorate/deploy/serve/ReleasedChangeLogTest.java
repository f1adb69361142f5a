package dev.quorate.deploy.serve;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Snapshot;
import dev.quorate.deploy.serve.ModelClient.Stored;
import dev.quorate.deploy.store.ShiftedClock;
import dev.quorate.snapshot.AgeKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Snapshots, a change log and their off-site copies, as version 0.5.0 wrote them for a real etcd that is gone now.
/// The scheduled snapshot has revision 2, and a replayed one has revision 3. Revision 6 deleted `/orders/`.
@Tag("slow")
@Tag("programs")
final class ReleasedChangeLogTest {
    private static final Instant SOON_AFTER = Instant.parse("2027-01-01T01:30:00Z");
    private static final Stored OLD = new Stored("changed".hashCode(), 2, 4, 2, 0, 0);
    private static final Stored TEA = new Stored("tea".hashCode(), 3, 3, 1, 0, 0);
    private static final Stored MILK = new Stored("milk".hashCode(), 3, 3, 1, 0, 0);
    private static final Stored LOCK = new Stored("mine".hashCode(), 5, 5, 1, 5318367219313769494L, 4321);

    @TempDir
    Path home;

    @Test
    void the_log_on_the_bots_disk_replays_to_the_same_keys() throws Exception {
        unpack("snapshots.zip");
        try (var bot = new LoggingBot(home, List.of())) {
            assertThat(bot.snapshots())
                    .filteredOn(Snapshot::isReplayed)
                    .map(Snapshot::revision)
                    .containsExactly(3L);
            assertReplays(bot);
        }
    }

    @Test
    void the_encrypted_copies_alone_replay_to_the_same_keys() throws Exception {
        unpack("off-site.zip");
        try (var bot = new LoggingBot(home, List.of())) {
            bot.keys = AgeKeys.of(Files.readString(home.resolve("age.txt")), List.of());
            assertReplays(bot);
        }
    }

    private static void assertReplays(LoggingBot bot) throws IOException {
        bot.clock = ShiftedClock.startingAt(SOON_AFTER);
        bot.start();

        assertThat(bot.restoreKeys(bot.obtainReady("2027-01-01T01:28:05Z"), 4))
                .isEqualTo(Map.of("/old", OLD, "/orders/1", TEA, "/orders/2", MILK));
        assertThat(bot.restoreKeys(bot.obtainReady("latest"), 6)).isEqualTo(Map.of("/old", OLD, "/lock", LOCK));
    }

    private void unpack(String name) throws IOException {
        var resource = ReleasedChangeLogTest.class.getResourceAsStream("/released-store-cc1c0d61/" + name);
        try (var zip = new ZipInputStream(Objects.requireNonNull(resource))) {
            for (var entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                var target = home.resolve(entry.getName());
                if (entry.isDirectory()) {
                    Files.createDirectories(target);
                } else {
                    Files.copy(zip, target);
                }
            }
        }
    }
}
