package dev.quorate.kubernetes.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.quorate.core.port.ContainerShell;
import dev.quorate.core.port.Deadline;
import dev.quorate.core.testing.Await;
import dev.quorate.kubernetes.api.fake.FakeApiServer;
import dev.quorate.kubernetes.api.fake.FakeExec;
import dev.quorate.kubernetes.api.fake.FakeProxy;
import dev.quorate.kubernetes.api.fake.TestAuthority;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.yaml.snakeyaml.Yaml;

@Tag("programs")
@Tag("slow")
final class KubeconfigTest extends ApiFixture {
    private static final KubeconfigChoice DEFAULT = new KubeconfigChoice(Optional.empty(), Optional.empty());

    @Test
    void the_first_file_with_a_name_wins_and_its_paths_start_from_its_own_folder() throws IOException {
        write("first/token", FakeApiServer.TOKEN + "\n");
        var first = write("first/config", """
            current-context: mine
            clusters: null
            users: [{name: alice, user: {tokenFile: token}}]
            contexts: [{name: mine, context: {cluster: lab, user: alice, namespace: mine}}]
            """);
        var second = write("second", server.kubeconfig("token: outdated, as: bob"));
        environment.put("KUBECONFIG", folder + "/missing::" + write("empty", "") + ":" + first + ":" + second);

        var client = clientOf(DEFAULT);

        assertReadsPod(client);
        assertThat(client.defaultNamespace()).contains("mine");
        assertThat(server.requests().getFirst().header("Impersonate-User")).isEmpty();
        assertThat(clientOf(new KubeconfigChoice(Optional.empty(), Optional.of("lab")))
                        .defaultNamespace())
                .contains("store");
    }

    @Test
    void a_file_from_windows_is_read_from_the_home_folder() throws IOException {
        var text = "\uFEFF" + server.kubeconfig(WITH_TOKEN).replace("\n", "\r\n");
        write(".kube/config", text);
        environment.put("HOME", folder.toString());
        assertReadsPod(clientOf(DEFAULT));
    }

    @Test
    void json_with_tabs_and_yaml_with_anchors_are_read() throws IOException {
        var json = new ObjectMapper().valueToTree(new Yaml().<Object>load(server.kubeconfig(WITH_TOKEN)));
        assertReadsPod(clientOf(json.toPrettyString().replace("  ", "\t")));
        assertReadsPod(clientOf("shared: &it " + FakeApiServer.TOKEN + "\n" + server.kubeconfig("token: *it")));
    }

    @Test
    void quoted_keys_as_terraform_writes_them_are_not_taken_for_json() throws IOException {
        assertReadsPod(clientOf(server.kubeconfig(WITH_TOKEN).replaceAll("(?m)^([\\w-]+):", "\"$1\":")));
    }

    @Test
    void a_file_above_the_limit_is_refused_although_its_beginning_is_valid() throws IOException {
        var padded = server.kubeconfig(WITH_TOKEN) + "# padding\n".repeat(2 << 20);

        assertThat(failureOf(() -> clientOf(padded)).why()).contains("config is larger than 16");
    }

    @Test
    void a_huge_value_is_refused_before_it_is_parsed_and_a_whole_ca_bundle_is_not() throws IOException {
        var valid = server.kubeconfig(WITH_TOKEN) + "unused: ";

        assertThat(failureOf(() -> clientOf(valid + "a".repeat(15 << 20))).why())
                .contains("a line longer than");
        assertReadsPod(clientOf(valid + "a".repeat(400 << 10)));
    }

    @Test
    void a_file_that_is_binary_or_in_utf_16_is_refused_with_that_cause() throws IOException {
        var gzip = new byte[] {0x1f, (byte) 0x8b, 8};
        var zeros = new byte[4096];
        for (var content : List.of(gzip, zeros, server.kubeconfig(WITH_TOKEN).getBytes(StandardCharsets.UTF_16))) {
            var choice =
                    new KubeconfigChoice(Optional.of(Files.write(folder.resolve("binary"), content)), Optional.empty());

            assertThat(failureOf(() -> clientOf(choice)).why()).contains("binary is not UTF-8 text");
        }
    }

    @Test
    void only_the_first_document_counts() throws IOException {
        assertReadsPod(clientOf(server.kubeconfig(WITH_TOKEN) + "---\n"));
        assertReadsPod(clientOf("---\n" + server.kubeconfig(WITH_TOKEN) + "---\ncurrent-context: other\n"));
    }

