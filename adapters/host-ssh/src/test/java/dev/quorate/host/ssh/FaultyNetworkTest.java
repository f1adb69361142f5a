package dev.quorate.host.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import dev.quorate.contract.FaultyProxy;
import dev.quorate.contract.FaultyProxy.Condition;
import dev.quorate.core.cluster.hosts.HostView.Obstacle;
import dev.quorate.core.cluster.hosts.HostView.Unreached;
import dev.quorate.core.plan.Action;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.Deadline;
import dev.quorate.core.testing.Await;
import dev.quorate.host.ScriptedHost;
import dev.quorate.host.SshHosts;
import dev.quorate.host.SshHostsFixture;
import dev.quorate.host.TestClock;
import dev.quorate.host.script.HostScript;
import dev.quorate.host.script.ScriptCommand;
import dev.quorate.host.script.ScriptOutcome;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests a healthy sshd over a faulty connection: half-open, one byte a second, or cut midway.
@Tag("long")
@Tag("adapters")
final class FaultyNetworkTest {
    private static final String UNIT = "etcd2.service";
    private static final Duration SHORT = Duration.ofSeconds(2);
    private static final Duration QUIET = Duration.ofSeconds(10);

    @TempDir
    private Path directory;

    private ScriptedHost host;
    private FaultyProxy proxy;
    private SshSettings settings;
    private SshHosts hosts;

    @BeforeEach
    void a_host_and_a_detour_to_it() throws IOException {
        host = new ScriptedHost(directory);
        proxy = FaultyProxy.to(host.port());
        Files.writeString(
                host.knownHosts(),
                Files.readString(host.knownHosts()).replace(":" + host.port() + " ", ":" + proxy.port() + " "));
        settings = SshHostsFixture.settings("core", host.privateKey(), host.knownHosts(), proxy.port());
        hosts = SshHostsFixture.create(settings, new TestClock());
    }

    @AfterEach
    void hang_up() throws IOException {
        hosts.close();
        proxy.close();
        host.close();
    }

    @ParameterizedTest
    @EnumSource(names = {"HALF_OPEN", "TRICKLE"})
    void a_look_that_gets_nothing_or_next_to_nothing_is_a_timeout_in_time(Condition road) {
        proxy.becomes(road);
        timeoutInTime();
        assertThat(host.logins()).isZero();
    }

    @ParameterizedTest
    @EnumSource(names = {"HALF_OPEN", "TRICKLE"})
    void a_kept_connection_that_dies_without_a_word_is_a_timeout_and_dialed_again(Condition road) {
        done();
        proxy.becomes(road);
        timeoutInTime();
        proxy.becomes(Condition.OPEN);
        done();
        assertThat(host.logins()).isEqualTo(2);
    }

    @ParameterizedTest
    @EnumSource(names = {"HALF_OPEN", "TRICKLE"})
    void an_act_whose_answer_does_not_come_or_hardly_is_unknown_in_time(Condition road) {
        host.behave(shell -> {
            proxy.becomes(road);
            shell.say("begun\ndone\n");
            shell.exit(0);
        });
        host.connect(hosts);
        assertThat(assertTimeoutPreemptively(Await.DEADLINE, () -> act(SHORT))).isInstanceOf(CallOutcome.Unknown.class);
        assertThat(host.lines()).as("once").hasSize(1);
    }

    @Test
    void an_act_whose_connection_is_reset_in_place_of_its_answer_is_unknown() {
        host.behave(shell -> {
            proxy.breaksAt(_ -> true);
            shell.say("begun\ndone\n");
            shell.exit(0);
        });
        assertThat(act(Await.DEADLINE)).isInstanceOf(CallOutcome.Unknown.class);
        assertThat(host.lines()).as("once").hasSize(1);
    }

