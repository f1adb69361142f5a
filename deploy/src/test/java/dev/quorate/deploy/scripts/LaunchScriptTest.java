package dev.quorate.deploy.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests `deploy/quorate` with stubs for Java and the build that print how they were called.
@Tag("programs")
final class LaunchScriptTest {
    @TempDir
    Path temporary;

    private Path java;

    @BeforeEach
    void a_checkout_with_a_build() throws IOException {
        var script = Path.of(System.getProperty("basedir", ".")).resolve("quorate");
        Files.createDirectories(temporary.resolve("deploy/target/lib"));
        Files.copy(script, temporary.resolve("deploy/quorate"));
        assertThat(temporary.resolve("deploy/quorate").toFile().setExecutable(true))
                .isTrue();
        Files.createFile(temporary.resolve("deploy/target/lib/deploy-0.1.0.jar"));
        java = java("java-home", "25.0.3");
    }

    private Path java(String name, String version) throws IOException {
        var home = temporary.resolve(name);
        Files.createDirectories(home.resolve("bin"));
        Files.writeString(home.resolve("release"), "JAVA_VERSION=\"" + version + "\"\n");
        Files.writeString(home.resolve("bin/java"), "#!/bin/sh\necho " + name + " \"$@\"\nexit 7\n");
        assertThat(home.resolve("bin/java").toFile().setExecutable(true)).isTrue();
        return home;
    }

    private ScriptResult run(Map<String, String> environment, String... arguments)
            throws IOException, InterruptedException {
        var words = new ArrayList<>(List.of(temporary.resolve("deploy/quorate").toString()));
        words.addAll(List.of(arguments));
        var command = new ProcessBuilder(words);
        command.environment().put("XDG_CACHE_HOME", temporary.resolve("cache").toString());
        command.environment().remove("CACHE_DIRECTORY");
        command.environment().putAll(environment);
        return ScriptResult.of(command);
    }

    @Test
    void a_java_25_named_by_java_home_runs_the_build_with_the_same_arguments_and_exit_code()
            throws IOException, InterruptedException {
        var ended = run(Map.of("JAVA_HOME", java.toString()), "chat", "-c", "two words");
        assertThat(ended.code()).isEqualTo(7);
        assertThat(ended.said())
                .startsWith("java-home ")
                .contains("-XX:SharedArchiveFile=" + temporary.resolve("cache/quorate/chat-"))
                .endsWith("deploy/target/lib/deploy-0.1.0.jar chat -c two words\n");
    }

    @Test
    void without_a_usable_locale_java_reads_its_arguments_as_utf_8() throws IOException, InterruptedException {
        Files.writeString(java.resolve("bin/java"), "#!/bin/sh\nlocale charmap\n");
        for (var lang : List.of("", "C", "xx_XX.UTF-8")) {
            var environment = Map.of("JAVA_HOME", java.toString(), "LC_ALL", "", "LC_CTYPE", "", "LANG", lang);
            assertThat(run(environment, "chat").said()).as(lang).isEqualTo("UTF-8\n");
        }
    }

    @Test
    void a_closed_input_becomes_an_empty_one() throws IOException, InterruptedException {
        Files.writeString(java.resolve("bin/java"), "#!/bin/sh\nreadlink /proc/$$/fd/0\n");
        var shell = new ProcessBuilder(
                "sh",
                "-c",
                "sh \"$0\" version <&-",
                temporary.resolve("deploy/quorate").toString());
        shell.environment().put("JAVA_HOME", java.toString());
        assertThat(ScriptResult.of(shell).said()).isEqualTo("/dev/null\n");
    }

    @Test
    void the_record_is_read_with_the_compiler_that_makes_hashes_quick() throws IOException, InterruptedException {
        var environment = Map.of("JAVA_HOME", java.toString());
        assertThat(run(environment, "record", "verify").said()).contains("-XX:TieredStopAtLevel=4");
        assertThat(run(environment, "check").said()).contains("-XX:TieredStopAtLevel=1");
    }

