package dev.quorate.core.changelog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.port.Cancellation;
import dev.quorate.core.testing.SettableClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The folder has a file for each of the revisions 2 to 4, and one with only a lease after the first of them.
final class ChangeLogMergeTest {
    private static final Instant START = Instant.parse("2026-12-30T03:00:00Z");
    private static final LogTimeline TIMELINE =
            new LogTimeline(1, START, new ClusterId(7), LogTimeline.StartReason.FIRST);
    private static final long MAX_BYTES = 1 << 20;
    private static final int PARTS = 4;

    private final List<ChangeRecord> records =
            List.of(toRecord(2), new ChangeRecord.LeaseTtl(9, 60), toRecord(3), toRecord(4));

    @TempDir
    Path home;

    private ChangeLogFolder folder;
    private ChangeLogMerge merge;

    private static ChangeRecord toRecord(long revision) {
        return new ChangeRecord.Received(Changes.put(revision, "/key", revision, 9), START, false);
    }

    @BeforeEach
    void writeParts() throws IOException {
        folder = new ChangeLogFolder(home);
        var _ = folder.reindex(MAX_BYTES);
        try (var writer =
                new ChangeLogWriter(folder, TIMELINE, 1, MAX_BYTES, Cancellation.NEVER, new SettableClock(START))) {
            for (var record : records) {
                writer.append(record);
                writer.seal();
            }
        }
        merge = new ChangeLogMerge(List.copyOf(folder.list().keySet()), 0);
    }

    /// Reads the folder as another process would.
    private List<ChangeRecord> readLog() throws IOException {
        var files = new ChangeLogFolder(home).reindex(MAX_BYTES).sizes().keySet();
        var found = new ArrayList<ChangeRecord>();
        try (var reader = new ChangeLogReader(files.stream().map(folder::pathOf).toList(), 0, Cancellation.NEVER)) {
            for (var next = reader.next(); next.isPresent(); next = reader.next()) {
                found.add(next.get());
            }
        }
        return found;
    }

    private Path pathOf(int part) {
        return folder.pathOf(merge.parts().get(part));
    }

    /// Merges, and puts back the parts whose bit is set. A disk may lose the deletions in any order.
    private void mergeAndCrash(int undeleted) throws IOException {
        var contents = new ArrayList<byte[]>();
        for (var part = 0; part < PARTS; part++) {
            contents.add(Files.readAllBytes(pathOf(part)));
        }
        folder.merge(merge, Cancellation.NEVER);
        for (var part = 0; part < PARTS; part++) {
            if ((undeleted >> part & 1) == 1) {
                Files.write(pathOf(part), contents.get(part));
            }
        }
    }

    private static void cutLastByte(Path file) throws IOException {
        var bytes = Files.readAllBytes(file);
        Files.write(file, Arrays.copyOf(bytes, bytes.length - 1));
    }

    @Test
    void the_index_follows_seals_mends_and_deletions_without_a_listing() throws IOException {
        cutLastByte(pathOf(2));
        assertThat(folder.verify(merge.parts().get(2))).isFalse();
        folder.delete(List.of(merge.parts().getFirst()));

        assertThat(folder.index().orElseThrow().sizes().keySet())
                .isEqualTo(folder.list().keySet());
    }

    static IntStream listUndeletedParts() {
        return IntStream.range(0, 1 << PARTS);
    }

    @ParameterizedTest
    @MethodSource("listUndeletedParts")
    void a_crash_after_the_merged_file_has_its_name_loses_and_doubles_nothing(int undeleted) throws IOException {
        mergeAndCrash(undeleted);
        assertThat(readLog()).isEqualTo(records);

        var _ = new ChangeLogFolder(home).deleteMergeLeftovers();

        assertThat(home.toFile().list()).containsExactly(merge.result().name());
        assertThat(readLog()).isEqualTo(records);
    }

