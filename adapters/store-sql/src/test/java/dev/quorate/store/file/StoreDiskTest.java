package dev.quorate.store.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.core.port.store.AuditRecord.StoreException;
import dev.quorate.store.SqliteAuditRecord;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StoreDiskTest {
    @TempDir
    Path directory;

    @Test
    void the_disk_of_a_journal_is_that_of_its_directory() {
        try (var journal = SqliteAuditRecord.open(directory.resolve("journal.db"))) {
            var space = journal.store().disk().space();
            assertThat(space.where()).isEqualTo(directory.toString());
            assertThat(space.freeBytes()).isPositive().isLessThanOrEqualTo(space.totalBytes());
        }
    }

    /// /proc has no free blocks.
    @Test
    void a_file_system_without_room_is_short() {
        assertThat(new StoreDisk(Path.of("/proc")).space().isLow()).isTrue();
    }

    @Test
    void a_directory_that_is_gone_is_named() {
        assertThatThrownBy(() -> new StoreDisk(directory.resolve("gone")).space())
                .isInstanceOf(StoreException.class)
                .hasMessage(
                        "The free space in " + directory.resolve("gone") + " cannot be determined; check it with df");
    }
}
