package dev.quorate.deploy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.deploy.Main;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The help initializes the class of every command, so a logger in one of their constants would double its time.
@Tag("slow")
@Tag("programs")
final class StartupTest {
    @ParameterizedTest
    @ValueSource(strings = {"--help", "--version"})
    void help_and_version_do_not_set_up_the_log(String flag) throws IOException, InterruptedException {
        var process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin/java").toString(),
                        "-verbose:class",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Main.class.getName(),
                        flag)
                .redirectErrorStream(true)
                .start();
        var printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(process.waitFor()).isZero();
        assertThat(printed.lines())
                .anyMatch(line -> line.contains(CommandList.class.getName()))
                .noneMatch(line -> line.contains("ch.qos.logback"));
    }
}
