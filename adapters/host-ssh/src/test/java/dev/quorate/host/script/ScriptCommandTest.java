package dev.quorate.host.script;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.settings.ShellWords;
import dev.quorate.core.testing.Await;
import dev.quorate.host.reading.ScriptOutput;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("programs")
final class ScriptCommandTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "; reboot",
                "$(reboot)",
                "`reboot`",
                "' ; reboot ; '",
                "'\\''; reboot",
                "\"; reboot; \"",
                "a\nreboot",
                "*",
                "~",
                "-rf",
                "${IFS}",
                "a b  c",
                "\\",
                "!!",
                "> /tmp/x",
                "",
            })
    void a_quoted_value_reaches_the_program_as_it_is(String value) throws IOException {
        assertThat(shell("printf %s " + ShellWords.quoteAlways(value))).isEqualTo(value);
    }

    @Test
    void a_script_is_handed_over_whole_with_its_arguments_after_it() throws IOException {
        var command = ScriptCommand.of(HostScript.RENAME_DATA, "/nowhere/a'b; echo no", "x", "aside");
        assertThat(command.toShellLine("root", Duration.ofSeconds(3))).startsWith("timeout -k 1 2.750 sh -c '");
        assertThat(shell("echo go | " + command.toShellLine("root", Await.DEADLINE)))
                .isEqualTo("\0begun\n/nowhere/a'b; echo no does not exist\n");
    }

    @Test
    void a_look_after_an_act_begins_only_when_the_act_was_done() throws IOException {
        var look = ScriptCommand.of(HostScript.LOOK, "", "", "", "", "");
        var done = shell("echo go | "
                + ScriptCommand.of(HostScript.RENAME_DATA, "/nowhere", "x", "aside")
                        .thenObserve(look)
                        .toShellLine("root", Await.DEADLINE));
        assertThat(done).startsWith("\0begun\n/nowhere does not exist\n\0" + "0\0\0\0root\0yes\0");
        var refused = shell("echo go | "
                + ScriptCommand.of(HostScript.RENAME_DATA, "/nowhere", "x", "back")
                        .thenObserve(look)
                        .toShellLine("root", Await.DEADLINE));
        assertThat(refused).isEqualTo("\0begun\n/nowhere does not exist\n\0" + "3\0");
    }

    @Test
    void what_the_login_shell_prints_before_a_look_is_no_part_of_it() throws IOException {
        var look = ScriptCommand.of(HostScript.LOOK, "", "", "", "", "").toShellLine("root", Await.DEADLINE);
        assertThat(ScriptOutput.parse(shell("echo Welcome; " + look)).text("root"))
                .isEqualTo("yes");
    }

    @Test
    void who_is_not_root_asks_sudo_without_a_password() {
        assertThat(ScriptCommand.of(HostScript.FENCE, "etcd2.service").toShellLine("core", Duration.ofSeconds(3)))
                .startsWith("sudo -n timeout -k 1 ");
        assertThat(ScriptCommand.of(HostScript.FOLLOW, "etcd2.service")
                        .toStreamingShellLine("core", Duration.ofHours(1)))
                .contains("sudo -n timeout -k 1 3600.000");
    }

    /// The `date` of uutils before 0.9 prints nine digits for `%6N`.
    @Test
    void the_journal_is_followed_from_now_with_a_date_that_ignores_widths(@TempDir Path programs) throws Exception {
        var date = Files.writeString(programs.resolve("date"), "#!/bin/sh\necho 1795361828123456789\n");
        assertThat(date.toFile().setExecutable(true)).isTrue();
        var line = ScriptCommand.of(HostScript.FOLLOW, "no-such.service", "", "1000000", "")
                .toStreamingShellLine("root", Await.DEADLINE);
        assertThat(shell("PATH=" + programs + ":$PATH; (" + line + ") </dev/null 2>/dev/null | head -n 1"))
                .isEqualTo("from 1795361827123456\n");
    }

    @Test
    void only_plain_words_may_be_arguments() {
        assertThat(ScriptArguments.isUnit("etcd-member.service")).isTrue();
        assertThat(ScriptArguments.isUnit("etcd@a_b:1.service")).isTrue();
        assertThat(ScriptArguments.isUnit("--now.service")).isFalse();
        assertThat(ScriptArguments.isUnit("etcd*.service")).isFalse();
        assertThat(ScriptArguments.isUnit("etcd2")).isFalse();
        assertThat(ScriptArguments.isUnit("../x.service")).isFalse();
        assertThat(ScriptArguments.isUnit(".service")).isFalse();
        assertThat(ScriptArguments.isPath("/var/lib/etcd2")).isTrue();
        assertThat(ScriptArguments.isPath("/")).isFalse();
        assertThat(ScriptArguments.isPath("/var/../etc")).isFalse();
        assertThat(ScriptArguments.isPath("/var/lib/..")).isFalse();
        assertThat(ScriptArguments.isPath("/var/lib/etcd2/")).isFalse();
        assertThat(ScriptArguments.isPath("/var/lib/a b")).isFalse();
        assertThat(ScriptArguments.isPath("var/lib")).isFalse();
        assertThat(ScriptArguments.isNameSuffix("quorate-7f3a")).isTrue();
        assertThat(ScriptArguments.isNameSuffix("../x")).isFalse();
        assertThat(ScriptArguments.isNameSuffix("-x")).isFalse();
        assertThat(ScriptArguments.isBackupSuffix("2026-11-22T02:00:00+00:00")).isTrue();
        assertThat(List.of("", "x/../y", "a b", "$(x)")).noneMatch(ScriptArguments::isBackupSuffix);
    }

    @Test
    void only_our_own_drop_ins_of_the_unit_may_be_touched() {
        var ours = "/run/systemd/system/etcd2.service.d/zz-quorate-7f3a.conf";
        assertThat(ScriptArguments.isOurDropIn(ours, "etcd2.service")).isTrue();
        assertThat(ScriptArguments.isOurDropIn(ours, "etcd.service")).isFalse();
        assertThat(ScriptArguments.isOurDropIn("/run/systemd/system/etcd2.service.d/99-restore.conf", "etcd2.service"))
                .isFalse();
        assertThat(ScriptArguments.isOurDropIn(
                        "/etc/systemd/system/etcd2.service.d/zz-quorate-x.conf", "etcd2.service"))
                .isFalse();
        assertThat(ScriptArguments.isOurDropIn(
                        "/run/systemd/system/etcd2.service.d/zz-quorate-/../x.conf", "etcd2.service"))
                .isFalse();
        assertThat(ScriptArguments.isOurDropIn("/run/systemd/system/etcd2.service.d/zz-quorate-.conf", "etcd2.service"))
                .isFalse();
    }

    @Test
    void only_our_own_settings_files_may_be_touched() {
        assertThat(ScriptArguments.isOurSettingsFile("/run/quorate/zz-quorate-1.yaml"))
                .isTrue();
        assertThat(ScriptArguments.isOurSettingsFile("/run/quorate-settings/zz-quorate-1.yaml"))
                .isTrue();
        assertThat(ScriptArguments.isOurSettingsFile("/run/quorate-other/zz-quorate-1.yaml"))
                .isFalse();
        assertThat(ScriptArguments.isOurSettingsFile("/run/quorate/zz-quorate-"))
                .isFalse();
        assertThat(ScriptArguments.isOurSettingsFile("/run/quorate/other.yaml")).isFalse();
        assertThat(ScriptArguments.isOurSettingsFile("/run/quorate/zz-quorate-/../../etc/passwd"))
                .isFalse();
        assertThat(ScriptArguments.isOurSettingsFile("/run/quorate/zz-quorate-x/y"))
                .isFalse();
        assertThat(ScriptArguments.isOurSettingsFile("/run/quorate/zz-quorate-$(reboot)"))
                .isFalse();
        assertThat(ScriptArguments.isOurSettingsFile("/etc/quorate/zz-quorate-1"))
                .isFalse();
    }

    @Test
    void users_names_lists_and_tokens_are_plain_words() {
        assertThat(ScriptArguments.isUser("etcd")).isTrue();
        assertThat(ScriptArguments.isUser("_etcd")).isTrue();
        assertThat(ScriptArguments.isUser("")).isFalse();
        assertThat(ScriptArguments.isUser("-R")).isFalse();
        assertThat(ScriptArguments.isUser("etcd:root")).isFalse();
        assertThat(ScriptArguments.isEtcdFlagValue("a=http://[fd00::1]:2380,b=https://b:2380"))
                .isTrue();
        assertThat(ScriptArguments.isEtcdFlagValue("--data-dir=/etc")).isFalse();
        assertThat(ScriptArguments.isEtcdFlagValue("a b")).isFalse();
        assertThat(ScriptArguments.isEtcdFlagValue("$(reboot)")).isFalse();
        assertThat(ScriptArguments.isEtcdFlagValue("")).isFalse();
    }

    @Test
    void a_snapshot_never_takes_a_name_of_etcds_data() {
        assertThat(ScriptArguments.isSnapshotName("quorate-20261122.db")).isTrue();
        assertThat(ScriptArguments.isSnapshotName("members.db")).isTrue();
        for (var name : new String[] {"member", "proxy", "member.x1", "proxy.x1", ".hidden", "../x", "a b", ""}) {
            assertThat(ScriptArguments.isSnapshotName(name)).as(name).isFalse();
        }
        assertThat(ScriptArguments.isSha256("0a".repeat(32))).isTrue();
        assertThat(ScriptArguments.isSha256("0A".repeat(32))).isFalse();
        assertThat(ScriptArguments.isSha256("0a".repeat(31))).isFalse();
    }

    private static String shell(String line) throws IOException {
        var process =
                new ProcessBuilder("sh", "-c", line).redirectErrorStream(true).start();
        process.getOutputStream().close();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
}
