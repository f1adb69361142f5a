package dev.quorate.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import dev.quorate.core.cluster.hosts.HostFocus;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.HostView.Obstacle;
import dev.quorate.core.cluster.hosts.HostView.Unreached;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.plan.Action;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.HostPort;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.LongDeadlines;
import dev.quorate.core.text.Sha256;
import dev.quorate.host.script.HostScript;
import dev.quorate.host.ssh.SshSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Tag("programs")
final class SshHostsTest {
    private static final Duration SHORT = Duration.ofMillis(1200);
    private static final Address HOST = ScriptedHost.ADDRESS;
    private static final String UNIT = "etcd2.service";
    private static final String SETTINGS = "/run/quorate/zz-quorate-7f3a.yaml";
    private static final String DROP_IN = "/run/systemd/system/etcd2.service.d/zz-quorate-7f3a.conf";

    @TempDir
    private Path directory;

    private final TestClock clock = new TestClock();
    private ScriptedHost host;
    private SshHosts hosts;

    @BeforeEach
    void a_host_and_our_way_to_it() throws IOException {
        host = new ScriptedHost(directory);
        hosts = SshHostsFixture.create(host.settings(), clock);
    }

    @AfterEach
    void hang_up() throws IOException {
        hosts.close();
        host.close();
    }

    @Test
    void the_diagnostics_of_two_looks_that_overlap_take_one_command() {
        assertThat(countCommandsOfTwoDiagnoses(() -> {})).isEqualTo(1);
    }

    @Test
    void a_later_look_does_not_get_diagnostics_that_began_before_it() {
        assertThat(countCommandsOfTwoDiagnoses(() -> clock.pass(Duration.ofHours(1))))
                .isEqualTo(2);
    }

    @Test
    void nobody_gets_diagnostics_that_began_before_an_action_ended() {
        assertThat(countCommandsOfTwoDiagnoses(this::fenceAndLook)).isEqualTo(2);
    }

    /// The host answers only when both callers wait. `between` runs after the first has asked.
    private int countCommandsOfTwoDiagnoses(Runnable between) {
        var commands = new AtomicInteger();
        var answering = new CountDownLatch(1);
        host.behave(shell -> {
            if (shell.line().contains("# examine.sh")) {
                commands.incrementAndGet();
                Await.latch("both callers", answering);
            } else {
                shell.say(Fixtures.text("look-running.out"));
            }
            shell.exit(0);
        });
        var first = startDiagnosis();
        Await.until("the first command", () -> commands.get() == 1);
        between.run();
        var second = startDiagnosis();
        answering.countDown();
        Stream.of(first, second).forEach(read -> Await.result("the diagnostics", read));
        return commands.get();
    }

    private FutureTask<?> startDiagnosis() {
        var view = (HostView.Reached) look();
        var read = new FutureTask<>(() -> hosts.readDiagnostics(view, Await.DEADLINE));
        var caller = Thread.startVirtualThread(read);
        Await.until("a waiting caller", () -> caller.getState() == Thread.State.WAITING);
        return read;
    }

    @Test
    void a_look_reads_what_the_host_answered_and_says_where_it_comes_from() {
        host.behave(shell -> {
            shell.say(Fixtures.text("look-running.out"));
            shell.exit(0);
        });
        var view = look();
        assertThat(view.unit())
                .hasValueSatisfying(unit -> assertThat(unit.name()).isEqualTo(UNIT));
        assertThat(view.evidence().source()).isEqualTo("ssh 127.0.0.1");
        assertThat(view.evidence().took()).isPositive();
        assertThat(host.lines()).hasSize(1);
    }

    @Test
    void one_connection_serves_many_commands_and_a_lost_one_is_dialed_again() throws IOException {
        host.behave(shell -> {
            shell.say(Fixtures.text("look-running.out"));
            shell.exit(0);
        });
        look();
        look();
        assertThat(host.logins()).isEqualTo(1);
        host.restart();
        assertThat(look()).isInstanceOf(HostView.Reached.class);
        assertThat(host.logins()).isEqualTo(2);
    }

