package dev.quorate.host.script;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests a systemd that refuses to reload, as it does with less than 16 MB free in /run. The masks are in a test
/// directory.
@Tag("programs")
final class MaskTest {
    private static final String UNIT = "quorate-nobody.service";

    @TempDir
    private Path run;

    @Test
    void a_mask_that_systemd_does_not_read_is_taken_back_before_it_is_refused() throws Exception {
        assertThat(run(HostScript.FENCE)).isEqualTo("begun\ndaemon-reload\nended 3\n");
        assertThat(mask()).doesNotExist();
    }

    @Test
    void a_mask_that_was_lifted_without_being_read_is_half_a_start() throws Exception {
        Files.createDirectories(mask().getParent());
        Files.createFile(mask());
        assertThat(run(HostScript.START))
                .isEqualTo("begun\n--quiet --no-reload unmask --runtime -- " + UNIT + "\ndaemon-reload\nended 4\n");
        assertThat(mask().getParent()).doesNotExist();
    }

    @Test
    void a_unit_file_of_somebody_else_in_the_place_of_the_mask_stays() throws Exception {
        Files.createDirectories(mask().getParent());
        Files.writeString(mask(), "[Service]\n");
        assertThat(run(HostScript.FENCE)).isEqualTo("begun\nended 3\n");
        assertThat(run(HostScript.START)).endsWith("ended 4\n");
        assertThat(mask()).hasContent("[Service]\n");
    }

    private Path mask() {
        return run.resolve("system.control").resolve(UNIT);
    }

    private String run(HostScript script) throws IOException, InterruptedException {
        var systemctl = """
            systemctl() {
              case "$*" in
                show*) echo loaded ;;
                daemon-reload) echo "$*"; return 1 ;;
                *) echo "$*" ;;
              esac
            }
            trap 'echo "ended $?"' EXIT
            """;
        var text = script.text()
                .replace("/run/systemd/system.control", mask().getParent().toString());
        var process = new ProcessBuilder("sh", "-c", systemctl + text, script.title(), UNIT, "lift").start();
        var out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        process.waitFor();
        return out;
    }
}
