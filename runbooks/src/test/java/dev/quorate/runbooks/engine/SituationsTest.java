package dev.quorate.runbooks.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.finding.Clue;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.run.RunState;
import dev.quorate.runbooks.stage.Golden;
import dev.quorate.runbooks.stage.TestBot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// What people ask before a plan, while one is open, and afterwards. The data of 10.0.1.2 is gone.
@Tag("slow")
final class SituationsTest {
    private static final String REPLACE = "replace member 10.0.1.2";

    @AutoClose
    private final TestBot bot = start(3);

    private static TestBot start(int members) {
        var bot = new TestBot(members);
        bot.configuration.withoutRateLimit();
        bot.dieAndReturn();
        bot.interceptor.showLogs();
        bot.leads(1);
        return bot;
    }

    private String ask(String words) throws InterruptedException {
        return bot.answer("bob", words);
    }

    private void matchGolden(String name, String... questions) throws InterruptedException {
        var answers = new ArrayList<String>();
        for (var question : questions) {
            answers.add("## " + question + "\n" + ask(question));
        }
        Golden.matches("answers-" + name, String.join("\n\n", answers).replaceAll("\\b[0-9a-f]{8}\\b", "PLAN"));
    }

    @Test
    void the_answers_before_a_plan_are_as_a_person_has_read_them() throws InterruptedException {
        bot.cluster.wipeMemberData(2);
        matchGolden(
                "before-a-plan",
                "can this wait until morning?",
                "is kubernetes affected",
                "how much disk is left on node1",
                "is it safe to reboot node3?",
                "could you restart node1",
                "can we just restart node2?",
                "just restart it",
                "is it ok to patch the other hosts tonight?",
                "how long will the replace take",
                "move leader",
                "explain",
                "anyone had a crack at it yet?");
    }

    @Test
    void the_answers_beside_an_open_plan_are_as_a_person_has_read_them() throws InterruptedException {
        bot.cluster.wipeMemberData(2);
        bot.plan(REPLACE + " because its disk was wiped");
        matchGolden(
                "beside-a-plan",
                "explain",
                "explain all",
                "help",
                "who can approve this",
                "take a backup first",
                "give me the etcdctl commands, I'll run them by hand",
                "what colour is the sky?",
                "what does step 3 do",
                "explain step 6",
                "explain step 99",
                "diagnose",
                "replace node2 please");
    }

    @Test
    void the_answers_after_the_repair_are_as_a_person_has_read_them() throws InterruptedException {
        bot.cluster.wipeMemberData(2);
        bot.runs(REPLACE);
        bot.awaits(RunState.DONE);
        matchGolden("afterwards", "what was the root cause", "are we good now?", "can I reboot node1 and node3?");
    }

    @Test
    void the_answers_to_pasted_errors_are_as_a_person_has_read_them() throws InterruptedException {
        matchGolden(
                "to-errors",
                "Error from server: etcdserver: request is too large",
                "Error: etcdserver: duplicate key given in txn request",
                "why do we get etcdserver: no leader?",
                "etcdserver: mvcc: database space exceeded",
                "<Unauthenticated error: 'etcdserver: invalid auth token', code: 16> required revision has been"
                        + " compacted",
                "dial tcp 127.0.0.1:2379: connect: connection refused",
                "Error: etcdserver: too many learner members in cluster",
                "x509: certificate has expired or is not yet valid",
                "Error: the flux capacitor is empty");
        bot.cluster.kill(2);
        matchGolden(
                "to-errors-in-an-incident",
                "dial tcp 10.0.1.2:2379: connect: connection refused",
                "Error: etcdserver: unhealthy cluster",
                "Error from server: etcdserver: request is too large");
        bot.cluster.kill(3);
        matchGolden("to-errors-without-quorum", "etcdserver: request timed out", "etcdserver: lease already exists");
    }