    @Test
    void the_version_of_an_unchanged_program_is_not_asked_for_again() {
        host.behave(shell -> {
            shell.say(Fixtures.text("look-running.out"));
            shell.exit(0);
        });
        look();
        look();
        assertThat(host.lines().get(0)).endsWith("look '' '' '' '' ''");
        assertThat(host.lines().get(1))
                .endsWith("look '' '' '/usr/bin/etcd'"
                        + " '0d7be870-0b23-4a18-8d06-46277ca070f0.1681026213.21529688.1463500' ''");
    }

    @Test
    void a_focus_goes_along_as_quoted_arguments() {
        host.behave(shell -> {
            shell.say(Fixtures.text("look-masked.out"));
            shell.exit(0);
        });
        var view = hosts.observe(HOST, Optional.of(new HostFocus(HOST, UNIT, "/var/lib/etcd2", "")), Await.DEADLINE);
        assertThat(view.data()).isPresent();
        assertThat(host.lines().getFirst()).endsWith("look 'etcd2.service' '/var/lib/etcd2' '' '' ''");
    }

    @Test
    void an_act_looks_after_itself_in_the_same_visit_once_a_whole_look_has_been() {
        var whole = Fixtures.text("look-running.out");
        host.behave(shell -> {
            shell.say("begun\ndone\n");
            shell.exit(0);
        });
        assertThat(fenceAndLook().view()).as("nobody has looked yet").isEmpty();
        host.behave(shell -> {
            shell.say(whole + "roots\0/etc/systemd/system /run/systemd/system\0");
            shell.exit(0);
        });
        var seen = look().seen().orElseThrow();
        host.behave(shell -> {
            shell.say("begun\ndone\n\0" + "0\0" + whole);
            shell.exit(0);
        });
        var actionResult = fenceAndLook();
        assertThat(actionResult.outcome()).isEqualTo(new CallOutcome.Done(List.of("done")));
        assertThat(actionResult.view().flatMap(HostView::seen)).contains(seen);
        assertThat(host.lines()).hasSize(3);
        assertThat(host.lines().getLast())
                .endsWith("fence 'etcd2.service' 'etcd2.service' '/var/lib/etcd2' '' '' '/etc/systemd/system"
                        + " /run/systemd/system'");
    }

    @Test
    void a_look_after_an_act_that_does_not_end_takes_nothing_away_from_the_act() {
        host.behave(shell -> {
            shell.say(Fixtures.text("look-running.out") + "roots\0/etc/systemd/system\0");
            shell.exit(0);
        });
        look();
        host.behave(shell -> {
            shell.say("begun\ndone\n\0" + "0\0root\0yes\0");
            shell.exit(124);
        });
        assertThat(fenceAndLook()).isEqualTo(HostPort.ActionResult.withoutView(new CallOutcome.Done(List.of("done"))));
        host.behave(shell -> {
            shell.say("begun\n\0" + "4\0");
            shell.exit(4);
        });
        assertThat(fenceAndLook().outcome()).isInstanceOf(CallOutcome.Unknown.class);
    }

    /// A compromised host can answer anything. It counts as unreached, and no other host is affected.
    @Test
    void a_host_whose_answer_makes_no_sense_is_unreached_and_says_so() {
        var whole = Fixtures.text("look-running.out");
        for (var odd : List.of(
                whole.replace("\0wal\0", "\0wal\0A\0wal\0"),
                whole.replace("a{sv}", "Hello"),
                whole.replace("\0end\0", "\0and\0"))) {
            host.behave(shell -> {
                shell.say(odd);
                shell.exit(0);
            });
            var unreached = unreached();
            assertThat(unreached.obstacle()).isEqualTo(Obstacle.OTHER);
            assertThat(unreached.why()).isEqualTo("I cannot parse the output of my script there");
        }
    }

    @Test
    void an_answer_above_the_limit_is_refused_by_its_size() {
        host.behave(shell -> {
            shell.say("root\0yes\0" + "a\0b\0".repeat(1 << 20) + Fixtures.text("look-running.out"));
            shell.exit(0);
        });

        assertThat(unreached().why()).isEqualTo("its settings and state take more than 512 KiB");
    }

