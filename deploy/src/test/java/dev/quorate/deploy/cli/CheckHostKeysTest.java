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
import java.util.Set;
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
    private final Set<Object> sessions = ConcurrentHashMap.newKeySet();

    @TempDir
    Path temporary;

    @Test
    void a_host_and_its_jump_host_pass_with_their_certificate() throws Exception {
        var said = checkWithPrincipals(List.of("127.0.0.1", "localhost"));
        assertThat(sessions).as(said).hasSizeGreaterThanOrEqualTo(2);
    }

    @Test
    void a_certificate_without_principals_fails_at_the_jump_host() throws Exception {
        assertThat(checkWithPrincipals(List.of()))
                .contains("jump host localhost (port PORT): its host certificate does not list localhost");
        assertThat(sessions).isEmpty();
    }

    @Test
    void a_host_does_not_pass_under_the_name_of_its_jump_host() throws Exception {
        assertThat(checkWithPrincipals(List.of("localhost"))).contains("does not list 127.0.0.1 as a principal");
    }

    @Test
    void the_line_to_add_is_printed_whole() throws Exception {
        assertThat(check(List.of("localhost"), "elsewhere"))
                .containsPattern(
                        "add this line to \\S+known_hosts: `?\\[localhost]:\\d+ ecdsa-sha2-nistp256 AAAA\\S{135}=");
    }

    private String checkWithPrincipals(List<String> principals) throws Exception {
        return check(principals, "*");
    }

    private String check(List<String> principals, String hostsOfAuthority) throws Exception {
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
        folder.put(
                "known_hosts",
                "@cert-authority " + hostsOfAuthority + " " + PublicKeyEntry.toString(authority.getPublic()),
                "rw-r--r--");
        try (var file = Files.newOutputStream(temporary.resolve("id_ed25519"))) {
            OpenSSHKeyPairResourceWriter.INSTANCE.writePrivateKey(generator.generateKeyPair(), "test", null, file);
        }
        try (var server = SshServer.setUpDefaultServer()) {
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

            return out.toString(StandardCharsets.UTF_8).replace("port " + port, "port PORT");
        }
    }
}
