package dev.quorate.chat.console.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.chat.console.NoticeJson;
import dev.quorate.chat.console.Samples;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.run.Place;
import dev.quorate.core.run.RunId;
import dev.quorate.core.run.RunState;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/// When a command is finished, and with which exit code.
final class CommandTrackerTest {
    private final CommandTracker tracker = new CommandTracker("mine", false);

    @TestFactory
    Stream<DynamicTest> a_question_is_finished_by_its_answer() {
        return Map.of(
                        new Notice.Answered("three"),
                        0,
                        Samples.health(true),
                        0,
                        Samples.health(false),
                        1,
                        Samples.refused(),
                        1,
                        Samples.previewed(),
                        0,
                        new Notice.Broken("", "no disk"),
                        1)
                .entrySet()
                .stream()
                .map(row -> DynamicTest.dynamicTest(row.getKey().text(), () -> {
                    var asked = new CommandTracker("mine", false);
                    accept(asked, "other", row.getKey());
                    assertThat(asked.commandState()).isEqualTo(new CommandTracker.Unfinished());
                    accept(asked, "mine", row.getKey());
                    assertThat(asked.commandState()).isEqualTo(new CommandTracker.Finished(row.getValue()));
                }));
    }

    @TestFactory
    Stream<DynamicTest> a_plan_is_followed_until_its_run_is_over_or_needs_somebody() {
        return Stream.of(RunState.values())
                .map(state -> DynamicTest.dynamicTest(state.label(), () -> {
                    var asked = new CommandTracker("mine", false);
                    accept(asked, "mine", Samples.card(RunState.WAITING));
                    accept(asked, "mine", Samples.changed(state));
                    assertThat(asked.commandState()).isEqualTo(expected(state));
                }));
    }

    @Test
    void a_fault_of_the_run_that_is_followed_is_shown_though_it_was_told_in_the_thread_of_its_plan() {
        var voted = new CommandTracker("mine", false);
        accept(voted, "mine", Samples.voted("bob", true));
        assertThat(accept(voted, "alices", new Notice.Broken(Samples.RUN.value(), "its record cannot be written")))
                .isTrue();
        assertThat(accept(voted, "alices", new Notice.Broken("", "another"))).isFalse();
        assertThat(voted.commandState()).isEqualTo(new CommandTracker.Unfinished());
    }

    private static CommandTracker.CommandState expected(RunState state) {
        return switch (state) {
            case WAITING, RUNNING, PAUSED -> new CommandTracker.Unfinished();
            case DONE -> new CommandTracker.Finished(0);
            case FAILED, DENIED, EXPIRED, VOID -> new CommandTracker.Finished(1);
            case NEEDS_PERSON, STOPPED -> new CommandTracker.Finished(4);
        };
    }

    @Test
    void without_waiting_a_posted_plan_a_counted_vote_or_an_order_is_the_end() {
        Stream.of(Samples.card(RunState.WAITING), Samples.voted("bob", true), Samples.changed(RunState.RUNNING))
                .forEach(notice -> {
                    var asked = new CommandTracker("mine", true);
                    accept(asked, "mine", notice);
                    assertThat(asked.commandState()).isEqualTo(new CommandTracker.Finished(0));
                });
    }

    @Test
    void a_vote_that_does_not_count_ends_the_vote_and_not_the_wait_of_whoever_asked() {
        accept(tracker, "mine", Samples.voted("mallory", false));
        assertThat(tracker.commandState()).isEqualTo(new CommandTracker.Finished(1));

        var asker = new CommandTracker("mine", false);
        accept(asker, "mine", Samples.card(RunState.WAITING));
        accept(asker, "mine", Samples.voted("mallory", false));
        assertThat(asker.commandState()).isEqualTo(new CommandTracker.Unfinished());
    }

