package dev.quorate.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.contract.JournalContract.EventSamples;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.port.chat.People;
import dev.quorate.core.port.store.Outbox;
import dev.quorate.core.run.Place;
import dev.quorate.core.run.RunId;
import dev.quorate.core.watch.polling.WatchStore;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What the store forgets, and what it must not.
final class ExpiryTest {
    private static final Instant NOW = Instant.parse("2026-11-22T02:11:40Z");
    private static final Instant LATER = NOW.plus(Duration.ofDays(91));
    private static final String OLD_RUN = "20261122-021140-7f3a91c2";
    private static final String OLD_ALARM = "prod/MEMBERS/20261122-021141.000";
    private static final Map<String, String> OF_OLD_RUN = Map.of(
            "card/" + OLD_RUN,
            "C1 1.1",
            "plan/7f3a",
            OLD_RUN,
            "thread/C1/1.1",
            OLD_RUN,
            "tail/" + OLD_RUN + "/7/a",
            "");
    private static final Map<String, String> OF_OLD_ALARM =
            Map.of("alarm/C1/" + OLD_ALARM, "x", "thread/C1/2.2", OLD_ALARM);

    @AutoClose
    private final SqliteAuditRecord store;

    ExpiryTest(@TempDir Path folder) {
        store = SqliteAuditRecord.open(folder.resolve("quorate.db"));
        store.outbox().markDelivered("slack", List.of(), OF_OLD_RUN);
        store.outbox().markDelivered("slack", List.of(), OF_OLD_ALARM);
    }

    @Test
    void the_messages_of_runs_and_incidents_are_forgotten_after_90_days_and_nothing_else_is() {
        store.outbox().markDelivered("history", List.of(), Map.of("card/" + OLD_RUN, "a mark"));
        assertThat(keptAt(NOW.plus(Duration.ofDays(89)))).hasSize(6);
        assertThat(keptAt(LATER)).isEmpty();
        assertThat(store.outbox().metadata("history", "card/" + OLD_RUN)).isPresent();
    }

    @Test
    void those_of_an_open_run_stay() {
        store.append(new RunId(OLD_RUN), 0, NOW, new EventSamples(1).proposed());
        assertThat(keptAt(LATER)).containsExactlyInAnyOrderElementsOf(OF_OLD_RUN.keySet());
    }

    @Test
    void those_of_an_incident_that_the_watch_remembers_stay() {
        new WatchStore(store.outbox()).write("turns/prod/MEMBERS", List.of(List.of(OLD_ALARM)));
        assertThat(keptAt(LATER)).containsExactlyInAnyOrderElementsOf(OF_OLD_ALARM.keySet());
    }

    @Test
    void all_stay_while_a_message_waits() {
        store.outbox().put(NOW, List.of(new Outbox.Outgoing(new Place("slack:C1", ""), new Notice.Answered("late"))));
        assertThat(keptAt(LATER)).hasSize(6);
    }

    @Test
    void a_clock_that_was_ahead_forgets_no_delivery_and_blocks_no_later_one() {
        var inbox = store.inbox();
        assertThat(inbox.add(said("1"), NOW) && inbox.claim(said("1"))).isTrue();
        assertThat(inbox.add(said("2"), LATER) && inbox.claim(said("2"))).isTrue();
        assertThat(inbox.add(said("1"), NOW)).isFalse();
        assertThat(inbox.add(said("3"), NOW) && inbox.claim(said("3"))).isTrue();
        store.deleteExpired(List.of(), NOW.plus(Duration.ofDays(8)));
        assertThat(inbox.add(said("4"), NOW) && inbox.claim(said("4"))).isTrue();
        assertThat(inbox.add(said("1"), NOW)).as("forgotten after a week").isTrue();
    }

    private static IncomingMessage said(String id) {
        return new IncomingMessage(
                People.Account.ofId("slack", "U1"),
                new Place("slack:C1", id),
                "status",
                IncomingMessage.Addressing.ADDRESSED,
                Optional.of(id));
    }

    private List<String> keptAt(Instant now) {
        store.deleteExpired(List.of("slack"), now);
        return Stream.concat(OF_OLD_RUN.keySet().stream(), OF_OLD_ALARM.keySet().stream())
                .filter(key -> store.outbox().metadata("slack", key).isPresent())
                .toList();
    }
}
