package dev.quorate.core.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.memory.MemoryOutbox;
import dev.quorate.core.port.store.Outbox.Outgoing;
import dev.quorate.core.run.Place;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class StandbyRelayTest {
    private static final Instant START = Instant.parse("2026-11-22T02:11:40Z");
    private static final Place PLACE = new Place("console:ops", "t1");

    private final MemoryOutbox outbox = new MemoryOutbox();
    private final List<String> shown = new ArrayList<>();
    private final StandbyRelay relay = relay(shown);

    private StandbyRelay relay(List<String> screen) {
        return new StandbyRelay(
                outbox, "console", (place, notice, at) -> screen.add(place.room() + " " + at + " " + notice.text()));
    }

    private void tells(int from, int to) {
        outbox.put(
                START,
                IntStream.range(from, to)
                        .mapToObj(number -> new Outgoing(PLACE, new Notice.Answered("line " + number)))
                        .toList());
    }

    private static List<String> lines(int from, int to) {
        return IntStream.range(from, to)
                .mapToObj(number -> "console:ops " + START + " line " + number)
                .toList();
    }

    @Test
    void what_was_told_is_shown_once_in_order_with_its_time() {
        tells(0, 450);
        assertThat(relay.showNewEntries()).isFalse();
        assertThat(relay.showNewEntries()).isFalse();
        tells(450, 451);
        relay.showNewEntries();
        assertThat(shown).isEqualTo(lines(0, 451));
    }

    @Test
    void each_bot_that_reads_sees_all_of_it_and_nothing_of_other_chats() {
        outbox.put(START, List.of(new Outgoing(new Place("slack:C1", "1"), new Notice.Answered("for Slack"))));
        tells(0, 3);
        var others = new ArrayList<String>();
        relay.showNewEntries();
        relay(others).showNewEntries();
        assertThat(shown).isEqualTo(lines(0, 3));
        assertThat(others).isEqualTo(lines(0, 3));
    }

    @Test
    void what_is_kept_for_readers_is_bounded_to_the_newest() {
        tells(0, 5_000);
        StandbyRelay.dropOldEntries(outbox, "console");
        assertThat(relay.showNewEntries()).as("whoever comes in misses nothing").isFalse();
        assertThat(shown).isEqualTo(lines(5_000 - StandbyRelay.MAX_KEPT_ENTRIES, 5_000));
    }

    @Test
    void whoever_could_not_read_while_more_was_told_than_is_kept_learns_that_lines_are_missing() {
        tells(0, 1);
        relay.showNewEntries();
        tells(1, 5_000);
        StandbyRelay.dropOldEntries(outbox, "console");
        assertThat(relay.showNewEntries()).isTrue();
        tells(5_000, 5_001);
        assertThat(relay.showNewEntries()).isFalse();
    }
}
