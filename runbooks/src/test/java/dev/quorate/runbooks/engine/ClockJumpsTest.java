package dev.quorate.runbooks.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.chat.IncomingMessage.Addressing;
import dev.quorate.core.run.RunState;
import dev.quorate.runbooks.stage.OutboxBot;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The wall clock of the bot's machine jumps by ten minutes, a daylight saving hour or a leap second while a plan is
/// made, waits and runs. Labels change, but decisions do not.
@Tag("slow")
final class ClockJumpsTest {
    private static final Duration TEN_MINUTES = Duration.ofMinutes(10);

    @ParameterizedTest
    @ValueSource(longs = {-3600, -600, -1, 1, 600})
    void a_clock_that_is_set_at_any_act_changes_neither_what_is_done_nor_how_often(long seconds) throws Exception {
        var undisturbed = acts(Integer.MAX_VALUE, Duration.ZERO);
        assertThat(undisturbed).hasSizeGreaterThan(8);
        for (var act = 1; act <= undisturbed.size(); act++) {
            assertThat(acts(act, Duration.ofSeconds(seconds)))
                    .as("set by %d s before act %d", seconds, act)
                    .isEqualTo(undisturbed);
        }
    }

    private static List<String> acts(int act, Duration by) throws InterruptedException {
        try (var room = new OutboxBot()) {
            var plan = room.plan();
            room.interceptor.beforeAct(act, () -> room.clock.set(by));
            room.reply("bob", "approve " + plan);
            ends(room);
            assertThat(room.texts()).noneMatch(text -> text.matches("(?s).*[ (]-[0-9]+ m?s.*"));
            return room.cluster.acts().stream()
                    .map(done -> done.split("[ \\[]", 2)[0])
                    .toList();
        }
    }

    /// The run either finishes or halts before any change, because a snapshot that the clock dates before its plan
    /// proves nothing. If it halts, the clock is corrected and somebody asks again.
    private static void ends(OutboxBot room) throws InterruptedException {
        var end = room.await(outboxEntry -> outboxEntry.notice() instanceof Notice.RunChanged run
                && (run.state() == RunState.DONE || run.state() == RunState.NEEDS_PERSON));
        if (end.text().contains("there is no verified snapshot for this plan yet")) {
            assertThat(end.text()).contains("Nothing has been changed.", "`abort`");
            assertThat(room.cluster.acts()).isEmpty();
            room.clock.set(
                    Duration.between(room.clock.now(), room.clock.monotonic().now()));
            room.reply("carol", "abort");
            room.await(() -> room.journal.openRuns().isEmpty());
            room.clock.advance(Duration.ofMinutes(1));
            room.reply("bob", "approve " + room.plan());
        }
        room.awaits(RunState.DONE);
    }

    @ParameterizedTest
    @ValueSource(longs = {-3600, -600, -1, 1, 600})
    void a_clock_that_is_set_while_a_plan_is_made_leaves_a_plan_that_runs(long seconds) throws Exception {
        try (var room = new OutboxBot()) {
            room.interceptor.afterLooks(2, () -> room.clock.set(Duration.ofSeconds(seconds)));
            var plan = room.plan();
            room.tick();
            room.reply("bob", "approve " + plan);
            ends(room);
            assertThat(room.texts()).noneMatch(text -> text.matches("(?s).*[ (]-[0-9]+ m?s.*"));
        }
    }

    @Test
    void a_clock_that_is_set_back_keeps_no_plan_open() throws Exception {
        try (var room = new OutboxBot()) {
            var plan = room.plan();
            room.tick();
            room.clock.set(TEN_MINUTES.negated());
            room.clock.advance(Duration.ofMinutes(15));
            approves(room, plan);
            room.awaits(RunState.EXPIRED);
            assertThat(room.cluster.acts()).isEmpty();
        }
    }

    @Test
    void set_back_it_takes_no_time_from_a_plan_either() throws Exception {
        try (var room = new OutboxBot()) {
            var plan = room.plan();
            room.tick();
            room.clock.set(TEN_MINUTES.negated());
            room.clock.advance(Duration.ofMinutes(14));
            approves(room, plan);
            room.awaits(RunState.DONE);
        }
    }

    @Test
    void a_clock_that_is_set_forward_past_the_time_on_its_card_closes_a_plan() throws Exception {
        try (var room = new OutboxBot()) {
            var plan = room.plan();
            room.clock.set(TEN_MINUTES);
            room.clock.advance(Duration.ofMinutes(5));
            approves(room, plan);
            assertThat(room.awaits(RunState.EXPIRED).text()).contains("not approved in time");
            assertThat(room.cluster.acts()).isEmpty();
        }
    }

    @Test
    void a_plan_that_was_found_after_a_start_waits_no_longer_than_its_rule_says() throws Exception {
        try (var room = new OutboxBot()) {
            var plan = room.plan();
            room.dies();
            room.clock.set(Duration.ofHours(1).negated());
            room.returns();
            room.tick();
            room.clock.advance(Duration.ofMinutes(15));
            approves(room, plan);
            room.awaits(RunState.EXPIRED);
            assertThat(room.cluster.acts()).isEmpty();
        }
    }

    private static void approves(OutboxBot room, String plan) {
        room.hears(room.said("bob", "approve " + plan, Addressing.ADDRESSED));
    }
}
