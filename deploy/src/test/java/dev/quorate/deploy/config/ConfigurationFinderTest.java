package dev.quorate.deploy.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ConfigurationFinderTest {

    @TempDir
    Path folder;

    private final List<Path> announced = new ArrayList<>();
    private Path local;
    private ConfigurationFinder finder;

    @BeforeEach
    void a_local_file() throws IOException {
        local = Files.createDirectory(folder.resolve("work")).resolve("quorate.yaml");
        Files.writeString(local, "store: x\n");
        setMode("work", 0755);
        setMode("work/quorate.yaml", 0644);
        finder = new ConfigurationFinder(folder.resolve("system.yaml"), local, announced::add);
    }

    @Test
    void the_local_file_is_used_and_announced_unless_the_machine_has_one() throws IOException {
        Files.writeString(finder.system(), "# as the package leaves it\n");
        assertThat(finder.findLocal()).contains(local);
        Files.writeString(finder.system(), "store: x\n");
        assertThat(finder.findLocal()).isEmpty();
        assertThat(announced).containsExactly(local);
    }

    @ParameterizedTest
    @CsvSource({"work/quorate.yaml, 646", "work, 757", "work, 1777", "., 777"})
    void a_file_that_anybody_could_have_written_is_refused(String path, String mode) throws IOException {
        setMode(path, Integer.parseInt(mode, 8));
        assertThatThrownBy(finder::findLocal).hasMessageContaining("anybody can");
        assertThat(announced).isEmpty();
    }

    @Test
    void a_folder_of_ones_own_below_tmp_is_safe() throws IOException {
        setMode(".", 01777);
        assertThat(finder.findLocal()).contains(local);
    }

    @Test
    void a_link_is_as_unsafe_as_its_target() throws IOException {
        var open = Files.createDirectory(folder.resolve("open"));
        Files.createSymbolicLink(local, Files.move(local, open.resolve("q.yaml")));
        setMode("open", 0777);
        assertThatThrownBy(finder::findLocal).hasMessageContaining("anybody can");
        setMode("open", 0755);
        assertThat(finder.findLocal()).contains(local);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        bob:x:6:6::/:/bin/sh | alice:x:5:          | true
        bob:x:6:6::/:/bin/sh | alice:x:5:alice     | true
        bob:x:6:6::/:/bin/sh | alice:x:5:alice,bob | false
        bob:x:6:5::/:/bin/sh | alice:x:5:          | false
        bob:x:6:6::/:/bin/sh | staff:x:5:          | false
        """)
    void a_group_may_write_only_if_it_has_no_other_user(String other, String group, boolean isPrivate)
            throws IOException {
        Files.writeString(folder.resolve("passwd"), "alice:x:5:5::/:/bin/sh\n" + other + "\n");
        Files.writeString(folder.resolve("group"), group + "\n");
        assertThat(new PrivateGroupCheck(folder).isPrivate(5, 5)).isEqualTo(isPrivate);
    }

    private void setMode(String path, int mode) throws IOException {
        Files.setAttribute(folder.resolve(path), "unix:mode", mode);
    }
}
