package dev.quorate.runbooks.engine;

import static dev.quorate.runbooks.stage.ThreeChatBot.CONSOLE;
import static dev.quorate.runbooks.stage.ThreeChatBot.DISCORD;
import static dev.quorate.runbooks.stage.ThreeChatBot.ROOMS;
import static dev.quorate.runbooks.stage.ThreeChatBot.SLACK;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.notice.Notice;
import dev.quorate.core.notice.Notice.Audience;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.run.Place;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunState;
import dev.quorate.core.testing.Await;
import dev.quorate.runbooks.stage.ThreeChatBot;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

/// When several chats show a run, a vote belongs to a person, who is looked up in the chat of their account.
final class OnePersonInTwoChatsTest {
    private static final Refusal GONE =
            new Refusal(RefusalCode.UNSPECIFIED, "The vote does not count.", "The account is closed.", "Ask another.");

    @Test
    void whoever_asks_in_one_chat_does_not_approve_in_another_and_each_room_is_told_once() {
        try (var bot = new ThreeChatBot()) {
            var asked = bot.asks(SLACK, "alice");
            var said = bot.says(DISCORD, "alice", "approve " + asked.plan());
            bot.await("discord", told -> told.place().equals(said));
            assertThat(bot.record()).last().isInstanceOfSatisfying(RunEvent.VoteRefused.class, refused -> {
                assertThat(refused.person()).isEqualTo("alice");
                assertThat(refused.account()).isEqualTo("discord:alice");
                assertThat(refused.refusal().why()).contains("approve their own plan");
            });
            assertThat(bot.record()).hasSize(2);
            assertThat(bot.told(mirrored(DISCORD))).hasSize(1);
            assertThat(List.of(asked.place(), mirrored(CONSOLE)))
                    .allSatisfy(place -> assertThat(bot.told(place))
                            .hasSize(2)
                            .last()
                            .isInstanceOfSatisfying(
                                    Notice.VoteCast.class,
                                    vote -> assertThat(vote.counted()).isFalse()));
            assertThat(bot.told(said))
                    .singleElement()
                    .extracting(Notice::audience)
                    .isEqualTo(Audience.ASKER);
            assertThat(bot.places()).hasSize(4);
            assertThat(bot.cluster.acts()).isEmpty();
        }
    }

    @Test
    void a_person_who_approves_in_two_chats_has_approved_once() {
        try (var bot = new ThreeChatBot(ROOMS, 2)) {
            var asked = bot.asks(CONSOLE, "alice");
            bot.says(SLACK, "bob", "approve " + asked.plan());
            bot.await("slack", told -> told.notice() instanceof Notice.VoteCast);
            assertThat(bot.reply(DISCORD, "bob", "approve " + asked.plan()).text())
                    .contains("bob has voted already.");
            assertThat(bot.record()).noneMatch(RunEvent.Permitted.class::isInstance);
            bot.says(DISCORD, "carol", "approve " + asked.plan());
            bot.awaits(RunState.DONE);
            assertThat(bot.record()).contains(new RunEvent.Permitted(List.of("bob", "carol")));
        }
    }

    @Test
    void an_approver_is_looked_up_in_their_own_chat_at_the_vote_and_before_the_run_and_before_its_first_change() {
        try (var bot = new ThreeChatBot()) {
            var asked = bot.asks(SLACK, "alice");
            bot.says(DISCORD, "bob", "approve " + asked.plan());
            bot.awaits(RunState.DONE);
            assertThat(bot.looks.removeFirst()).isEqualTo("slack looks at slack:alice in slack:C1");
            assertThat(bot.looks)
                    .containsExactlyElementsOf(Collections.nCopies(3, "discord looks at discord:bob in discord:1"));
        }
    }

    @Test
    void an_account_that_its_own_chat_has_closed_voids_the_run_in_all_of_them() {
        try (var bot = new ThreeChatBot()) {
            bot.doubts =
                    look -> look.startsWith("discord") && bot.looks.size() > 2 ? Optional.of(GONE) : Optional.empty();
            var asked = bot.asks(SLACK, "alice");
            bot.says(DISCORD, "bob", "approve " + asked.plan());
            bot.awaits(RunState.VOID);
            assertThat(states(bot.told(asked.place()))).endsWith(RunState.VOID);
            assertThat(states(bot.told(mirrored(DISCORD)))).endsWith(RunState.VOID);
            assertThat(bot.cluster.acts()).isEmpty();
        }
    }

    @Test
    void with_slack_down_it_is_decided_and_watched_elsewhere_and_slack_has_its_messages_when_it_is_back() {
        try (var bot = new ThreeChatBot()) {
            var asked = bot.asks(SLACK, "alice");
            bot.broken = Set.of("slack");
            bot.doubts = look -> {
                throw new IllegalStateException("nobody answers for " + look);
            };
            assertThat(bot.reply(SLACK, "bob", "approve " + asked.plan()).text())
                    .contains("cannot be looked up");
            bot.says(CONSOLE, "bob", "approve " + asked.plan());
            bot.awaits(RunState.DONE);
            assertThat(bot.told(mirrored(DISCORD)))
                    .filteredOn(notice -> !(notice instanceof Notice.VoteCast))
                    .isNotEmpty()
                    .isEqualTo(bot.told(asked.place()));
        }
    }

    @Test
    void a_chat_that_takes_long_to_look_somebody_up_holds_up_nobody_in_another() throws Exception {
        try (var bot = new ThreeChatBot()) {
            var asked = bot.asks(SLACK, "alice");
            var isAsked = new CountDownLatch(1);
            var answer = new CountDownLatch(1);
            bot.doubts = look -> {
                if (look.startsWith("slack")) {
                    isAsked.countDown();
                    answer.await();
                }
                return Optional.empty();
            };
            var slow = bot.says(SLACK, "carol", "approve " + asked.plan());
            Await.latch("the lookup", isAsked);
            bot.says(DISCORD, "bob", "approve " + asked.plan());
            bot.awaits(RunState.DONE);
            answer.countDown();
            assertThat(bot.await("slack", told -> told.place().equals(slow))
                            .notice()
                            .text())
                    .contains("The vote does not count.");
        }
    }

    private static Place mirrored(String room) {
        return new Place(room, "");
    }

    private static List<RunState> states(List<Notice> told) {
        return told.stream()
                .filter(Notice.CardShown.class::isInstance)
                .map(notice -> ((Notice.CardShown) notice).card().state())
                .toList();
    }
}
