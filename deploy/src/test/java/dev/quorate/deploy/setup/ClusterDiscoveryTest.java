package dev.quorate.deploy.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.contract.EtcdBinary;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.FreePorts;
import dev.quorate.core.testing.WallClock;
import java.io.IOException;
import java.io.Writer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/// Two real members that want certificates, and one that wants a password. The second of the two advertises a port
/// where nobody listens, as a member behind a tunnel does.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("programs")
final class ClusterDiscoveryTest {
    /// Holds a port without listening on it.
    private final Socket closedPort = new Socket();

    private final List<Process> members = new ArrayList<>();
    private final CountDownLatch ready = new CountDownLatch(3);
    private Path pki;
    private String first;
    private String second;
    private String guarded;
    private String nowhere;

    @BeforeAll
    void clusters(@TempDir Path folder) throws IOException, InterruptedException {
        pki = folder;
        run("""
            mkdir etcd && cd etcd && new='openssl req -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes' &&
            $new -x509 -subj /CN=ca -keyout ca.key -out ca.crt && echo subjectAltName=IP:127.0.0.1 >names &&
            $new -subj /CN=one -keyout peer.key | openssl x509 -req -CA ca.crt -CAkey ca.key -set_serial 1 -extfile names -out peer.crt &&
            cp peer.crt ../apiserver-etcd-client.crt && cp peer.key ../apiserver-etcd-client.key
            """);
        closedPort.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        nowhere = "127.0.0.1:" + closedPort.getLocalPort();
        var urls = Stream.generate(() -> "http://127.0.0.1:" + FreePorts.claim())
                .limit(6)
                .toList();
        first = urls.get(0).replace("http", "https");
        second = urls.get(1).replace("http", "https");
        guarded = urls.get(2);
        var both = "a=" + urls.get(3) + ",b=" + urls.get(4);
        start("a", first, first, urls.get(3), both);
        start("b", second, "https://" + nowhere, urls.get(4), both);
        start("c", guarded, guarded, urls.get(5), "c=" + urls.get(5));
        Await.latch("members that are ready", ready);
        var etcdctl =
                EtcdBinary.etcdctl() + " --command-timeout " + Await.DEADLINE.toSeconds() + "s --endpoints " + guarded;
        run(etcdctl + " user add 'root:a b:c' && " + etcdctl + " auth enable");
    }

    @AfterAll
    void end() throws IOException, InterruptedException {
        closedPort.close();
        for (var member : members) {
            member.destroyForcibly().waitFor();
        }
    }

    @Test
    void one_member_and_the_folder_of_kubeadm_give_all_members() throws SetupException, InterruptedException {
        assertThat(found(hints(pki).withEndpoint(first.replace("https://", "")), Map.of()))
                .containsExactly(first, "https://" + nowhere);
    }

    @Test
    void addresses_that_do_not_work_from_here_are_not_taken_for_dead_members()
            throws SetupException, InterruptedException {
        assertThat(found(hints(pki).withEndpoint(second + "," + first), Map.of()))
                .containsExactly(second, first);
        assertThatThrownBy(() -> found(hints(pki).withEndpoint(second), Map.of()))
                .hasMessageContaining("Name all 2 members");
    }

    @Test
    void without_certificates_it_says_which_to_give() {
        assertThatThrownBy(() -> found(none().withEndpoint(first), Map.of()))
                .hasMessageContaining("requires TLS. Name the certificates with --cacert");
    }

    @Test
    void the_variables_of_both_generations_of_etcdctl_are_read() throws SetupException, InterruptedException {
        var old = Map.of(
                "ETCDCTL_ENDPOINT",
                first,
                "ETCDCTL_CA_FILE",
                pki + "/etcd/ca.crt",
                "ETCDCTL_CERT_FILE",
                pki + "/etcd/peer.crt",
                "ETCDCTL_KEY_FILE",
                pki + "/etcd/peer.key");
        assertThat(found(none(), old)).contains(first);
        assertThat(found(none(), Map.of("ETCDCTL_ENDPOINTS", guarded, "ETCDCTL_USER", "root:a b:c")))
                .containsExactly(guarded);
    }

    @Test
    void an_endpoint_that_does_not_answer_leads_to_the_way_through_a_bastion() {
        assertThatThrownBy(() -> found(none().withEndpoint(nowhere), Map.of()))
                .hasMessageStartingWith(nowhere + " does not answer from here")
                .hasMessageContaining("--jump USER@BASTION");
    }

    @Test
    void without_a_terminal_nobody_is_asked_for_a_password() {
        assertThatThrownBy(() -> found(none().withEndpoint(guarded), Map.of()))
                .hasMessageContaining("etcd requires a password");
    }

    @Test
    void the_configuration_file_of_a_running_etcd_tells_the_way_to_it() throws SetupException, InterruptedException {
        var variables = LocalEtcdReader.readVariables(members.getFirst().toHandle());
        assertThat(variables).containsEntry("ETCDCTL_ENDPOINTS", first);
        assertThat(found(none(), variables)).contains(first);
    }

    private static List<String> found(ConnectionOptions connectionOptions, Map<String, String> environment)
            throws SetupException, InterruptedException {
        return new ClusterDiscovery(connectionOptions, environment, SetupWizardTest.silent(), new WallClock())
                .find(Optional.empty()).endpoints().stream().map(Url::toString).toList();
    }

    static ConnectionOptions none() {
        return hints(Optional.empty());
    }

    private static ConnectionOptions hints(Path certificates) {
        return hints(Optional.of(certificates));
    }

    private static ConnectionOptions hints(Optional<Path> certificates) {
        return new ConnectionOptions(
                Optional.empty(),
                Optional.empty(),
                certificates,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    private void start(String name, String client, String advertised, String peer, String cluster) throws IOException {
        var tls =
                "{cert-file: PKI/peer.crt, key-file: PKI/peer.key, trusted-ca-file: PKI/ca.crt, client-cert-auth: true}"
                        .replace("PKI", pki + "/etcd");
        var file = Files.write(
                pki.resolve(name + ".yaml"),
                List.of(
                        "name: " + name,
                        "listen-client-urls: " + client,
                        "advertise-client-urls: " + advertised,
                        "listen-peer-urls: " + peer,
                        "initial-advertise-peer-urls: " + peer,
                        "initial-cluster: " + cluster,
                        "client-transport-security: " + tls,
                        "peer-transport-security: " + tls));
        var member = new ProcessBuilder(EtcdBinary.path().toString(), "--config-file", file.toString())
                .directory(pki.toFile())
                .redirectErrorStream(true)
                .start();
        members.add(member);
        Thread.ofPlatform().daemon().start(() -> {
            try (var log = member.inputReader()) {
                if (log.lines().anyMatch(line -> line.contains("ready to serve client requests"))) {
                    ready.countDown();
                }
                log.transferTo(Writer.nullWriter());
            } catch (IOException _) {
                // The member has ended.
            }
        });
    }

    private void run(String script) throws IOException, InterruptedException {
        var shell = new ProcessBuilder("sh", "-c", script)
                .directory(pki.toFile())
                .redirectErrorStream(true)
                .start();
        var said = shell.inputReader().readAllAsString();
        assertThat(shell.waitFor()).as(said).isZero();
    }
}
