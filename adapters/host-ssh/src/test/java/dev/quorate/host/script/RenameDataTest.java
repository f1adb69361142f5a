package dev.quorate.host.script;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.testing.Await;
import dev.quorate.host.ScriptResult;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The script itself, on a directory of our own: it must never delete or replace.
@Tag("programs")
final class RenameDataTest {
    @TempDir
    private Path temporary;

    private Path data;

    @BeforeEach
    void a_data_directory() throws IOException {
        data = Files.createDirectory(temporary.toRealPath().resolve("etcd2"));
        Files.createDirectories(data.resolve("member/wal"));
        Files.writeString(data.resolve("member/wal/0.wal"), "log");
    }

    @Test
    void member_and_proxy_are_set_aside_and_come_back() throws Exception {
        Files.createDirectory(data.resolve("proxy"));
        assertThat(rename("aside").status()).isZero();
        assertThat(data.resolve("member.x1/wal/0.wal")).hasContent("log");
        assertThat(data.resolve("proxy.x1")).isDirectory();
        assertThat(data.resolve("member")).doesNotExist();
        assertThat(rename("back").status()).isZero();
        assertThat(data.resolve("member/wal/0.wal")).hasContent("log");
        assertThat(data.resolve("proxy.x1")).doesNotExist();
    }

    @Test
    void twice_is_as_good_as_once() throws Exception {
        assertThat(rename("aside").status()).isZero();
        assertThat(rename("aside"))
                .extracting(ScriptResult::status, ScriptResult::out)
                .containsExactly(0, "begun\n" + data + ": nothing is left to rename\n");
        assertThat(rename("back").status()).isZero();
        assertThat(rename("back").status()).isZero();
    }

    @Test
    void nothing_is_replaced() throws Exception {
        Files.createDirectory(data.resolve("member.x1"));
        var ended = rename("aside");
        assertThat(ended.status()).isEqualTo(3);
        assertThat(ended.err()).contains("both " + data + "/member and " + data + "/member.x1 exist");
        assertThat(data.resolve("member/wal/0.wal")).hasContent("log");
    }

    /// The reader keeps the log open, because nobody takes its output.
    @Test
    void our_own_reading_for_a_question_does_not_stop_a_run() throws Exception {
        var noise = new byte[1 << 21];
        new Random(1).nextBytes(noise);
        Files.write(data.resolve("member/wal/0000000000000000-0000000000000000.wal"), noise);
        var line = ScriptCommand.of(HostScript.LOG_END, data.toString(), "1", "any", "1")
                .toShellLine("root", Await.DEADLINE);
        var reader = new ProcessBuilder("sh", "-c", line).start();
        try (var output = reader.getInputStream()) {
            assertThat(output.readNBytes(1000)).hasSize(1000);

            var ended = rename("aside");

            assertThat(ended.status()).as(ended.err()).isZero();
        }
    }

    @Test
    void a_directory_in_which_a_process_has_a_file_open_is_left_alone() throws Exception {
        try (var open = new RandomAccessFile(data.resolve("member/wal/0.wal").toFile(), "rw")) {
            var ended = rename("aside");
            assertThat(ended.status()).isEqualTo(3);
            assertThat(ended.err())
                    .contains("process " + ProcessHandle.current().pid() + " has open files in " + data);
            assertThat(open.length()).isEqualTo(3);
        }
        assertThat(data.resolve("member/wal/0.wal")).exists();
    }

    @Test
    void a_missing_directory_has_nothing_to_set_aside_and_nothing_to_put_back() throws Exception {
        data = temporary.resolve("nothing");
        assertThat(rename("aside").status()).isZero();
        assertThat(rename("back").status()).isEqualTo(3);
        assertThat(data).doesNotExist();
    }

    @Test
    void putting_back_what_was_never_set_aside_is_no_success() throws Exception {
        Files.move(data.resolve("member"), data.resolve("elsewhere"));
        assertThat(rename("back").status()).isEqualTo(3);
    }

    private ScriptResult rename(String way) throws IOException, InterruptedException {
        return ScriptResult.of(HostScript.RENAME_DATA, data.toString(), "x1", way);
    }
}
