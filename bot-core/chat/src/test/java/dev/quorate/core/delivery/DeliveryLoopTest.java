package dev.quorate.core.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.delivery.ScriptedClient.Fate;
import dev.quorate.core.delivery.ScriptedClient.Standing;
import dev.quorate.core.delivery.channel.ChatCaller;
import dev.quorate.core.delivery.channel.DeliveryContext;
import dev.quorate.core.delivery.channel.Edit;
import dev.quorate.core.delivery.chat.ChatLimits;
import dev.quorate.core.delivery.chat.Result;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.memory.MemoryAuditRecord;
import dev.quorate.core.port.store.Outbox;
import dev.quorate.core.run.RunState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

public final class DeliveryLoopTest {
    private final VirtualDispatcher post = new VirtualDispatcher();
    private final Story story = Story.of(post, 1);

    @Test
    void a_run_reads_from_its_card_to_its_end() {
        story.whole(0, 2);
        post.run(Duration.ofMinutes(5));
        DeliveryAudit.of(post, "a run");
        var card = post.chat.standing().getFirst();
        assertThat(card.text()).isEqualTo("card run-1 done end");
        assertThat(card.thread).isEmpty();
        assertThat(texts().stream().flatMap(String::lines))
                .containsSubsequence(
                        "line run-1 approved",
                        "line run-1 begins 1",
                        "excerpt of step 1, 8 lines",
                        "line run-1 proven 1",
                        "line run-1 begins 2",
                        "excerpt of step 2, 8 lines",
                        "line run-1 proven 2",
                        "line run-1 done")
                .contains("file run-1-1.log");
        assertThat(post.chat.standing().stream().skip(1))
                .allMatch(message -> message.thread.equals(Optional.of(card.ts)));
    }

    @Test
    void the_plan_follows_the_start_of_a_run_that_is_over_before_the_chat_has_heard_of_it() {
        var waiting = Samples.card(story.run(), RunState.WAITING, "c0");
        post.at(Duration.ZERO, story.place(), waiting);
        story.changed(5_000, RunState.RUNNING, "approved");
        post.at(Duration.ofSeconds(5), story.place(), new Notice.PlanAttached(waiting.card()));
        story.heard(5_000, 1, "journal");
        story.step(5_000, 1, Notice.StepState.VERIFIED, "proven");
        story.changed(5_000, RunState.DONE, "done");
        post.run(Duration.ofMinutes(5));

        assertThat(texts().stream().skip(1).map(text -> text.replaceFirst("plan-\\w+", "plan")))
                .containsExactly(
                        "approved",
                        "file plan.txt",
                        "excerpt of step 1, 1 lines",
                        "proven",
                        "done",
                        "file run-1-1.log");
    }

    @Test
    void a_run_asked_in_a_thread_stays_there_and_its_card_is_shown_to_the_channel_too() {
        var inside = Story.inThread(post, 2);
        inside.whole(0, 1);
        post.run(Duration.ofMinutes(5));
        DeliveryAudit.of(post, "in a thread");
        assertThat(post.chat.standing().getFirst().broadcast).isTrue();
        assertThat(post.chat.standing()).allMatch(message -> message.thread.equals(Optional.of("1700000000.000002")));
    }

    @Test
    void the_wire_can_find_where_the_card_of_a_plan_is() {
        story.card(0, RunState.WAITING, "c0");
        post.run(Duration.ofMinutes(1));
        var ts = post.chat.standing().getFirst().ts;
        var digest = Samples.request().digest().hex();
        assertThat(post.outbox.metadata("chat", "plan/" + digest)).hasValue("run-1");
        assertThat(post.outbox.metadata("chat", "card/run-1")).hasValue("C00000001 " + ts);
        assertThat(post.outbox.metadata("chat", "root/run-1")).hasValue("C00000001 " + ts);
        assertThat(post.outbox.metadata("chat", "thread/C00000001/" + ts)).hasValue("run-1");
    }

