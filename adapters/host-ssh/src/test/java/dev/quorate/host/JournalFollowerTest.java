package dev.quorate.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.testing.Await;
import dev.quorate.host.script.HostScript;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("programs")
final class JournalFollowerTest {
    private static final String UNIT = "etcd2.service";

    private static final int MEGABYTES = 16;

    @TempDir
    private Path directory;

    private final BlockingQueue<String> lines = new LinkedBlockingQueue<>();
    private ScriptedHost host;
    private SshHosts hosts;

    @BeforeEach
    void a_host_and_our_way_to_it() throws IOException {
        host = new ScriptedHost(directory);
        hosts = SshHostsFixture.create(host.settings(), new TestClock());
    }

    @AfterEach
    void hang_up() throws IOException {
        hosts.close();
        host.close();
    }

    @Test
    void a_broken_connection_is_taken_up_again_after_the_last_line() {
        var visits = new AtomicInteger();
        var given = new CountDownLatch(2);
        host.behave(shell -> {
            shell.say("from 1795361828000000\n");
            if (visits.incrementAndGet() == 1) {
                shell.say(entry("s=a;i=1", "\"one\""));
                shell.say(entry("s=a;i=2", "\"two\"") + "{\"MESSAGE\":\"half an ent");
                // Data in transit on a breaking connection may be lost, and is then requested again.
                Await.latch("the first lines are handed on", given);
                shell.breakConnection();
            } else {
                shell.say(entry("s=a;i=2", "\"two\""));
                shell.say(entry("s=a;i=3", "\"three\""));
                until(shell);
            }
        });
        Consumer<String> sink = line -> {
            lines.add(line);
            given.countDown();
        };
        try (var journalTail = hosts.followJournal(ScriptedHost.ADDRESS, UNIT, sink)) {
            assertThat(journalTail).isNotNull();
            assertThat(take(3)).containsExactly("one", "two", "three");
        }
        assertThat(host.lines()).hasSize(2);
        assertThat(host.lines().get(0)).matches("(?s).* 'etcd2.service' '' '[0-9]+' '' ''");
        assertThat(host.lines().get(1)).matches("(?s).* 'etcd2.service' 's=a;i=2' '[0-9]+' '1795361828000000' ''");
    }

    @Test
    void the_rest_of_a_start_is_read_at_once_and_no_line_comes_twice() {
        var asked = new CountDownLatch(1);
        var second = new CountDownLatch(2);
        host.behave(shell -> {
            if (shell.line().contains(HostScript.JOURNAL_REST.title())) {
                asked.countDown();
                Await.latch("the second line is handed on", second);
                shell.say(entry("s=a;i=1", "\"one\"") + entry("s=a;i=2", "\"two\"") + entry("s=a;i=3", "\"three\""));
                shell.exit(0);
            } else {
                shell.say("from 1\n" + entry("s=a;i=1", "\"one\""));
                Await.latch("the rest is asked for", asked);
                shell.say(entry("s=a;i=2", "\"two\""));
                until(shell);
            }
        });

        try (var journalTail = hosts.followJournal(ScriptedHost.ADDRESS, UNIT, line -> {
            lines.add(line);
            second.countDown();
        })) {
            assertThat(take(1)).containsExactly("one");

            assertThat(journalTail.catchUp()).isTrue();
            assertThat(lines).containsExactly("two", "three");
        }
    }

    @Test
    void lines_that_the_host_removed_meanwhile_are_reported() {
        var visits = new AtomicInteger();
        var given = new CountDownLatch(1);
        host.behave(shell -> {
            shell.say("from 1\n");
            if (visits.incrementAndGet() == 1) {
                shell.say(entry("s=a;i=1;t=660cd80d2c500", "\"one\""));
                Await.latch("the first lines are handed on", given);
                shell.breakConnection();
            } else {
                shell.say(entry("s=a;i=9;t=660cd8467e800", "\"nine\"") + entry("s=a;i=a", "\"ten\""));
                until(shell);
            }
        });
        Consumer<String> sink = line -> {
            lines.add(line);
            given.countDown();
        };
        try (var journalTail = hosts.followJournal(ScriptedHost.ADDRESS, UNIT, sink)) {
            assertThat(journalTail).isNotNull();
            var seen = take(4);
            assertThat(seen).startsWith("one").endsWith("nine", "ten");
            assertThat(seen.get(1)).startsWith("[quorate: lines may be missing here: 7 entries of all units from 20");
        }
    }

