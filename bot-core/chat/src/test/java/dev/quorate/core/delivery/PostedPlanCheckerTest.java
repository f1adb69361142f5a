package dev.quorate.core.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.approval.PlanProof;
import dev.quorate.core.approval.PlanProof.Basis;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.delivery.ScriptedClient.Fate;
import dev.quorate.core.delivery.ScriptedClient.Standing;
import dev.quorate.core.delivery.channel.MessageIndex;
import dev.quorate.core.port.chat.PlanCheck;
import dev.quorate.core.port.memory.MemoryAuditRecord;
import dev.quorate.core.port.store.Store;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// At each vote the bot checks whether the plan is still shown in the chat.
final class PostedPlanCheckerTest {
    private static final String DELETED = "the message was deleted or changed, and I am posting it again";

    private final Store store = new MemoryAuditRecord().toStore();
    private final VirtualDispatcher post = new VirtualDispatcher(store);
    private final Story story = Story.of(post, 1);
    private PostedPlanChecker<String> plans = checkerFor(new PlainDialect());

    @BeforeEach
    void ask() {
        store.auditRecord()
                .append(story.run(), 0, Samples.AT, new RunEvent.Proposed(Samples.request(), story.place(), List.of()));
    }

    @Test
    void a_plan_can_be_read_as_long_as_its_card_exists() {
        assertThat(whyUnreadable()).contains("its card has not been posted yet");
        isPosted();
        assertThat(whyUnreadable()).isEmpty();
    }

    @Test
    void a_card_that_somebody_deleted_is_posted_again_and_votes_count_from_then_on() {
        isPosted();
        var first = post.chat.standing().getFirst();
        post.chat.delete(first);
        assertThat(whyUnreadable()).contains(DELETED);
        assertThat(whyUnreadable()).contains(DELETED);
        post.collect();
        post.run(Duration.ofMinutes(2));
        assertThat(texts()).containsExactly("card run-1 waiting ");
        assertThat(post.chat.standing().getFirst().thread).isEmpty();
        assertThat(whyUnreadable()).isEmpty();
    }

    @Test
    void a_file_that_somebody_deleted_is_posted_again() {
        post.rendering.hideSteps();
        isPosted();
        assertThat(whyUnreadable()).isEmpty();
        post.chat.delete(post.chat.standing().getLast());

        assertThat(whyUnreadable()).contains(DELETED);
        post.collect();
        post.run(Duration.ofMinutes(2));
        assertThat(texts()).hasSize(2).last().isEqualTo("file plan-" + Samples.PLAN + ".txt");
        assertThat(whyUnreadable()).isEmpty();
    }

    @Test
    void a_file_that_is_stored_as_missing_is_posted_again_before_it_counts() {
        post.rendering.hideSteps();
        isPosted();
        store.outbox().markDelivered("chat", List.of(), Map.of("whole/" + story.run(), "missing"));
        assertThat(whyUnreadable()).contains(DELETED);
        post.collect();
        post.run(Duration.ofMinutes(2));
        assertThat(whyUnreadable()).isEmpty();
    }

    @Test
    void a_plan_in_several_messages_can_be_read_as_long_as_all_of_them_exist() {
        post.rendering.hideSteps();
        post.chat.filesAppearAfter(Duration.ofDays(1));
        isPosted();
        post.run(Duration.ofMinutes(3));
        var parts = parts();
        assertThat(parts).hasSizeGreaterThan(2);
        assertThat(whyUnreadable()).isEmpty();
        post.chat.delete(parts.getFirst());

        assertThat(whyUnreadable()).contains(DELETED);
        post.collect();
        post.run(Duration.ofMinutes(5));
        assertThat(parts()).hasSize(2 * parts.size() - 1);
        assertThat(whyUnreadable()).isEmpty();
    }

    @Test
    void a_click_on_the_card_needs_no_call() {
        isPosted();
        var before = post.chat.calledInAll();
        assertThat(proof(true))
                .isEqualTo(new PlanProof(
                        "chat", Basis.CLICKED, List.of(post.chat.standing().getFirst().ts)));
        assertThat(post.chat.calledInAll()).isEqualTo(before);
    }

    @Test
    void where_others_can_edit_a_waiting_card_no_edit_of_ours_hides_theirs() {
        post.useDialect(new PlainDialect(true, false));
        isPosted();
        post.chat.standing().getFirst().texts.add("forged");
        story.card(60_000, RunState.WAITING, "c1");
        post.run(Duration.ofMinutes(2));
        assertThat(texts()).containsExactly("forged");
        story.card(120_000, RunState.DENIED, "c2");
        post.run(Duration.ofMinutes(3));
        assertThat(texts()).containsExactly("card run-1 denied c2");
    }