    /// Layout is the most costly part, and with a hundred channels a card must wait on nearly every turn.
    @Test
    void a_card_is_laid_out_when_it_may_go_and_not_at_each_turn_before() {
        for (var number = 1; number <= 8; number++) {
            Story.of(post, number).whole(0, 3);
        }
        post.run(Duration.ofMinutes(10));
        DeliveryAudit.of(post, "eight channels");
        assertThat(post.rendering.cards())
                .isEqualTo(post.chat.standing().stream()
                        .filter(message -> message.text().startsWith("card "))
                        .mapToInt(message -> message.texts.size())
                        .sum());
    }

    @Test
    void cards_that_wait_while_edits_must_pause_become_one_edit_and_every_line_is_told() {
        story.card(0, RunState.WAITING, "c0");
        for (var i = 1; i <= 40; i++) {
            story.step(1_000 + i * 100, 1, Notice.StepState.STARTED, "line " + i);
            story.card(1_000 + i * 100, RunState.RUNNING, "c" + i);
        }
        post.run(Duration.ofMinutes(5));
        DeliveryAudit.of(post, "a storm of cards");
        assertThat(post.chat.standing().getFirst().texts.size()).isBetween(3, 20);
    }

    @Test
    void a_timeout_after_the_chat_had_it_doubles_nothing() {
        story.card(0, RunState.WAITING, "c0");
        story.said(10, "line one");
        story.said(20, "line two");
        fail("post C00000001", Fate.BROKEN_AFTER, Fate.BROKEN_AFTER, Fate.BROKEN_BEFORE);
        post.run(Duration.ofMinutes(5));
        DeliveryAudit.of(post, "timeouts");
    }

    @Test
    void a_file_that_the_chat_took_before_the_answer_broke_off_is_there_once() {
        story.whole(0, 1);
        fail("upload", Fate.BROKEN_AFTER, Fate.BROKEN_AFTER);
        post.run(Duration.ofMinutes(5));
        DeliveryAudit.of(post, "upload");
        assertThat(texts().stream().filter(text -> text.startsWith("file"))).hasSize(1);
    }

    @Test
    void the_file_of_an_answer_that_never_gets_through_holds_up_nobody_and_is_not_claimed() {
        post.chat.script(method -> method.equals("upload") ? Fate.UNREACHED : Fate.WELL);
        post.at(Duration.ZERO, story.place(), preview());
        story.said(10, "line two");
        post.run(Duration.ofSeconds(3));
        assertThat(texts()).containsExactly("preview", "line two");
        post.run(Duration.ofSeconds(20));
        assertThat(texts()).containsExactly("The file of this message did not arrive.\npreview", "line two");

        post.chat.script(_ -> Fate.WELL);
        // These use up the burst, so that the file has to wait for its turn.
        story.said(300_000, "line three");
        story.said(300_000, "line four");
        post.at(Duration.ofMinutes(5), story.place(), preview());
        post.run(Duration.ofMinutes(10));
        assertThat(texts()).endsWith("preview", "file plan.txt");
    }

    @Test
    void the_file_of_an_answer_outlasts_an_outage_of_the_whole_chat() {
        var back = after(Duration.ofMinutes(30));
        post.chat.script(_ -> texts().isEmpty() || post.clock.now().isAfter(back) ? Fate.WELL : Fate.UNREACHED);
        post.at(Duration.ZERO, story.place(), preview());
        post.run(Duration.ofMinutes(35));
        assertThat(texts()).startsWith("preview", "file plan.txt");
    }

    @Test
    void a_private_answer_is_posted_for_all_only_if_it_needs_a_file() {
        for (var text : List.of("a short answer", PlainRendering.NEEDS_A_FILE)) {
            post.at(Duration.ZERO, story.place(), new Notice.Answered(text, Notice.Audience.ASKER));
        }
        post.run(Duration.ofMinutes(1));
        assertThat(texts()).containsExactly(PlainRendering.NEEDS_A_FILE, "file answer.txt");
    }

    @Test
    void the_chat_says_when_to_go_on_and_nothing_is_called_before() {
        story.whole(0, 1);
        fail("post C00000001", Fate.TOO_FAST, Fate.WELL, Fate.TOO_FAST);
        post.run(Duration.ofMinutes(5));
        DeliveryAudit.of(post, "429");
    }