    @Test
    void the_parts_outlast_a_merged_file_that_is_damaged_after_a_crash() throws IOException {
        mergeAndCrash((1 << PARTS) - 1);
        cutLastByte(folder.pathOf(merge.result()));

        var _ = folder.deleteMergeLeftovers();

        assertThat(readLog()).isEqualTo(records);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, PARTS})
    void a_crash_while_the_merged_file_is_written_leaves_the_parts(int crashAt) throws IOException {
        var calls = new AtomicInteger();
        assertThatThrownBy(() -> folder.merge(merge, () -> {
                    if (calls.incrementAndGet() == crashAt) {
                        throw new IllegalStateException("killed");
                    }
                }))
                .hasMessage("killed");
        assertThat(readLog()).isEqualTo(records);

        var _ = folder.deleteMergeLeftovers();

        assertThat(home.toFile().list()).hasSize(PARTS);
    }

    @Test
    void a_full_disk_leaves_the_parts_and_nothing_else() throws IOException {
        var calls = new AtomicInteger();
        assertThatThrownBy(() -> folder.merge(merge, () -> {
                    if (calls.incrementAndGet() == 3) {
                        throw new IOException("No space left on device");
                    }
                }))
                .hasMessageContaining("No space");

        assertThat(home.toFile().list()).hasSize(PARTS);
        assertThat(readLog()).isEqualTo(records);
    }

    @Test
    void the_parts_stay_while_the_folder_is_listed() throws Exception {
        var listed = folder;
        var merging = new FutureTask<>(() -> {
            listed.merge(merge, Cancellation.NEVER);
            return true;
        });
        synchronized (listed) {
            var thread = Thread.ofPlatform().start(merging);
            while (thread.isAlive() && (thread.getState() != Thread.State.BLOCKED || !listed.has(merge.result()))) {
                Thread.onSpinWait();
            }
            assertThat(listed.list()).hasSize(PARTS + 1);
        }
        merging.get();
        assertThat(listed.list()).containsOnlyKeys(merge.result());
    }

    @Test
    void a_damaged_part_costs_only_its_own_changes() throws IOException {
        cutLastByte(pathOf(2));

        assertThatThrownBy(() -> folder.merge(merge, Cancellation.NEVER)).hasMessageContaining("revision 3 is damaged");

        assertThat(folder.has(merge.result())).isFalse();
        assertThat(readLog()).contains(toRecord(2), toRecord(4)).doesNotContain(toRecord(3));
    }

    @Test
    void garbage_at_the_end_of_a_part_does_not_hide_the_next() throws IOException {
        Files.write(pathOf(0), new byte[] {0, 0, 0, 99, 1, 2, 3}, StandardOpenOption.APPEND);

        folder.merge(merge, Cancellation.NEVER);

        assertThat(readLog()).isEqualTo(records);
    }

    /// Has a file of 100 bytes for each revision from 1 on, 30 seconds apart.
    private static NavigableMap<ChangeLogFile, Long> listFiles(int count) {
        var sizes = new TreeMap<ChangeLogFile, Long>(ChangeLogFile.OLDEST_FIRST);
        LongStream.rangeClosed(1, count).forEach(revision -> sizes.put(toFile(revision, Duration.ZERO), 100L));
        return sizes;
    }

    private static ChangeLogFile toFile(long revision, Duration clockError) {
        var at = START.plusSeconds(30 * revision).plus(clockError);
        return new ChangeLogFile(TIMELINE, revision, revision, at, at);
    }

    private static List<String> plan(NavigableMap<ChangeLogFile, Long> sizes, long maxBytes, Long... snapshots) {
        return ChangeLogMerge.plan(sizes, maxBytes, Set.of(snapshots)).stream()
                .map(one -> one.result().first() + "-" + one.result().last())
                .toList();
    }

    @Test
    void a_merge_waits_for_an_hour_of_files_and_ends_at_a_limit_a_snapshot_or_a_hole() {
        assertThat(plan(listFiles(129), MAX_BYTES)).isEmpty();
        assertThat(plan(listFiles(130), MAX_BYTES)).containsExactly("1-120");
        assertThat(plan(listFiles(800), MAX_BYTES)).containsExactly("1-721");
        assertThat(plan(listFiles(60), 2000)).containsExactly("1-20", "21-40");
        assertThat(plan(listFiles(60), MAX_BYTES, 30L)).containsExactly("1-29");
        var withHole = listFiles(60);
        withHole.remove(toFile(30, Duration.ZERO));
        assertThat(plan(withHole, MAX_BYTES)).containsExactly("1-29");
    }

    @ParameterizedTest
    @ValueSource(ints = {30, -30})
    void a_misdated_file_is_not_merged_with_its_neighbors(int days) {
        var sizes = listFiles(200);
        sizes.remove(toFile(30, Duration.ZERO));
        sizes.put(toFile(30, Duration.ofDays(days)), 100L);

        assertThat(plan(sizes, MAX_BYTES)).containsExactly("1-29", "31-190");
    }

    @Test
    void the_index_of_an_unmerged_week_is_small_and_counts_each_byte_once() {
        var stored = ChangeLogListing.of(listFiles(20_160));

        var index = stored.summarize(MAX_BYTES);

        assertThat(index.sizes()).hasSizeLessThan(50);
        assertThat(index.fillFrom(stored.summarize(50_000)).sizes().values().stream()
                        .reduce(0L, Long::sum))
                .isEqualTo(2_016_000);
        assertThat(stored.sizes().keySet()).allMatch(index::hasAllOf);
    }
}
