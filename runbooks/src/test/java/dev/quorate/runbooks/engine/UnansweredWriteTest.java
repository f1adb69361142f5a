package dev.quorate.runbooks.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.chat.IncomingMessage.Addressing;
import dev.quorate.core.port.store.Store;
import dev.quorate.core.run.RunEvent;
import dev.quorate.runbooks.stage.OutboxBot;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// An event was recorded, but the write was not confirmed. The bot must not decide anything from its memory.
@Tag("slow")
final class UnansweredWriteTest {
    @Test
    void a_permit_that_was_written_without_an_answer_holds_the_cluster() throws Exception {
        var failed = new AtomicBoolean();
        try (var room = new OutboxBot(store -> Store.of(
                new FailingAppends(
                        store.auditRecord(),
                        _ -> false,
                        event -> event instanceof RunEvent.Permitted && !failed.getAndSet(true)),
                store.outbox(),
                store.inbox()))) {
            var first = room.plan();
            var second = ((Notice.CardShown) room.reply("carol", "save snapshot"))
                    .card()
                    .request()
                    .digest()
                    .brief();
            assertThat(room.reply("bob", "approve " + first + " because it is dead", Addressing.ADDRESSED)
                            .text())
                    .contains("My own database (not etcd's) failed while I answered this: no answer.");
            assertThat(room.reply("bob", "approve " + second, Addressing.ADDRESSED)
                            .text())
                    .contains("has not ended yet");
            assertThat(room.cluster.acts()).isEmpty();
        }
    }
}
