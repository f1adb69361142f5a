package dev.quorate.host.reading;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.hosts.Symptoms;
import dev.quorate.core.cluster.hosts.Symptoms.AbsentMount;
import dev.quorate.host.Fixtures;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests how look.sh finds out why etcd does not start. Each function is taken from the script unchanged.
@Tag("programs")
final class LookingForSymptomsTest {
    private static final String MOUNTS = """
        22 1 8:1 / / rw,relatime shared:1 - ext4 /dev/sda1 rw
        40 22 0:33 / /var/lib/etcd rw,relatime shared:9 - autofs systemd-1 rw,fd=52
        41 22 8:17 / /var rw,relatime shared:2 - ext4 /dev/sdb1 rw
        """;

    /// For 10.0.1.2 and node2.example, until the first day of 2025.
    private static final String CERTIFICATE = """
        -----BEGIN CERTIFICATE-----
        MIIBjzCCATagAwIBAgIBAjAKBggqhkjOPQQDAjAPMQ0wCwYDVQQDDAR0ZXN0MB4X
        DTI0MDEwMTAwMDAwMFoXDTI1MDEwMTAwMDAwMFowEDEOMAwGA1UEAwwFbm9kZTIw
        WTATBgcqhkjOPQIBBggqhkjOPQMBBwNCAASjq+ZokapbW1IKYFHSpLF7qWTIVyEk
        0RJYo39xizjMar5Js7fRhNXjailAPziHIYjmBLjJVkTjzeL/LZUYk9N2o4GBMH8w
        HgYDVR0RBBcwFYcECgABAoINbm9kZTIuZXhhbXBsZTAdBgNVHSUEFjAUBggrBgEF
        BQcDAQYIKwYBBQUHAwIwHQYDVR0OBBYEFAkS7VG4ptr6veodU6gU5MQMxFOuMB8G
        A1UdIwQYMBaAFI1QctCjXhB1Ow7ZL213qC0xyEhbMAoGCCqGSM49BAMCA0cAMEQC
        IDgEbURzFdulZzQCF4Ixn/ENHVN8e8FusKknsrdfrWPPAiAhHc8icfctgm/5JkX2
        lWVLNbtN6CVPvGsBM0UyD7fcvA==
        -----END CERTIFICATE-----
        """;

    @TempDir
    private Path temporary;

    @Test
    void what_etc_fstab_puts_under_the_data_and_nobody_has_mounted_is_told() throws Exception {
        var there = Files.createFile(temporary.resolve("disk"));
        assertThat(absent("/var/lib/etcd", """
            # a comment that names /var/lib/etcd
            UUID=11-aa / ext4 defaults 0 1
            /dev/sdb1 /var ext4 defaults 0 2
            UUID="22-bb"\t/var/lib/etcd/\text4\tnofail,x-systemd.automount 0 2
            %s /var/lib/etcd/member none bind,noauto 0 0
            server:/backup /var/lib/etcd/backup nfs noauto 0 0
            server:/all /var/lib nfs noauto 0 0
            /dev/sdd1 /var/lib/etcd2 ext4 noauto 0 0
            /dev/sdc1 none swap sw 0 0
            """.formatted(there)))
                .containsExactly(
                        new AbsentMount("UUID=22-bb", "/var/lib/etcd", "", false),
                        new AbsentMount(there.toString(), "/var/lib/etcd/member", "", true),
                        new AbsentMount("server:/all", "/var/lib", "", true));
    }

    @Test
    void a_mount_unit_is_found_by_the_name_of_its_place() throws Exception {
        Files.writeString(temporary.resolve("data-etcd\\x2d1.mount"), "[Mount]\nWhat=LABEL=etcd\nWhere=/data/etcd-1\n");
        Files.writeString(temporary.resolve("var.mount"), "[Mount]\nWhat=/dev/sdb1\nWhere=/var\n");
        assertThat(absent("/data/etcd-1", ""))
                .containsExactly(new AbsentMount("LABEL=etcd", "/data/etcd-1", "data-etcd\\x2d1.mount", false));
        assertThat(absent("/var/lib/etcd", "")).isEmpty();
    }

