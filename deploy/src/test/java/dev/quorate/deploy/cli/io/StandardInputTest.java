package dev.quorate.deploy.cli.io;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("programs")
final class StandardInputTest {

    @TempDir
    Path folder;

    /// The shell waits on the test's own pipe, which it keeps as descriptor 3.
    @ParameterizedTest
    @CsvSource({"'', SCRIPT", "<file, SCRIPT", "<>fifo, KEYBOARD", "</dev/null, KEYBOARD"})
    void a_pipe_and_a_file_are_a_script_but_a_fifo_that_never_ends_is_not(String redirection, StandardInput kind)
            throws Exception {
        var script = "touch file; mkfifo fifo; exec 3<&0 " + redirection + "; echo; (read line <&3); true";
        var shell = new ProcessBuilder("sh", "-c", script)
                .directory(folder.toFile())
                .start();
        try {
            assertThat(shell.getInputStream().read()).isEqualTo('\n');
            assertThat(StandardInput.of(Path.of("/proc/" + shell.pid()))).isEqualTo(kind);
        } finally {
            shell.getOutputStream().close();
        }
    }
}
