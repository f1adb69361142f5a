package dev.quorate.deploy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.deploy.config.ConfigurationFolder;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.sshd.certificate.OpenSshCertificateBuilder;
import org.apache.sshd.common.config.keys.PublicKeyEntry;
import org.apache.sshd.common.config.keys.writer.openssh.OpenSSHKeyPairResourceWriter;
import org.apache.sshd.common.keyprovider.KeyPairProvider;
import org.apache.sshd.server.SshServer;
import org.apache.sshd.server.forward.AcceptAllForwardingFilter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `quorate check` with one sshd that is the host 127.0.0.1, and its jump host localhost.
final class CheckHostKeysTest {
    @TempDir
    Path temporary;

    @Test
    void a_certificate_without_principals_is_a_warning_for_the_host_and_the_jump_host() throws Exception {
        var warning = "warn  host NAME (port PORT): I trust this host, but OpenSSH would refuse it, because its host"
                + " certificate lists no principals (refused since OpenSSH 10.3)  - sign its ecdsa-sha2-nistp256 host"
                + " key again, install the certificate, and reload sshd: `ssh-keygen -s CA_KEY -h -I NAME -n 'NAME'"
                + " HOST_KEY.pub`";

        assertThat(checkWithPrincipals(List.of()))
                .filteredOn(line -> line.contains("OpenSSH"))
                .containsExactly(warning.replace("NAME", "127.0.0.1"), warning.replace("NAME", "localhost"));
    }

    @Test
    void an_ordinary_certificate_is_no_warning() throws Exception {
        assertThat(checkWithPrincipals(List.of("127.0.0.1", "localhost"))).noneMatch(line -> line.contains("OpenSSH"));
    }

    private List<String> checkWithPrincipals(List<String> principals) throws Exception {
        var generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(256);
        var authority = generator.generateKeyPair();
        var hostKey = generator.generateKeyPair();
        var certificate = OpenSshCertificateBuilder.hostCertificate()
                .publicKey(hostKey.getPublic())
                .id("node1")
                .principals(principals)
                .sign(authority);
        var folder = ConfigurationFolder.in(temporary);
        folder.put("known_hosts", "@cert-authority * " + PublicKeyEntry.toString(authority.getPublic()), "rw-r--r--");
        try (var file = Files.newOutputStream(temporary.resolve("id_ed25519"))) {
            OpenSSHKeyPairResourceWriter.INSTANCE.writePrivateKey(generator.generateKeyPair(), "test", null, file);
        }
        try (var server = SshServer.setUpDefaultServer()) {
            var sessions = ConcurrentHashMap.newKeySet();
            server.setHost("127.0.0.1");
            server.setKeyPairProvider(KeyPairProvider.wrap(new KeyPair(certificate, hostKey.getPrivate())));
            server.setPublickeyAuthenticator((_, _, session) -> {
                sessions.add(session);
                return true;
            });
            server.setForwardingFilter(AcceptAllForwardingFilter.INSTANCE);
            server.start();
            var port = String.valueOf(server.getPort());
            var config = folder.write(ConfigurationFolder.CONSOLE_ONLY.replace(
                    "known_hosts}", "known_hosts, port: " + port + ", jump: \"core@localhost:" + port + "\"}"));
            var out = new ByteArrayOutputStream();
            var printing = new PrintStream(out, true, StandardCharsets.UTF_8);

            var _ = new Cli(printing, printing).run("check", "--config", config.toString());

            var text = out.toString(StandardCharsets.UTF_8);
            assertThat(sessions).as(text).hasSizeGreaterThanOrEqualTo(2);
            return text.replace("port " + port, "port PORT").lines().toList();
        }
    }
}