    @Test
    void owners_are_those_of_files_that_nobody_else_may_write_to() {
        var report = new ScriptOutput(List.of(new ScriptOutput.Pair(
                "mode", "755 etcd 8\n700 root 8\n700 etcd 8\n660 mike 40\n600 root 125000\n600 UNKNOWN 8")));
        assertThat(new SymptomsParser(new ScriptOutput(List.of()), report)
                        .parse()
                        .owners())
                .containsExactly("UNKNOWN", "etcd", "root");
    }

    @Test
    void how_the_last_start_ended_is_told_in_systemds_words() {
        var timeout = symptoms("Result s 'timeout'", "TimeoutStartUSec t 90000000");
        assertThat(timeout.result()).isEqualTo("timeout");
        assertThat(timeout.startSeconds()).isEqualTo(90);
        assertThat(symptoms("TimeoutStartUSec t 18446744073709551615").startSeconds())
                .isZero();
    }

    private static Symptoms symptoms(String... properties) {
        var report = new ScriptOutput(List.of(new ScriptOutput.Pair("properties", Fixtures.reply(properties))));
        return new SymptomsParser(report, new ScriptOutput(List.of())).parse();
    }

    @Test
    void the_flags_of_a_script_are_told_and_no_program_is_read() throws Exception {
        var script = Files.writeString(
                temporary.resolve("run-etcd"), "#!/bin/sh\nexec etcd --name=$(hostname) --initial-cluster-state new\n");
        var report = ScriptOutput.parse(shell("script \"$1\"", script.toString(), "", ""));
        assertThat(new SymptomsParser(report, report).parse().scriptFlags())
                .containsExactly("--initial-cluster-state", "--name");
        assertThat(shell("script \"$1\"", "/bin/cat", "", "")).isEmpty();
    }

    @Test
    void what_a_script_sets_or_sources_is_told_and_its_comments_and_defaults_are_not() {
        var report = ScriptOutput.parse("script\0" + """
            # without --discovery
            . /etc/profile; source "/etc/etcd/env"
            export ETCD_INITIAL_CLUSTER=$(peers) ETCD_NAME="${ETCD_NAME:-a}"
            \0\
            """);
        assertThat(new SymptomsParser(report, report).parse().scriptFlags())
                .containsExactly("/etc/etcd/env", "ETCD_INITIAL_CLUSTER");
    }

    @Test
    void the_data_directory_is_found_in_the_text_of_a_shell() throws Exception {
        var reply = Fixtures.reply(Fixtures.execStart("/bin/sh", "-c", "exec etcd --data-dir=/data/etcd --name=a"));
        assertThat(shell("hints \"$1\"", reply, "", "")).contains("directory /data/etcd\n");
    }

