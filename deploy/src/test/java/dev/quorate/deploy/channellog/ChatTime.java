package dev.quorate.deploy.channellog;

import dev.quorate.core.port.Clock;
import dev.quorate.core.testing.SettableClock;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Supplier;

/// The time of a chat's rate limits and pauses. It can run ahead of the night's clock, so that a wait for the chat
/// costs neither real time nor time in the night's story.
final class ChatTime {
    private final Clock night;
    private final SettableClock lead = new SettableClock(Instant.EPOCH);

    ChatTime(Clock night) {
        this.night = night;
    }

    void skip(Duration time) {
        lead.advance(time);
    }

    /// The adapter reads the night's time of day, and measures its waits with the lead.
    Clock forAdapter() {
        return clockAt(night::now);
    }

    /// A fake measures the pace of calls by its time of day.
    Clock forService() {
        return clockAt(() -> night.now().plus(lead.elapsed()));
    }

    private Clock clockAt(Supplier<Instant> timeOfDay) {
        return new Clock() {
            @Override
            public Instant now() {
                return timeOfDay.get();
            }

            @Override
            public Duration elapsed() {
                return night.elapsed().plus(lead.elapsed());
            }

            @Override
            public void pause(Duration time) throws InterruptedException {
                lead.pause(time);
            }
        };
    }
}
