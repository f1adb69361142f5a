package dev.quorate.runbooks.engine;

import static dev.quorate.runbooks.stage.ThreeChatBot.CONSOLE;
import static dev.quorate.runbooks.stage.ThreeChatBot.DISCORD;
import static dev.quorate.runbooks.stage.ThreeChatBot.ROOMS;
import static dev.quorate.runbooks.stage.ThreeChatBot.SLACK;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.notice.Notice;
import dev.quorate.core.run.Place;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunState;
import dev.quorate.runbooks.stage.ThreeChatBot;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// A run is shown in one room of each chat and accepts commands from any of them, for one shared decision.
final class TwoChatsTest {
    static Stream<Arguments> pairs() {
        return ROOMS.stream()
                .flatMap(asked -> ROOMS.stream()
                        .filter(room -> !room.equals(asked))
                        .map(approved -> Arguments.of(asked, approved)));
    }

    @ParameterizedTest(name = "asked for in {0}, approved in {1}")
    @MethodSource("pairs")
    void a_run_has_the_same_card_in_every_chat_to_its_end(String askedIn, String approvedIn) {
        try (var bot = new ThreeChatBot()) {
            var asked = bot.asks(askedIn, "alice");
            bot.says(approvedIn, "bob", "approve " + asked.plan());
            bot.awaits(RunState.DONE);
            var here = bot.told(asked.place());
            assertThat(states(here))
                    .startsWith(RunState.WAITING)
                    .contains(RunState.RUNNING)
                    .endsWith(RunState.DONE);
            assertThat(here).hasAtLeastOneElementOfType(Notice.StepChanged.class);

            assertThat(here).hasAtLeastOneElementOfType(Notice.HostLines.class);
            ROOMS.stream()
                    .filter(room -> !room.equals(askedIn))
                    .forEach(room -> assertThat(bot.told(mirrored(room)))
                            .filteredOn(Notice.CardShown.class::isInstance)
                            .isEqualTo(here.stream()
                                    .filter(Notice.CardShown.class::isInstance)
                                    .toList()));
            assertThat(bot.record())
                    .filteredOn(RunEvent.Permitted.class::isInstance)
                    .hasSize(1);
        }
    }

    @Test
    void a_chat_shows_a_run_in_one_room_the_one_where_it_was_asked_for_or_its_first() {
        var rooms = List.of(SLACK, "slack:C2", DISCORD, "discord:2", CONSOLE, "console:dev");
        try (var bot = new ThreeChatBot(rooms, 1)) {
            var asked = bot.asks("slack:C2", "alice");
            bot.says("discord:2", "bob", "approve " + asked.plan());
            bot.awaits(RunState.DONE);
            assertThat(bot.places())
                    .filteredOn(place -> place.thread().isEmpty())
                    .containsExactlyInAnyOrder(mirrored(DISCORD), mirrored(CONSOLE));
            assertThat(bot.told("slack")).extracting(told -> told.place()).containsOnly(asked.place());
        }
    }

    @Test
    void what_decides_nothing_is_answered_where_it_was_said_alone() {
        try (var bot = new ThreeChatBot()) {
            var asked = bot.asks(SLACK, "alice");
            assertThat(bot.reply(DISCORD, "bob", "approve 00000000").text()).contains("No open plan in this room");
            assertThat(bot.reply(DISCORD, "bob", "abort").text()).contains("No run is under way");
            assertThat(bot.reply(DISCORD, "bob", "recheck " + asked.plan()).text())
                    .contains("still matches");
            assertThat(bot.told("slack")).hasSize(1);
            assertThat(bot.told("console")).hasSize(1);
            assertThat(bot.told("discord")).hasSize(4);
        }
    }

    @Test
    void a_restart_with_other_rooms_moves_no_run_that_is_open() {
        try (var bot = new ThreeChatBot()) {
            var asked = bot.asks(SLACK, "alice");
            bot.diesAndReturns(List.of("discord:2", "console:dev", "slack:C2", DISCORD, CONSOLE, SLACK));
            assertThat(bot.told(mirrored(DISCORD)))
                    .hasAtLeastOneElementOfType(Notice.RunChanged.class)
                    .isEqualTo(bot.told(asked.place()));
            bot.says(DISCORD, "bob", "approve " + asked.plan());
            bot.awaits(RunState.DONE);
            assertThat(states(bot.told(mirrored(DISCORD)))).endsWith(RunState.DONE);
            assertThat(bot.told(mirrored(DISCORD))).isEqualTo(bot.told(asked.place()));
            assertThat(states(bot.told(mirrored(CONSOLE)))).isEqualTo(states(bot.told(asked.place())));
            assertThat(bot.places()).extracting(Place::room).containsOnly(SLACK, DISCORD, CONSOLE);
        }
    }

    @Test
    void a_room_that_was_added_since_decides_too_though_the_run_is_not_shown_there() {
        try (var bot = new ThreeChatBot(List.of(SLACK, CONSOLE), 1)) {
            var asked = bot.asks(SLACK, "alice");
            bot.diesAndReturns(ROOMS);
            assertThat(bot.reply(DISCORD, "bob", "approve " + asked.plan()).text())
                    .contains("counts");
            bot.awaits(RunState.DONE);
            assertThat(bot.told(mirrored(DISCORD))).isEmpty();
            assertThat(bot.looks.removeFirst()).isEqualTo("slack looks at slack:alice in slack:C1");
            assertThat(bot.looks)
                    .containsExactlyElementsOf(Collections.nCopies(3, "discord looks at discord:bob in discord:1"));
        }
    }

    @Test
    void a_run_is_stopped_in_one_chat_resumed_in_another_and_each_word_is_told_in_all() {
        try (var bot = new ThreeChatBot()) {
            var asked = bot.asks(SLACK, "alice");
            bot.interceptor.before("Fence", () -> {
                bot.says(DISCORD, "carol", "stop " + asked.plan());
                bot.await("discord", told -> told.notice().text().contains("asked to stop"));
            });
            bot.says(CONSOLE, "bob", "approve " + asked.plan());
            bot.awaits(RunState.STOPPED);
            bot.says(CONSOLE, "carol", "resume");
            bot.awaits(RunState.DONE);
            assertThat(ROOMS)
                    .allSatisfy(room -> assertThat(bot.told(room.equals(SLACK) ? asked.place() : mirrored(room)))
                            .extracting(Notice::text)
                            .anyMatch(text -> text.contains("carol asked to stop"))
                            .anyMatch(text -> text.contains("carol said `resume`")));
        }
    }

    @Test
    void a_plan_is_withdrawn_by_its_asker_and_denied_by_others_from_any_chat() {
        try (var bot = new ThreeChatBot()) {
            var asked = bot.asks(SLACK, "alice");
            bot.says(DISCORD, "alice", "withdraw " + asked.plan());
            bot.awaits(RunState.DENIED);
            assertThat(states(bot.told(asked.place()))).containsExactly(RunState.WAITING, RunState.DENIED);
            bot.clock.advance(Duration.ofSeconds(1));
            var again = bot.asks(DISCORD, "alice");
            bot.says(CONSOLE, "bob", "deny " + again.plan() + " because not now");
            bot.await(
                    "slack",
                    told -> told.notice().text().contains("denied: bob voted against the plan: not now")
                            && told.place().equals(mirrored(SLACK)));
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
