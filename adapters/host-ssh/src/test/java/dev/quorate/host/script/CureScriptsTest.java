package dev.quorate.host.script;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.host.ScriptResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What the scripts that mount a disk and change an owner refuse. `CuresLabTest` lets them succeed.
@Tag("programs")
final class CureScriptsTest {

    private static void isRefused(ScriptResult result, String why) {
        assertThat(result.status()).as("%s", result).isEqualTo(3);
        assertThat(result.err()).contains(why);
    }

    @Test
    void a_member_directory_that_is_a_link_keeps_its_owner(@TempDir Path folder)
            throws IOException, InterruptedException {
        var data = Files.createDirectory(folder.resolve("data"));
        Files.createSymbolicLink(data.resolve("member"), Files.createDirectory(folder.resolve("elsewhere")));

        isRefused(ScriptResult.of(HostScript.CHANGE_OWNER, data.toString(), "nobody"), "link");
    }

    @Test
    void a_file_with_a_second_name_keeps_its_owner(@TempDir Path folder) throws IOException, InterruptedException {
        var member = Files.createDirectories(folder.resolve("data/member"));
        Files.createLink(member.resolve("db"), Files.createFile(folder.resolve("other")));

        isRefused(
                ScriptResult.of(HostScript.CHANGE_OWNER, folder.resolve("data").toString(), "nobody"), "hard link");
    }

    @Test
    void no_mount_hides_a_file_that_is_in_use(@TempDir Path folder) throws IOException, InterruptedException {
        try (var _ = Files.newOutputStream(folder.resolve("db"))) {
            isRefused(ScriptResult.of(HostScript.MOUNT, folder.toRealPath().toString(), "fstab"), "has open files");
        }
    }
}
