package dev.quorate.host.wal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.data.LogEnd;
import dev.quorate.host.WalWriter;
import dev.quorate.host.script.HostScript;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What log-end.sh leaves out of a log, and what the entries say about earlier lone starts.
@Tag("programs")
final class WalStreamReaderTest {
    private static final String FILE = "0000000000000000-0000000000000000.wal";
    private static final int ALLOCATED = 64_000_000;

    @TempDir
    private Path data;

    /// The script first tries to cut after 256 KiB. The last entry holds only zeros, and may reach beyond the cut.
    @ParameterizedTest(name = "{0} bytes, then {0} zeros")
    @ValueSource(ints = {100, 200_000, 300_000, 3_000_000})
    void the_unused_end_of_a_file_is_not_sent_and_no_entry_is_lost_with_it(int size) throws Exception {
        var log = new WalWriter().entry(2, 1, size).state(2, 1).entry(2, 2, new byte[size]);
        var file = Files.createDirectories(data.resolve("member/wal")).resolve(FILE);
        Files.write(file, Arrays.copyOf(log.bytes(), ALLOCATED));

        var script = new ProcessBuilder("sh", "-c", HostScript.LOG_END.text(), "log-end", data.toString(), "1", "any");
        var said = script.start().getInputStream().readAllBytes();

        assertThat(said).hasSizeLessThan(100_000);
        assertThat(read(said).result()).contains(new WalEnd.Found(new LogEnd(2, 2, 1, 2, false)));
    }

    @Test
    void zeros_do_not_stand_in_for_entries_that_did_not_arrive() throws IOException {
        var log = new WalWriter().entry(2, 1, 100);
        var arrived = log.bytes();
        var said = new ByteArrayOutputStream();
        said.writeBytes(("begun\nfile " + FILE + " " + (log.entry(2, 2, 100).size() + 4096) + "\nzeros 4096\n\n")
                .getBytes(UTF_8));
        try (var packed = new GZIPOutputStream(said)) {
            packed.write(arrived);
        }

        assertThat(read(said.toByteArray()).result()).isEmpty();
    }

    @Test
    void entries_are_unbroken_only_if_they_count_up_from_one() throws IOException {
        assertThat(areUnbroken(1, 2, 3)).isTrue();
        assertThat(areUnbroken(2, 3)).isFalse();
        assertThat(areUnbroken(1, 2, 2, 3)).isFalse();
    }

    private static boolean areUnbroken(long... indexes) throws IOException {
        var log = new WalWriter();
        Arrays.stream(indexes).forEach(index -> log.entry(2, index, 10));
        var entries = new WalGapFinder();
        WalEnd.read(
                new ByteArrayInputStream(log.bytes()), List.of(new WalFile(0, log.size())), _ -> {}, entries::accept);
        return entries.isCompleteUpTo(3);
    }

    private static WalStreamReader read(byte[] said) throws IOException {
        var stream = new WalStreamReader();
        stream.readFrom(new ByteArrayInputStream(said));
        return stream;
    }
}
