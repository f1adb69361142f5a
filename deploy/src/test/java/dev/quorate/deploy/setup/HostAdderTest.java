package dev.quorate.deploy.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.core.cluster.members.Address;
import dev.quorate.deploy.config.ClusterSettings;
import dev.quorate.deploy.config.ConfigurationFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.sshd.common.config.keys.KeyUtils;
import org.apache.sshd.common.config.keys.PublicKeyEntry;
import org.apache.sshd.common.keyprovider.KeyPairProvider;
import org.apache.sshd.server.SshServer;
import org.apache.sshd.server.auth.UserAuthNoneFactory;
import org.apache.sshd.server.forward.AcceptAllForwardingFilter;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The real `ssh`, `ssh-keyscan` and `ssh-keygen` add an sshd of this test to a cluster.
@Tag("programs")
final class HostAdderTest {
    private static final Address HOST = new Address("127.0.0.1");

    @AutoClose
    private final SshServer sshd = SshServer.setUpDefaultServer();

    @AutoClose
    private final SshServer bastion = SshServer.setUpDefaultServer();

    private final KeyPair hostKey = newKey();
    private final Optional<String> fingerprint = Optional.of(KeyUtils.getFingerPrint(hostKey.getPublic()));
    private String publicKey = "";
    private String sshConfig = "";

    @TempDir
    private Path folder;

