package dev.quorate.kubernetes.api;

import static dev.quorate.core.testing.Await.DEADLINE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.port.ContainerShell;
import dev.quorate.core.port.ContainerShell.Exited;
import dev.quorate.core.port.ContainerShell.Lost;
import dev.quorate.core.port.ContainerShell.NotStarted;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.LongDeadlines;
import dev.quorate.kubernetes.api.fake.FakeExec;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("programs")
@Tag("slow")
final class ExecShellTest extends ApiFixture {
    private static final String EXEC = POD + "/exec";

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private ContainerShell shell;

    @BeforeEach
    void serveExec() throws IOException {
        server.on(EXEC, FakeExec::serve);
        var client = clientAs(WITH_TOKEN);
        // The first handshake of a JVM is slow, and must not fall into a short deadline.
        client.logIn(Await.DEADLINE);
        shell = client.shell("store", "etcd-0", "helper");
    }

    @Test
    void a_command_gets_its_words_unchanged_and_reports_its_end() {
        assertThat(run("sh", "-c", "printf %s \"$0\"; echo no >&2; exit 3", "a b+c&command=%20\n"))
                .isEqualTo(new Exited(3, "no\n"));
        assertThat(out.toString(UTF_8)).isEqualTo("a b+c&command=%20\n");
        Await.until("no connection is left", () -> server.countConnections() == 0);
    }

    @Test
    void megabytes_pass_in_both_directions_at_once_and_stdin_ends() {
        var bytes = new byte[8 << 20];
        new Random(1).nextBytes(bytes);
        assertThat(shell.run(List.of("cat"), stdin -> stdin.write(bytes), stdout -> stdout.transferTo(out), DEADLINE))
                .isEqualTo(new Exited(0, ""));
        assertThat(out.toByteArray()).isEqualTo(bytes);
    }

    @Test
    void stderr_is_cut() {
        assertThat(run("sh", "-c", "exec >&-; head -c 1000000 /dev/zero >&2"))
                .isInstanceOfSatisfying(
                        Exited.class, exited -> assertThat(exited.err()).hasSize(ExecStream.MAX_TEXT_BYTES));
    }

    @Test
    void a_command_that_is_silent_or_never_stops_printing_is_given_up_at_the_deadline() {
        for (var command : List.of(List.of("yes"), List.of("tail", "-f", "/dev/null"))) {
            server.on(
                    EXEC,
                    command.size() == 1
                            ? FakeExec::serve
                            : exchange -> {
                                exchange.upgradeTo(FakeExec.PROTOCOL);
                                exchange.hang();
                            });
            assertThat(LongDeadlines.except(() -> shell.run(command, _ -> {}, _ -> {}, BRIEFLY)))
                    .isEqualTo(new Lost("the command did not end within 2 s", true));
            Await.until("no connection is left", () -> server.countConnections() == 0);
        }
    }

    @Test
    void a_command_is_asked_for_only_once() {
        server.on(EXEC, exchange -> exchange.refuse(408, "again"));
        assertThat(run("true")).isInstanceOf(NotStarted.class);
        assertThat(server.requests())
                .filteredOn(request -> request.target().startsWith(EXEC))
                .hasSize(1);
    }

    @Test
    void an_end_without_a_status_is_no_success() {
        server.on(EXEC, exchange -> {
            exchange.upgradeTo(FakeExec.PROTOCOL);
            exchange.send(1, "half".getBytes(UTF_8));
            exchange.finishForward();
        });
        assertThat(run("true")).isEqualTo(new Lost("the connection through Kubernetes broke", false));
    }

    @Test
    void a_failure_in_the_status_counts_as_not_started_only_if_it_says_so() {
        failWith("unable to upgrade connection: container not found");
        assertThat(run("true")).isInstanceOf(NotStarted.class);
        failWith("error reading from error stream: connection reset by peer");
        assertThat(run("true")).isInstanceOf(Lost.class);
    }

    @Test
    void an_old_kubernetes_is_told_from_a_missing_right() {
        server.on(EXEC, exchange -> exchange.answer(403, ""));
        assertThat(run("true").toString()).startsWith("NotStarted").contains("Kubernetes 1.30 or newer");
        server.on(EXEC, exchange -> exchange.refuse(403, "User \"alice\" cannot get resource \"pods/exec\""));
        assertThat(run("true").toString())
                .startsWith("NotStarted")
                .contains("I lack the right to get and create pods/exec etcd-0");
    }

    private void failWith(String message) {
        server.on(EXEC, exchange -> {
            exchange.upgradeTo(FakeExec.PROTOCOL);
            FakeExec.finish(exchange, "{\"status\": \"Failure\", \"message\": \"" + message + "\"}");
        });
    }

    private ContainerShell.Result run(String... command) {
        return shell.run(List.of(command), _ -> {}, stdout -> stdout.transferTo(out), DEADLINE);
    }
}
