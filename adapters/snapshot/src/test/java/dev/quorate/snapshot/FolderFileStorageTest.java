package dev.quorate.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.port.Cancellation;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("programs")
@Tag("slow")
final class FolderFileStorageTest extends PlaceContract {

    @Override
    FileStorage shelf() throws IOException {
        return new FolderFileStorage(Files.createDirectories(home.resolve("mounted")), "prod");
    }

    @Test
    void a_folder_that_is_not_mounted_is_not_made() {
        assertThatThrownBy(() -> new FolderFileStorage(home.resolve("absent"), "prod").openSession(Cancellation.NEVER))
                .hasMessageContaining("Mount or create it");
    }

    @Test
    void a_trial_by_root_makes_no_folder_that_would_lock_the_bot_out() throws Exception {
        assertThat(place().testAccess()).isEmpty();

        assertThat(home.resolve("mounted")).isEmptyDirectory();
    }

    @Test
    void the_next_copy_removes_what_a_crash_left() throws Exception {
        Files.writeString(Files.createDirectories(home.resolve("mounted/prod")).resolve("old.db.age.part"), "half");

        assertThat(place().put(Fixtures.random(home.resolve("one.db"), 100), Cancellation.NEVER))
                .isTrue();

        assertThat(names()).containsExactlyInAnyOrder("one.db.age", "one.db.properties");
    }

    @Test
    void a_place_that_forbids_deleting_still_gives_its_newest_after_years() throws Exception {
        var folder = Files.createDirectories(home.resolve("mounted/prod"));
        var start = Instant.parse("2025-01-01T00:00:00Z");
        for (var hour = 0; hour <= 2100; hour++) {
            var at = start.plusSeconds(3600L * hour);
            var name =
                    (hour < 2100 ? "prod-scheduled-" : "prod-") + at.toString().replaceAll("[-:]", "") + ".db";
            Files.createFile(folder.resolve(name + ".age"));
            Files.writeString(
                    folder.resolve(name + ".properties"),
                    "time=" + at + "\nbytes=1\nsha256=" + "ab".repeat(32) + "\nrevision=" + hour);
        }

        assertThat(place().list(Cancellation.NEVER))
                .extracting(Snapshot::revision)
                .startsWith(2100L, 2099L)
                .endsWith(101L);
        assertThat(place().list(Set.of("prod-scheduled-20250101T000000Z.db"), Cancellation.NEVER))
                .anyMatch(copy -> copy.snapshot().revision() == 0);
    }
}
