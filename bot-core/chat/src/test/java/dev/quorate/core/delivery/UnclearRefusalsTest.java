package dev.quorate.core.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.delivery.ScriptedClient.Standing;
import dev.quorate.core.delivery.chat.Result;
import dev.quorate.core.layout.MentionText;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.run.RunState;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/// A proxy in front of the chat rejects what looks like a shell command and passes everything else, or the chat
/// refuses with an unknown error code.
final class UnclearRefusalsTest {
    private static final Result.Refused<String> FORBIDDEN = new Result.Refused<>("http_403", "", Result.Scope.UNCLEAR);

    private final VirtualDispatcher post = new VirtualDispatcher();
    private final Story story = Story.of(post, 1);

    @Test
    void a_card_that_does_not_get_through_is_replaced_by_words_at_once_and_holds_up_nobody() {
        post.approvers(_ -> List.of("U000000BOB"));
        post.chat.refuse("card run-1", FORBIDDEN);
        story.card(0, RunState.WAITING, "c0");
        story.said(100, "line one");
        post.run(Duration.ofSeconds(20));
        assertThat(texts()).element(1).isEqualTo("line one");
        post.run(Duration.ofMinutes(1));
        assertThat(texts().getLast()).endsWith("approve " + Samples.PLAN + " @U000000BOB");
        assertThat(post.outbox.isEmpty()).isTrue();
    }

    /// The first words of a line would be rejected just like the whole line.
    @Test
    void of_a_line_that_does_not_get_through_stays_what_is_ours() {
        post.chat.refuse("rm -rf", FORBIDDEN);
        story.card(0, RunState.RUNNING, "c0");
        story.step(100, 4, Notice.StepState.FAILED, "step 4 failed: rm -rf");
        story.said(200, "it ran rm -rf");
        story.said(300, "line three");
        post.run(Duration.ofSeconds(20));
        assertThat(texts())
                .hasSize(4)
                .anyMatch(text -> text.contains("step 4: failed") && text.contains("http_403"))
                .endsWith("line three");
        assertThat(post.outbox.isEmpty()).isTrue();
    }

    @Test
    void a_card_whose_edit_does_not_get_through_says_in_words_how_things_stand() {
        story.card(0, RunState.RUNNING, "c0");
        story.card(20_000, RunState.DONE, "rm -rf");
        story.said(20_100, "line one");
        post.chat.refuse("rm -rf", FORBIDDEN);
        post.run(Duration.ofSeconds(40));
        assertThat(texts()).hasSize(2).endsWith("line one").first().asString().contains("done");
        assertThat(post.outbox.isEmpty()).isTrue();
    }

    @Test
    void the_card_that_is_to_be_approved_stays_where_its_edit_does_not_get_through() {
        story.card(0, RunState.WAITING, "c0");
        story.card(20_000, RunState.WAITING, "rm -rf");
        post.chat.refuse("rm -rf", FORBIDDEN);
        post.run(Duration.ofSeconds(40));
        assertThat(texts()).containsExactly("card run-1 waiting c0");
        assertThat(post.outbox.isEmpty()).isTrue();
    }

    @Test
    void whoever_asked_is_told_in_our_words_what_does_not_get_through() {
        post.chat.refuse("rm -rf", FORBIDDEN);
        post.at(Duration.ZERO, story.place(), new Notice.Answered("I did not run rm -rf.", Notice.Audience.ASKER));
        post.run(Duration.ofSeconds(20));
        assertThat(post.chat.whispers()).singleElement().asString().contains("http_403");
    }

    @Test
    void where_a_plan_gets_through_in_no_form_people_are_told_that_nobody_can_approve_there() {
        post.rendering.hideSteps();
        post.chat.refuse("file plan", FORBIDDEN);
        post.chat.refuse("All of plan", FORBIDDEN);
        story.card(0, RunState.WAITING, "c0");
        story.card(20_000, RunState.WAITING, "c1");
        post.run(Duration.ofSeconds(40));
        assertThat(texts()).hasSize(2).last().asString().contains("http_403", "another chat");
        assertThat(post.outbox.isEmpty()).isTrue();
    }

    /// The chat answers queries, but for five minutes accepts nothing in that channel.
    @Test
    void what_a_channel_refuses_without_a_reason_is_all_told_when_it_takes_something_again() {
        story.whole(0, 2);
        post.run(Duration.ofSeconds(1));
        post.chat.refuse("", FORBIDDEN);
        post.run(Duration.ofMinutes(5));
        assertThat(post.chat.calledInAll()).as("it asks a few times a minute").isLessThan(30);
        post.chat.relent();
        post.run(Duration.ofMinutes(12));
        DeliveryAudit.of(post, "five minutes");
    }

    @Test
    void a_line_whose_post_always_breaks_off_does_not_keep_a_later_card_from_being_posted() {
        post.chat.breakOff("line one");
        story.said(0, "line one");
        story.card(100, RunState.WAITING, "c0");
        post.run(Duration.ofMinutes(1));
        assertThat(texts())
                .hasSize(2)
                .endsWith("card run-1 waiting c0")
                .first()
                .asString()
                .startsWith("line one (Chat refused");
    }

    @Test
    void a_refusal_says_to_mention_the_bot_only_where_a_bare_command_is_not_heard() {
        var refusal = new Refusal(RefusalCode.UNSPECIFIED, "No.", "Not yet.", "Say `status`.");
        story.card(0, RunState.WAITING, "c0");
        post.run(Duration.ofSeconds(10));
        var belowCard =
                PlainDialect.thread(story.channel(), post.chat.standing().getFirst().ts, "bob");
        post.at(Duration.ofSeconds(10), belowCard, new Notice.Refused(refusal, Notice.Audience.ROOM));
        post.at(Duration.ofSeconds(20), story.place(), new Notice.Refused(refusal, Notice.Audience.ROOM));
        post.run(Duration.ofSeconds(30));
        assertThat(texts()).endsWith(refusal.text(), refusal.text() + "\n" + MentionText.MENTION_HINT);

        var hint = Refusal.hint(RefusalCode.NOT_UNDERSTOOD, "Which plan?", "Say `status`.");
        post.at(Duration.ofSeconds(50), story.place(), new Notice.Refused(hint, Notice.Audience.ROOM));
        post.run(Duration.ofSeconds(60));
        assertThat(texts().getLast()).contains("Which plan?").doesNotContain(MentionText.MENTION_HINT);
    }

    @Test
    void a_private_answer_that_cannot_be_sent_does_not_become_public() {
        post.chat.refuse("a secret", new Result.Refused<>("no", "", Result.Scope.MESSAGE));
        post.at(Duration.ZERO, story.place(), new Notice.Answered("a secret", Notice.Audience.ASKER));
        post.run(Duration.ofSeconds(20));
        assertThat(texts()).containsExactly("I have an answer that I cannot post here.");
    }

    private List<String> texts() {
        return post.chat.standing().stream().map(Standing::text).toList();
    }
}
