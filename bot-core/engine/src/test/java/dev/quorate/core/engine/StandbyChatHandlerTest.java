package dev.quorate.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.intake.RateLimit;
import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.port.chat.People.Account;
import dev.quorate.core.port.memory.MemoryAuditRecord;
import dev.quorate.core.port.memory.MemoryPeople;
import dev.quorate.core.run.Place;
import dev.quorate.core.testing.SettableClock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class StandbyChatHandlerTest {
    private final SettableClock clock = new SettableClock(Instant.parse("2026-11-22T02:11:40Z"));
    private final MemoryAuditRecord journal = new MemoryAuditRecord();
    private final StandbyChatHandler handler =
            new StandbyChatHandler(journal.toStore().inbox(), new MemoryPeople(Map.of()), clock);

    @Test
    void what_a_chat_delivers_is_kept_once_for_the_bot_that_leads() {
        handler.handle(said("U1", 1));
        handler.handle(said("U1", 1));
        assertThat(kept()).containsExactly(said("U1", 1));
    }

    @Test
    void who_says_a_hundred_things_at_once_keeps_nobody_else_out_and_fills_no_store() {
        for (var number = 1; number <= 100; number++) {
            handler.handle(said("U1", number));
        }
        handler.handle(said("U2", 101));
        assertThat(kept())
                .hasSize(RateLimit.standard().atOnce() + 1)
                .contains(said("U1", 1), said("U2", 101))
                .doesNotContain(said("U1", 100));
    }

    private List<IncomingMessage> kept() {
        return journal.toStore().inbox().unclaimed();
    }

    private static IncomingMessage said(String account, int number) {
        return new IncomingMessage(
                Account.ofId("slack", account),
                new Place("slack:C1", "t" + number),
                "health",
                IncomingMessage.Addressing.ADDRESSED,
                Optional.of("Ev" + number));
    }
}
