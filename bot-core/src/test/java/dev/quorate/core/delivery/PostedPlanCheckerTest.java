package dev.quorate.core.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Url;
import dev.quorate.core.delivery.ScriptedClient.Fate;
import dev.quorate.core.delivery.ScriptedClient.Standing;
import dev.quorate.core.port.store.Store;
import dev.quorate.core.rehearsal.MemoryAuditRecord;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// At each vote the bot checks whether the plan is still shown in the chat.
final class PostedPlanCheckerTest {
    private static final String DELETED = "the message was deleted, and I am posting it again";

    private final Store store = new MemoryAuditRecord().toStore();
    private final VirtualDispatcher post = new VirtualDispatcher(store);
    private final Story story = Story.of(post, 1);
    private final PostedPlanChecker plans = new PostedPlanChecker(
            post.chat, store, new PlainDialect(), _ -> new Url("http", "10.0.1.1", 2379), () -> {}, post.clock);

    @BeforeEach
    void ask() {
        store.auditRecord().append(story.run(), 0, Samples.AT, new RunEvent.Proposed(Samples.request(), story.place()));
    }

    @Test
    void a_plan_can_be_read_as_long_as_its_card_exists() {
        assertThat(plans.whyUnreadable(story.run())).contains("its card has not been posted yet");
        isPosted();
        assertThat(plans.whyUnreadable(story.run())).isEmpty();
    }

    @Test
    void a_card_that_somebody_deleted_is_posted_again_and_votes_count_from_then_on() {
        isPosted();
        var first = post.chat.standing().getFirst();
        post.chat.delete(first);
        assertThat(plans.whyUnreadable(story.run())).contains(DELETED);
        assertThat(plans.whyUnreadable(story.run())).contains(DELETED);
        post.collect();
        post.run(Duration.ofMinutes(2));
        assertThat(texts()).containsExactly("card run-1 waiting ");
        assertThat(post.chat.standing().getFirst().thread).isEmpty();
        assertThat(plans.whyUnreadable(story.run())).isEmpty();
    }

    @Test
    void a_file_that_somebody_deleted_is_posted_again() {
        post.rendering.hideSteps();
        isPosted();
        assertThat(plans.whyUnreadable(story.run())).isEmpty();
        post.chat.delete(post.chat.standing().getLast());
        post.clock.advance(Duration.ofSeconds(10));
        assertThat(plans.whyUnreadable(story.run())).contains(DELETED);
        post.collect();
        post.run(Duration.ofMinutes(2));
        assertThat(texts()).hasSize(2).last().isEqualTo("file plan-" + Samples.PLAN + ".txt");
        assertThat(plans.whyUnreadable(story.run())).isEmpty();
    }

    @Test
    void a_file_that_an_earlier_version_posted_is_posted_again_before_it_counts() {
        post.rendering.hideSteps();
        isPosted();
        store.outbox().markDelivered("chat", List.of(), Map.of("whole/" + story.run(), "file"));
        assertThat(plans.whyUnreadable(story.run())).contains(DELETED);
        post.collect();
        post.run(Duration.ofMinutes(2));
        assertThat(plans.whyUnreadable(story.run())).isEmpty();
    }

    @Test
    void a_plan_in_several_messages_can_be_read_as_long_as_all_of_them_exist() {
        post.rendering.hideSteps();
        post.chat.filesAppearAfter(Duration.ofDays(1));
        isPosted();
        post.run(Duration.ofMinutes(3));
        var parts = parts();
        assertThat(parts).hasSizeGreaterThan(2);
        assertThat(plans.whyUnreadable(story.run())).isEmpty();
        post.chat.delete(parts.getFirst());
        post.clock.advance(Duration.ofSeconds(10));
        assertThat(plans.whyUnreadable(story.run())).contains(DELETED);
        post.collect();
        post.run(Duration.ofMinutes(5));
        assertThat(parts()).hasSize(2 * parts.size() - 1);
        assertThat(plans.whyUnreadable(story.run())).isEmpty();
    }

    @Test
    void nobody_approves_while_the_chat_does_not_say_whether_the_plan_is_there() {
        isPosted();
        for (var fate : List.of(Fate.TOO_FAST, Fate.UNREACHED, Fate.BROKEN_BEFORE)) {
            post.clock.advance(Duration.ofSeconds(10));
            post.chat.script(_ -> fate);
            assertThat(plans.whyUnreadable(story.run())).contains("Chat does not answer whether it is still there");
        }
        post.chat.script(_ -> Fate.WELL);
        post.clock.advance(Duration.ofSeconds(10));
        assertThat(plans.whyUnreadable(story.run())).isEmpty();
        assertThat(texts()).containsExactly("card run-1 waiting c0");
    }

    @Test
    void a_thousand_votes_at_once_ask_the_chat_once_and_for_one_new_card() {
        isPosted();
        var before = post.chat.calledInAll();
        for (var vote = 0; vote < 1_000; vote++) {
            assertThat(plans.whyUnreadable(story.run())).isEmpty();
        }
        assertThat(post.chat.calledInAll()).isEqualTo(before + 1);
        post.chat.delete(post.chat.standing().getFirst());
        post.clock.advance(Duration.ofSeconds(10));
        for (var vote = 0; vote < 1_000; vote++) {
            assertThat(plans.whyUnreadable(story.run())).contains(DELETED);
        }
        assertThat(post.chat.calledInAll()).isEqualTo(before + 2);
        assertThat(store.outbox().pending("chat", 0, 10_000)).hasSize(1);
    }

    private void isPosted() {
        story.card(0, RunState.WAITING, "c0");
        post.run(Duration.ofMinutes(1));
    }

    private List<Standing> parts() {
        return post.chat.standing().stream()
                .filter(one -> one.text().startsWith("All of plan "))
                .toList();
    }

    private List<String> texts() {
        return post.chat.standing().stream().map(Standing::text).toList();
    }
}
