package dev.quorate.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.plan.Action;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.LongDeadlines;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests a sudo that waits for an unreachable server and runs a command long after its deadline. `timeout` starts only
/// after sudo.
@Tag("programs")
final class SlowSudoTest {

    @TempDir
    private Path directory;

    private final CountDownLatch asked = new CountDownLatch(1);
    private final CountDownLatch ended = new CountDownLatch(1);
    private Path data;
    private ScriptedHost host;
    private SshHosts hosts;

    @BeforeEach
    void a_host_whose_sudo_waits() throws Exception {
        data = Files.createDirectories(directory.toRealPath().resolve("etcd2"));
        Files.createDirectory(data.resolve("member"));
        var sudo = Files.createDirectory(programs()).resolve("sudo");
        Files.writeString(sudo, "#!/bin/sh\nread -r answer < " + answer() + "\nshift\nexec \"$@\"\n");
        Files.setPosixFilePermissions(sudo, PosixFilePermissions.fromString("rwx------"));
        assertThat(new ProcessBuilder("mkfifo", answer().toString()).start().waitFor())
                .isZero();
        host = new ScriptedHost(directory);
        host.behaveFromTheStart(this::runWithSlowSudo);
        hosts = SshHostsFixture.create(host.settings(), new TestClock());
    }

    @AfterEach
    void hang_up() throws IOException {
        hosts.close();
        host.close();
    }

    @Test
    void an_act_that_it_lets_through_in_time_is_done() throws Exception {
        var answering = Thread.ofPlatform().start(this::letThrough);
        assertThat(setAside(Await.DEADLINE)).isInstanceOf(CallOutcome.Done.class);
        answering.join();
        assertThat(data.resolve("member.x1")).exists();
    }

    @Test
    void an_act_that_it_holds_back_is_called_off_and_never_happens() throws Exception {
        host.connect(hosts);
        assertThat(LongDeadlines.except(() -> setAside(ScriptedHost.TIME_TO_BEGIN)))
                .isInstanceOfSatisfying(
                        CallOutcome.Refused.class,
                        refused -> assertThat(refused.why()).contains("this attempt changed nothing"));
        Await.latch("sudo is asked", asked);
        letThrough();
        nothingHappened();
    }

    /// The connection breaks only after the client has read sshd's answer to `exec`. sshj can miss an earlier break,
    /// and then waits for that answer until its deadline.
    @Test
    void an_act_whose_connection_broke_meanwhile_never_happens() throws Exception {
        host.behaveFromTheStart(shell -> {
            shell.awaitClient();
            runWithSlowSudo(shell);
        });
        var breaking = Thread.ofVirtual().start(() -> {
            Await.latch("sudo is asked", asked);
            hosts.close();
        });
        assertThat(setAside(Await.DEADLINE)).isInstanceOf(CallOutcome.Unknown.class);
        breaking.join();
        letThrough();
        nothingHappened();
    }

    private void runWithSlowSudo(ScriptedHost.Shell shell) throws IOException {
        asked.countDown();
        shell.runForReal(programs() + ":" + System.getenv("PATH"), shell.in()::transferTo);
        ended.countDown();
    }

    private void nothingHappened() {
        Await.latch("the command ends", ended);
        assertThat(data.resolve("member")).exists();
        assertThat(data.resolve("member.x1")).doesNotExist();
    }

    private CallOutcome setAside(Duration deadline) {
        return hosts.execute(new Action.SetAside(ScriptedHost.ADDRESS, data.toString(), "x1"), deadline);
    }

    private Path programs() {
        return directory.resolve("bin");
    }

    private Path answer() {
        return directory.resolve("answer");
    }

    private void letThrough() {
        try {
            Files.writeString(answer(), "yes\n");
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }
}
