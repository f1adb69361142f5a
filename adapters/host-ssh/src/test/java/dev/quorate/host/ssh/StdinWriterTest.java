package dev.quorate.host.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import dev.quorate.core.port.Deadline;
import dev.quorate.core.testing.Await;
import dev.quorate.host.ScriptedHost;
import dev.quorate.host.TestClock;
import dev.quorate.host.script.HostScript;
import dev.quorate.host.script.ScriptCommand;
import dev.quorate.host.script.ScriptOutcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests a command's stdin on a failing connection.
@Tag("long")
@Tag("adapters")
final class StdinWriterTest {
    @TempDir
    private Path directory;

    private ScriptedHost host;
    private SshConnection link;

    @BeforeEach
    void a_host_and_a_link_to_it() throws IOException {
        host = new ScriptedHost(directory);
        link = new SshConnectionFactory(new TestClock())
                .newConnection(host.settings().loginFor(ScriptedHost.ADDRESS), SshConnectionFactory.Purpose.COMMANDS);
    }

    @AfterEach
    void hang_up() throws IOException {
        link.close();
        host.close();
    }

    /// sshj throws the same exception instance on a write and on closing such a stream, and Java does not let an
    /// exception suppress itself.
    @Test
    void a_connection_that_broke_before_a_write_is_told_as_such_and_no_bug_of_ours() throws IOException {
        host.behave(ScriptedHost.Shell::breakConnection);
        var channel = open();
        var running = channel.session().exec("true");
        Await.until("the connection breaks", () -> !channel.client().isConnected());
        assertThatThrownBy(() -> {
                    try (var stdin = new StdinWriter(running, () -> {}, Deadline.after(Await.DEADLINE))) {
                        stdin.write(1);
                    }
                })
                .isInstanceOf(IOException.class);
    }

    /// If the network accepts no data, sshj's keepalives queue up after the pending write.
    @Test
    void a_host_that_dies_while_it_is_sent_a_file_is_noticed_long_before_the_deadline() throws IOException {
        // Less than the window that the host grants.
        open().client().getSocket().setSendBufferSize(16 * 1024);
        host.behave(shell -> shell.channel().getSession().getIoSession().suspendRead());
        assertThat(assertTimeoutPreemptively(
                        Await.DEADLINE, () -> link.run(endless(), Deadline.after(Await.DEADLINE.multipliedBy(2)))))
                .isInstanceOf(ScriptOutcome.Lost.class);
    }

    /// The kernel would keep sending for minutes, and an action would get our go-ahead after we gave up on it.
    @Test
    void what_has_not_arrived_is_taken_back_with_its_connection() throws IOException {
        assertThat(open().client().getSocket().getSoLinger()).isZero();
    }

    private SshConnection.Channel open() {
        return (SshConnection.Channel) link.openChannel(Deadline.after(Await.DEADLINE), _ -> {});
    }

    private static ScriptCommand endless() {
        return new ScriptCommand(
                HostScript.RECEIVE_SNAPSHOT,
                List.of(),
                new ScriptCommand.FileInput(Path.of("/dev/zero")),
                Optional.empty(),
                "");
    }
}