    @Test
    void an_error_at_the_end_of_a_long_traceback_is_found() throws InterruptedException {
        assertThat(ask("Traceback:\n" + "  File \"a.py\", line 1\n".repeat(900) + "etcdserver: lease already exists"))
                .contains("an id that is in use");
    }

    @Test
    void whoever_would_stop_a_member_that_holds_the_quorum_learns_that_first() throws InterruptedException {
        bot.cluster.wipeMemberData(2);
        var phrases = List.of(
                "reboot node3",
                "gonna drain node3 for the kernel update",
                "what happens if node3 dies",
                "stop etcd on node3",
                "please remove node3",
                "replace member node3",
                "restart node3");
        for (var words : phrases) {
            assertThat(ask(words))
                    .as(words)
                    .matches("(?s)(No, do|Do) not reboot(, restart or stop)? 10\\.0\\.1\\.3 now\\..*");
        }
        bot.plan(REPLACE);
        assertThat(ask("will this touch node3?"))
                .containsSubsequence(
                        "etcd on 10.0.1.1 and 10.0.1.3 is not stopped", "Do not reboot, restart or stop 10.0.1.3 now.");
        assertThat(bot.record()).hasSize(1);
    }

    @Test
    void nobody_is_warned_about_a_member_that_the_cluster_can_spare() throws InterruptedException {
        assertThat(ask("diagnose node3")).startsWith("prod-eu is healthy").doesNotContain("Reads and writes");
        try (var five = start(5)) {
            five.cluster.wipeMemberData(2);
            assertThat(five.answer("bob", "how is node3"))
                    .startsWith("prod-eu is degraded")
                    .contains("can wait");
            assertThat(five.answer("bob", "can I reboot node3?")).startsWith("Yes, you can reboot 10.0.1.3");
            assertThat(five.answer("bob", "can I reboot node3 and node4?")).startsWith("Take down only one host");
        }
    }

    @Test
    void no_example_names_a_healthy_member_while_another_is_down() throws InterruptedException {
        assertThat(ask("restart etcd")).contains("`restart member 10.0.1.1`");
        bot.cluster.kill(3);
        assertThat(ask("restart etcd")).contains("`restart member 10.0.1.3`");
        for (var words : List.of("just restart it", "show logs", "move leader")) {
            assertThat(ask(words)).as(words).doesNotContain("10.0.1.1", "10.0.1.2");
        }
    }

    @Test
    void the_first_lines_say_whether_reads_and_writes_work_and_whether_it_can_wait() throws InterruptedException {
        bot.cluster.kill(2);
        assertThat(ask("health").lines().limit(2))
                .anyMatch(line -> line.contains("Reads and writes work") && line.contains("should not wait"));
        bot.cluster.kill(3);
        assertThat(ask("can this wait?").lines().limit(3))
                .contains("prod-eu is without quorum: reads and writes fail.", "This cannot wait.");
    }

    @Test
    void lost_data_is_never_called_harmless() throws InterruptedException {
        ask("health");
        bot.cluster.comeBackAt(1, List.of(2, 3));
        assertThat(ask("diagnose"))
                .contains("clients may get old or wrong data. This cannot wait.")
                .doesNotContain("I see no lost writes");
    }

    @Test
    void a_loss_is_the_first_line_for_whoever_asks_about_it_beside_a_plan() throws InterruptedException {
        ask("health");
        bot.cluster.comeBackAt(1, List.of(2, 3));
        bot.cluster.wipeMemberData(1);
        bot.plan("accept data loss");

        assertThat(ask("did we lose any data?").lines().findFirst().orElseThrow())
                .contains("lost")
                .doesNotContain("no sign", "Plan ");
    }

    @Test
    void an_error_that_a_finding_quotes_is_not_called_unknown() throws InterruptedException {
        bot.cluster.wipeMemberData(2);
        var quoted = ((Notice.Reported) bot.reply("bob", "diagnose"))
                .report().findings().getFirst().evidence().stream()
                        .filter(Clue::quoted)
                        .findFirst()
                        .orElseThrow();

        assertThat(ask("Error: " + quoted.text())).startsWith("prod-eu is degraded");
        assertThat(ask("Error: the flux capacitor is empty")).startsWith("I do not know this error");
    }