    @Test
    void an_approver_follows_the_run_in_the_thread_of_whoever_asked() {
        accept(tracker, "mine", Samples.voted("bob", true));
        accept(tracker, "alices", Samples.changed(RunState.RUNNING));
        assertThat(accept(tracker, "alices", Samples.step(1, Notice.StepState.STARTED)))
                .isTrue();
        assertThat(tracker.commandState()).isEqualTo(new CommandTracker.Unfinished());
        accept(tracker, "alices", Samples.changed(RunState.DONE));
        assertThat(tracker.commandState()).isEqualTo(new CommandTracker.Finished(0));
    }

    @Test
    void lines_of_the_run_that_came_before_its_name_was_known_are_caught_up() {
        assertThat(accept(tracker, "alices", Samples.changed(RunState.RUNNING))).isFalse();
        assertThat(accept(tracker, "alices", Samples.changed(RunState.DONE))).isFalse();
        assertThat(tracker.accept(line("mine", Samples.voted("bob", true))))
                .extracting(ChatLine::kind)
                .containsExactly("run", "run", "vote");
        assertThat(tracker.commandState()).isEqualTo(new CommandTracker.Finished(0));
    }

    @Test
    void an_approval_that_is_not_enough_is_finished_when_the_card_shows_it() {
        accept(tracker, "mine", Samples.voted("bob", true));
        accept(tracker, "alices", Samples.card(RunState.WAITING));
        assertThat(tracker.commandState()).isEqualTo(new CommandTracker.Unfinished());
        accept(tracker, "alices", Samples.card(RunState.WAITING, "bob"));
        assertThat(tracker.commandState()).isEqualTo(new CommandTracker.Finished(0));
    }

    @Test
    void a_denial_is_followed_to_the_end_of_the_request_that_it_denies() {
        accept(tracker, "mine", Samples.voted("bob", true));
        accept(tracker, "alices", Samples.card(RunState.WAITING));
        accept(tracker, "alices", Samples.changed(RunState.DENIED));
        assertThat(tracker.commandState()).isEqualTo(new CommandTracker.Finished(1));
    }

    @Test
    void the_last_approval_is_not_finished_by_a_card_that_does_not_show_the_run_yet() {
        accept(tracker, "mine", Samples.voted("bob", true));
        accept(tracker, "alices", Samples.card(RunState.WAITING, "carol", "bob"));
        assertThat(tracker.commandState()).isEqualTo(new CommandTracker.Unfinished());
    }

    @Test
    void a_card_that_is_over_waits_for_the_sentence_that_says_so() {
        accept(tracker, "mine", Samples.card(RunState.WAITING));
        accept(tracker, "mine", Samples.card(RunState.DONE));
        assertThat(tracker.commandState()).isEqualTo(new CommandTracker.AlmostFinished(0));
        accept(tracker, "mine", Samples.step(3, Notice.StepState.VERIFIED));
        assertThat(tracker.commandState()).isEqualTo(new CommandTracker.AlmostFinished(0));
        accept(tracker, "mine", Samples.changed(RunState.DONE));
        assertThat(tracker.commandState()).isEqualTo(new CommandTracker.Finished(0));
    }

    @Test
    void other_runs_and_other_peoples_questions_are_none_of_our_business() {
        accept(tracker, "mine", Samples.card(RunState.WAITING));
        var other = new RunId("20261122-030000-aaaaaaaa");
        assertThat(accept(tracker, "other", Samples.card(other, RunState.FAILED)))
                .isFalse();
        assertThat(accept(tracker, "other", Samples.refused())).isFalse();
        accept(tracker, "mine", Samples.refused());
        accept(tracker, "mine", Samples.health(false));
        assertThat(tracker.commandState()).isEqualTo(new CommandTracker.Unfinished());
    }

    /// Whether the line is printed.
    private static boolean accept(CommandTracker tracker, String thread, Notice notice) {
        return !tracker.accept(line(thread, notice)).isEmpty();
    }

    private static ChatLine line(String thread, Notice notice) {
        var first = notice instanceof Notice.CardShown(var card)
                && card.state() == RunState.WAITING
                && card.votes().isEmpty();
        var json = new NoticeJson(Samples.AT, new Place("console:ops", thread), Optional.empty()).render(notice, first);
        return new ChatLine(json.getFirst());
    }
}
