package dev.quorate.chat.discord.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.core.delivery.chat.ChatDialect.CommandOrigin;
import dev.quorate.core.run.Place;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class DiscordLocationTest {
    @ParameterizedTest
    @CsvSource({"top:31:80", "in:31:80", "cmd:31:80", "dm:31:80"})
    void a_location_is_read_as_it_was_written(String thread) {
        var place = new Place("discord:42", thread);
        assertThat(DiscordLocation.of(place).map(DiscordLocation::toPlace)).contains(place);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "top", "top:31", "up:31:80", "top:31:80:1", "top:x:80", "top:31:<@80>", "top:31:", "top::80"
            })
    void what_another_hand_wrote_is_no_location(String thread) {
        assertThat(DiscordLocation.of(new Place("discord:42", thread))).isEmpty();
    }

    @Test
    void a_room_of_another_chat_or_shape_is_no_location() {
        assertThat(DiscordLocation.of(new Place("slack:42", "top:31:80"))).isEmpty();
        assertThat(DiscordLocation.of(new Place("discord:C42", "top:31:80"))).isEmpty();
        assertThat(DiscordLocation.channelOf(new Place("discord:42", "whatever")))
                .contains("42");
        assertThatThrownBy(() -> DiscordLocation.atTopLevel("42", "31", "@everyone"))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void answers_go_where_it_was_asked_and_cards_into_the_thread_too() {
        var dialect = new DiscordDialect();
        assertThat(dialect.originOf(DiscordLocation.atTopLevel("42", "31", "80").toPlace()))
                .contains(new CommandOrigin("80", Optional.empty(), Optional.empty()));
        assertThat(dialect.originOf(DiscordLocation.ofCommand("42", "31", "80").toPlace()))
                .contains(new CommandOrigin("80", Optional.empty(), Optional.empty()));
        assertThat(dialect.originOf(
                        DiscordLocation.inDirectMessage("42", "31", "80").toPlace()))
                .contains(new CommandOrigin("80", Optional.empty(), Optional.empty()));
        assertThat(dialect.originOf(DiscordLocation.inThread("42", "31", "80").toPlace()))
                .contains(new CommandOrigin("80", Optional.of("31"), Optional.of("31")));
        assertThat(dialect.originOf(new Place("discord:42", ""))).isEmpty();
    }

    @Test
    void a_message_in_a_thread_is_remembered_with_its_thread() {
        assertThat(MessageRef.parse("7/9")).isEqualTo(new MessageRef(Optional.of("7"), "9"));
        assertThat(MessageRef.parse("7/9").containingChannel("42")).isEqualTo("7");
        assertThat(MessageRef.parse("9").containingChannel("42")).isEqualTo("42");
        assertThat(MessageRef.parse("7/9")).hasToString("7/9");
        assertThat(MessageRef.parse("9")).hasToString("9");
    }
}