    @ParameterizedTest
    @CsvSource({
        "genpkey -algorithm ed25519, PRIVATE KEY",
        "genpkey -algorithm ed25519, ED25519 PRIVATE KEY",
        "genpkey -algorithm RSA, RSA PRIVATE KEY",
        "genrsa -traditional, PRIVATE KEY"
    })
    void a_client_key_is_read_whatever_its_label_says(String command, String label) throws IOException {
        authority.sign("alice", command);
        write("alice.key", authority.read("alice.key").replaceAll("(RSA )?PRIVATE KEY", label));
        assertReadsPod(clientAs("client-certificate: alice.crt, client-key: alice.key"));
    }

    @ParameterizedTest
    @CsvSource({"http://, ''", "socks5://, ''", "socks5://bob:ses%40me@, bob:ses@me"})
    void a_proxy_gets_the_urls_host_and_the_handshake_gets_tls_server_name(String start, String login)
            throws IOException {
        server.on(POD + "/exec", FakeExec::serve);
        try (var proxy = new FakeProxy(server.port(), login)) {
            var more = "{proxy-url: '" + start + proxy.address() + "', tls-server-name: " + TestAuthority.SERVER_NAME;
            var client = clientOf(server.kubeconfig(WITH_TOKEN)
                    .replace(server.url(), "https://localhost:" + server.port())
                    .replace("{server", more + ", server"));

            assertReadsPod(client);
            assertThat(client.shell("store", "etcd-0", "helper").run(List.of("true"), _ -> {}, _ -> {}, Await.DEADLINE))
                    .isEqualTo(new ContainerShell.Exited(0, ""));

            assertThat(proxy.targets()).hasSize(2).containsOnly("localhost:" + server.port());
            assertThat(server.requests()).hasSize(2).allSatisfy(request -> {
                assertThat(request.serverNames()).contains(TestAuthority.SERVER_NAME);
                assertThat(request.header("Host")).containsExactly("localhost:" + server.port());
            });
        }
    }

    @Test
    void a_socks_proxy_in_the_environment_is_used_and_its_refusal_is_named() throws IOException {
        try (var proxy = new FakeProxy(server.port(), "bob:sesame")) {
            environment.put("HTTPS_PROXY", "socks5://bob:sesame@" + proxy.address());
            assertReadsPod(clientAs(WITH_TOKEN));
            assertThat(proxy.targets()).containsExactly("127.0.0.1:" + server.port());

            environment.put("HTTPS_PROXY", "socks5://bob:guess@" + proxy.address());
            assertThat(failureOf(() -> clientAs(WITH_TOKEN).get(POD, Await.DEADLINE))
                            .why())
                    .endsWith("because the proxy refuses the user and password");
        }
    }

    @Test
    void a_pod_uses_its_service_account_and_follows_the_rotation_of_its_token() throws IOException {
        environment.put("KUBERNETES_SERVICE_HOST", "127.0.0.1");
        environment.put(
                "KUBERNETES_SERVICE_PORT",
                String.valueOf(URI.create(server.url()).getPort()));
        assertThat(failureOf(() -> clientOf(DEFAULT)).instead()).contains("automountServiceAccountToken");
        write("token", FakeApiServer.TOKEN);
        write("namespace", "bots");
        var client = clientOf(DEFAULT);
        assertReadsPod(client);

        write("token", "the-next-token");
        server.acceptOnly("the-next-token");

        assertReadsPod(client);
        assertThat(client.isInCluster()).isTrue();
        assertThat(client.defaultNamespace()).contains("bots");
        assertThat(redaction.redact("saw the-next-token")).startsWith("saw [redacted");
    }

    @ParameterizedTest
    @CsvSource({
        "genrsa -traditional, BEGIN RSA PRIVATE KEY",
        "ecparam -genkey -name prime256v1, BEGIN EC PRIVATE KEY",
        "genpkey -algorithm RSA, BEGIN PRIVATE KEY"
    })
    void a_client_key_is_read_in_each_form(String command, String form) throws IOException {
        authority.sign("alice", command);
        assertThat(authority.read("alice.key")).contains(form);
        assertReadsPod(clientAs("client-certificate: alice.crt, client-key: alice.key"));
        assertReadsPod(clientAs("client-certificate-data: " + authority.readAsBase64("alice.crt")
                + ", client-key-data: " + authority.readAsBase64("alice.key")));
    }

    @Test
    void impersonation_and_a_path_prefix_are_sent() throws IOException {
        server.on("/k8s/c-1/version", exchange -> exchange.answer(200, "{}"));
        var user = WITH_TOKEN + ", as: bob, as-uid: u1, as-groups: [a, b], as-user-extra: {x.io/why: [night]}";
        clientOf(server.kubeconfig(user).replace(server.url(), server.url() + "/k8s/c-1/"))
                .logIn(Await.DEADLINE);

        var request = server.requests().getFirst();
        assertThat(Stream.of("User", "Uid", "Group", "Extra-x.io%2Fwhy")
                        .flatMap(name -> request.header("Impersonate-" + name).stream()))
                .containsExactly("bob", "u1", "a", "b", "night");
    }

