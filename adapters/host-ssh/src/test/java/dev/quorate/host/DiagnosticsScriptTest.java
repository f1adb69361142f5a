package dev.quorate.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.hosts.HostExam.EtcdProcess;
import dev.quorate.core.cluster.hosts.HostTimes;
import dev.quorate.core.cluster.hosts.PeerConnection;
import dev.quorate.core.cluster.logs.LogLine;
import dev.quorate.core.cluster.logs.LogLine.Source;
import dev.quorate.core.redaction.Redactor;
import dev.quorate.host.reading.HostDiagnosticsParser;
import dev.quorate.host.reading.ScriptOutput;
import dev.quorate.host.script.HostScript;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs functions of examine.sh, and reads what hosts have answered to it.
@Tag("programs")
final class DiagnosticsScriptTest {
    @TempDir
    private Path temporary;

    @Test
    void the_script_tells_the_disk_where_a_directory_would_be() throws Exception {
        var out = run("known=none mount_points= directory=/none wal=/none; disk " + temporary.resolve("not/yet"));
        assertThat(new HostDiagnosticsParser(ScriptOutput.parse(out), new Redactor())
                        .parse(Map.of())
                        .disks())
                .extracting(HostExam.FileSystem::bytes, HostExam.FileSystem::readOnly)
                .containsExactly(tuple(Files.getFileStore(temporary).getTotalSpace(), false));
    }

    @Test
    void the_parts_of_a_member_are_measured_on_their_disk() throws Exception {
        var wal = Files.createDirectory(temporary.resolve("wal"));
        var bytes = new byte[1 << 20];
        new Random(1).nextBytes(bytes);
        Files.write(wal.resolve("0.wal"), bytes);
        Files.write(wal.resolve("1.wal"), bytes);
        var out = run("known=none mount_points= directory=/none wal=/none; disk " + temporary + "; parts WAL " + wal
                + "; parts SET_ASIDE " + temporary + "/member?*");

        var disk = new HostDiagnosticsParser(ScriptOutput.parse(out), new Redactor())
                .parse(Map.of())
                .disks()
                .getFirst();
        assertThat(disk.dataParts())
                .containsOnlyKeys(HostExam.DataPart.WAL, HostExam.DataPart.SET_ASIDE)
                .containsEntry(HostExam.DataPart.SET_ASIDE, 0L);
        assertThat(disk.bytesOf(HostExam.DataPart.WAL)).isBetween(2L << 20, 3L << 20);
    }

    @Test
    void many_files_count_for_their_directory_and_those_of_the_member_do_not() throws Exception {
        var found = Files.writeString(temporary.resolve("found"), """
            60 /var/backups/a/0.wal
            60 /var/backups/b/0.wal
            60 /var/backups/c/0.wal
            90 /var/log/big one.log
            95 /usr/bin/etcd
            99 /var/lib/etcd/member/wal/0.wal
            """);

        assertThat(run("directory=/var/lib/etcd wal=/var/lib/etcd/member/wal; add_directories < " + found)
                        .lines())
                .contains("180 /var/backups/", "90 /var/log/big one.log")
                .noneMatch(line -> line.contains("etcd") || line.endsWith("/var/log/"));
    }

    @Test
    void what_decides_the_next_boot_is_read() {
        var boot = exam("kubelet-enabled", "disabled", "failures", "103.500000 node2 etcd[7]: password=hunter2hunter2")
                .boot();

        assertThat(boot.isKubeletDisabled()).isTrue();
        assertThat(boot.failures())
                .singleElement()
                .asString()
                .contains("password=")
                .doesNotContain("hunter2");
    }

    @Test
    void a_frame_of_the_database_in_another_goroutine_proves_nothing() throws Exception {
        var log = Files.writeString(temporary.resolve("log"), """
            fatal error: concurrent map writes
            goroutine 7 [running]:
            main.main()
            goroutine 8 [sleep]:
            go.etcd.io/bbolt.(*Tx).Commit(0xc0)
            """);
        assertThat(run("digest 0 10 < " + log).lines()).containsExactly("fatal error: concurrent map writes");
    }