    @Test
    void a_systemd_that_does_not_answer_is_quoted_and_no_unit_is_said_to_be_missing() {
        host.behave(shell -> {
            shell.say("root\0yes\0unit\0etcd.service\0unanswered\0busctl: Failed to connect to bus\0end\0yes\0");
            shell.exit(0);
        });
        assertThat(unreached().why()).isEqualTo("systemd does not answer there (busctl: Failed to connect to bus)");
    }

    @Test
    void a_senseless_look_after_an_act_takes_nothing_away_from_the_act() {
        var whole = Fixtures.text("look-running.out");
        host.behave(shell -> {
            shell.say(whole + "roots\0/etc/systemd/system\0");
            shell.exit(0);
        });
        look();
        host.behave(shell -> {
            shell.say("begun\ndone\n\0" + "0\0" + whole.replace("\0wal\0", "\0wal\0A\0wal\0"));
            shell.exit(0);
        });
        assertThat(fenceAndLook()).isEqualTo(HostPort.ActionResult.withoutView(new CallOutcome.Done(List.of("done"))));
    }

    private HostPort.ActionResult fenceAndLook() {
        return hosts.executeAndObserve(
                new Action.Fence(HOST, UNIT), new HostFocus(HOST, UNIT, "/var/lib/etcd2", ""), Await.DEADLINE);
    }

    @Test
    void a_hostile_focus_is_not_sent() {
        var view =
                hosts.observe(HOST, Optional.of(new HostFocus(HOST, UNIT, "/var/lib/$(reboot)", "")), Await.DEADLINE);
        assertThat(view).isInstanceOf(Unreached.class);
        assertThat(host.lines()).isEmpty();
    }

    @Test
    void an_unknown_host_key_is_told_with_its_fingerprint_and_nothing_is_sent() throws IOException {
        Files.writeString(host.knownHosts(), "");
        var unreached = unreached();
        assertThat(unreached.obstacle()).isEqualTo(Obstacle.HOST_KEY);
        assertThat(unreached.why()).contains("is not in the known-hosts file").contains("SHA256:");
        assertThat(unreached.instead()).contains("Compare the fingerprint");
        assertThat(fence()).isInstanceOf(CallOutcome.Refused.class);
        assertThat(host.logins()).isZero();
    }

    @Test
    void a_changed_host_key_is_told_apart_from_an_unknown_one() throws IOException {
        host.pinAnotherKey();
        var unreached = unreached();
        assertThat(unreached.obstacle()).isEqualTo(Obstacle.HOST_KEY);
        assertThat(unreached.why())
                .contains("differs from the one in line 1 of " + host.knownHosts())
                .contains("SHA256:");
        assertThat(unreached.instead()).startsWith("Find out why before you continue");
        assertThat(host.logins()).isZero();
    }

    @Test
    void a_missing_list_of_host_keys_is_told() throws IOException {
        Files.delete(host.knownHosts());
        assertThat(unreached().why()).contains("known-hosts file").contains("cannot be read");
    }

    @Test
    void a_refused_key_is_a_login_obstacle() {
        host.hire(_ -> false);
        var unreached = unreached();
        assertThat(unreached.obstacle()).isEqualTo(Obstacle.LOGIN);
        assertThat(unreached.why()).isEqualTo("it refuses my key for user core");
        assertThat(unreached.instead()).contains("authorized_keys");
    }

    /// A host does this while it is still starting, or if it has closed our account.
    @Test
    void a_connection_that_is_closed_while_we_log_in_is_no_refusal_of_our_key() {
        host.hire(session -> {
            session.close(true);
            return false;
        });
        var unreached = unreached();
        assertThat(unreached.obstacle()).isEqualTo(Obstacle.UNREACHABLE);
        assertThat(unreached.why()).isEqualTo("it closed the connection before the login");
        assertThat(unreached.instead()).contains("is starting").contains("the account is locked");
    }

    @Test
    void a_private_key_that_others_can_read_is_not_used() throws IOException {
        Files.setPosixFilePermissions(host.privateKey(), PosixFilePermissions.fromString("rw-r--r--"));
        assertThat(unreached().obstacle()).isEqualTo(Obstacle.LOGIN);
        assertThat(unreached().instead()).isEqualTo("Run: chmod 0600 " + host.privateKey());
    }

