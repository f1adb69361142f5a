package dev.quorate.deploy.serve;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.snapshot.SnapshotProvider;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// What the keeper does about copies that are lost, damaged, or were written by an earlier release.
@Tag("slow")
@Tag("programs")
final class OffSiteCopiesTest extends KeeperStories {
    private Path copyOf(Snapshot snapshot) {
        return home.resolve("second/prod/" + snapshot.fileName() + ".age");
    }

    private void flipABit(Path copy) throws IOException {
        var bytes = Files.readAllBytes(copy);
        bytes[bytes.length / 2] ^= 1;
        Files.write(copy, bytes);
        Files.setLastModifiedTime(copy, FileTime.from(Instant.EPOCH));
    }

    @Test
    void a_copy_that_is_lost_or_changed_is_told_and_made_again() throws Exception {
        periods(2);
        var saved = folder.snapshots();
        Files.delete(copyOf(saved.getFirst()));
        flipABit(copyOf(saved.getLast()));

        after(Duration.ofMinutes(1));
        after(Duration.ofMinutes(1));

        assertThat(headlines())
                .satisfiesExactly(
                        damaged -> assertThat(damaged).contains(saved.getLast().fileName(), "is damaged"),
                        lost -> assertThat(lost).startsWith("1 copy of snapshots of prod went missing"));
        restart("empty");
        for (var one : saved) {
            assertThat(obtain(one.fileName())).isInstanceOf(SnapshotProvider.Ready.class);
        }
        assertThat(port.listSnapshots()).hasSize(2).allMatch(port::isIntact);
    }

    @Test
    void a_new_bot_tells_of_a_damaged_copy_once_also_across_a_restart() throws Exception {
        round.run();
        var spoiled = newest();
        flipABit(copyOf(spoiled));

        restart("new");
        periods(1);
        assertThat(catalog().undamaged()).noneMatch(one -> one.fileName().equals(spoiled.fileName()));
        restart("new");
        periods(13);

        assertThat(room).singleElement().asString().contains(spoiled.fileName(), "I have no other copy");
    }

    @Test
    void a_deletion_that_the_place_missed_is_made_up_for_after_a_restart() throws Exception {
        periods(2);
        Files.move(home.resolve("second"), home.resolve("away"));
        periods(3);
        Files.move(home.resolve("away"), home.resolve("second"));

        restart("store");
        periods(2);

        assertThat(home.resolve("second/prod").toFile().list()).hasSize(4);
    }

    /// Rewrites both notes with only the keys that releases without a catalog wrote.
    private void asReleased(Snapshot one) throws IOException {
        var both = "time=%s\nbytes=%s\nrevision=%s\nsha256=%s\n"
                .formatted(one.at(), one.bytes(), one.revision(), one.sha256());
        Files.writeString(home.resolve("second/prod/" + one.fileName() + ".properties"), both + "keys=1\n");
        Files.writeString(
                Path.of(one.path() + ".properties"),
                (both + "maker=SCHEDULE\nproof=READ\nproof.keys=1\nproof.detail=no etcd\nproof.time=" + one.at()
                                + "\ncopy=" + home + "/second/prod\n")
                        .replace(":", "\\:"));
    }

    @Test
    void notes_of_earlier_releases_are_fetched_and_expire_in_both_places() throws Exception {
        periods(2);
        var latest = newest().fileName();
        for (var one : folder.snapshots()) {
            asReleased(one);
        }

        restart("empty");
        assertThat(obtain("latest")).isEqualTo(new SnapshotProvider.Ready(List.of(), Optional.empty()));
        assertThat(newest().fileName()).isEqualTo(latest);
        restart("store");
        periods(2);

        assertThat(catalog().all())
                .hasSize(2)
                .allMatch(one -> one.provenance().sequence().isPresent());
        assertThat(room).isEmpty();
    }
}
