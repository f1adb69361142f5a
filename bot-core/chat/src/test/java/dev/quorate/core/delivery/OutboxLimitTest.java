package dev.quorate.core.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.memory.MemoryOutbox;
import dev.quorate.core.port.store.Outbox;
import dev.quorate.core.run.Place;
import dev.quorate.core.run.RunId;
import dev.quorate.core.run.RunState;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class OutboxLimitTest {
    private static final Instant NOW = Instant.parse("2026-11-22T02:11:40Z");
    private static final Notice RESULT = new Notice.RunChanged(
            new RunId("20261122-021140-7f3a91c2"), "7f3a91c2", RunState.DONE, "", Optional.empty());

    private final MemoryOutbox outbox = new MemoryOutbox();
    private final OutboxLimit limit = new OutboxLimit(outbox, "slack");

    @Test
    void the_oldest_lines_go_before_a_result_and_the_room_gets_one_note() {
        put(RESULT);
        IntStream.range(1, OutboxLimit.MAX_ENTRIES).forEach(number -> put(new Notice.Answered("line " + number)));
        assertThat(limit.enforce(Instant.MIN, NOW)).isFalse();
        for (var text : List.of("later", "latest")) {
            put(new Notice.Answered(text));
            assertThat(limit.enforce(Instant.MIN, NOW)).isTrue();
        }
        assertThat(texts())
                .hasSize(OutboxLimit.MAX_ENTRIES + 1)
                .startsWith(RESULT.text(), "line 3")
                .filteredOn(text -> text.contains("I dropped"))
                .hasSize(1);
    }

    @Test
    void of_entries_that_are_too_old_only_the_note_is_left() {
        put(RESULT);
        assertThat(limit.enforce(NOW.plusSeconds(1), NOW)).isTrue();
        assertThat(limit.enforce(NOW.plusSeconds(1), NOW)).isFalse();
        assertThat(texts()).singleElement().asString().contains("I dropped");
    }

    private void put(Notice notice) {
        outbox.put(NOW, List.of(new Outbox.Outgoing(new Place("slack:C1", ""), notice)));
    }

    private List<String> texts() {
        return outbox.pending("slack", 0, Integer.MAX_VALUE).stream()
                .map(entry -> entry.outgoing().notice().text())
                .toList();
    }
}