    @Test
    void an_explanation_and_a_hint_know_of_lost_data_as_the_diagnosis_does() throws InterruptedException {
        ask("health");
        bot.cluster.comeBackAt(1, List.of(2, 3));
        bot.cluster.wipeMemberData(1);
        assertThat(ask("diagnose")).contains("clients may get old or wrong data");
        bot.plan("accept data loss");
        assertThat(ask("explain")).contains("clients may get old or wrong data").doesNotContain("I see no lost writes");
        assertThat(ask("just restart it")).contains("revision");
    }

    @Test
    void no_answer_advises_a_plan_that_is_open() throws InterruptedException {
        bot.cluster.wipeMemberData(2);
        var plan = bot.plan("replace member node2");
        var phrases = List.of(
                "diagnose",
                "health",
                "what is wrong",
                "fix node2",
                "rebuild 10.0.1.2",
                "restart member node2",
                "just restart it",
                "can we restart node2?",
                "recover cluster",
                "what colour is the sky?");
        for (var words : phrases) {
            assertThat(ask(words)).as(words).contains(plan).doesNotContainPattern("(?m)(`|^ +)replace member");
        }
    }

    @Test
    void a_question_gets_only_the_paragraph_that_it_asks_for() throws InterruptedException {
        bot.cluster.wipeMemberData(2);
        bot.plan(REPLACE);
        var paragraphs = Map.of(
                "can we roll this back if it goes wrong?",
                "Undo: ",
                "if it blows up halfway can we back out",
                "Undo: ",
                "how long will the replace take",
                "Time: ",
                "wait, could we lose data here?",
                "Data: ",
                "we grab a snapshot before deleting anything, right?",
                "Data: ",
                "any downtime?",
                "Clients: ",
                "what if node2 does not come back",
                "Worst case: ",
                "what happens to the old data dir",
                "Old data: ",
                "what am I approving",
                "Why: ",
                "who are we waiting on",
                "Approval: ");
        for (var asked : paragraphs.entrySet()) {
            assertThat(ask(asked.getKey()).replaceFirst(".*\n", ""))
                    .as(asked.getKey())
                    .startsWith(asked.getValue())
                    .doesNotContain(paragraphs.values().stream()
                            .filter(label -> !label.equals(asked.getValue()))
                            .toList());
        }
        assertThat(bot.answer("alice", "am I allowed to sign off on my own plan"))
                .contains("(not alice)");
        assertThat(ask("are the other two in sync?")).contains("Seen at ");
        assertThat(ask("kindly help me understand why the member is removed first"))
                .contains("only as a new one");
        assertThat(ask("can we abort the run halfway").lines().limit(2)).anyMatch(line -> line.startsWith("Undo: "));
        assertThat(ask("wait is it already running?")).contains("waits for approval", "still matches the cluster");
        assertThat(ask("what colour is the sky?")).contains("I am not sure what you mean", "`explain ");
        assertThat(ask("explain all")).contains(paragraphs.values());
        assertThat(bot.record()).hasSize(1);
    }

    @Test
    void a_question_about_a_failed_restore_gets_no_warning_against_restoring() throws InterruptedException {
        bot.cluster.wipeMemberData(2);
        bot.cluster.wipeMemberData(3);

        assertThat(ask("the restore worked on node1 but crashed on node2 and node3, and etcd is down. what now?"))
                .contains("recover cluster from 10.0.1.1")
                .doesNotContain("A restore stops the cluster");
    }

    @Test
    void the_cause_on_a_host_comes_before_its_ample_disk_and_memory() throws InterruptedException {
        bot.interceptor.showLogs();
        bot.cluster.wipeMemberData(2);

        assertThat(ask("diagnose 10.0.1.2"))
                .containsSubsequence("its data is gone", "Disk of 10.0.1.2", "Memory of 10.0.1.2", "replace member");
    }

