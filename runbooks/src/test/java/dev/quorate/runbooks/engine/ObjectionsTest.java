package dev.quorate.runbooks.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.port.chat.IncomingMessage.Addressing;
import dev.quorate.core.run.RunState;
import dev.quorate.runbooks.stage.OutboxBot;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Informal words against a plan decide nothing, and are told what would.
final class ObjectionsTest {
    private static final String TITLE = "\"replace member 10.0.1.2";
    private static final List<String> OBJECTIONS = List.of(
            "do NOT touch 10.0.1.2",
            "Don\u2019t touch node2!",
            "leave node2 alone",
            "hands off",
            "that's the wrong host");

    private final OutboxBot room = new OutboxBot();

    @AfterEach
    void close() {
        room.close();
    }

    @Test
    void a_waiting_plan_is_named_with_the_command_that_ends_it_also_if_the_words_are_overheard()
            throws InterruptedException {
        var plan = room.plan();
        for (var words : OBJECTIONS) {
            for (var addressing : List.of(Addressing.ADDRESSED, Addressing.OVERHEARD)) {
                assertThat(room.reply("bob", words, addressing).text())
                        .as(words)
                        .contains("does not stop a run or deny a plan", TITLE, "`deny " + plan + " because ...`");
            }
        }
        assertThat(room.reply("alice", "hands off").text()).contains("`withdraw " + plan + "`");
        assertThat(room.reply("bob", "wait, node2 is fine").text()).contains("`deny " + plan);
        assertThat(room.record()).hasSize(1);
    }

    @Test
    void an_asker_who_no_longer_wants_the_plan_is_told_to_withdraw_it() throws InterruptedException {
        var plan = room.plan();
        for (var words : List.of("nvm scrap that", "kill my plan", "how do i withdraw this")) {
            assertThat(room.reply("alice", words).text()).as(words).contains("`withdraw " + plan + "`");
        }
        assertThat(room.record()).hasSize(1);
    }

    @Test
    void a_complaint_that_names_what_must_not_be_lost_is_diagnosed_while_no_plan_is_open() throws InterruptedException {
        var words =
                "etcd stopped working after member add. I do not want to delete the data. how do I go back or forward?";

        assertThat(room.reply("bob", words).text()).startsWith("prod-eu is ").doesNotContain("nothing to stop");
    }

    @Test
    void a_run_is_named_with_stop_and_goes_on() throws Exception {
        var plan = room.plan();
        var answer = new CompletableFuture<String>();
        room.interceptor.before(
                "Fence",
                () -> answer.complete(room.reply("carol", "do NOT touch 10.0.1.2", Addressing.OVERHEARD)
                        .text()));
        room.reply("bob", "approve " + plan);
        room.awaits(RunState.DONE);
        assertThat(answer.get()).contains("does not stop a run", TITLE, "`stop " + plan + "`");
    }

    @Test
    void without_a_plan_it_says_so_and_advises_nothing_for_the_host() throws InterruptedException {
        room.cluster.wipeMemberData(2);
        for (var words : OBJECTIONS) {
            assertThat(room.reply("bob", words).text())
                    .contains("No plan is open")
                    .doesNotContainIgnoringCase("replace");
        }
    }

    @Test
    void overheard_words_that_concern_no_open_plan_get_no_answer() throws InterruptedException {
        room.hears(room.said("bob", "do not touch 10.0.1.2", Addressing.OVERHEARD));
        room.awaitEmptyInbox();
        room.plan();
        for (var talk : List.of("do not touch 10.0.1.9", "don't worry about it", "wait for the logs")) {
            room.hears(room.said("bob", talk, Addressing.OVERHEARD));
        }
        room.awaitEmptyInbox();
        assertThat(room.texts()).noneMatch(text -> text.contains("does not stop a run"));
    }

    @Test
    void unknown_words_may_be_an_objection_while_a_plan_waits_but_a_question_is_none() throws InterruptedException {
        var plan = room.plan();
        for (var words : List.of("10.0.1.2 belongs to Maria", "node2 is not yours")) {
            assertThat(room.reply("bob", words).text())
                    .contains(
                            "I am not sure what you mean.",
                            "does not stop a run or deny a plan",
                            "`deny " + plan + " because ...`");
        }
        assertThat(room.reply("bob", "node2 does not start").text()).startsWith("prod-eu ");
        assertThat(room.reply("bob", "wait, is etcd ok?").text()).startsWith("prod-eu ");
    }
}
