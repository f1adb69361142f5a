package dev.quorate.deploy.statefulset;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.testing.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/// Gives printed commands to a real shell.
final class Bash {
    private Bash() {}

    static void checkSyntax(String script) {
        run(new ProcessBuilder("bash", "-n", "-c", script));
    }

    /// Returns the output of a process that must succeed.
    static String run(ProcessBuilder command) {
        try {
            var process = command.redirectErrorStream(true).start();
            process.getOutputStream().close();
            var said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(Await.exitCode("the end of bash", process))
                    .as("%s%n%s", command.command(), said)
                    .isZero();
            return said;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
