package dev.quorate.kubernetes.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.quorate.core.port.Deadline;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.LongDeadlines;
import dev.quorate.kubernetes.api.KubernetesException.Kind;
import dev.quorate.kubernetes.api.fake.FakeApiServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("programs")
final class ExecPluginTest extends ApiFixture {
    private static final String PRINT_TOKEN = """
        printf '{"status": {"token": "%s", "expirationTimestamp": "2030-01-01T01:00:00Z"}}' "$(cat token)"
        """;

    private KubernetesClient clientRunning(String script, String moreFields) throws IOException {
        write("token", FakeApiServer.TOKEN);
        var program = write("login", "#!/bin/sh\ncd \"$FOLDER\"\necho \"$1 $KUBERNETES_EXEC_INFO\" >>runs\n" + script);
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
        return clientAs("exec: {apiVersion: client.authentication.k8s.io/v1, command: ./login, args: [get-token],"
                + " env: [{name: FOLDER, value: '" + folder + "'}], " + moreFields + "}");
    }

    private List<String> runs() throws IOException {
        return Files.readAllLines(folder.resolve("runs"));
    }

    @Test
    void one_run_serves_all_callers_until_the_token_expires() throws IOException {
        var client = clientRunning(PRINT_TOKEN, "provideClusterInfo: true");
        IntStream.range(0, 5)
                .mapToObj(_ -> Deadline.start(() -> client.get(POD, Await.DEADLINE)))
                .toList()
                .forEach(call -> Await.result("a call", call));
        clock.advance(Duration.ofMinutes(59));
        assertReadsPod(client);
        assertThat(runs())
                .singleElement()
                .asString()
                .contains("get-token {", "\"interactive\":false", server.url(), authority.readAsBase64("ca.crt"));
        assertThat(redaction.redact(FakeApiServer.TOKEN)).startsWith("[redacted");

        clock.advance(Duration.ofMinutes(1));
        assertReadsPod(client);
        assertThat(runs()).hasSize(2);
    }

    @Test
    void a_401_runs_it_again_but_not_for_each_request() throws IOException {
        var client = clientRunning(PRINT_TOKEN, "");
        assertReadsPod(client);
        server.acceptOnly("the-next-token");
        write("token", "the-next-token");
        clock.advance(CachedLogin.PAUSE_BETWEEN_RUNS);
        assertReadsPod(client);

        server.acceptOnly("yet-another-token");
        assertThat(failureOf(() -> client.get(POD, Await.DEADLINE)).kind()).isEqualTo(Kind.UNAUTHORIZED);
        assertThat(runs()).hasSize(2).noneMatch(line -> line.contains("server"));
    }

    @Test
    void a_new_certificate_of_the_plugin_is_shown() throws IOException {
        var client = clientRunning("cat credential", "");
        for (var name : List.of("alice", "bob")) {
            authority.sign(name, "ecparam -genkey -name prime256v1");
            var credential = JsonNodeFactory.instance.objectNode();
            credential
                    .putObject("status")
                    .put("clientCertificateData", authority.read(name + ".crt"))
                    .put("clientKeyData", authority.read(name + ".key"))
                    .put("expirationTimestamp", clock.now().plusSeconds(600).toString());
            write("credential", credential.toString());
            assertReadsPod(client);
            assertThat(server.requests().getLast().clientCertificate()).contains("CN=" + name);
            clock.advance(Duration.ofHours(1));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        echo sesame; echo SSO session expired >&2; exit 3 | failed with exit code 3 (SSO session expired)
        echo sesame                                       | printed no valid ExecCredential
        echo {}                                           | printed no valid ExecCredential
        yes sesame                                        | prints too much
        """)
    void a_failure_is_named_without_the_output_and_is_not_repeated_at_once(String script, String why)
            throws IOException {
        var client = clientRunning(script, "");
        for (var call = 0; call < 2; call++) {
            assertThat(failureOf(() -> client.get(POD, Await.DEADLINE)).why())
                    .endsWith(why)
                    .doesNotContain("sesame");
        }
        assertThat(runs()).hasSize(1);
    }

    @Test
    void a_plugin_that_hangs_misses_the_deadline_and_ends_with_the_client() throws IOException {
        var client = clientRunning("echo $$ >pid.new; mv pid.new pid; exec tail -f /dev/null", "");
        assertThat(failureOf(() -> LongDeadlines.except(() -> client.get(POD, BRIEFLY)))
                        .why())
                .contains("./login has not answered within 2");
        Await.until("the plugin", () -> Files.exists(folder.resolve("pid")));
        var plugin =
                ProcessHandle.of(Long.parseLong(authority.read("pid").strip())).orElseThrow();
        client.close();
        Await.result("its end", plugin.onExit());
    }

    @Test
    @ResourceLock(Resources.SYSTEM_ERR)
    void a_device_code_is_shown_while_the_plugin_waits_and_the_login_waits_for_the_person() throws IOException {
        var script = "printf 'Enter ABCD: ' >&2; until [ -e entered ]; do sleep 0.1; done\n" + PRINT_TOKEN;
        var client = clientRunning(script, "interactiveMode: Never");
        var shown = new ByteArrayOutputStream();
        var usual = System.err;
        System.setErr(new PrintStream(shown, true, StandardCharsets.UTF_8));
        try {
            failureOf(() -> LongDeadlines.except(() -> client.get(POD, Duration.ofMillis(1))));
            Await.until("the code", () -> shown.toString(StandardCharsets.UTF_8).contains("Enter ABCD: "));
        } finally {
            System.setErr(usual);
        }

        var login = Deadline.start(() -> LongDeadlines.except(() -> {
            client.awaitCredentials(Duration.ofMillis(1));
            return true;
        }));
        assertThatThrownBy(() -> Deadline.afterExactly(BRIEFLY).await(login))
                .isInstanceOf(SocketTimeoutException.class);
        write("entered", "");
        Await.result("the login", login);
        assertThat(runs()).hasSize(1);
    }

    @Test
    void a_missing_program_gives_its_hint_and_one_that_needs_a_terminal_is_refused() throws IOException {
        var client = clientRunning("", "installHint: \"Install it\\nwith brew.\"");
        Files.delete(folder.resolve("login"));
        assertThat(failureOf(() -> client.get(POD, Await.DEADLINE)).instead()).isEqualTo("Install it with brew.");
        assertThat(failureOf(() -> clientRunning("", "interactiveMode: Always")).why())
                .endsWith("needs a terminal");
    }
}