    @Test
    void a_missing_or_unreadable_private_key_is_told() throws IOException {
        var key = Files.readAllLines(host.privateKey());
        Files.writeString(host.privateKey(), "no key");
        assertThat(unreached().why()).contains("cannot be used");
        Files.write(host.privateKey(), List.of(key.getFirst(), "!", key.getLast()));
        assertThat(unreached().why()).as("a damaged one").contains("cannot be used");
        Files.delete(host.privateKey());
        assertThat(unreached().why()).contains("cannot be read");
    }

    @Test
    void a_closed_port_is_unreachable() throws IOException {
        host.close();
        var unreached = unreached();
        assertThat(unreached.obstacle()).isEqualTo(Obstacle.UNREACHABLE);
        assertThat(unreached.why()).contains("refuses connections on port " + host.port());
        assertThat(fence())
                .isInstanceOfSatisfying(
                        CallOutcome.Refused.class,
                        refused -> assertThat(refused.why()).contains("this attempt changed nothing"));
    }

    @Test
    void a_host_that_takes_the_connection_and_says_nothing_is_a_timeout_in_time() throws IOException {
        try (var silent = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
                var frozen = SshHostsFixture.create(at(silent.getLocalPort()), new TestClock())) {
            var view = assertTimeoutPreemptively(
                    Await.DEADLINE, () -> LongDeadlines.except(() -> frozen.observe(HOST, Optional.empty(), SHORT)));
            assertThat(view)
                    .isInstanceOfSatisfying(
                            Unreached.class,
                            unreached -> assertThat(unreached.obstacle()).isEqualTo(Obstacle.TIMEOUT));
            assertThat(assertTimeoutPreemptively(
                            Await.DEADLINE,
                            () -> LongDeadlines.except(() -> frozen.execute(new Action.Fence(HOST, UNIT), SHORT))))
                    .as("nothing was sent, so nothing can have happened")
                    .isInstanceOf(CallOutcome.Refused.class);
        }
    }

    @Test
    void a_command_that_does_not_end_is_unknown_in_time() {
        host.behave(shell -> shell.say("begun\n"));
        host.connect(hosts);
        var start = System.nanoTime();
        assertThat(assertTimeoutPreemptively(
                        Await.DEADLINE,
                        () -> LongDeadlines.except(
                                () -> hosts.execute(new Action.Fence(HOST, UNIT), ScriptedHost.TIME_TO_BEGIN))))
                .isInstanceOfSatisfying(
                        CallOutcome.Unknown.class,
                        unknown -> assertThat(unknown.why()).isEqualTo("127.0.0.1: no answer came in time"));
        assertThat(Duration.ofNanos(System.nanoTime() - start))
                .isGreaterThanOrEqualTo(ScriptedHost.TIME_TO_BEGIN.minusMillis(50));
        assertThat(host.lines().getFirst())
                .as("the time that the host got")
                .containsPattern("^sudo -n timeout -k 1 [0-3]\\.");
        host.behave(shell -> {
            shell.say("begun\ndone\n");
            shell.exit(0);
        });
        assertThat(fence()).as("the next command gets a fresh connection").isInstanceOf(CallOutcome.Done.class);
    }

    /// An action's time is up ten seconds after a lease has ended, when another bot may act.
    @Tag("long")
    @Tag("adapters")
    @Test
    void an_act_that_cannot_be_sent_soon_never_is() throws IOException {
        try (var silent = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
                var frozen = SshHostsFixture.create(at(silent.getLocalPort()), new TestClock())) {
            var outcome = assertTimeoutPreemptively(
                    Await.DEADLINE, () -> frozen.execute(new Action.Fence(HOST, UNIT), Await.DEADLINE.multipliedBy(2)));
            assertThat(outcome).isInstanceOf(CallOutcome.Refused.class);
        }
    }