    @Test
    void the_harmlessness_of_a_repair_does_not_pass_for_that_of_a_restore() throws InterruptedException {
        bot.cluster.wipeMemberData(2);
        var question = "would restoring from backup lose any writes";
        assertThat(ask(question))
                .containsSubsequence(
                        "is degraded", "A restore stops the cluster, and loses every write", "replace member");
        bot.plan(REPLACE);
        assertThat(ask(question)).startsWith("A restore stops the cluster").contains("The open plan is no restore.");
    }

    @Test
    void what_clients_notice_now_does_not_pass_for_what_they_would_notice_of_another_plan()
            throws InterruptedException {
        var question = "would a restore cause a failover in patroni?";
        assertThat(ask(question))
                .contains("patronictl pause", "cause a failover")
                .doesNotContainIgnoringCase("no failover");
        bot.cluster.wipeMemberData(2);
        bot.plan(REPLACE);
        assertThat(ask(question)).contains("patronictl pause").doesNotContain("go on during the whole run");
        assertThat(ask("will this cause a failover?")).contains("No failover is expected");
        assertThat(ask("would a defrag cause downtime?")).contains("not about \"defragment cluster\"");
    }

    @Test
    void an_explanation_says_first_that_its_plan_is_out_of_date() throws InterruptedException {
        bot.cluster.wipeMemberData(2);
        bot.plan(REPLACE);
        assertThat(ask("explain")).doesNotContain("has changed since");
        bot.cluster.kill(3);
        assertThat(ask("explain").lines().limit(2))
                .anyMatch(line -> line.contains("has changed since I made this plan") && line.contains("`ask again "));
    }

    @Test
    void a_question_about_a_running_plan_stops_nothing_and_says_what_would() throws InterruptedException {
        bot.cluster.wipeMemberData(2);
        var plan = bot.plan(REPLACE + " because it died");
        var answer = new CompletableFuture<String>();
        bot.interceptor.before("Add", () -> answer.complete(bot.answer("carol", "can we still undo this?")));
        bot.says("bob", "approve " + plan);
        bot.awaits(RunState.DONE);
        assertThat(answer.getNow("no answer"))
                .contains("is running, at step 5", "cannot be undone", "does not stop it", "`stop " + plan + "`");
        assertThat(ask("explain " + plan)).contains("is over: done", "Left to do: ");
    }

    @Test
    void questions_afterwards_get_the_recap_until_it_is_old() throws InterruptedException {
        bot.cluster.kill(2);
        bot.runs(REPLACE);
        bot.awaits(RunState.DONE);
        var lines = Map.of(
                "how long were we degraded",
                "Impact: ",
                "can I delete the old data dir on node2?",
                "member.quorate-",
                "who approved that",
                "bob approved it",
                "were customers affected?",
                "Impact: ",
                "three sentences for leadership pls",
                "Cause: ",
                "recap pls",
                "bob approved it");
        for (var asked : lines.entrySet()) {
            assertThat(ask(asked.getKey())).as(asked.getKey()).contains(asked.getValue(), "`brief`");
        }
        assertThat(ask("brief")).contains(lines.values());
        assertThat(ask("is etcd ok?")).contains("Left to do: ");
        bot.clock.advance(Duration.ofDays(3));
        assertThat(ask("is etcd ok?")).doesNotContain("Left to do: ");
        assertThat(ask("what was the root cause")).contains("Cause: ");
    }

    @Test
    void a_hint_is_no_refusal() throws InterruptedException {
        for (var words : List.of("xyzzy", "replace node2", "yes", "hands off", "mute yourself")) {
            var notice = (Notice.Refused) bot.reply("bob", words);
            assertThat(notice.refusal().isHint()).as(words).isTrue();
            assertThat(notice.text()).as(words).doesNotContain("I did nothing");
        }
        assertThat(((Notice.Refused) bot.reply("bob", "deny 7f3a91c2"))
                        .refusal()
                        .isHint())
                .isFalse();
    }
}
