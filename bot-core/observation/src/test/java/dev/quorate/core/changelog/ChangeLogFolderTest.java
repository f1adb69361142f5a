package dev.quorate.core.changelog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.port.Cancellation;
import dev.quorate.core.testing.SettableClock;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collections;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// After a start, the recorder and a restore may find the same torn file.
final class ChangeLogFolderTest {
    private static final Instant NOW = Instant.parse("2026-12-30T03:00:00Z");
    private static final int THREADS = 4;

    @TempDir
    Path home;

    private ChangeLogFolder folder;
    private ChangeLogFile torn;

    @BeforeEach
    void writeTornFile() throws IOException {
        folder = new ChangeLogFolder(home);
        var timeline = new LogTimeline(1, NOW, new ClusterId(7), LogTimeline.StartReason.FIRST);
        try (var writer =
                new ChangeLogWriter(folder, timeline, 1, 1 << 20, Cancellation.NEVER, new SettableClock(NOW))) {
            for (var revision = 2; revision <= 41; revision++) {
                writer.append(new ChangeRecord.Received(Changes.put(revision, "/key", revision, 0), NOW, false));
            }
        }
        torn = folder.list().lastKey();
        try (var file = new RandomAccessFile(folder.pathOf(torn).toFile(), "rw")) {
            file.setLength(file.length() - 1);
        }
    }

    private void assertOnlyLastRevisionIsMissing() throws IOException {
        var files = folder.list().keySet();
        assertThat(files)
                .extracting(ChangeLogFile::first, ChangeLogFile::last)
                .containsExactly(tuple(2L, 40L), tuple(42L, 41L));
        for (var file : files) {
            assertThat(folder.verify(file)).as(file.name()).isTrue();
        }
    }

    @Test
    void a_torn_file_that_was_renamed_since_the_listing_is_not_whole() throws IOException {
        assertThat(folder.verify(torn)).isFalse();

        assertThat(folder.verify(torn)).isFalse();
        assertOnlyLastRevisionIsMissing();
    }

    @RepeatedTest(10)
    void threads_that_find_a_torn_file_at_once_keep_its_whole_part() throws Exception {
        var together = new CyclicBarrier(THREADS);
        Callable<Boolean> verify = () -> {
            var _ = together.await();
            return folder.verify(torn);
        };

        try (var threads = Executors.newFixedThreadPool(THREADS)) {
            for (var isWhole : threads.invokeAll(Collections.nCopies(THREADS, verify))) {
                assertThat(isWhole.get()).isFalse();
            }
        }
        assertOnlyLastRevisionIsMissing();
    }
}