    @Test
    void a_click_proves_nothing_about_the_file() {
        post.rendering.hideSteps();
        isPosted();
        post.chat.delete(post.chat.standing().getLast());
        assertThat(plans.check(story.run(), true)).isEqualTo(new PlanCheck.NotShown(DELETED));
    }

    @ParameterizedTest
    @EnumSource(names = {"TOO_FAST", "UNREACHED", "BROKEN_BEFORE"})
    void a_failed_lookup_is_retried_and_no_history_is_read(Fate fate) {
        isPosted();
        var calls = new ArrayList<String>();
        post.chat.script(method -> {
            calls.add(method);
            return calls.size() == 1 ? fate : Fate.WELL;
        });
        assertThat(proof(false).basis()).isEqualTo(Basis.CONFIRMED);
        assertThat(calls).containsExactly("get", "get");
    }

    @Test
    void a_card_that_the_chat_does_not_confirm_counts_only_once_its_plan_is_in_plain_messages() {
        isPosted();
        post.chat.script(method -> method.startsWith("post") ? Fate.WELL : Fate.BROKEN_BEFORE);
        assertThat(whyUnreadable().orElseThrow()).contains("does not confirm");
        assertThat(whyUnreadable()).contains("I am posting the plan as plain messages");
        assertThat(MessageIndex.of(post.outbox, "chat").isShownWhole(story.run()))
                .as("the asker has had it")
                .isTrue();
        post.collect();
        post.run(Duration.ofMinutes(3));
        assertThat(parts()).hasSizeGreaterThan(2);
        assertThat(proof(false))
                .isEqualTo(new PlanProof(
                        "chat",
                        Basis.DELIVERED,
                        parts().stream().map(part -> part.ts).toList()));
        plans = checkerFor(new PlainDialect(true, false));
        assertThat(whyUnreadable())
                .as("where others can edit")
                .contains("Chat does not confirm that it is still there");
    }

    @Test
    void a_file_that_the_chat_does_not_confirm_counts_only_once_its_plan_is_in_plain_messages() {
        post.rendering.hideSteps();
        isPosted();
        post.chat.script(method -> method.startsWith("post") ? Fate.WELL : Fate.BROKEN_BEFORE);

        assertThat(plans.check(story.run(), true))
                .isEqualTo(new PlanCheck.NotShown(
                        "Chat does not confirm that it is still there, so I am posting the plan as plain messages"));

        post.collect();
        post.run(Duration.ofMinutes(3));
        assertThat(proof(true).messages()).hasSizeGreaterThan(2).hasSameSizeAs(parts());
    }

    @Test
    void a_card_that_goes_missing_twice_is_replaced_by_plain_messages() {
        isPosted();
        for (var time = 2; time <= 3; time++) {
            post.chat.delete(post.chat.standing().getFirst());
            assertThat(whyUnreadable()).contains(DELETED);
            post.collect();
            post.run(Duration.ofMinutes(time));
        }
        assertThat(proof(false).messages()).hasSizeGreaterThan(2).hasSameSizeAs(parts());
    }

    @Test
    void an_edit_that_crosses_the_end_of_the_plan_leaves_no_waiting_card() {
        isPosted();
        plans = checkerFor(new PlainDialect(false, true));
        post.chat.script(_ -> {
            store.auditRecord().append(story.run(), 1, Samples.AT, new RunEvent.Closed(RunState.EXPIRED, "too late"));
            return Fate.WELL;
        });
        assertThat(whyUnreadable()).isEmpty();
        post.chat.script(_ -> Fate.WELL);
        post.collect();
        post.run(Duration.ofMinutes(2));
        assertThat(texts()).singleElement().asString().startsWith("card run-1 expired");
    }

    @Test
    void a_thousand_votes_on_a_deleted_card_ask_the_chat_once_and_for_one_new_card() {
        isPosted();
        var before = post.chat.calledInAll();
        post.chat.delete(post.chat.standing().getFirst());

        for (var vote = 0; vote < 1_000; vote++) {
            assertThat(whyUnreadable()).contains(DELETED);
        }
        assertThat(post.chat.calledInAll()).isEqualTo(before + 1);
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

    private PostedPlanChecker<String> checkerFor(PlainDialect dialect) {
        return new PostedPlanChecker<>(post.newContext(dialect), _ -> new Url("http", "10.0.1.1", 2379), () -> {});
    }

    private Optional<String> whyUnreadable() {
        return plans.check(story.run(), false) instanceof PlanCheck.NotShown(var why)
                ? Optional.of(why)
                : Optional.empty();
    }

    private PlanProof proof(boolean isFromCard) {
        return ((PlanCheck.Shown) plans.check(story.run(), isFromCard)).proof();
    }
}