    @Test
    void stack_frames_do_not_push_out_the_reason_of_a_crash() throws Exception {
        var log = Files.writeString(temporary.resolve("log"), """
            T stderr F unexpected fault address 0x7f5c
            T stderr F
            T stderr F go.etcd.io/bbolt.(*DB).page(0xc0, 0x2)
            """ + """
                T stderr F goroutine 1 [running]:
                T stderr F go.etcd.io/bbolt.(*Tx).check(0xc0, {0x1, 0x2})
                T stderr F \tgo.etcd.io/bbolt@v1.4.3/tx.go:12 +0x1d
                T stderr F rax    0x0
                """.repeat(200));
        assertThat(run("digest 3 10 < " + log).lines())
                .containsExactly(
                        "T stderr F unexpected fault address 0x7f5c",
                        "T stderr F go.etcd.io/bbolt.(*DB).page(0xc0, 0x2)");
    }

    @Test
    void the_fatal_line_outlasts_a_talkative_start_until_etcd_is_ready() throws Exception {
        var crash = "panic: no\nStarting etcd...\n" + "waiting\n".repeat(9);
        var log = Files.writeString(temporary.resolve("log"), crash);
        assertThat(run("digest 0 1 < " + log).lines()).containsExactly("panic: no", "Starting etcd...", "waiting");

        Files.writeString(log, crash + "ready to serve client requests\nserving\n");
        assertThat(run("digest 0 1 < " + log).lines()).containsExactly("serving");
    }

    @Test
    void the_console_format_and_the_zap_logger_of_3_4_have_their_fatal_and_ready_lines() throws Exception {
        var fatal = "2026-01-02T03:04:05Z\tfatal\tetcdmain/etcd.go:1\tdiscovery failed";
        var log = Files.writeString(temporary.resolve("log"), fatal + "\n" + "waiting\n".repeat(9));
        assertThat(run("digest 0 1 < " + log).lines()).containsExactly(fatal, "waiting");

        Files.writeString(log, fatal + "\n{\"msg\":\"serving client traffic securely\"}\nserving\n");
        assertThat(run("digest 0 1 < " + log).lines()).containsExactly("serving");
    }

    @Test
    void a_log_is_left_behind_only_in_the_directory_from_which_etcd_last_served() throws Exception {
        var former = temporary.resolve("former");
        var present = Files.createDirectory(temporary.resolve("present"));
        var wal = Files.createDirectories(former.resolve("member/wal"));
        var ready = "ready to serve client requests\n";
        var failed = "{\"msg\":\"starting an etcd server\",\"data-dir\":\"" + present + "\"}\n";
        var served = ready + "etcdserver: data dir = " + former + "/\n";
        assertThat(leftBehind(present, failed + served)).isEmpty();

        Files.createFile(wal.resolve("0-0.wal"));
        assertThat(leftBehind(present, failed + served)).containsExactly(wal.toString());
        assertThat(leftBehind(present, failed + ready + failed + served)).isEmpty();
        assertThat(leftBehind(former, served)).isEmpty();
    }

    @Test
    void a_log_beside_the_wal_dir_counts_only_if_it_is_the_newer_one() throws Exception {
        var unread = Files.createDirectories(temporary.resolve("data/member/wal"));
        var used = Files.createDirectory(temporary.resolve("wal"));
        var restored = Files.createFile(unread.resolve("0-0.wal"));
        assertThat(run("misplaced_log " + unread + " " + used)).contains(restored.toString());

        var old = Files.createFile(used.resolve("1-9.wal"));
        Files.setLastModifiedTime(old, FileTime.fromMillis(0));
        assertThat(run("misplaced_log " + unread + " " + used)).contains(restored.toString());

        Files.setLastModifiedTime(
                old,
                FileTime.from(Files.getLastModifiedTime(restored).toInstant().plusSeconds(1)));
        assertThat(run("misplaced_log " + unread + " " + used)).doesNotContain(".wal");

        var link = Files.createSymbolicLink(temporary.resolve("data/link"), used);
        assertThat(run("misplaced_log " + link + " " + used)).doesNotContain(".wal");
    }