    /// If the network breaks during a last-moment go-ahead, the kernel resends it until the keepalives give up, eight
    /// seconds later. Another bot may lead by then.
    @Test
    void an_act_that_does_not_say_soon_that_it_has_begun_is_called_off() {
        var end = new CountDownLatch(1);
        try (var link = new SshConnectionFactory(new TestClock())
                .newConnection(settings.loginFor(ScriptedHost.ADDRESS), SshConnectionFactory.Purpose.COMMANDS)) {
            assertThat(link.run(ScriptCommand.of(HostScript.LOOK), Deadline.after(Await.DEADLINE)))
                    .isInstanceOf(ScriptOutcome.Exited.class);
            host.behave(shell -> {
                shell.in().transferTo(OutputStream.nullOutputStream());
                end.countDown();
            });
            var visit =
                    new RemoteExecution(link, ScriptCommand.of(HostScript.FENCE, UNIT), _ -> {}, Deadline.after(SHORT));
            assertThat(assertTimeoutPreemptively(
                            Await.DEADLINE, () -> visit.runUntil(Deadline.after(Await.DEADLINE.multipliedBy(2)))))
                    .isInstanceOf(ScriptOutcome.Lost.class);
            Await.latch("the host's stdin ends", end);
        }
    }

    @Test
    void a_journal_over_a_connection_that_dies_without_a_word_is_taken_up_again_after_its_last_line() {
        BlockingQueue<String> lines = new LinkedBlockingQueue<>();
        var visits = new AtomicInteger();
        host.behave(shell -> {
            shell.say("from 1\n");
            shell.say(entry("s=a;i=1", "one"));
            if (visits.incrementAndGet() > 1) {
                shell.say(entry("s=a;i=2", "two"));
            }
            shell.in().readAllBytes();
        });
        try (var journalTail = hosts.followJournal(ScriptedHost.ADDRESS, UNIT, lines::add)) {
            assertThat(journalTail).isNotNull();
            assertThat(Await.next("a line", lines)).isEqualTo("one");
            proxy.becomes(Condition.HALF_OPEN);
            proxy.becomes(Condition.OPEN);
            assertThat(Await.next("a line", lines)).isEqualTo("two");
            assertThat(host.lines().getLast()).contains("'s=a;i=1'");
        }
    }

    @Test
    void a_journal_in_which_nothing_happens_keeps_its_connection() throws InterruptedException {
        BlockingQueue<String> lines = new LinkedBlockingQueue<>();
        host.behave(shell -> {
            shell.say("from 1\n" + entry("s=a;i=1", "one"));
            shell.in().readAllBytes();
        });
        try (var journalTail = hosts.followJournal(ScriptedHost.ADDRESS, UNIT, lines::add)) {
            assertThat(journalTail).isNotNull();
            assertThat(Await.next("a line", lines)).isEqualTo("one");
            assertThat(lines.poll(QUIET.toSeconds(), TimeUnit.SECONDS))
                    .as("longer than signs of life may fail")
                    .isNull();
            assertThat(host.logins()).isOne();
        }
    }

    private void timeoutInTime() {
        assertThat(assertTimeoutPreemptively(
                        Await.DEADLINE, () -> hosts.observe(ScriptedHost.ADDRESS, Optional.empty(), SHORT)))
                .isInstanceOfSatisfying(
                        Unreached.class,
                        unreached -> assertThat(unreached.obstacle()).isEqualTo(Obstacle.TIMEOUT));
    }

    private void done() {
        host.behave(shell -> {
            shell.say("begun\ndone\n");
            shell.exit(0);
        });
        assertThat(act(Await.DEADLINE)).isInstanceOf(CallOutcome.Done.class);
    }

    private CallOutcome act(Duration deadline) {
        return hosts.execute(new Action.Fence(ScriptedHost.ADDRESS, UNIT), deadline);
    }

    private static String entry(String cursor, String message) {
        return "{\"__CURSOR\":\"" + cursor + "\",\"MESSAGE\":\"" + message + "\"}\n";
    }
}
