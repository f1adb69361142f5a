package dev.quorate.chat.slack.cards;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.chat.slack.api.SlackClient;
import dev.quorate.chat.slack.api.SlackToken;
import dev.quorate.chat.slack.fake.FakeSlack;
import dev.quorate.core.delivery.chat.ChatClient;
import dev.quorate.core.delivery.chat.MessageKey;
import dev.quorate.core.delivery.chat.Result;
import dev.quorate.core.layout.Line;
import dev.quorate.core.testing.DirectNetwork;
import dev.quorate.core.testing.SettableClock;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class BlockWriterTest {
    private static final String ROOM = "C0OPS0001";

    @Test
    void a_long_message_in_another_script_can_still_be_edited() throws InterruptedException {
        var clock = new SettableClock(Instant.parse("2026-11-22T02:11:40Z"));
        try (var slack = FakeSlack.start(clock);
                var api = new SlackClient(
                        slack.apiUrl(), new SlackToken(FakeSlack.BOT_TOKEN), DirectNetwork.INSTANCE, clock)) {
            slack.channel(ROOM);
            var first = new SlackMessage("first", List.of());
            var posted = api.post(new ChatClient.Post<>(ROOM, Optional.empty(), false, first, MessageKey.of(1)));
            var ts = ((Result.Done<String>) posted).value();
            slack.allowsAnyEditOf(ts);

            for (var lines : List.of(
                    Collections.nCopies(30, Line.of("\u78c1".repeat(100))),
                    List.of(Line.of("\ud83d\udcbe".repeat(1_500))))) {
                var text = BlockWriter.fallbackText(lines, SlackLimits.TEXT_BYTES);
                assertThat(text).hasSizeGreaterThan(1_000);
                assertThat(api.update(ROOM, ts, new SlackMessage(text, List.of())))
                        .isEqualTo(new Result.Done<>(ts));
            }
            assertThat(slack.violations()).isEmpty();
            assertThat(api.update(ROOM, ts, new SlackMessage("\u78c1".repeat(1_334), List.of())))
                    .isInstanceOfSatisfying(
                            Result.Refused.class, no -> assertThat(no.error()).isEqualTo("msg_too_long"));
        }
    }

    @Test
    void a_label_gives_no_blocks_to_a_plain_message() {
        var labeled = new SlackRenderer(Optional.empty()).addLabel("Rehearsal", new SlackMessage("text", List.of()));

        assertThat(labeled).isEqualTo(new SlackMessage("Rehearsal\ntext", List.of()));
    }
}
