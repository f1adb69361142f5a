package dev.quorate.runbooks.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.chat.IncomingMessage.Addressing;
import dev.quorate.core.port.store.Outbox.Outgoing;
import dev.quorate.core.run.RunState;
import dev.quorate.runbooks.stage.OutboxBot;
import org.junit.jupiter.api.Test;

/// One person who types more than anybody can read, in the room in which others decide.
final class FloodTest {
    private static final int HEARD = 60;

    @Test
    void a_flood_of_one_person_is_cut_off_said_so_once_and_keeps_nobody_from_deciding() throws Exception {
        try (var room = new OutboxBot()) {
            var plan = room.plan();
            for (var i = 0; i < 1_000; i++) {
                room.hears(room.said("carol", "whoami", Addressing.ADDRESSED));
            }
            room.reply("bob", "approve " + plan);
            room.awaits(RunState.DONE);
            var word = room.await(FloodTest::isCutOff);
            assertThat(word.text())
                    .contains("more than 60 messages in a short time")
                    .contains("Wait a moment, then send it again");
            // The run may end before the last of the answers is written.
            room.awaitEmptyInbox();
            room.await(() ->
                    room.outboxEntries().stream().filter(FloodTest::isAnswer).count() >= HEARD);
            assertThat(room.outboxEntries().stream().filter(FloodTest::isCutOff))
                    .hasSize(1);
            room.awaitEmptyInbox();
            assertThat(room.outboxEntries().stream().filter(FloodTest::isAnswer))
                    .hasSize(HEARD);
        }
    }

    private static boolean isAnswer(Outgoing outboxEntry) {
        return outboxEntry.notice() instanceof Notice.Answered answer
                && answer.text().contains(" is carol");
    }

    private static boolean isCutOff(Outgoing outboxEntry) {
        return outboxEntry.notice() instanceof Notice.Refused refused
                && refused.text().contains("I ignored this");
    }
}