    private List<String> leftBehind(Path directory, String newestFirst) throws IOException {
        var log = Files.writeString(temporary.resolve("log"), newestFirst);
        var out = run("left_behind " + directory + " < " + log);
        return new HostDiagnosticsParser(ScriptOutput.parse(out), new Redactor())
                .parse(Map.of()).files().stream().map(HostExam.SizedFile::path).toList();
    }

    @Test
    void the_directories_behind_a_link_are_tested_too() throws Exception {
        var link = Files.createSymbolicLink(temporary.resolve("key"), temporary.resolve("private/key"));

        assertThat(run("with_directories READ:" + link).lines())
                .contains("READ:" + link, "ENTER:" + temporary, "ENTER:" + temporary.resolve("private"));
    }

    @Test
    void settings_are_found_by_name_and_line_and_no_value_leaves_the_host() throws Exception {
        var unit = Files.writeString(temporary.resolve("etcd.service"), """
            [Service]
            # Environment=ETCD_OLD=hunter2
            Environment=ETCD_NAME=hunter2 "ETCD_DATA_DIR=/hunter2" PASSWORD=hunter2=
            ExecStart=/usr/bin/etcd -debug \\
              --initial-cluster hunter2=http://a ${ETCD_MORE}
            """);
        var config = Files.writeString(temporary.resolve("etcd.yml"), """
            name: hunter2
            peer-transport-security:
              cert-file: /hunter2
            """);

        var out = run("unit=none;  settings " + unit + " /none " + config);

        assertThat(out).doesNotContain("hunter2");
        assertThat(new HostDiagnosticsParser(ScriptOutput.parse(out), new Redactor())
                        .parse(Map.of())
                        .lookups()
                        .settingLines())
                .map(line -> Path.of(line.file()).getFileName() + ":" + line.line() + " " + line.name())
                .containsExactly(
                        "etcd.service:3 ETCD_NAME",
                        "etcd.service:3 ETCD_DATA_DIR",
                        "etcd.service:4 ExecStart=",
                        "etcd.service:4 --debug",
                        "etcd.service:5 --initial-cluster",
                        "etcd.yml:1 name",
                        "etcd.yml:2 peer-transport-security",
                        "etcd.yml:3 peer-transport-security.cert-file");
    }

    @Test
    void what_the_user_may_open_is_read() {
        var lookups = exam("user", "yes", "access", "READ DENIED 9 /a/key\nENTER DENIED 9 /a\nREAD MISSING 0 /a/ca")
                .lookups();

        assertThat(lookups.deniedPaths()).containsExactly("/a", "/a/key");
        assertThat(lookups.missingPaths()).containsExactly("/a/ca");
        assertThat(lookups.hasUser()).contains(true);
    }

    @Test
    void connections_and_the_times_of_files_are_read() {
        var exam = exam(
                "clock",
                "1000",
                "age",
                "  100",
                "ready",
                "950",
                "setup",
                "960 12 /etc/default/etcd",
                "connections",
                """
                ESTAB 0      289071 [::ffff:10.0.1.1]:2380  [::ffff:10.0.1.3]:59232
                \t bbr rto:6528 backoff:5 mss:1448 pmtu:1500 lastack:9592 unacked:45 retrans:1/7 notsent:224559
                ESTAB 0      0               10.0.1.1:38474          10.0.1.2:2380\s
                \t bbr rto:204 mss:1448 pmtu:1500 lastack:344
                """);

        assertThat(exam.connections())
                .containsExactly(
                        new PeerConnection("10.0.1.3", 1500, 45, 64_512, 5, Duration.ofMillis(9592)),
                        new PeerConnection("10.0.1.2", 1500, 0, 0, 0, Duration.ofMillis(344)));
        assertThat(exam.timeline())
                .isEqualTo(new HostTimes(
                        Optional.of(Instant.ofEpochSecond(900)),
                        Optional.of(Instant.ofEpochSecond(950)),
                        Map.of("/etc/default/etcd", new HostTimes.File(Instant.ofEpochSecond(960), 12)),
                        List.of()));
    }

