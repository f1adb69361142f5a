package dev.quorate.core.delivery;

import dev.quorate.core.delivery.ScriptedClient.Fate;
import dev.quorate.core.run.RunState;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The wall clock of the bot's machine jumps by ten minutes, a daylight saving hour or a leap second. The chat keeps
/// its own time.
final class WallClockTest {
    private static final Duration SOON = Duration.ofMinutes(1);
    private static final Duration LONG = Duration.ofHours(1);

    private final VirtualDispatcher post = new VirtualDispatcher();
    private final Story story = Story.of(post, 1);

    @ParameterizedTest
    @ValueSource(longs = {-600, -1, 1, 600})
    void what_the_chat_took_without_an_answer_is_found_there_though_our_clock_is_wrong(long seconds) {
        post.clock.set(Duration.ofSeconds(seconds));
        afterTheFirstPost(Fate.BROKEN_AFTER, Duration.ZERO);
        told("a wrong clock");
    }

    @ParameterizedTest
    @ValueSource(longs = {-3600, -600, -1, 1, 600})
    void it_is_found_there_though_our_clock_is_set_in_between(long seconds) {
        afterTheFirstPost(Fate.BROKEN_AFTER, Duration.ofSeconds(seconds));
        told("a clock that is set in between");
    }

    @ParameterizedTest
    @ValueSource(longs = {-3600, -600, -1, 1, 600})
    void no_pause_grows_by_what_the_clock_is_set_back(long seconds) {
        afterTheFirstPost(Fate.TOO_FAST, Duration.ofSeconds(seconds));
        told("a pause");
    }

    @Test
    void a_chat_that_was_away_is_tried_again_as_soon_as_ever() {
        post.chat.script(_ ->
                post.clock.elapsed().compareTo(elapsedAt(Duration.ofSeconds(30))) < 0 ? Fate.UNREACHED : Fate.WELL);
        story.card(0, RunState.WAITING, "c0");
        post.run(Duration.ofSeconds(10));
        post.clock.set(LONG.negated());
        post.run(SOON);
        DeliveryAudit.of(post, "a chat that was away");
    }

    private static Duration elapsedAt(Duration time) {
        return Duration.between(Instant.EPOCH, VirtualDispatcher.START).plus(time);
    }

    /// The fate of the first message, and by how much the clock is set at that moment.
    private void afterTheFirstPost(Fate fate, Duration by) {
        var calls = new int[1];
        post.chat.script(_ -> {
            if (++calls[0] == 2) {
                post.clock.set(by);
                return fate;
            }
            return Fate.WELL;
        });
    }

    private void told(String what) {
        story.card(0, RunState.WAITING, "c0");
        story.said(10, "line one");
        story.said(20, "line two");
        post.run(SOON);
        DeliveryAudit.of(post, what);
    }
}