    /// Java does not start if it rejects the directives file.
    @Test
    void the_bot_has_that_compiler_for_hashes_and_ciphers_alone() throws IOException, InterruptedException {
        var file = "-XX:CompilerDirectivesFile=";
        assertThat(run(Map.of("JAVA_HOME", java.toString()), "serve").said())
                .contains(file + temporary.resolve("deploy/packaging/compilers.json"), "deploy-0.1.0.jar serve\n");
        var directives = Path.of(System.getProperty("basedir", ".")).resolve("packaging/compilers.json");
        var real = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin/java").toString(),
                "-XX:+UnlockDiagnosticVMOptions",
                file + directives,
                "-version");
        assertThat(ScriptResult.of(real).said()).contains("2 compiler directives added");
    }

    /// Java would keep using classes prepared for other jars, or complain about them.
    @Test
    void classes_prepared_for_another_build_are_thrown_away() throws IOException, InterruptedException {
        var environment = Map.of("JAVA_HOME", java.toString());
        var first = archive(run(environment, "chat"));
        Files.createFile(first);
        assertThat(archive(run(environment, "chat"))).isEqualTo(first).exists();
        Files.writeString(temporary.resolve("deploy/target/lib/deploy-0.1.0.jar"), "rebuilt");
        assertThat(archive(run(environment, "chat"))).isNotEqualTo(first);
        assertThat(first).doesNotExist();
    }

    @Test
    void the_classes_that_a_package_brings_are_used_while_its_jars_have_their_time()
            throws IOException, InterruptedException {
        java("deploy/runtime", "25.0.3");
        var jar = temporary.resolve("deploy/target/lib/deploy-0.1.0.jar");
        var brought = Files.createFile(temporary.resolve("deploy/classes.jsa"));
        Files.setLastModifiedTime(brought, Files.getLastModifiedTime(jar));

        assertThat(run(Map.of(), "init").said()).contains("-XX:SharedArchiveFile=" + brought + " ");
        assertThat(run(Map.of(), "health").said()).contains("File=" + brought + ":" + temporary.resolve("cache"));
        assertThat(run(Map.of(), "serve").said()).doesNotContain("SharedArchive");

        Files.setLastModifiedTime(jar, FileTime.fromMillis(0));
        assertThat(run(Map.of(), "health").said()).contains("File=" + temporary.resolve("cache"));
    }

    private static Path archive(ScriptResult ended) {
        var option = "-XX:SharedArchiveFile=";
        var begin = ended.said().indexOf(option) + option.length();
        return Path.of(ended.said().substring(begin, ended.said().indexOf(' ', begin)));
    }

    @Test
    void a_proxy_that_slacks_library_cannot_parse_is_passed_in_lower_case() throws IOException, InterruptedException {
        Files.writeString(java.resolve("bin/java"), "#!/bin/sh\necho \"$HTTPS_PROXY|$https_proxy\"\n");
        var plain = "http://bot:secret@proxy:3128";
        var odd = "http://bot:p@ss@[fd00::1]:3128";

        assertThat(run(Map.of("JAVA_HOME", java.toString(), "https_proxy", "", "HTTPS_PROXY", plain), "version")
                        .said())
                .isEqualTo(plain + "|\n");
        assertThat(run(Map.of("JAVA_HOME", java.toString(), "https_proxy", "", "HTTPS_PROXY", odd), "version")
                        .said())
                .isEqualTo("|" + odd + "\n");
    }

    @Test
    void an_older_java_home_is_passed_over() throws IOException, InterruptedException {
        var old = java("old-java", "17.0.9");
        var ended = run(Map.of("JAVA_HOME", old.toString(), "PATH", java + "/bin:" + System.getenv("PATH")), "version");
        assertThat(ended.said()).startsWith("java-home ").doesNotContain("SharedArchive");
    }

    @Test
    void without_a_build_it_says_how_to_build() throws IOException, InterruptedException {
        Files.delete(temporary.resolve("deploy/target/lib/deploy-0.1.0.jar"));
        assertThat(run(Map.of("JAVA_HOME", java.toString()), "version"))
                .isEqualTo(new ScriptResult(
                        2, "quorate: not built yet; run deploy/demo or mvn -DskipTests package first\n"));
    }
}