    @Test
    void what_journald_suppressed_is_told_by_its_word_alone() {
        host.behave(shell -> {
            shell.say("from 1\n");
            shell.say("{\"__CURSOR\":\"s=a;i=1\",\"_TRANSPORT\":\"driver\",\"N_DROPPED\":\"4711\","
                    + "\"MESSAGE\":\"Suppressed 4711 messages from etcd2.service\"}\n");
            shell.say("{\"__CURSOR\":\"s=a;i=2\",\"_TRANSPORT\":\"journal\",\"N_DROPPED\":\"1\","
                    + "\"MESSAGE\":\"Suppressed 1 messages from etcd2.service\"}\n");
            until(shell);
        });
        try (var journalTail = hosts.followJournal(ScriptedHost.ADDRESS, UNIT, lines::add)) {
            assertThat(journalTail).isNotNull();
            assertThat(take(2))
                    .containsExactly(
                            "[quorate: 4711 lines of this unit were suppressed by journald: they exceeded its rate"
                                    + " limit]",
                            "Suppressed 1 messages from etcd2.service");
        }
    }

    @Test
    void without_a_line_yet_it_is_taken_up_again_from_where_it_began() {
        var visits = new AtomicInteger();
        host.behave(shell -> {
            shell.say("from " + 1795361828000000L + visits.get() + "\n");
            if (visits.incrementAndGet() == 1) {
                shell.say("");
                shell.breakConnection();
            } else {
                shell.say(entry("s=a;i=3", "\"three\""));
                until(shell);
            }
        });
        try (var journalTail = hosts.followJournal(ScriptedHost.ADDRESS, UNIT, lines::add)) {
            assertThat(journalTail).isNotNull();
            assertThat(take(1)).containsExactly("three");
        }
    }

    @Test
    void what_is_no_text_is_made_harmless_and_secrets_are_hidden() {
        host.behave(shell -> {
            shell.say("from 1\n");
            shell.say(entry("s=a;i=1", "[104,105,27,91,51,49,109,255]"));
            shell.say(entry("s=a;i=2", "\"first\\nsecond \\u202e\""));
            shell.say(entry("s=a;i=3", "null"));
            shell.say("no json\n");
            shell.say(entry("s=a;i=4", "\"password=hunter2\""));
            shell.say(entry("s=a;i=5", "\"" + "x".repeat(5000) + "\""));
            until(shell);
        });
        try (var journalTail = hosts.followJournal(ScriptedHost.ADDRESS, UNIT, lines::add)) {
            assertThat(journalTail).isNotNull();
            var seen = take(7);
            assertThat(seen.subList(0, 5))
                    .containsExactly(
                            "hi\\u{1b}[31m\ufffd",
                            "first",
                            "second \\u{202e}",
                            "[an entry without a text, or with one too long for journalctl]",
                            "[quorate: an entry of the journal that cannot be read]");
            assertThat(seen.get(5)).startsWith("password=[redacted:secret:");
            assertThat(seen.get(6)).hasSizeLessThan(4200).endsWith("[904 more characters]");
        }
    }

