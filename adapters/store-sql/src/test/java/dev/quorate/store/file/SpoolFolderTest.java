package dev.quorate.store.file;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.port.Disk;
import dev.quorate.core.run.RunId;
import dev.quorate.core.run.Slice;
import dev.quorate.core.text.Sha256;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SpoolFolderTest {
    private static final RunId RUN = new RunId("20261122-021140-7f3a91c2");

    @TempDir
    private Path own;

    private final AtomicBoolean isShort = new AtomicBoolean();
    private final Disk disk = () -> new Disk.Space("here", isShort.get() ? 0 : 100L << 30, 100L << 30);

    @Test
    void slices_are_whole_lines_after_each_other_with_their_hashes() throws IOException {
        var spool = SpoolFolder.inFolder(own, disk);
        try (var file = spool.create(RUN)) {
            var text = new ArrayList<String>();
            for (var flood = 0; flood < 3; flood++) {
                var from = flood * 10_000;
                IntStream.range(from, from + 10_000).forEach(i -> file.add("line ä " + i));
                var slice = file.takeSlice();
                assertThat(slice.file()).isEqualTo(RUN + "-1.log");
                assertThat(slice.lines()).isEqualTo(10_000);
                assertThat(slice.left()).isZero();
                text.add(read(spool, slice));
                assertThat(text.getLast().lines())
                        .containsExactlyElementsOf(IntStream.range(from, from + 10_000)
                                .mapToObj(i -> "line ä " + i)
                                .toList());
                assertThat(slice.sha256()).isEqualTo(Sha256.of(text.getLast()));
            }
            assertThat(Files.readString(own.resolve("host-logs").resolve(RUN + "-1.log")))
                    .isEqualTo(String.join("", text));
        }
    }

    @Test
    void a_line_that_is_longer_than_the_buffer_is_kept_whole() throws IOException {
        var spool = SpoolFolder.inFolder(own, disk);
        var line = "0123456789".repeat(60_000);
        try (var file = spool.create(RUN)) {
            file.add("before");
            file.add(line);
            file.add("behind");
            var slice = file.takeSlice();
            assertThat(slice.lines()).isEqualTo(3);
            assertThat(read(spool, slice)).isEqualTo("before\n" + line + "\nbehind\n");
            assertThat(slice.sha256()).isEqualTo(Sha256.of(read(spool, slice)));
        }
    }

    @Test
    void beyond_its_cap_a_file_takes_no_line_and_counts_all() throws IOException {
        var spool = new SpoolFolder(own, disk, 100);
        try (var file = spool.create(RUN)) {
            IntStream.range(0, 30).forEach(_ -> file.add("123456789"));
            file.add("1");
            assertThat(file.takeSlice())
                    .extracting(Slice::lines, Slice::left, Slice::end)
                    .containsExactly(10L, 21L, 100L);
            file.add("2");
            assertThat(file.takeSlice()).extracting(Slice::lines, Slice::left).containsExactly(0L, 1L);
        }
        assertThat(own.resolve(RUN + "-1.log")).hasSize(100);
    }

    @Test
    void on_a_disk_that_is_nearly_full_nothing_is_kept() {
        isShort.set(true);
        try (var file = new SpoolFolder(own, disk, 1_000).create(RUN)) {
            file.add("one");
            assertThat(file.takeSlice()).extracting(Slice::lines, Slice::left).containsExactly(0L, 1L);
        }
    }

    @Test
    void where_no_file_can_be_made_lines_are_counted() throws IOException {
        var file = Files.writeString(own.resolve("host-logs"), "no folder");
        try (var outputFile = SpoolFolder.inFolder(own, disk).create(RUN)) {
            outputFile.add("one");
            assertThat(outputFile.takeSlice().left()).isEqualTo(1);
        }
        assertThat(file).hasContent("no folder");
    }

    @Test
    void each_flood_has_a_file_of_its_own_that_only_we_can_read() throws IOException {
        var spool = SpoolFolder.inFolder(own, disk);
        spool.create(RUN).close();
        spool.create(RUN).close();
        try (var files = Files.list(own.resolve("host-logs"))) {
            assertThat(files)
                    .hasSize(2)
                    .allSatisfy(file -> assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                            .isEqualTo("rw-------"));
        }
    }

    @Test
    void a_file_goes_a_month_after_its_last_line() throws IOException {
        var spool = SpoolFolder.inFolder(own, disk);
        spool.create(RUN).close();
        var old = own.resolve("host-logs").resolve(RUN + "-1.log");
        var written = Files.getLastModifiedTime(old).toInstant();
        spool.deleteExpired(written.plus(Duration.ofDays(29)), Long.MAX_VALUE);
        assertThat(old).exists();
        spool.deleteExpired(written.plus(Duration.ofDays(31)), Long.MAX_VALUE);
        assertThat(old).doesNotExist();
    }

    @Test
    void the_oldest_files_go_when_the_folder_is_too_large() throws IOException {
        for (var age : List.of(1, 3, 2)) {
            var file = Files.write(own.resolve(age + ".log"), new byte[100]);
            Files.setLastModifiedTime(file, FileTime.from(Instant.EPOCH.plusSeconds(10 - age)));
        }
        new SpoolFolder(own, disk, 100).deleteExpired(Instant.EPOCH, 250);
        assertThat(own.toFile().list()).containsExactlyInAnyOrder("1.log", "2.log");
    }

    @Test
    void a_name_from_the_record_leads_nowhere_else() throws IOException {
        Files.writeString(own.resolve("secret.log"), "secret\n");
        var spool = SpoolFolder.inFolder(own, disk);
        spool.create(RUN).close();
        assertThat(spool.open(new Slice("../secret.log", 0, 7, 1, 0, ""))).isEmpty();
        assertThat(spool.open(new Slice("", 0, 7, 1, 0, ""))).isEmpty();
        assertThat(spool.open(new Slice(RUN + "-1.log", 0, 1, 1, 0, ""))).isEmpty();
    }

    private static String read(SpoolFolder spool, Slice slice) throws IOException {
        try (var stream = spool.open(slice).orElseThrow()) {
            return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
