package dev.quorate.host;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.host.script.HostScript;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs unit-entries.sh with made-up answers of systemctl and journalctl.
@Tag("programs")
final class UnitEntriesTest {
    private static final String EXIT = "Thu 1970-01-01 00:16:41 UTC";

    @TempDir
    private Path programs;

    @Test
    void the_last_line_of_an_etcd_that_exited_before_journald_read_it_is_selected() throws IOException {
        var journal = entry(1001, "_SOURCE_REALTIME_TIMESTAMP=1000500000")
                + entry(1002, "_STREAM_ID=ab12").repeat(2);

        assertThat(select(EXIT, journal))
                .startsWith("_SYSTEMD_UNIT=etcd.service + _PID=1 UNIT=etcd.service ")
                .endsWith("etcd.service\n+ _PID=85 _SOURCE_REALTIME_TIMESTAMP=1000500000\n+ _PID=85 _STREAM_ID=ab12\n");
    }

    @Test
    void another_process_with_the_same_id_is_not_selected() throws IOException {
        var journal = entry(999, "_STREAM_ID=01")
                + entry(1002, "_STREAM_ID=02\n_SYSTEMD_UNIT=cron.service")
                + entry(1062, "_STREAM_ID=03");

        assertThat(select(EXIT, journal)).isEqualTo("--unit=etcd.service\n");
    }

    @Test
    void a_process_that_still_runs_needs_only_its_unit() throws IOException {
        assertThat(select("n/a", entry(1001, "_STREAM_ID=01"))).isEqualTo("--unit=etcd.service\n");
    }

    private static String entry(long second, String fields) {
        return "__REALTIME_TIMESTAMP=" + second + "000000\n" + fields + "\n\n";
    }

    private String select(String exit, String journal) throws IOException {
        answer(
                "systemctl",
                "ExecMainStartTimestamp=Thu 1970-01-01 00:16:40 UTC\nExecMainExitTimestamp=" + exit
                        + "\nExecMainPID=85\n");
        answer("journalctl", journal);
        var script = HostScript.EXAMINE.text();
        var functions = script.substring(0, script.indexOf("# examine.sh UNIT"));
        // A busy machine must not run into the script's time limits.
        var command = "PATH=$0:$PATH; timeout() { shift 3; \"$@\"; }\n" + functions + "unit_entries etcd.service";
        var shell = new ProcessBuilder("sh", "-c", command, programs.toString()).start();
        return new String(shell.getInputStream().readAllBytes(), UTF_8);
    }

    private void answer(String program, String text) throws IOException {
        var file = Files.writeString(programs.resolve(program), "#!/bin/sh\ncat <<'END'\n" + text + "END\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }
}