    @Test
    void the_certificate_for_the_other_members_is_read_and_no_key_beside_it() throws Exception {
        var both = "-----BEGIN EC PRIVATE KEY-----\nc2VjcmV0\n-----END EC PRIVATE KEY-----\n" + CERTIFICATE;
        var file = Files.writeString(temporary.resolve("peer.pem"), both);
        var out = shell("certificate \"$1\"", file.toString(), "", "");
        assertThat(out).doesNotContain("PRIVATE", "c2VjcmV0");
        assertThat(new SymptomsParser(ScriptOutput.parse(out), new ScriptOutput(List.of()))
                        .parse()
                        .certificate())
                .contains(new Symptoms.Certificate(
                        file.toString(),
                        Instant.parse("2024-01-01T00:00:00Z"),
                        Instant.parse("2025-01-01T00:00:00Z"),
                        new TreeSet<>(List.of("10.0.1.2", "node2.example")),
                        Optional.empty()));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Environment as 1 'ETCD_PEER_CERT_FILE=/etc/peer.pem'",
                "ExecStart as 1 '--peer-cert-file=/etc/peer.pem'",
                "ExecStart as 2 '--peer-cert-file' '/etc/peer.pem'",
                "ExecStart as 1 'exec etcd --peer-cert-file /etc/peer.pem --name a'"
            })
    void it_is_found_wherever_the_settings_name_it(String properties) throws Exception {
        assertThat(shell("hints \"$1\"", Fixtures.reply(properties), "", "")).contains("certificate /etc/peer.pem\n");
    }

    @Test
    void a_configuration_file_names_it_below_a_key() throws Exception {
        var file = Files.writeString(temporary.resolve("etcd.yaml"), """
            client-transport-security:
              cert-file: /etc/client.pem
            peer-transport-security:
              cert-file: "/etc/peer.pem"
            name: a
            """);
        assertThat(shell("directories=; found=; config \"$1\" >/dev/null; echo \"$found\"", file.toString(), "", ""))
                .isEqualTo("certificate /etc/peer.pem\n");
    }

    @Test
    void a_script_that_a_shell_is_given_is_read_with_and_without_its_first_line() throws Exception {
        var reply = Fixtures.reply(Fixtures.execStart("/bin/sh", "-e", "/opt/run-etcd", "now"));
        assertThat(shell("hints \"$1\"", reply, "", "")).contains("script /opt/run-etcd\n");
        var script = Files.writeString(temporary.resolve("run-etcd"), "exec etcd --initial-cluster-state new\n");
        var report = ScriptOutput.parse(shell("script \"$1\" given", script.toString(), "", ""));
        assertThat(new SymptomsParser(report, report).parse().scriptFlags()).containsExactly("--initial-cluster-state");
    }

    /// etcd is down, so no process reveals its unit.
    @Test
    void a_unit_of_any_name_is_found_by_what_it_starts() throws Exception {
        unit("kv-store.service", "ExecStart=/opt/bin/etcd --name=a");
        unit("wrapped.service", "ExecStart=/bin/sh -c \"exec etcd --name=a\"");
        unit("settings.service", "Environment=\"ETCD_DATA_DIR=/data\"\nExecStart=/opt/run");
        unit("etcd-backup.service", "ExecStart=/usr/bin/etcdctl snapshot save /backup");
        unit("kubelet.service", "ExecStart=/usr/bin/kubelet --etcd-servers=http://10.0.1.1:2379");
        unit("etcd.service", "ExecStart=/usr/bin/etcd");
        assertThat(shell("roots=" + temporary + "; others", "", "", "").lines())
                .containsExactlyInAnyOrder("kv-store.service", "wrapped.service", "settings.service");
    }

    @Test
    void one_that_systemd_starts_in_vain_comes_before_one_that_is_merely_installed() throws Exception {
        unit("kv-store.service", "ExecStart=/opt/bin/etcd --name=a");
        var systemctl = "systemctl() { printf '%s\\n' Id=etcd.service LoadState=loaded ActiveState=inactive"
                + " UnitFileState=disabled MainPID=0 '' Id=kv-store.service LoadState=loaded ActiveState=activating"
                + " UnitFileState=enabled MainPID=0; }\n";
        assertThat(shell(systemctl + "roots=" + temporary + "; candidates=$(others); choose", "", "", ""))
                .isEqualTo("kv-store.service\n");
    }

    private void unit(String name, String lines) throws IOException {
        Files.writeString(temporary.resolve(name), "[Service]\n" + lines + "\n");
    }

    private List<AbsentMount> absent(String directory, String fstab) throws Exception {
        var table = Files.writeString(temporary.resolve("fstab"), fstab);
        var mounts = Files.writeString(temporary.resolve("mountinfo"), MOUNTS);
        var out = shell("roots=" + temporary + "; absent \"$@\"", directory, table.toString(), mounts.toString());
        return new SymptomsParser(new ScriptOutput(List.of()), ScriptOutput.parse(out))
                .parse()
                .absentMounts();
    }

    private static String shell(String call, String... arguments) throws IOException, InterruptedException {
        var text = new StringBuilder("set -u\nnewline='\n'\ntab='\t'\n");
        for (var function : List.of(
                "say",
                "hints",
                "config",
                "certificate",
                "others",
                "choose",
                "script",
                "missing",
                "absent",
                "mount_unit")) {
            text.append(LookingAtSettingsTest.function(function));
        }
        var command = new ArrayList<>(List.of("sh", "-c", text + call, "look"));
        command.addAll(List.of(arguments));
        var process = new ProcessBuilder(command).redirectErrorStream(true).start();
        process.getOutputStream().close();
        var out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(out).isZero();
        return out;
    }
}
