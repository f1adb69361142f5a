package dev.quorate.runbooks.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.notice.Notice;
import dev.quorate.core.run.RunState;
import dev.quorate.runbooks.stage.TestBot;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// What people type who do not know the commands.
final class TiredWordsTest {
    private final TestBot bot = new TestBot(3);

    @AfterEach
    void close() {
        bot.close();
    }

    @Test
    void a_polite_request_for_a_plan_is_answered_with_the_exact_command() throws InterruptedException {
        assertThat(bot.reply("alice", "could you replace member 10.0.1.2 please")
                        .text())
                .isEqualTo("I have not started anything yet. I need the exact command."
                        + " If this is what you want, say `replace member 10.0.1.2`.");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "health?",
                "Is etcd OK?",
                "what’s wrong",
                "/health",
                "@quorate health",
                "quorate health",
                "why is 10.0.1.2 down"
            })
    void a_plain_question_gets_the_health(String typed) throws InterruptedException {
        assertThat(bot.reply("alice", typed)).isInstanceOf(Notice.Reported.class);
    }

    @ParameterizedTest
    @CsvSource({
        "fix 10.0.1.2, replace member 10.0.1.2",
        "restart etcd on 10.0.1.2, Ask `replace member 10.0.1.2`",
        "restart etcd on 10.0.1.1, I did not plan to restart",
        "replace member 10.0.1.2 its disk died, `replace member 10.0.1.2 because its disk died`",
        "etcdctl member list, 10.0.1.3",
        "snapshot, Save and verify a snapshot",
        "defrag, the cluster cannot afford to lose one",
        "restart, Ask `replace member 10.0.1.2`",
        "help, `replace member 10.0.1.2`",
        "help me, 10.0.1.2",
        "replace member 10.0.1.2 its disk won't spin, `replace member 10.0.1.2 because its disk won't spin`",
        "stop?, No run is under way",
        "who's on call?, needs 1 approval from etcd-oncall: alice"
    })
    void other_words_lead_to_what_helps_with_a_wiped_member(String typed, String answer) throws InterruptedException {
        bot.interceptor.showLogs();
        bot.cluster.wipeMemberData(2);
        assertThat(bot.answer("alice", typed)).contains(answer);
        assertThat(bot.cluster.acts()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"yes, approve", "ok, approve", "approve, approve", "cancel, deny", "no, deny", "rollback, deny"})
    void a_bare_word_decides_nothing_and_gets_the_command(String typed, String verb) throws InterruptedException {
        bot.cluster.wipeMemberData(2);
        var plan = bot.plan("replace member 10.0.1.2 because it died");
        assertThat(bot.refusal("bob", typed)).contains("`" + verb + " " + plan);
        assertThat(bot.record()).hasSize(1);
    }

    /// A script that asked for a plan and got none must not exit with 0, even if the cluster is healthy.
    @ParameterizedTest
    @CsvSource({"recover cluster, recover", "restore cluster because the keys are gone, restore"})
    void a_recovery_without_a_source_takes_a_look_and_is_no_success(String typed, String verb)
            throws InterruptedException {
        assertThat(bot.refusal("alice", typed)).contains("`" + verb + " cluster from` needs a source");
        assertThat(bot.journal.runs()).isEmpty();
    }

    @Test
    void a_shorthand_keeps_its_reason() throws InterruptedException {
        var card = ((Notice.CardShown) bot.reply("alice", "snapshot because we Upgrade")).card();
        assertThat(card.request().plan().ask().reason()).contains("we Upgrade");
    }

    @Test
    void the_same_ask_leads_to_the_plan_that_waits_and_an_expired_one_can_be_asked_again() throws InterruptedException {
        bot.cluster.wipeMemberData(2);
        var plan = bot.plan("replace member 10.0.1.2 because it died");
        assertThat(bot.answer("alice", "replace member 10.0.1.2 because it died"))
                .contains(plan);
        assertThat(bot.journal.runs()).hasSize(1);
        bot.clock.advance(Duration.ofMinutes(16));
        bot.tick();
        bot.awaits(RunState.EXPIRED);
        assertThat(bot.refusal("bob", "approve " + plan)).contains("expired", "ask again " + plan);
        assertThat(bot.answer("bob", "brief " + plan)).containsPattern("Nobody voted before \\S+ \\S+ UTC");
        assertThat(bot.plan("ask again " + plan)).isNotEqualTo(plan);
    }

    @Test
    void a_member_that_was_killed_is_started_with_its_own_data() throws InterruptedException {
        var member = bot.cluster.memberOn(2);
        bot.cluster.kill(2);
        bot.runs("restart member 10.0.1.2");
        assertThat(bot.outcome().text()).startsWith("done");
        assertThat(bot.cluster.memberOn(2)).isEqualTo(member);
        assertThat(bot.answer("alice", "health")).contains("3 of 3 members");
    }

    @Test
    void the_leader_hands_over_before_it_restarts() throws InterruptedException {
        bot.runs("restart member 10.0.1." + bot.leading());
        assertThat(bot.outcome().text()).startsWith("done");
        assertThat(bot.kinds()).startsWith("MoveLeader StopMember");
    }

    @Test
    void the_asker_is_not_told_to_approve_and_is_told_how_to_withdraw() throws InterruptedException {
        bot.cluster.wipeMemberData(2);
        var plan = bot.plan("replace member 10.0.1.2 because it died");

        assertThat(bot.refusal("alice", "yes")).contains("not alice").doesNotContain("Say `approve");
        assertThat(bot.refusal("alice", "undo")).contains("`withdraw " + plan);
        assertThat(bot.refusal("bob", "proceed")).contains("`approve " + plan);
        assertThat(bot.refusal("bob", "hold on")).contains("has not begun").doesNotContain("deny");
        assertThat(bot.refusal("bob", "reject " + plan)).contains("`deny " + plan);

        bot.says("alice", "withdraw " + plan);
        bot.awaits(RunState.DENIED);
        assertThat(bot.refusal("alice", "withdraw " + plan)).contains("is over: withdrawn");
        assertThat(bot.answer("alice", "status " + plan)).contains("  withdrawn  ");
    }
}
