package dev.quorate.runbooks.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.approval.Rule;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.port.chat.IncomingMessage.Addressing;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunState;
import dev.quorate.runbooks.stage.OutboxBot;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// A chat delivers a message several times, out of order, and up to seven minutes late. Slack does this when it
/// believes that a message was not received: immediately, after one minute and after five.
final class LateDeliveriesTest {
    private static final List<Duration> RETRIES = List.of(Duration.ZERO, Duration.ofMinutes(1), Duration.ofMinutes(6));
    private static final Duration LATE = Duration.ofMinutes(7);
    private static final String ASK = "replace member 10.0.1.2 because it is dead";

    @Test
    void an_ask_that_comes_again_while_its_plan_waits_and_when_it_is_over_is_one_plan() throws Exception {
        try (var room = new OutboxBot()) {
            var ask = room.said("alice", ASK, Addressing.ADDRESSED);
            room.hears(ask);
            var plan = brief(room.await(outboxEntry -> outboxEntry.notice() instanceof Notice.CardShown));
            comesAgain(room, ask);
            room.reply("bob", "approve " + plan);
            room.awaits(RunState.DONE);
            comesAgain(room, ask);
            assertThat(room.journal.runs()).hasSize(1);
            assertThat(room.cluster.acts())
                    .filteredOn(act -> act.startsWith("RemoveMember"))
                    .hasSize(1);
        }
    }

    @Test
    void an_ask_that_comes_late_is_planned_from_what_is_there_when_it_comes() throws Exception {
        try (var room = new OutboxBot()) {
            var ask = room.said("alice", ASK, Addressing.ADDRESSED);
            room.clock.advance(LATE);
            room.hears(ask);
            var card = ((Notice.CardShown) room.await(outboxEntry -> outboxEntry.notice() instanceof Notice.CardShown))
                    .card();
            assertThat(card.request().plan().observedAt()).isEqualTo(room.clock.now());
            assertThat(card.request().expires()).isEqualTo(room.clock.now().plus(Duration.ofMinutes(15)));
        }
    }

    @Test
    void a_vote_that_comes_several_times_is_one_vote_also_when_two_are_needed() throws Exception {
        try (var room = new OutboxBot()) {
            room.dies();
            room.rule = new Rule(2, Set.of("etcd-oncall"), Duration.ofMinutes(15), false, false, false, false);
            room.returns();
            var plan = room.plan();
            var vote = room.said("bob", "approve " + plan, Addressing.ADDRESSED);
            room.hears(vote);
            comesAgain(room, vote);
            assertThat(room.record())
                    .filteredOn(RunEvent.Voted.class::isInstance)
                    .hasSize(1);
            assertThat(room.reply("carol", "status").text()).contains("waiting");
            assertThat(room.cluster.acts()).isEmpty();
            room.clock.advance(Duration.ofMinutes(15));
            room.tick();
            assertThat(room.awaits(RunState.EXPIRED).text()).contains("not approved in time");
        }
    }

    @Test
    void a_vote_that_comes_late_counts_while_the_plan_waits_and_not_afterwards() throws Exception {
        try (var room = new OutboxBot()) {
            var inTime = room.said("bob", "approve " + room.plan(), Addressing.ADDRESSED);
            room.clock.advance(LATE);
            room.hears(inTime);
            room.awaits(RunState.DONE);
        }
        try (var room = new OutboxBot()) {
            var tooLate = room.said("bob", "approve " + room.plan(), Addressing.ADDRESSED);
            room.clock.advance(LATE.multipliedBy(3));
            room.hears(tooLate);
            room.awaits(RunState.EXPIRED);
            assertThat(room.cluster.acts()).isEmpty();
        }
    }

    @Test
    void an_approval_that_comes_after_a_denial_which_was_said_later_starts_nothing() throws Exception {
        try (var room = new OutboxBot()) {
            var plan = room.plan();
            var approval = room.said("bob", "approve " + plan, Addressing.ADDRESSED);
            room.reply("carol", "deny " + plan + " because no");
            room.awaits(RunState.DENIED);
            comesAgain(room, approval);
            assertThat(room.cluster.acts()).isEmpty();
        }
    }

    private static void comesAgain(OutboxBot room, IncomingMessage incoming) {
        RETRIES.forEach(pause -> {
            room.clock.advance(pause);
            room.hears(incoming);
            room.awaitEmptyInbox();
        });
    }

    private static String brief(Notice card) {
        return ((Notice.CardShown) card).card().request().digest().brief();
    }
}