    /// The copy keeps the disk busy, and with it the whole host.
    @Test
    void a_look_that_comes_too_late_takes_nothing_away_from_a_copy_beside_it() throws Exception {
        var copying = new CountDownLatch(1);
        var looked = new CountDownLatch(1);
        host.behave(shell -> {
            if (shell.line().contains(" copy-data '")) {
                copying.countDown();
                Await.latch("the look has ended", looked);
                shell.say("begun\ncopied\n");
                shell.exit(0);
            }
        });
        var copy = new FutureTask<>(
                () -> hosts.execute(new Action.CopyData(HOST, "/var/lib/etcd2", "x1"), Await.DEADLINE));
        Thread.ofVirtual().start(copy);
        Await.latch("the copy runs", copying);
        assertThat(LongDeadlines.except(() -> hosts.observe(HOST, Optional.empty(), SHORT)))
                .isInstanceOf(Unreached.class);
        looked.countDown();
        assertThat(Await.result("the copy ends", copy)).isEqualTo(new CallOutcome.Done(List.of("copied")));
    }

    @Test
    void a_look_that_waits_in_vain_for_a_connection_leaves_it_to_the_one_who_dials_it() throws Exception {
        var dialed = new CountDownLatch(1);
        var looked = new CountDownLatch(1);
        host.hire(_ -> {
            dialed.countDown();
            Await.latch("the look has ended", looked);
            return true;
        });
        host.behave(shell -> {
            shell.say("begun\ndone\n");
            shell.exit(0);
        });
        var fence = new FutureTask<>(() -> hosts.execute(new Action.Fence(HOST, UNIT), Await.DEADLINE));
        Thread.ofVirtual().start(fence);
        Await.latch("the login has begun", dialed);
        assertThat(LongDeadlines.except(() -> hosts.observe(HOST, Optional.empty(), SHORT)))
                .isInstanceOf(Unreached.class);
        looked.countDown();
        assertThat(Await.result("the fence ends", fence)).isEqualTo(new CallOutcome.Done(List.of("done")));
    }

    @Test
    void a_look_that_does_not_end_is_a_timeout() {
        host.behave(shell -> shell.say("root\0yes\0"));
        var view = LongDeadlines.except(() -> hosts.observe(HOST, Optional.empty(), SHORT));
        assertThat(view)
                .isInstanceOfSatisfying(
                        Unreached.class,
                        unreached -> assertThat(unreached.obstacle()).isEqualTo(Obstacle.TIMEOUT));
    }

    @Test
    void a_look_that_times_out_does_not_cut_off_the_action_beside_it() throws Exception {
        var begun = new CountDownLatch(1);
        var looked = new CountDownLatch(1);
        var ended = new CountDownLatch(1);
        host.behave(shell -> {
            if (shell.line().contains(HostScript.READY.text())) {
                shell.channel().getSession().addCloseFutureListener(_ -> ended.countDown());
                shell.say("begun\n");
                begun.countDown();
                Await.latch("the look has ended", looked);
                shell.say("done\n");
                shell.exit(0);
            }
        });
        var fence = new FutureTask<>(() -> hosts.execute(new Action.Fence(HOST, UNIT), Await.DEADLINE));
        Thread.ofVirtual().start(fence);
        Await.latch("the action has begun", begun);
        assertThat(LongDeadlines.except(() -> hosts.observe(HOST, Optional.empty(), SHORT)))
                .isInstanceOf(Unreached.class);
        looked.countDown();
        assertThat(Await.result("the fence ends", fence)).isEqualTo(new CallOutcome.Done(List.of("done")));
        Await.latch("the connection with the hanging look is closed afterwards", ended);
    }

    @Test
    void a_connection_lost_in_the_middle_is_unknown() {
        host.behave(shell -> {
            shell.say("begun\n");
            shell.breakConnection();
        });
        assertThat(fence())
                .isInstanceOfSatisfying(
                        CallOutcome.Unknown.class,
                        unknown -> assertThat(unknown.why()).contains("the connection broke"));
        assertThat(unreached().why()).contains("the connection broke while I was inspecting the host");
    }

    @Test
    void an_end_without_an_exit_status_is_unknown() {
        host.behave(shell -> {
            shell.say("begun\n" + UNIT + " is stopped, and masked until the next boot\n");
            shell.channel().close(false);
        });
        assertThat(fence()).isInstanceOf(CallOutcome.Unknown.class);
    }

    @Test
    void a_half_done_command_is_unknown_and_says_so() {
        host.behave(shell -> {
            shell.say("begun\n");
            shell.complain(UNIT + " is masked, but stopping it failed\n");
            shell.exit(4);
        });
        assertThat(fence())
                .isEqualTo(new CallOutcome.Unknown(
                        "127.0.0.1: the command only partly succeeded (etcd2.service is masked, but stopping"
                                + " it failed)"));
    }

