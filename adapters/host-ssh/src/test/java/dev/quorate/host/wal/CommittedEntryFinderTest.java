package dev.quorate.host.wal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.data.LogEntry;
import dev.quorate.core.cluster.data.Shared;
import dev.quorate.host.RealMember;
import dev.quorate.host.WalWriter;
import dev.quorate.host.script.HostScript;
import dev.quorate.host.script.ScriptCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the script and the reader to find one member's entry in the log of another.
@Tag("slow")
@Tag("programs")
final class CommittedEntryFinderTest {
    @TempDir
    private Path temporary;

    private Path data;

    @BeforeEach
    void a_place_for_data() throws IOException {
        data = temporary.toRealPath().resolve("etcd2");
    }

    /// The disk is rolled back, and the same key is written at the same term, index and revision.
    @Test
    void a_log_tells_whether_it_has_the_last_write_of_a_copy() throws Exception {
        try (var member = new RealMember(data, 100_000)) {
            member.put("lock", new byte[1]);
            member.stop();
            var yesterday = temporary.resolve("yesterday");
            assertThat(new ProcessBuilder("cp", "-a", "--sparse=always", data.toString(), yesterday.toString())
                            .start()
                            .waitFor())
                    .isZero();
            member.start();
            member.put("lock", new byte[100_000]);
            member.stop();
            var lost = RealLogTest.run(
                            ScriptCommand.of(HostScript.LOG_END, data.toString(), "1", "stopped"),
                            new WalStreamReader())
                    .database()
                    .orElseThrow()
                    .lastWrite()
                    .orElseThrow();
            member.start();
            member.put("lock", new byte[2]);
            member.compact(member.status().revision());
            assertThat(search(lost)).isEqualTo(Shared.YES);

            member.kill();
            Files.move(data, temporary.resolve("today"));
            Files.move(yesterday, data);
            assertThat(search(lost)).isEqualTo(Shared.UNKNOWN);
            member.start();
            for (var round = 0; round < 4; round++) {
                member.put("lock", new byte[1]);
            }
            assertThat(search(lost)).isEqualTo(Shared.NO);
        }
    }

    @Test
    void an_entry_is_searched_in_the_file_that_has_it_and_its_commit_in_the_next() throws Exception {
        var wal = Files.createDirectories(data.resolve("member/wal"));
        var log = new WalWriter().entry(2, 5, 9).state(2, 5).entry(2, 6, 9);
        Files.write(wal.resolve("0000000000000003-0000000000000005.wal"), log.cut());
        Files.write(
                wal.resolve("0000000000000004-0000000000000007.wal"),
                log.entry(3, 6, 9).state(3, 6).entry(3, 7, 9).cut());
        Files.write(
                wal.resolve("0000000000000005-0000000000000008.wal"),
                log.entry(3, 8, 9).bytes());
        var sum = new CRC32C();
        sum.update("x".repeat(9).getBytes(UTF_8));
        var checksum = (int) sum.getValue();

        assertThat(search(new LogEntry(2, 4, checksum))).as("deleted").isEqualTo(Shared.UNKNOWN);
        assertThat(search(new LogEntry(2, 5, checksum))).isEqualTo(Shared.YES);
        assertThat(search(new LogEntry(2, 6, checksum))).as("replaced").isEqualTo(Shared.NO);
        assertThat(search(new LogEntry(3, 7, checksum))).as("not committed").isEqualTo(Shared.UNKNOWN);
    }

    private Shared search(LogEntry entry) throws IOException, InterruptedException {
        var stream = new WalStreamReader(CommittedEntryFinder.forIndex(entry.index()));
        var _ = RealLogTest.run(
                ScriptCommand.of(HostScript.LOG_END, data.toString(), "2", "any", Long.toString(entry.index())),
                stream);
        return stream.compareEntry(entry);
    }
}
