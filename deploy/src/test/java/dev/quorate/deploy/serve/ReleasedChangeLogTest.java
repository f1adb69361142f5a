package dev.quorate.deploy.serve;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.snapshots.Snapshot;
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
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;

/// Snapshots, a change log and their off-site copies, as 0.5.0, 0.6.0 and 0.8.0 wrote them for a real etcd that is
/// gone now. The scheduled snapshot has revision 2, and a replayed one has revision 3. Revision 6 deleted
/// `/orders/`.
@Tag("slow")
@Tag("programs")
@ParameterizedClass
@CsvSource({
    "cc1c0d61, 2027-01-01T01:28:05Z, 5318367219313769494",
    "863ac77b, 2027-01-02T22:24:43Z, 5013811335933710357",
    "e2277ea30, 2027-01-08T13:39:52Z, 1748983205716473108"
})
final class ReleasedChangeLogTest {

    private static final Stored OLD = new Stored("changed".hashCode(), 2, 4, 2, 0, 0);
    private static final Stored TEA = new Stored("tea".hashCode(), 3, 3, 1, 0, 0);
    private static final Stored MILK = new Stored("milk".hashCode(), 3, 3, 1, 0, 0);

    private final String commit;
    private final Instant atRevision4;
    private final Stored lock;

    @TempDir
    Path home;

    ReleasedChangeLogTest(String commit, Instant atRevision4, long lease) {
        this.commit = commit;
        this.atRevision4 = atRevision4;
        lock = new Stored("mine".hashCode(), 5, 5, 1, lease, 4321);
    }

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

    private void assertReplays(LoggingBot bot) throws IOException {
        bot.clock = ShiftedClock.startingAt(atRevision4.plusSeconds(120));
        bot.start();

        assertThat(bot.restoreKeys(bot.obtainReady(atRevision4), 4))
                .isEqualTo(Map.of("/old", OLD, "/orders/1", TEA, "/orders/2", MILK));
        assertThat(bot.restoreKeys(bot.obtainReady("latest"), 6)).isEqualTo(Map.of("/old", OLD, "/lock", lock));
    }

    private void unpack(String name) throws IOException {
        var resource = ReleasedChangeLogTest.class.getResourceAsStream("/released-store-" + commit + "/" + name);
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