    @Test
    void a_command_that_ran_out_of_its_time_on_the_host_is_unknown() {
        host.behave(shell -> {
            shell.say("begun\n");
            shell.exit(124);
        });
        assertThat(fence()).isInstanceOf(CallOutcome.Unknown.class);
    }

    /// As when the host shuts down: systemd ends the script between its mask and its stop.
    @Test
    void a_command_that_a_signal_ended_is_unknown_and_no_refusal() {
        for (var status : List.of(1, 2, 129, 137, 143)) {
            host.behave(shell -> {
                shell.say("begun\n");
                shell.exit(status);
            });
            assertThat(fence()).as("status %d", status).isInstanceOf(CallOutcome.Unknown.class);
        }
    }

    @Test
    void a_no_is_quoted_without_its_secrets_and_without_control_characters() {
        host.behave(shell -> {
            shell.say("begun\n");
            shell.complain("Failed: password=hunter2 \u001b[31m\n\nsecond line.\n");
            shell.exit(3);
        });
        assertThat(fence())
                .isInstanceOfSatisfying(
                        CallOutcome.Refused.class,
                        refused -> assertThat(refused.why())
                                .startsWith("127.0.0.1 refused: Failed: password=[redacted:secret:")
                                .endsWith("]; second line.")
                                .doesNotContain("hunter2", "\u001b", "[31m"));
    }

    @Test
    void a_host_without_sudo_is_told_and_nothing_is_taken_for_done() {
        host.behave(shell -> {
            shell.complain("sudo: a password is required\n");
            shell.exit(1);
        });
        var unreached = unreached();
        assertThat(unreached.obstacle()).isEqualTo(Obstacle.NO_SUDO);
        assertThat(unreached.why()).contains("sudo: a password is required");
        assertThat(unreached.instead()).contains("/etc/sudoers.d");
        assertThat(fence()).isInstanceOf(CallOutcome.Refused.class);
    }

    /// For example, a ~/.bashrc may print a greeting.
    @Test
    void what_the_login_shell_prints_before_a_command_does_not_undo_it() {
        host.behave(shell -> {
            shell.say("Welcome to node1\n\nNo mail. begun\ndone\n");
            shell.exit(0);
        });
        assertThat(fence()).isEqualTo(new CallOutcome.Done(List.of("done")));
    }

    @Test
    void a_flood_on_stderr_does_not_stop_the_answer() {
        host.behave(shell -> {
            shell.complain("x".repeat(8 * 1024 * 1024));
            shell.say("begun\ndone\n");
            shell.exit(0);
        });
        assertThat(fence()).isEqualTo(new CallOutcome.Done(List.of("done")));
    }

    @Test
    void a_flood_on_stdout_is_read_and_not_kept() {
        host.behave(shell -> {
            shell.say("begun\n");
            for (var megabyte = 0; megabyte < 24; megabyte++) {
                shell.say("y".repeat(1024 * 1024));
            }
            shell.exit(3);
        });
        assertThat(fence()).isInstanceOf(CallOutcome.Refused.class);
    }

    @Test
    void a_drop_in_goes_over_stdin_and_its_digest_along_with_it() {
        var received = new AtomicReference<String>();
        host.behave(shell -> {
            received.set(new String(shell.in().readAllBytes(), StandardCharsets.UTF_8));
            shell.say("begun\nwritten\n");
            shell.exit(0);
        });
        var content = "[Service]\nEnvironment=\"A='$(reboot)'\"\n";
        assertThat(hosts.execute(new Action.WriteDropIn(HOST, UNIT, DROP_IN, content), Await.DEADLINE))
                .isInstanceOf(CallOutcome.Done.class);
        assertThat(received).hasValue(content);
        assertThat(host.lines().getFirst())
                .endsWith("write-drop-in '" + DROP_IN + "' '" + Sha256.of(content) + "'")
                .doesNotContain("reboot");
    }

