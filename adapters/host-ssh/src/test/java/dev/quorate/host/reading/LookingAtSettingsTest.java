package dev.quorate.host.reading;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.host.Fixtures;
import dev.quorate.host.script.HostScript;
import dev.quorate.host.script.ScriptOutcome;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The functions of look.sh that read files, each taken out of the script as it is.
@Tag("programs")
final class LookingAtSettingsTest {
    @TempDir
    private Path temporary;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--config-file=/etc/etcd.yaml",
                "-config-file=/etc/etcd.yaml",
                "--config-file /etc/etcd.yaml",
                "-config-file /etc/etcd.yaml",
            })
    void a_configuration_file_is_found_by_its_flag(String argument) throws Exception {
        var reply = Fixtures.reply(Fixtures.execStart(("/usr/bin/etcd " + argument).split(" ", -1)));
        assertThat(shell("hints \"$1\"", reply)).isEqualTo("program /usr/bin/etcd\nconfig /etc/etcd.yaml\n");
    }

    @Test
    void a_configuration_file_is_found_by_its_variable() throws Exception {
        var reply = Fixtures.reply("Environment as 2 'A=b' 'ETCD_CONFIG_FILE=/etc/etcd.yaml'");
        assertThat(shell("hints \"$1\"", reply)).isEqualTo("config /etc/etcd.yaml\n");
    }

    @Test
    void each_environment_file_is_found_whatever_letters_its_name_has() throws Exception {
        var reply = "a{sv} 2 \"EnvironmentFiles\" a(sb) 3 \"/etc/a b\" true \"/etc/z\\303\\274rich\" false"
                + " \"/etc/bob\\'s\" true \"User\" s \"a\\\\303\\n\"";
        assertThat(shell("hints \"$(with_letters \"$1\")\"", reply))
                .isEqualTo("settings /etc/a b\nsettings /etc/zürich\nsettings /etc/bob's\n");
    }

    @Test
    void a_configuration_file_that_a_settings_file_names_is_read_too() throws Exception {
        var settings = Files.writeString(temporary.resolve("etcd"), "A=b\nETCD_CONFIG_FILE=\"/etc/etcd.yaml\"\n");
        assertThat(shell("found=; settings \"$1\" >/dev/null; echo \"$found\"", settings.toString()))
                .isEqualTo("config /etc/etcd.yaml\n");
        assertThat(shell("found='settings /x'; settings \"$1\" >/dev/null; echo \"$found\"", settings.toString()))
                .isEqualTo("settings /x\nconfig /etc/etcd.yaml\n");
    }

    @Test
    void a_long_environment_file_is_told_to_its_end_or_makes_the_whole_answer_too_long() throws Exception {
        var settings = Files.writeString(temporary.resolve("etcd"), "# a\n".repeat(20_000) + "ETCD_NAME=last\n");
        assertThat(ScriptOutput.parse(shell("settings \"$1\"", settings.toString()))
                        .text("settings"))
                .endsWith("ETCD_NAME=last");

        Files.writeString(settings, "# a\n".repeat(200_000));
        var out = shell("settings \"$1\"", settings.toString());
        assertThat(new ScriptOutcome.Exited(0, out, "", Duration.ZERO).isCut()).isTrue();
    }

    @Test
    void the_file_is_told_whole_with_its_data_directory() throws Exception {
        var text = "name: node1\ndata-dir: \"/var/lib/etcd\" # here";
        var file = Files.writeString(temporary.resolve("etcd.yaml"), text + "\n");
        var out = shell("config \"$1\"; say found \"$directories\"", file.toString());
        var report = ScriptOutput.parse(out);
        assertThat(report.text("config-file")).isEqualTo(file.toString());
        assertThat(report.text("config")).isEqualTo(text);
        assertThat(report.text("found").strip()).isEqualTo("/var/lib/etcd");
        assertThat(shell("config \"$1\"", temporary.resolve("nothing").toString()))
                .isEmpty();
    }

    @Test
    void a_data_directory_is_told_with_what_its_member_takes_on_the_disk() throws Exception {
        var log = temporary.resolve("member/wal/0.wal");
        Files.createDirectories(log.getParent());
        Files.write(log, new byte[300_000]);
        var report = ScriptOutput.parse(shell("brief=yes; describe \"$1\"", temporary.toString()));
        var facts = new HostFactsParser(report, Optional.of(temporary.toString()), Optional.empty())
                .parseFacts(Instant.EPOCH);
        assertThat(facts.memberBytes()).isBetween(300_000L, 400_000L);
        assertThat(facts.data().orElseThrow().owner()).isEqualTo(System.getProperty("user.name"));
    }

    @ParameterizedTest
    @CsvSource({"run-etcd, false", "etcd, true"})
    void the_tools_tell_their_versions_and_a_wrapper_is_never_run(String name, boolean isAsked) throws Exception {
        var program = Files.writeString(temporary.resolve(name), "#!/bin/sh\n");
        var call = function("script") + function("version")
                + "ask() { echo asked; }; boot=b program= stamp= tools=/bin/sh; version \"$1\"";
        var report = ScriptOutput.parse(shell(call, program.toString()));
        assertThat(report.text("tool-version")).isEqualTo("/bin/sh asked");
        assertThat(report.has("version")).isEqualTo(isAsked);
        assertThat(report.has("script")).isEqualTo(!isAsked);
    }

    private static String shell(String call, String argument) throws IOException, InterruptedException {
        var text = "set -u\nnewline='\n'\ndirectories=\n" + function("say") + function("hints")
                + function("with_letters") + function("settings") + function("config") + function("describe") + call;
        var process = new ProcessBuilder("sh", "-c", text, "look", argument)
                .redirectErrorStream(true)
                .start();
        process.getOutputStream().close();
        var out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(out).isZero();
        return out;
    }

    static String function(String name) {
        var script = HostScript.LOOK.text();
        var start = script.indexOf("\n" + name + "() {") + 1;
        assertThat(start).as(name).isPositive();
        var firstLine = script.substring(start, script.indexOf('\n', start) + 1);
        return firstLine.endsWith("}\n")
                ? firstLine
                : script.substring(start, script.indexOf("\n}\n", start) + "\n}\n".length());
    }
}
