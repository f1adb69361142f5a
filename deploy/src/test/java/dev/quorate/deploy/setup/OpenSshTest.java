package dev.quorate.deploy.setup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.members.Address;
import dev.quorate.host.ssh.SshAlgorithms;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.sshd.common.config.keys.PublicKeyEntry;
import org.apache.sshd.common.kex.KexProposalOption;
import org.apache.sshd.common.keyprovider.KeyPairProvider;
import org.apache.sshd.common.session.Session;
import org.apache.sshd.common.session.SessionListener;
import org.apache.sshd.server.SshServer;
import org.apache.sshd.server.auth.UserAuthNoneFactory;
import org.apache.sshd.server.forward.AcceptAllForwardingFilter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The real `ssh` and `ssh-keyscan` fetch the key of one sshd, which is also its own jump host.
@Tag("programs")
final class OpenSshTest {
    private static final Address HOST = new Address("127.0.0.1");

    @TempDir
    private Path home;

    @Test
    void only_key_types_of_the_bot_are_requested_behind_a_jump_host() throws Exception {
        var generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(2048);
        var key = generator.generateKeyPair();
        var requests = new CopyOnWriteArrayList<String>();
        try (var server = SshServer.setUpDefaultServer()) {
            server.setHost(HOST.value());
            server.setKeyPairProvider(KeyPairProvider.wrap(key));
            server.setUserAuthFactories(List.of(UserAuthNoneFactory.INSTANCE));
            server.setForwardingFilter(AcceptAllForwardingFilter.INSTANCE);
            server.addSessionListener(new SessionListener() {
                @Override
                public void sessionNegotiationStart(
                        Session session, Map<KexProposalOption, String> client, Map<KexProposalOption, String> own) {
                    requests.add(client.get(KexProposalOption.SERVERKEYS));
                    // `ssh -N` ends only if the login fails, so only the jump host lets it in.
                    if (requests.size() == 2) {
                        server.setUserAuthFactories(List.of());
                    }
                }
            });
            server.start();
            var line = "[127.0.0.1]:" + server.getPort() + " " + PublicKeyEntry.toString(key.getPublic());
            var knownHosts = Files.writeString(home.resolve("known_hosts"), line + "\n");
            Files.writeString(
                    Files.createDirectory(home.resolve(".ssh")).resolve("config"),
                    "Port " + server.getPort() + "\nUserKnownHostsFile " + knownHosts + "\n");
            var login = new OpenSsh.Login(HOST, HOST.value(), "core", server.getPort(), List.of());
            var direct = new SshRoute(login, HOST, Optional.empty(), List.of());
            var ssh = new OpenSsh(Map.of("HOME", home.toString()));

            var behindJump = ssh.fetchHostKey(new SshRoute(login, HOST, Optional.of(direct), List.of()));

            assertThat(behindJump.map(OpenSsh.HostKey::line)).contains(line);
            assertThat(requests.getLast()).isEqualTo(String.join(",", SshAlgorithms.listForPinning()));
            assertThat(ssh.fetchHostKey(direct)).isEqualTo(behindJump);
        }
    }
}