    @Test
    void a_limit_on_posts_does_not_keep_approve_on_the_card() {
        story.card(0, RunState.WAITING, "c0");
        post.run(Duration.ofSeconds(5));
        post.chat.script(method -> method.startsWith("post") ? Fate.TOO_FAST : Fate.WELL);
        story.changed(6_000, RunState.RUNNING, "line approved");
        story.card(6_000, RunState.RUNNING, "c1");
        post.run(Duration.ofSeconds(7));
        assertThat(texts()).containsExactly("card run-1 running c1");
    }

    @Test
    void old_messages_are_edited_at_a_tenth_of_the_pace_and_take_nothing_from_the_others() {
        var dialect = new PlainDialect();
        var chatCaller = new ChatCaller<>(
                new DeliveryContext<>(
                        post.chat,
                        post.outbox,
                        post.auditRecord,
                        new MemoryAuditRecord().toStore().spool(),
                        post.rendering,
                        _ -> List.of(),
                        post.clock,
                        dialect,
                        ChatLimits.SharedLimiters.of(dialect.limits()),
                        Runnable::run),
                "C1");
        var calls = new ArrayList<String>();
        for (var second = 0; second < 100; second += 2) {
            for (var id : List.of(PlainDialect.OLD, "new")) {
                if (!(chatCaller.update(id, new Edit.LiveJournal<>("card"), 0, post.clock.now())
                        instanceof Result.Later)) {
                    calls.add(id);
                }
            }
            post.clock.advance(Duration.ofSeconds(2));
        }
        assertThat(calls).filteredOn("new"::equals).hasSize(50);
        assertThat(calls).filteredOn(PlainDialect.OLD::equals).hasSize(5);
    }

    @Test
    void what_the_chat_refuses_for_good_goes_as_a_plain_sentence_and_holds_up_nobody() {
        story.card(0, RunState.WAITING, "c0");
        story.said(10, "too long");
        story.said(20, "line two");
        post.chat.refuse("too long", new Result.Refused<>("msg_too_long", "", Result.Scope.MESSAGE));
        post.run(Duration.ofMinutes(5));
        assertThat(post.outbox.isEmpty()).isTrue();
        assertThat(texts()).endsWith("line two");
    }

    @Test
    void a_card_that_somebody_deleted_is_posted_again_and_begins_another_thread() {
        story.card(0, RunState.WAITING, "c0");
        story.card(60_000, RunState.RUNNING, "c1");
        post.run(Duration.ofSeconds(30));
        var first = post.chat.standing().getFirst();
        post.chat.delete(first);
        post.run(Duration.ofMinutes(5));
        assertThat(texts()).containsExactly("card run-1 running c1");
        assertThat(post.chat.standing().getFirst().thread).isEmpty();
        assertThat(post.outbox.isEmpty()).isTrue();
    }

    @Test
    void the_tail_of_a_journal_is_one_message_that_is_edited_every_three_seconds_at_most() {
        story.card(0, RunState.WAITING, "c0");
        story.step(500, 1, Notice.StepState.STARTED, "line begins");
        for (var i = 0; i < 300; i++) {
            story.heard(1_000 + i * 100, 1, "journal " + i);
        }
        story.step(31_500, 1, Notice.StepState.VERIFIED, "line proven");
        post.run(Duration.ofMinutes(5));
        DeliveryAudit.of(post, "a tail");
        var tail = post.chat.standing().stream()
                .filter(message -> message.text().startsWith("excerpt"))
                .toList();
        assertThat(tail).hasSize(1);
        assertThat(tail.getFirst().texts.size()).isBetween(5, 13);
    }

