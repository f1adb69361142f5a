package dev.quorate.host.wal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.port.Deadline;
import dev.quorate.core.port.WalResult;
import dev.quorate.core.redaction.Redactor;
import dev.quorate.core.testing.Await;
import dev.quorate.host.RealMember;
import dev.quorate.host.script.ScriptCommand;
import dev.quorate.host.script.ScriptOutcome;
import dev.quorate.host.ssh.ScriptRunner;
import dev.quorate.host.ssh.StreamDrainer;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs the real script on the files of a real etcd.
@Tag("slow")
@Tag("programs")
final class WalCacheTest {
    private static final String WAL = "member/wal/0000000000000000-0000000000000000.wal";

    private final WalCache cache = new WalCache();

    @TempDir
    private Path directory;

    @Test
    void a_reading_is_reused_until_etcd_has_run_again() throws Exception {
        try (var member = new RealMember(data(), 1000)) {
            member.stop();
            var first = (WalResult.Read) read();
            assertThat(read()).isSameAs(first);

            member.start();
            member.put("key", new byte[1]);
            member.stop();

            assertThat(((WalResult.Read) read()).end().index())
                    .isGreaterThan(first.end().index());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {WAL, "member/snap/db"})
    void damage_is_found_although_the_size_and_the_modification_time_are_the_same(String name) throws Exception {
        writeMember();
        var first = read();
        var file = data().resolve(name);
        var modified = Files.getLastModifiedTime(file);

        try (var open = new RandomAccessFile(file.toFile(), "rw")) {
            open.seek(30);
            open.writeBytes("x".repeat(8192));
        }
        Files.setLastModifiedTime(file, modified);

        assertThat(read()).isNotEqualTo(first);
    }

    @Test
    void a_writer_is_found_before_it_has_written() throws Exception {
        writeMember();
        assertThat(read()).isInstanceOf(WalResult.Read.class);

        try (var _ = new RandomAccessFile(data().resolve(WAL).toFile(), "rw")) {
            assertThat(read()).isInstanceOf(WalResult.NotRead.class);
        }
    }

    private void writeMember() throws Exception {
        try (var member = new RealMember(data(), 1000)) {
            member.stop();
        }
    }

    private Path data() {
        return directory.resolve("data");
    }

    private WalResult read() {
        return new WalReader(
                        new Redactor(), new LocalRunner(), data().toString(), "", Deadline.after(Await.DEADLINE), cache)
                .read(WalReader.WriterState.STOPPED, new Address("127.0.0.1"));
    }

    private static final class LocalRunner implements ScriptRunner {
        @Override
        public ScriptOutcome run(ScriptCommand command, StreamDrainer.PrefixReader reader, Deadline deadline) {
            try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
                var process = new ProcessBuilder("sh", "-c", command.toShellLine("root", deadline.remaining())).start();
                var requests = threads.submit(() -> {
                    try (var stdin = process.getOutputStream()) {
                        command.writeStdin(stdin, Duration.ZERO);
                    }
                    return true;
                });
                reader.readFrom(process.getInputStream());
                var _ = Await.result("the end of the requests", requests);
                return new ScriptOutcome.Exited(Await.exitCode("the script", process), "", "", Duration.ZERO);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public String explainNoStart() {
            return "the shell has failed";
        }

        @Override
        public String adviseOnNoStart() {
            return "";
        }
    }
}
