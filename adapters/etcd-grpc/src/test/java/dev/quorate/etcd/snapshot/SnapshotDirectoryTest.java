package dev.quorate.etcd.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.snapshots.Provenance;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.database.DatabaseEditor;
import dev.quorate.core.port.Disk;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A file that has a snapshot's name is a snapshot.
final class SnapshotDirectoryTest {
    private static final Instant NOON = Instant.parse("2026-11-22T12:00:00Z");
    private static final byte[] CONTENT = "two pages of a database".repeat(100).getBytes(StandardCharsets.UTF_8);

    @TempDir
    Path home;

    private Path directory;
    private SnapshotDirectory snapshotDirectory;

    @BeforeEach
    void open() {
        directory = home.resolve("snapshots");
        snapshotDirectory = new SnapshotDirectory(directory);
    }

    @Test
    void a_directory_that_nobody_has_used_is_empty() {
        assertThat(snapshotDirectory.snapshots()).isEmpty();
    }

    @Test
    void a_file_that_somebody_has_copied_here_is_found_among_the_bots_own() throws Exception {
        var _ = keep("kept.db", snapshot(), NOON).orElseThrow();
        Files.createDirectory(directory.resolve("changes"));
        Files.writeString(directory.resolve(".told"), "");
        assertThat(snapshotDirectory.findHandedOver()).isEmpty();

        Files.write(directory.resolve("backup.db"), snapshot());
        assertThat(snapshotDirectory.findHandedOver()).contains("backup.db");
    }

    @Test
    void what_was_kept_is_found_with_everything_we_know_of_it() throws Exception {
        var kept = keep("kept.db", snapshot(), NOON).orElseThrow();
        assertThat(snapshotDirectory.snapshots()).contains(kept);
        assertThat(kept)
                .isEqualTo(Snapshot.of(
                                NOON,
                                directory.resolve("kept.db").toString(),
                                1024 + 32,
                                HexFormat.of().formatHex(sha256(snapshot())),
                                42)
                        .withProvenance(Provenance.OF_A_PLAN
                                .from(new ClusterId(7))
                                .withSequence(new Provenance.Sequence("4cb9faee1ea79cb4", 1_795_348_800_000L))));
    }

    @Test
    void a_note_is_read_again_only_after_it_has_changed() throws Exception {
        var kept = keep("kept.db", snapshot(), NOON).orElseThrow();
        var first = snapshotDirectory.snapshots().getFirst();
        assertThat(snapshotDirectory.snapshots().getFirst().provenance()).isSameAs(first.provenance());

        new SnapshotDirectory(directory)
                .writeMetadata(kept.withProvenance(kept.provenance().heldBecause("keys were lost")));
        assertThat(snapshotDirectory.snapshots().getFirst().provenance().held()).contains("keys were lost");

        Files.delete(Path.of(kept.path()));
        assertThat(snapshotDirectory.snapshots()).isEmpty();
    }

    @Test
    void a_bit_that_flips_on_the_disk_later_shows_in_the_checksum_of_the_file() throws Exception {
        var kept = keep("kept.db", snapshot(), NOON).orElseThrow();
        var file = Path.of(kept.path());
        assertThat(SnapshotChecksum.ofFile(file)).contains(kept.sha256());

        var rotten = snapshot();
        rotten[7] ^= 1;
        Files.write(file, rotten);

        assertThat(SnapshotChecksum.ofFile(file)).isEmpty();
    }

    @Test
    void the_noted_revision_includes_the_writes_that_came_just_before_the_stream() throws Exception {
        var database = Path.of("../../bot-core/observation/src/test/resources/etcd/history-on-3.6.17.db");
        var content = Arrays.copyOf(Files.readAllBytes(database), (int) Files.size(database) / 512 * 512);
        var revision = DatabaseEditor.readEnding(database).revision();
        var origin =
                new SnapshotDirectory.Origin(NOON, new Url("http", "127.0.0.1", 2379), revision - 1, new ClusterId(7));

        try (var part = snapshotDirectory.beginSnapshot("busy.db")) {
            part.write(content);
            part.write(sha256(content));

            assertThat(part.commit(origin).map(Snapshot::revision)).contains(revision);
        }
    }