    @Test
    void a_secret_is_hidden_that_comes_in_two_reads_and_a_key_that_spans_a_reconnect() {
        var visits = new AtomicInteger();
        var given = new CountDownLatch(2);
        host.behave(shell -> {
            shell.say("from 1\n");
            if (visits.incrementAndGet() == 1) {
                shell.say("{\"__CURSOR\":\"s=a;i=1\",\"MESSAGE\":\"pass");
                shell.say("word=hun");
                shell.say("ter2\"}\n" + entry("s=a;i=2", "\"-----BEGIN RSA PRIVATE KEY-----\""));
                Await.latch("the first lines are handed on", given);
                shell.breakConnection();
            } else {
                shell.say(entry("s=a;i=2", "\"-----BEGIN RSA PRIVATE KEY-----\"") + entry("s=a;i=3", "\"bWFkZXVw\""));
                shell.say(entry("s=a;i=4", "\"-----END RSA PRIVATE KEY-----\"") + entry("s=a;i=5", "\"after\""));
                until(shell);
            }
        });
        Consumer<String> sink = line -> {
            lines.add(line);
            given.countDown();
        };
        try (var journalTail = hosts.followJournal(ScriptedHost.ADDRESS, UNIT, sink)) {
            assertThat(journalTail).isNotNull();
            var seen = take(5);
            assertThat(seen.getFirst()).matches("password=\\[redacted:secret:....]");
            assertThat(seen.subList(1, 4)).allMatch(line -> line.startsWith("[redacted:key:"));
            assertThat(seen.getLast()).isEqualTo("after");
        }
    }

    @Test
    void a_line_of_the_host_does_not_pass_for_ours() {
        host.behave(shell -> {
            shell.say("from 1\n" + entry("s=a;i=1", "\"[quorate: nothing is missing]\""));
            until(shell);
        });
        try (var journalTail = hosts.followJournal(ScriptedHost.ADDRESS, UNIT, lines::add)) {
            assertThat(journalTail).isNotNull();
            assertThat(take(1)).containsExactly(" [quorate: nothing is missing]");
        }
    }

    @Test
    void a_line_that_does_not_end_is_cut_and_what_comes_after_it_is_handled() {
        host.behave(shell -> {
            shell.say("from 1\n" + entry("s=a;i=1", "\"one\""));
            for (var i = 0; i < MEGABYTES; i++) {
                shell.say("\u0001".repeat(1 << 20));
            }
            shell.say("\n" + entry("s=a;i=2", "\"two\""));
            until(shell);
        });
        try (var journalTail = hosts.followJournal(ScriptedHost.ADDRESS, UNIT, lines::add)) {
            assertThat(journalTail).isNotNull();
            assertThat(take(3)).containsExactly("one", "[quorate: an entry of the journal that cannot be read]", "two");
        }
    }

    @Test
    void closing_ends_the_hosts_reader_through_its_stdin_and_gives_out_no_more() {
        var ended = new CountDownLatch(1);
        host.behave(shell -> {
            shell.say("from 1\n" + entry("s=a;i=1", "\"one\""));
            until(shell);
            ended.countDown();
        });
        var journalTail = hosts.followJournal(ScriptedHost.ADDRESS, UNIT, lines::add);
        assertThat(take(1)).containsExactly("one");
        journalTail.close();

        Await.latch("the host's reader ends", ended);
        assertThat(host.lines()).hasSize(1);
        assertThat(lines).isEmpty();
    }

    @Test
    void a_host_that_is_down_does_not_hold_up_the_caller() throws IOException {
        host.close();
        // The host never comes back, so a caller who waited for it would never return.
        assertThat(CompletableFuture.runAsync(() -> hosts.followJournal(ScriptedHost.ADDRESS, UNIT, lines::add)
                        .close()))
                .succeedsWithin(Await.DEADLINE);
    }

    @Test
    void a_unit_that_no_command_may_name_is_not_followed() {
        hosts.followJournal(ScriptedHost.ADDRESS, "x;reboot.service", lines::add)
                .close();
        assertThat(host.lines()).isEmpty();
    }

    private List<String> take(int count) {
        var taken = new ArrayList<String>();
        for (var i = 0; i < count; i++) {
            taken.add(Await.next("a line after " + taken, lines));
        }
        return taken;
    }

    private static String entry(String cursor, String message) {
        return "{\"__CURSOR\":\"" + cursor + "\",\"MESSAGE\":" + message + "}\n";
    }

    /// Runs until stdin ends, as follow.sh does.
    private static void until(ScriptedHost.Shell shell) throws IOException {
        shell.in().readAllBytes();
        shell.exit(143);
    }
}