    @Test
    void a_late_file_that_the_chat_had_before_the_process_ended_is_known_again_though_a_step_ended_since() {
        story.card(0, RunState.RUNNING, "c0");
        for (var step = 1; step <= 3; step++) {
            story.heard(step * 10_000L, step, "journal " + step);
            story.step(step * 10_000L + 100, step, Notice.StepState.VERIFIED, "line proven " + step);
        }
        story.heard(599_000, 4, "journal 4");
        var crashed = new boolean[1];
        post.chat.script(method -> {
            if (post.clock.now().isBefore(after(Duration.ofMinutes(10)))) {
                return Fate.UNREACHED;
            }
            if (!method.equals("upload") || crashed[0]) {
                return Fate.WELL;
            }
            crashed[0] = true;
            post.outbox.put(
                    post.clock.now(),
                    List.of(new Outbox.Outgoing(
                            story.place(), Samples.step(story.run(), 4, Notice.StepState.VERIFIED, "line proven 4"))));
            return Fate.CRASH_AFTER;
        });
        post.run(Duration.ofMinutes(20));
        assertThat(post.crashes()).isEqualTo(1);
        DeliveryAudit.of(post, "in doubt");
        assertThat(texts().stream().filter(text -> text.startsWith("file")))
                .containsExactly("file run-1-late.log", "file run-1-4.log");
        assertThat(texts()).containsOnlyOnce("late 3 journals");
        assertThat(post.chat.standing())
                .filteredOn(message -> message.text().equals("file run-1-4.log"))
                .as("the title tells apart files that begin in the same second")
                .singleElement()
                .matches(message -> message.title.matches(".*:\\d\\d\\.\\d{3} UTC"));
    }

    @Test
    void a_second_attempt_at_a_step_has_a_journal_of_its_own() {
        story.card(0, RunState.RUNNING, "c0");
        story.heard(1_000, 1, "journal a");
        story.step(2_000, 1, Notice.StepState.FAILED, "line failed");
        story.heard(3_000, 1, "journal b");
        story.step(60_000, 1, Notice.StepState.VERIFIED, "line proven");
        post.run(Duration.ofMinutes(5));
        DeliveryAudit.of(post, "two attempts");
        assertThat(texts().stream().filter(text -> text.startsWith("file"))).hasSize(2);
    }

    @Test
    void approvers_are_called_once_and_reminded_once_and_the_asker_is_not_among_them() {
        post.approvers(_ -> List.of("alice", "U000000BOB"));
        story.card(0, RunState.WAITING, "c0");
        story.card(60_000, RunState.WAITING, "c1");
        post.run(Duration.ofMinutes(6));
        assertThat(texts()).containsExactly("card run-1 waiting c1", "call U000000BOB");
        post.run(Duration.ofMinutes(20));
        assertThat(texts()).containsExactly("card run-1 waiting c1", "call U000000BOB", "reminder U000000BOB");
    }

    @Test
    void nobody_is_reminded_of_what_is_decided() {
        post.approvers(_ -> List.of("U000000BOB"));
        story.card(0, RunState.WAITING, "c0");
        story.card(60_000, RunState.DENIED, "c1");
        post.run(Duration.ofMinutes(20));
        assertThat(texts()).containsExactly("card run-1 denied c1", "call U000000BOB");
    }

    /// Meanwhile another bot has posted the rest and edited the card to its final state.
    @Test
    void a_bot_that_was_frozen_and_leads_no_more_posts_edits_and_uploads_nothing() {
        story.card(0, RunState.RUNNING, "c0");
        post.run(Duration.ofMinutes(1));
        post.outbox.isOurs(false);
        story.heard(60_000, 1, "journal 1");
        story.step(60_000, 1, Notice.StepState.VERIFIED, "line proven");
        story.card(60_000, RunState.RUNNING, "c1");
        post.run(Duration.ofMinutes(5));
        assertThat(texts()).containsExactly("card run-1 running c0");
        post.outbox.isOurs(true);
        post.run(Duration.ofMinutes(10));
        DeliveryAudit.of(post, "leads again");
        assertThat(texts()).contains("card run-1 running c1", "line proven");
    }

    private Notice preview() {
        return new Notice.PlanPreviewed(
                Samples.card(story.run(), RunState.WAITING, "").card(), "");
    }

    private List<String> texts() {
        return post.chat.standing().stream().map(Standing::text).toList();
    }

    private void fail(String method, Fate... fates) {
        var left = new ArrayDeque<>(List.of(fates));
        post.chat.script(called -> called.equals(method) && !left.isEmpty() ? left.removeFirst() : Fate.WELL);
    }

    public static Instant after(Duration time) {
        return VirtualDispatcher.START.plus(time);
    }
}