    @Test
    void only_we_may_read_it() throws Exception {
        keep("kept.db", snapshot(), NOON);
        for (var file : List.of("kept.db", "kept.db.properties")) {
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(directory.resolve(file))))
                    .isEqualTo("rw-------");
        }
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(directory)))
                .isEqualTo("rwx------");
    }

    @Test
    void the_newest_is_the_one_that_was_taken_last_whatever_its_name() throws Exception {
        keep("b.db", snapshot(), NOON);
        keep("a.db", snapshot(), NOON.plusSeconds(1));
        assertThat(snapshotDirectory.snapshots().getFirst().path()).endsWith("a.db");
    }

    @Test
    void a_flipped_bit_or_a_missing_end_leaves_nothing() throws Exception {
        var flipped = snapshot();
        flipped[7] ^= 1;
        assertThat(keep("flipped.db", flipped, NOON)).isEmpty();
        assertThat(keep("cut.db", Arrays.copyOf(snapshot(), 1024), NOON)).isEmpty();
        assertThat(keep("empty.db", new byte[0], NOON)).isEmpty();
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void what_was_not_kept_leaves_nothing() throws Exception {
        try (var part = snapshotDirectory.beginSnapshot("broken-off.db")) {
            part.write(CONTENT);
            assertThat(directory).isDirectoryContaining("glob:**/broken-off.db.part");
        }
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void a_member_that_never_stops_sending_is_stopped_while_there_is_room() throws Exception {
        Files.createDirectories(directory);
        var looks = new AtomicInteger();
        try (var part = PartialSnapshot.open(
                directory.resolve("endless.db"), snapshotDirectory, () -> looks.incrementAndGet() < 3)) {
            assertThatThrownBy(() -> fill(part))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("the audit record");
            assertThat(Files.size(directory.resolve("endless.db.part"))).isEqualTo(32L << 20);
            assertThatThrownBy(part::rethrowFailure).isInstanceOf(IOException.class);
        }
        assertThat(directory).isEmptyDirectory();
    }

    private static void fill(PartialSnapshot part) throws Exception {
        var piece = new byte[1 << 20];
        for (var written = 0; written < 100; written++) {
            part.write(piece);
        }
    }

    /// A run needs a twentieth of the disk free before it begins, and at least 512 MiB.
    @Test
    void half_of_what_a_run_needs_to_begin_is_kept_for_the_record() {
        var disk = 100L << 30;
        assertThat(SnapshotDirectory.hasEnoughSpace(new Disk.Space("/", 4L << 30, disk)))
                .isTrue();
        assertThat(SnapshotDirectory.hasEnoughSpace(new Disk.Space("/", 2L << 30, disk)))
                .isTrue();
        assertThat(SnapshotDirectory.hasEnoughSpace(new Disk.Space("/", (2L << 30) - 1, disk)))
                .isFalse();
    }

    @Test
    void what_a_crash_left_is_no_snapshot_and_no_obstacle() throws Exception {
        Files.createDirectories(directory);
        Files.write(directory.resolve("again.db.part"), CONTENT);
        Files.writeString(directory.resolve("again.db.properties"), "bytes=1");
        assertThat(snapshotDirectory.snapshots()).isEmpty();
        assertThat(keep("again.db", snapshot(), NOON)).isPresent();
    }

    @Test
    void a_file_whose_size_or_note_does_not_fit_is_no_snapshot() throws Exception {
        keep("short.db", snapshot(), NOON);
        Files.write(directory.resolve("short.db"), CONTENT);
        Files.write(directory.resolve("noteless.db"), snapshot());
        keep("damaged.db", snapshot(), NOON);
        Files.writeString(directory.resolve("damaged.db.properties"), "bytes=1056\nsha256=unknown\n");
        keep("undated.db", snapshot(), NOON);
        var note = directory.resolve("undated.db.properties");
        Files.writeString(note, Files.readString(note).replace("time=", "moment="));
        assertThat(snapshotDirectory.snapshots()).isEmpty();
    }

    private Optional<Snapshot> keep(String name, byte[] bytes, Instant at) throws Exception {
        try (var part = snapshotDirectory.beginSnapshot(name)) {
            part.write(bytes);
            return part.commit(
                    new SnapshotDirectory.Origin(at, new Url("http", "10.0.1.1", 2379), 42, new ClusterId(7)));
        }
    }

    private static byte[] snapshot() throws NoSuchAlgorithmException {
        var pages = Arrays.copyOf(CONTENT, 1024);
        var whole = Arrays.copyOf(pages, pages.length + 32);
        System.arraycopy(sha256(pages), 0, whole, pages.length, 32);
        return whole;
    }

    private static byte[] sha256(byte[] bytes) throws NoSuchAlgorithmException {
        return MessageDigest.getInstance("SHA-256").digest(bytes);
    }
}
