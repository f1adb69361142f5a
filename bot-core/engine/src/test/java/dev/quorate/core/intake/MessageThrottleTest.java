package dev.quorate.core.intake;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.approval.Person;
import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.port.chat.People.Account;
import dev.quorate.core.port.memory.MemoryPeople;
import dev.quorate.core.run.Place;
import dev.quorate.core.testing.SettableClock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class MessageThrottleTest {
    private static final Account ALICE = Account.ofId("slack", "U1");
    private static final Account ALICE_ELSEWHERE = Account.ofId("discord", "1");
    private static final Account BOB = Account.ofId("slack", "U2");
    private static final Person PERSON = new Person("alice", Set.of("etcd-oncall"));

    private final SettableClock clock = new SettableClock(Instant.parse("2026-11-23T02:11:40Z"));
    private final MessageThrottle throttle = new MessageThrottle(
            new RateLimit(5, Duration.ofSeconds(2)),
            new MemoryPeople(
                    Map.of(ALICE, PERSON, ALICE_ELSEWHERE, PERSON, BOB, new Person("bob", Set.of("etcd-oncall")))),
            clock);

    @Test
    void so_many_things_are_handled_at_once_and_then_one_in_a_while() {
        assertThat(heard(ALICE, 1_000)).isEqualTo(5);
        clock.advance(Duration.ofSeconds(1));
        assertThat(heard(ALICE, 1_000)).isZero();
        clock.advance(Duration.ofSeconds(1));
        assertThat(heard(ALICE, 1_000)).isEqualTo(1);
    }

    @Test
    void whoever_was_quiet_long_enough_has_all_of_it_again_and_no_more() {
        heard(ALICE, 1_000);
        clock.advance(Duration.ofHours(1));
        assertThat(heard(ALICE, 1_000)).isEqualTo(5);
    }

    @Test
    void one_person_is_one_in_all_chats() {
        heard(ALICE, 1_000);
        assertThat(heard(ALICE_ELSEWHERE, 1)).isZero();
    }

    @Test
    void nobody_else_receives_less_for_it_whether_known_or_not() {
        heard(ALICE, 1_000);
        assertThat(heard(BOB, 5)).isEqualTo(5);
        assertThat(heard(Account.ofId("slack", "U3"), 1_000)).isEqualTo(5);
        assertThat(heard(Account.ofId("slack", "U4"), 5)).isEqualTo(5);
    }

    @Test
    void they_are_told_so_once_a_minute() {
        heard(ALICE, 5);
        assertThat(words(ALICE, 1_000)).isEqualTo(1);
        clock.advance(Duration.ofSeconds(59));
        assertThat(words(ALICE, 1_000)).isZero();
        clock.advance(Duration.ofSeconds(1));
        assertThat(words(ALICE, 1_000)).isEqualTo(1);
    }

    @Test
    void accounts_without_number_do_not_fill_the_memory_and_take_nothing_from_anybody() {
        IntStream.range(0, 30_000).forEach(number -> heard(Account.ofId("slack", "X" + number), 1));
        assertThat(heard(BOB, 5)).isEqualTo(5);
    }

    private long heard(Account account, int times) {
        return IntStream.range(0, times)
                .filter(_ -> throttle.admit(said(account), false) instanceof MessageThrottle.Admitted)
                .count();
    }

    private long words(Account account, int times) {
        return IntStream.range(0, times)
                .filter(_ -> throttle.admit(said(account), false) instanceof MessageThrottle.Throttled(var word)
                        && word.isPresent())
                .count();
    }

    private static IncomingMessage said(Account account) {
        return IncomingMessage.addressed(account, new Place("slack:C1", "t1"), "status");
    }
}