    @Test
    void logs_are_merged_by_time_and_lose_their_secrets() {
        var log = exam(
                        "journal",
                        "100.000001 node2 systemd[1]: Starting etcd...\n"
                                + "103.500000 node2 etcd[7]: password=hunter2hunter2",
                        "container",
                        "1970-01-01T00:01:41.25Z stderr F panic: no\nnot a line of a log",
                        "kernel",
                        "102.000000 node2 kernel: Out of memory: Killed process 7 (etcd)")
                .log();
        assertThat(log)
                .extracting(line -> line.at().toEpochMilli(), LogLine::source)
                .containsExactly(
                        tuple(100_000L, Source.SYSTEMD),
                        tuple(101_250L, Source.ETCD),
                        tuple(102_000L, Source.KERNEL),
                        tuple(103_500L, Source.ETCD));
        assertThat(log.getLast().text()).startsWith("password=").doesNotContain("hunter2");
    }

    @Test
    void a_process_has_its_state_and_its_limits() {
        var exam = exam(
                "memory", "MemTotal:  4000 kB\nMemFree: 1 kB\nMemAvailable:   100 kB",
                "limits", "MemoryMax=infinity\nLimitDATA=125829120",
                "listeners", "LISTEN 0 4096 [::]:2380 *:* users:((\"etcd\",pid=7,fd=3))",
                "process", """
                State:\tT (stopped)
                Pid:\t7
                VmRSS:\t  20 kB
                Max open files  1024  4096  files
                open 9
                started 60\
                """,
                "group", "populated 1\nfrozen 0\nnr_periods 100\nnr_throttled 40\n50000 100000");
        assertThat(exam.memory().orElseThrow().limits()).isEqualTo(Map.of("LimitDATA", 125_829_120L));
        assertThat(exam.listeners()).containsExactly(new HostExam.Listener(2380, 7, "etcd"));
        assertThat(exam.process())
                .contains(new EtcdProcess(
                        7,
                        EtcdProcess.State.STOPPED,
                        Instant.ofEpochSecond(60),
                        20_480,
                        9,
                        1024,
                        Optional.of(new HostExam.Throttling(0.5, 100, 40)),
                        0));
    }

    @Test
    void what_was_not_read_is_missing_and_not_zero() {
        assertThat(exam("disk", "4096 10", "memory", "", "process", "Pid: x")).isEqualTo(HostExam.ofLog(List.of()));
    }

    @Test
    void a_command_that_times_out_makes_its_part_unread_and_one_that_fails_does_not() throws IOException {
        var out = run("reading LOG; say journal \"$(briefly 0.01 sleep 60 | cat)\"; reading FILES; briefly 60 false;"
                + " reading NOTHING");

        assertThat(new HostDiagnosticsParser(ScriptOutput.parse(out), new Redactor())
                        .parse(Map.of())
                        .unread())
                .containsExactly(HostExam.Part.LOG);
    }

    @Test
    void a_script_that_was_cut_short_has_not_read_its_last_part_and_the_later_ones() {
        assertThat(exam("reading", "LOG", "reading", "DISK").unread())
                .containsExactly(HostExam.Part.DISK, HostExam.Part.FILES, HostExam.Part.BOOT);
    }

    @Test
    void the_script_reads_its_parts_in_the_order_of_their_constants() {
        var begun = HostScript.EXAMINE.text().lines().filter(line -> line.startsWith("reading "));

        assertThat(begun.map(line -> line.substring("reading ".length())))
                .containsExactlyElementsOf(
                        Stream.concat(HostExam.UNREAD.unread().stream().map(Enum::name), Stream.of("NOTHING"))
                                .toList());
    }

    /// Runs a command after the script's functions.
    static String run(String command) throws IOException {
        var script = HostScript.EXAMINE.text();
        var functions = script.substring(script.indexOf("say() {"), script.indexOf("now=$(date"));
        var shell = new ProcessBuilder("sh", "-c", functions + command).start();
        return new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    private static HostExam exam(String... pairs) {
        return new HostDiagnosticsParser(ScriptOutput.parse(String.join("\0", pairs) + "\0"), new Redactor())
                .parse(Map.of());
    }
}