    @BeforeEach
    void startHost() throws Exception {
        sshd.setHost(HOST.value());
        sshd.setKeyPairProvider(KeyPairProvider.wrap(hostKey));
        sshd.start();
        var pair = new OpenSsh(Map.of()).generateKeyPair();
        publicKey = pair.getLast();
        Files.setPosixFilePermissions(
                Files.writeString(file("id_ed25519"), pair.getFirst()), PosixFilePermissions.fromString("rw-------"));
        Files.writeString(file("known_hosts"), "# without a line break");
        Files.createDirectory(file(".ssh"));
        configure("", "");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "    hosts: {}\n",
                "    hosts: {spare.invalid: {port: 2}} # spare\n",
                "    hosts:\n      # spare\n      \"::1\": {port: 2}\n"
            })
    void the_host_is_pinned_and_listed_and_the_rest_of_the_file_stays(String hosts) throws Exception {
        for (var lineEnd : List.of("\n", "\r\n")) {
            var before = configure("", hosts).replace("\n", lineEnd);
            Files.writeString(file("quorate.yaml"), before);

            assertThat(add(fingerprint, false).isNew()).isTrue();

            assertThat(cluster().hosts().get(HOST)).isEqualTo(cluster().ssh().orElseThrow());
            assertThat(read("quorate.yaml")
                            .replaceFirst(
                                    "    hosts: \\{\"127.0.0.1\": \\{}}" + lineEnd + (hosts.isEmpty() ? "" : "never")
                                            + "|      \"127.0.0.1\": \\{}" + lineEnd + "|(, )?\"127.0.0.1\": \\{}",
                                    ""))
                    .isEqualTo(before);
            assertThat(read("known_hosts")).isEqualTo("# without a line break\n" + knownHostsLine(sshd, hostKey));
        }
    }

    @Test
    void the_new_script_grants_only_the_new_host_and_the_earlier_one_revokes_it() throws Exception {
        writeEarlierScripts(Optional.empty());
        var grantBefore = read("grant-access.sh");

        var access = add(fingerprint, false).access().orElseThrow();
        var again = add(Optional.empty(), false);

        var destination = "ssh://core@127.0.0.1:" + sshd.getPort();
        assertThat(again).isEqualTo(new HostAdder.Result(false, true, Optional.of(access)));
        assertThat(read("grant-access.sh")).isEqualTo(grantBefore);
        assertThat(access.grantScript())
                .hasFileName("grant-access-127.0.0.1.sh")
                .hasContent(grantBefore.replaceFirst("ssh://core@old.invalid:\\d+", destination));
        assertThat(access.revokeScript())
                .hasFileName("revoke-access.sh")
                .content()
                .containsOnlyOnce("on_host member " + destination)
                .contains("old.invalid");
    }

    @Test
    void the_jump_host_of_the_cluster_forwards_to_the_new_host_whichever_script_runs() throws Exception {
        var bastionKey = newKey();
        bastion.setHost(HOST.value());
        bastion.setKeyPairProvider(KeyPairProvider.wrap(bastionKey));
        bastion.setUserAuthFactories(List.of(UserAuthNoneFactory.INSTANCE));
        bastion.setForwardingFilter(AcceptAllForwardingFilter.INSTANCE);
        bastion.start();
        Files.writeString(file("known_hosts"), knownHostsLine(bastion, bastionKey));
        sshConfig = "UserKnownHostsFile " + file("known_hosts") + "\n";
        configure(", jump: \"quorate-jump@127.0.0.1:" + bastion.getPort() + "\"", "");
        writeEarlierScripts(Optional.of(routeTo(HOST, bastion.getPort(), Optional.empty())));

        var access = add(fingerprint, false).access().orElseThrow();

        var both = "on_host jump '?127.0.0.1:" + sshd.getPort() + ",old.invalid:" + sshd.getPort() + "'? ssh:";
        assertThat(access.grantScript()).content().containsPattern(both).contains("-oProxyJump=127.0.0.1:");
        assertThat(read("grant-access.sh")).containsPattern(both);
        assertThat(read("revoke-access.sh")).containsOnlyOnce("on_host jump");
        assertThat(cluster().hosts().get(HOST).jumps()).hasSize(1);
        assertThat(read("known_hosts")).hasLineCount(2);
    }

    @Test
    void the_name_and_the_port_of_the_persons_ssh_become_the_entry() throws Exception {
        Files.writeString(file("quorate.yaml"), read("quorate.yaml").replace("port: " + sshd.getPort(), "port: 2"));
        sshConfig = "Host new.invalid\n  HostName 127.0.0.1\n  Port " + sshd.getPort() + "\n";

        assertThat(add(new Address("new.invalid"), fingerprint, false).isTrusted())
                .isTrue();

        assertThat(read("quorate.yaml"))
                .contains("\"new.invalid\": {address: \"127.0.0.1\", port: " + sshd.getPort() + "}");
    }

    @Test
    void a_key_that_nobody_confirms_changes_nothing() throws IOException {
        var before = read("quorate.yaml");

        assertThatThrownBy(() -> add(Optional.empty(), false)).hasMessageContaining("was not confirmed");
        assertThatThrownBy(() -> add(Optional.of("SHA256:typo"), false)).hasMessageContaining("was not confirmed");

        assertThat(read("quorate.yaml")).isEqualTo(before);
        assertThat(read("known_hosts")).doesNotContain("127.0.0.1");
    }

    @Test
    void a_host_that_was_listed_without_a_key_is_finished_later() throws Exception {
        assertThat(add(Optional.empty(), true)).isEqualTo(new HostAdder.Result(true, false, Optional.empty()));
        assertThat(read("known_hosts")).doesNotContain("127.0.0.1");

        assertThat(add(fingerprint, false).access()).isPresent();
        assertThat(read("known_hosts")).endsWith(knownHostsLine(sshd, hostKey));
    }

    @Test
    void a_changed_or_revoked_key_is_refused_even_with_its_fingerprint() throws IOException {
        Files.writeString(file("known_hosts"), knownHostsLine(sshd, newKey()));
        assertThatThrownBy(() -> add(fingerprint, false)).hasMessageContaining("differs from the one in");

        Files.writeString(file("known_hosts"), "@revoked * " + PublicKeyEntry.toString(hostKey.getPublic()) + "\n");
        assertThatThrownBy(() -> add(fingerprint, false)).hasMessageContaining("is revoked");
        assertThat(cluster().hosts()).isEmpty();
    }

    @Test
    void a_login_that_init_did_not_make_gets_no_script() throws Exception {
        Files.writeString(file("id_ed25519"), "somebody's own key");

        assertThat(add(fingerprint, false)).isEqualTo(new HostAdder.Result(true, true, Optional.empty()));
    }

    private HostAdder.Result add(Optional<String> trusted, boolean listsAnyway) throws Exception {
        return add(HOST, trusted, listsAnyway);
    }

    private HostAdder.Result add(Address host, Optional<String> trusted, boolean listsAnyway) throws Exception {
        Files.writeString(file(".ssh/config"), "User core\n" + sshConfig);
        return new HostAdder(
                        file("quorate.yaml"), cluster(), Map.of("HOME", folder.toString()), SetupWizardTest.silent())
                .add(host, ClusterDiscoveryTest.none(), trusted, listsAnyway);
    }

    private String configure(String moreSsh, String hosts) throws IOException {
        var text = """
            store: sqlite:quorate.db
            clusters:
              prod:
                endpoints: ["http://old.invalid:2379"]
                ssh: {user: quorate-bot, key: id_ed25519, known-hosts: known_hosts, port: %d%s}
            %s    rooms: ["console:ops"]
            # Who approves.
            people:
              alice: {unix: alice, groups: [etcd-oncall]}
            chats:
              console: {socket: chat.sock}
            """.formatted(sshd.getPort(), moreSsh, hosts);
        Files.writeString(file("quorate.yaml"), text);
        return text;
    }

    private void writeEarlierScripts(Optional<SshRoute> jump) throws IOException {
        var old = routeTo(new Address("old.invalid"), sshd.getPort(), jump);
        var scripts = new AccessScripts(publicKey, Optional.empty(), List.of(), Optional.empty(), List.of(old));
        Files.writeString(file(AccessScripts.GRANT), scripts.renderGrant());
        Files.writeString(file(AccessScripts.REVOKE), scripts.renderRevoke());
    }

    private static SshRoute routeTo(Address host, int port, Optional<SshRoute> jump) {
        return new SshRoute(new OpenSsh.Login(host, host.value(), "core", port, List.of()), host, jump, List.of());
    }

    private static String knownHostsLine(SshServer server, KeyPair key) {
        return "[127.0.0.1]:" + server.getPort() + " " + PublicKeyEntry.toString(key.getPublic()) + "\n";
    }

    private static KeyPair newKey() {
        try {
            return KeyPairGenerator.getInstance("EC").generateKeyPair();
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    private ClusterSettings cluster() {
        return ConfigurationFile.read(file("quorate.yaml")).clusters().getFirst();
    }

    private Path file(String name) {
        return folder.resolve(name);
    }

    private String read(String name) throws IOException {
        return Files.readString(file(name));
    }
}