    @Test
    void the_certificate_must_be_for_the_servers_name_or_for_tls_server_name() throws IOException {
        var byName = server.kubeconfig(WITH_TOKEN).replace("127.0.0.1", "localhost");
        assertThat(failureOf(() -> clientOf(byName).get(POD, Await.DEADLINE)).why())
                .endsWith("is not for the name localhost");
        assertThat(server.requests()).isEmpty();

        assertReadsPod(
                clientOf(byName.replace("{server", "{tls-server-name: " + TestAuthority.SERVER_NAME + ", server")));
        assertThat(server.requests().getFirst().serverNames()).contains(TestAuthority.SERVER_NAME);
        assertThat(server.requests().getFirst().header("Host")).containsExactly("localhost:" + server.port());
    }

    @Test
    void a_server_of_another_authority_gets_no_token_unless_the_check_is_off() throws IOException {
        var ours = "certificate-authority-data: " + authority.readAsBase64("ca.crt");
        TestAuthority.create(folder.resolve("other"));
        for (var trust : List.of("certificate-authority: other/ca.crt", "insecure-skip-tls-verify: false")) {
            var client = clientOf(server.kubeconfig(WITH_TOKEN).replace(ours, trust));
            assertThat(failureOf(() -> client.get(POD, Await.DEADLINE)).why())
                    .contains("I do not trust", "unknown authority");
        }
        assertThat(server.requests()).isEmpty();
        assertReadsPod(clientOf(server.kubeconfig(WITH_TOKEN).replace(ours, "insecure-skip-tls-verify: true")));
    }

    @Test
    void proxy_url_wins_over_no_proxy_and_its_login_goes_to_the_proxy() throws IOException {
        try (var proxy = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
            var url = "http://bob:sesame@127.0.0.1:" + proxy.getLocalPort();
            environment.putAll(Map.of("HTTPS_PROXY", url, "NO_PROXY", "127.0.0.1"));
            assertReadsPod(clientAs(WITH_TOKEN));

            var client =
                    clientOf(server.kubeconfig(WITH_TOKEN).replace("{server", "{proxy-url: '" + url + "', server"));
            var head = Deadline.start(() -> refuseOnce(proxy));
            assertThat(failureOf(() -> client.get(POD, Await.DEADLINE)).why())
                    .contains("behind the proxy 127.0.0.1:")
                    .doesNotContain("sesame");
            assertThat(Await.result("the proxy", head))
                    .startsWith("CONNECT")
                    .contains("Basic Ym9iOnNlc2FtZQ==")
                    .doesNotContain("Bearer");
        }
    }

    private static String refuseOnce(ServerSocket proxy) throws IOException {
        try (var socket = proxy.accept()) {
            var head = new StringBuilder();
            var in = new DataInputStream(socket.getInputStream());
            while (head.indexOf("\r\n\r\n") < 0) {
                head.append((char) in.readUnsignedByte());
            }
            socket.getOutputStream()
                    .write("HTTP/1.1 403 No\r\nContent-Length: 0\r\n\r\n".getBytes(StandardCharsets.UTF_8));
            return head.toString();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        auth-provider: {name: gcp}                      | auth-provider other than oidc
        username: bob, password: sesame                 | has a password
        token: [sesame                                  | line 4 is not valid YAML
        token: "sesame\\nsesame"                        | line break
        tokenFile: gone                                 | gone does not exist
        client-certificate: server.crt                  | cannot read my client certificate
        exec: {command: x, apiVersion: v1alpha1}        | v1 or v1beta1
        """)
    void a_user_that_cannot_work_is_refused_at_once_and_no_secret_is_quoted(String user, String why) {
        assertThat(failureOf(() -> clientAs(user)).why()).contains(why).doesNotContain("sesame");
    }

    @Test
    void what_is_missing_is_named() throws IOException {
        assertThat(failureOf(() -> clientOf(DEFAULT)).why()).isEqualTo("there is no kubeconfig");
        assertThat(failureOf(() -> clientOf("")).why()).endsWith("it has no current context");
        assertThat(failureOf(() -> clientOf("current-context: prod")).why())
                .startsWith("there is no context \"prod\" in ");
        var withoutScheme = server.kubeconfig(WITH_TOKEN).replace("https://", "");
        assertThat(failureOf(() -> clientOf(withoutScheme)).why()).contains("its server is not a URL");
    }
}