    @Test
    void hostile_values_are_refused_before_anything_is_sent() {
        for (var action : new Action.OnHost[] {
            new Action.Fence(HOST, "etcd2.service; reboot"),
            new Action.Fence(HOST, "--now.service"),
            new Action.UnmaskAndReload(HOST, "$(reboot).service"),
            new Action.SetAside(HOST, "/var/lib/../..", "x"),
            new Action.SetAside(HOST, "/", "x"),
            new Action.SetAside(HOST, "/var/lib/etcd2", "x/../../y"),
            new Action.PutBack(HOST, "/var/lib/`reboot`", "x"),
            new Action.WriteDropIn(HOST, UNIT, "/etc/passwd", "x"),
            new Action.RemoveDropIn(HOST, UNIT, "/run/systemd/system/etcd2.service.d/20-cloudinit.conf"),
            new Action.Disable(HOST, "--now.service"),
            new Action.Enable(HOST, "etcd*.service"),
            new Action.CopyData(HOST, "/var/lib/etcd2", "../x"),
            new Action.CopyData(HOST, "/var", "x"),
            new Action.CopyData(HOST, "/var/lib/a b", "x"),
            new Action.BackUpData(HOST, "/var/lib/etcd2", "../x"),
            new Action.BackUpData(HOST, "/var", "x"),
            new Action.StopMember(HOST, "--now.service", new MemberId(7)),
            new Action.WriteSettings(HOST, "/etc/passwd", "root", "x"),
            new Action.WriteSettings(HOST, SETTINGS, "-R", "x"),
            new Action.WriteSettings(HOST, SETTINGS, "etcd:root", "x"),
            new Action.RemoveSettings(HOST, "/run/quorate/../../etc/passwd"),
            send(host.privateKey().toString(), "0a".repeat(32), "/var/lib/etcd2", "member"),
            send(host.privateKey().toString(), "0a".repeat(32), "/var/lib/etcd2", "$(reboot).db"),
            send(host.privateKey().toString(), "0a".repeat(32), "/var", "a.db"),
            send(host.privateKey().toString(), "reboot", "/var/lib/etcd2", "a.db"),
            send(directory.toString(), "0a".repeat(32), "/var/lib/etcd2", "a.db"),
            restoreFrom("member/snap/db"),
            restoreFrom("member.x/../member/snap/db"),
            restore("sh", "etcd", "a", "a=http://10.0.1.1:2380", "t"),
            restore("/tmp/etcdutl", "etcd", "a", "a=http://10.0.1.1:2380", "t"),
            restore("etcdctl", "--reference=/", "a", "a=http://10.0.1.1:2380", "t"),
            restore("etcdctl", "etcd", "-a", "-a=http://10.0.1.1:2380", "t"),
            restore("etcdctl", "etcd", "a;b", "a;b=http://10.0.1.1:2380", "t"),
            restore("etcdctl", "etcd", "a", "a=http://10.0.1.1:2380", "$(reboot)"),
            restore("etcdctl", "etcd", "a", "a=http://10.0.1.1:2380", ""),
            restore("etcdctl", "etcd", "a", "b=http://10.0.1.1:2380", "t"),
        }) {
            assertThat(hosts.execute(action, Await.DEADLINE))
                    .as(action.toString())
                    .isInstanceOf(CallOutcome.Refused.class);
        }
        assertThat(host.lines()).isEmpty();
    }

    private static Action.OnHost send(String file, String sha256, String directory, String name) {
        return new Action.SendSnapshot(HOST, file, sha256, directory, name);
    }

    private static Action.OnHost restoreFrom(String file) {
        var peer = new Url("http", "10.0.1.1", 2380);
        return new Action.RestoreData(HOST, "/var/lib/etcd2", file, "etcdctl", "etcd", "a", "a=" + peer, "t", peer, 0);
    }

    private static Action.OnHost restore(String program, String owner, String name, String list, String token) {
        var peer = new Url("http", "10.0.1.1", 2380);
        return new Action.RestoreData(HOST, "/var/lib/etcd2", "a.db", program, owner, name, list, token, peer, 0);
    }

