package dev.quorate.host.script;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.plan.Action;
import dev.quorate.host.ScriptResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs change-certificates.sh on files of this machine. It does not look into them.
@Tag("programs")
@Tag("slow")
final class CertificateScriptTest {
    private static final Address HOST = new Address("10.0.1.1");
    private static final String SUFFIX = "quorate-1";

    private final Path folder;
    private final List<String> files;

    CertificateScriptTest(@TempDir Path folder) throws IOException {
        this.folder = folder;
        for (var name : List.of("etcd.key", "etcd.crt", "ca.crt")) {
            Files.writeString(folder.resolve(name), "old");
        }
        files = List.of(folder + "/etcd.key", folder + "/etcd.crt");
    }

    private static ScriptResult run(Action.OnCertificates action) throws IOException, InterruptedException {
        assertThat(CertificateScript.validate(action)).isEmpty();
        // After an action, the arguments of a look follow.
        var command = CertificateScript.buildCommand(action);
        return ScriptResult.of(
                command.script(),
                Stream.concat(command.arguments().stream(), Stream.of("etcd.service"))
                        .toArray(String[]::new));
    }

    private ScriptResult renew(String command) throws IOException, InterruptedException {
        var variables = Map.of(
                "ETCD_KEY_FILE",
                files.getFirst(),
                "ETCD_CERT_FILE",
                files.getLast(),
                "ETCD_TRUSTED_CA_FILE",
                folder + "/ca.crt");
        return run(new Action.RenewWithCommand(HOST, files, SUFFIX, command, new TreeMap<>(variables)));
    }

    private ScriptResult install() throws IOException, InterruptedException {
        return run(new Action.InstallCertificates(HOST, files, SUFFIX, Optional.empty()));
    }

    private List<String> contents() throws IOException {
        var all = new ArrayList<String>();
        try (var listed = Files.list(folder)) {
            for (var file : listed.sorted().toList()) {
                all.add(file.getFileName() + " " + Files.readString(file).strip());
            }
        }
        return all;
    }

    private Object identity(String name) throws IOException {
        return Files.readAttributes(folder.resolve(name), "unix:ino,mode");
    }

    @Test
    void the_old_files_are_kept_and_come_back() throws Exception {
        var before = identity("etcd.key");
        assertThat(renew("echo new | tee $ETCD_CERT_FILE.new >$ETCD_KEY_FILE.new")
                        .status())
                .isZero();
        for (var tries = 0; tries < 2; tries++) {
            assertThat(install().status()).isZero();
            assertThat(contents())
                    .containsExactly(
                            "ca.crt old",
                            "etcd.crt new",
                            "etcd.crt.quorate-1 old",
                            "etcd.key new",
                            "etcd.key.quorate-1 old");
        }
        assertThat(identity("etcd.key")).isEqualTo(before);
        assertThat(Files.getPosixFilePermissions(folder.resolve("etcd.key." + SUFFIX)))
                .hasSize(2);

        assertThat(run(new Action.RestoreCertificates(HOST, files, SUFFIX)).status())
                .isZero();
        assertThat(contents())
                .containsExactly("ca.crt old", "etcd.crt old", "etcd.crt.new new", "etcd.key old", "etcd.key.new new");
        assertThat(run(new Action.DiscardCertificates(HOST, files, SUFFIX)).status())
                .isZero();
        assertThat(contents()).containsExactly("ca.crt old", "etcd.crt old", "etcd.key old");
    }

    @Test
    void what_a_command_puts_in_place_is_taken_aside_and_an_authority_is_never_installed() throws Exception {
        var before = identity("etcd.key");
        var result = renew(
                "echo new >$ETCD_CERT_FILE; rm $ETCD_KEY_FILE; echo new | tee $ETCD_KEY_FILE >$ETCD_TRUSTED_CA_FILE");
        assertThat(result.status()).as("%s", result).isZero();
        assertThat(contents())
                .contains("ca.crt old", "etcd.crt old", "etcd.crt.new new", "etcd.key old", "etcd.key.new new");
        assertThat(identity("etcd.key")).isEqualTo(before);

        install();
        assertThat(contents()).contains("ca.crt old", "etcd.crt new", "etcd.key new");
    }

    @Test
    void a_command_that_fails_half_way_leaves_nothing_and_shows_no_key() throws Exception {
        var result = renew("echo new >$ETCD_KEY_FILE; rm $ETCD_CERT_FILE; echo secret;"
                + " printf '%s\\n' 'permission denied' '-----BEGIN KEY-----' secret '-----END KEY-----' >&2; exit 7");
        assertThat(result.status()).isEqualTo(3);
        assertThat(result.out() + result.err())
                .contains("status 7: permission denied")
                .doesNotContain("secret");
        assertThat(contents()).containsExactly("ca.crt old", "etcd.crt old", "etcd.key old");
    }

    @Test
    void a_command_that_makes_nothing_is_no_renewal() throws Exception {
        Files.writeString(folder.resolve("etcd.crt.new"), "left over");
        assertThat(renew("true").err()).contains("made no new certificate");
    }

    @Test
    void a_new_file_that_is_a_link_or_empty_replaces_nothing() throws Exception {
        Files.writeString(folder.resolve("etcd.key.new"), "new");
        Files.createSymbolicLink(folder.resolve("etcd.crt.new"), Files.writeString(folder.resolve("shadow"), "secret"));
        assertThat(install().status()).isEqualTo(3);
        assertThat(contents()).contains("etcd.crt old", "etcd.key old", "etcd.key.new new");

        Files.delete(folder.resolve("etcd.crt.new"));
        Files.createFile(folder.resolve("etcd.crt.new"));
        assertThat(install().status()).isEqualTo(3);
        assertThat(contents()).contains("etcd.crt old", "etcd.key old");
    }

    @Test
    void a_path_with_a_blank_is_not_sent() {
        assertThat(CertificateScript.validate(
                        new Action.DiscardCertificates(HOST, List.of("/etc/a /etc/passwd"), SUFFIX)))
                .isPresent();
    }
}