    @Test
    void the_new_acts_send_their_values_as_arguments_and_their_files_on_stdin() throws IOException {
        var received = new AtomicReference<String>();
        host.behave(shell -> {
            received.set(new String(shell.in().readAllBytes(), StandardCharsets.UTF_8));
            shell.say("begun\n");
            shell.exit(0);
        });
        var file = Files.writeString(directory.resolve("a.db"), "snapshot");
        var content = "name: node1\n";
        for (var action : new Action.OnHost[] {
            new Action.Disable(HOST, UNIT),
            new Action.Enable(HOST, UNIT),
            new Action.CopyData(HOST, "/var/lib/etcd2", "x1"),
            new Action.BackUpData(HOST, "/var/lib/etcd2", "x1"),
            new Action.StopMember(HOST, UNIT, new MemberId(7)),
            new Action.RemoveSettings(HOST, SETTINGS),
            restore("etcdctl", "etcd", "a", "a=http://10.0.1.1:2380", "t"),
            new Action.WriteSettings(HOST, SETTINGS, "etcd", content),
        }) {
            assertThat(hosts.execute(action, Await.DEADLINE))
                    .as(action.toString())
                    .isInstanceOf(CallOutcome.Done.class);
        }
        assertThat(received).hasValue(content);
        assertThat(hosts.execute(send(file.toString(), "0a".repeat(32), "/var/lib/etcd2", "a.db"), Await.DEADLINE))
                .isInstanceOf(CallOutcome.Done.class);
        assertThat(received).hasValue("snapshot");
        assertThat(host.lines().stream().map(line -> line.substring(line.lastIndexOf("\n' ") + 3)))
                .containsExactly(
                        "enable 'etcd2.service' 'disable'",
                        "enable 'etcd2.service' 'enable'",
                        "copy-data '/var/lib/etcd2' 'x1'",
                        "back-up-data '/var/lib/etcd2' 'x1' 'etcdctl'",
                        "fence 'etcd2.service'",
                        "remove-drop-in '" + SETTINGS + "'",
                        "restore-data '/var/lib/etcd2' 'a.db' 'etcdctl' 'etcd' 'a' 'a=http://10.0.1.1:2380' 't'"
                                + " 'http://10.0.1.1:2380' '0' '0896f28cb3baaad1e4dc01109de8af9ff9ae9ee6c401'",
                        "write-settings '" + SETTINGS + "' '" + Sha256.of(content) + "' 'etcd'",
                        "receive-snapshot '/var/lib/etcd2' 'a.db' '" + "0a".repeat(32) + "'");
    }

    @Test
    void a_reload_that_systemd_complains_of_is_refused_in_its_words() {
        host.behave(shell -> {
            shell.say(Fixtures.text("reload-key.out"));
            shell.exit(0);
        });
        assertThat(hosts.execute(new Action.Reload(HOST, UNIT), Await.DEADLINE))
                .isInstanceOfSatisfying(
                        CallOutcome.Refused.class,
                        refused -> assertThat(refused.why()).contains("Unknown key 'Enviroment'"));
    }

    @Test
    void at_most_eight_commands_run_at_once() throws InterruptedException {
        var running = new AtomicInteger();
        var most = new AtomicInteger();
        var full = new CountDownLatch(8);
        var go = new CountDownLatch(1);
        host.behave(shell -> {
            most.accumulateAndGet(running.incrementAndGet(), Math::max);
            full.countDown();
            Await.latch("the commands may end", go);
            running.decrementAndGet();
            shell.say("begun\n");
            shell.exit(0);
        });
        var threads = Stream.generate(() -> Thread.ofVirtual().start(this::fence))
                .limit(20)
                .toList();
        Await.latch("eight commands run", full);
        go.countDown();
        for (var thread : threads) {
            assertThat(thread.join(Await.DEADLINE)).isTrue();
        }
        assertThat(most).hasValue(8);
        assertThat(host.lines()).hasSize(20);
        assertThat(host.logins()).isEqualTo(1);
    }

    private HostView look() {
        return hosts.observe(HOST, Optional.empty(), Await.DEADLINE);
    }

    private Unreached unreached() {
        return (Unreached) look();
    }

    private CallOutcome fence() {
        return hosts.execute(new Action.Fence(HOST, UNIT), Await.DEADLINE);
    }

    private SshSettings at(int port) {
        return SshHostsFixture.settings("core", host.privateKey(), host.knownHosts(), port);
    }
}
