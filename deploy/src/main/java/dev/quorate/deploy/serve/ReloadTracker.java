package dev.quorate.deploy.serve;

import dev.quorate.core.port.Clock;
import dev.quorate.core.recording.StoreOutage;
import dev.quorate.core.run.AuditCheckpoint;
import dev.quorate.core.text.TextEscaper;
import dev.quorate.core.text.Utc;
import dev.quorate.deploy.config.Configuration;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.regex.Pattern;

/// The state that survives a reload: its outcome, the audit record's last event, the chats, and an outage of the store.
/// It calls nothing under its lock, so any thread may use it at any time.
public final class ReloadTracker {
    private static final Duration REMINDER_INTERVAL = Duration.ofHours(1);
    private static final int MAX_CAUSE_LENGTH = 400;

    /// `FILE:LINE`, and the key if there is one.
    private static final Pattern ERROR_LOCATION = Pattern.compile("[^:]+(:\\d+)++(?=: )(: [\\w.-]+(?=: ))?");

    /// Within this time no other bot can have led, taken a denial and been rolled back.
    private static final Duration HANDOVER_WINDOW = Duration.ofSeconds(30);

    private final Clock clock;
    private final KeptChats chats = new KeptChats();
    private final StoreOutage outage = new StoreOutage();
    private Optional<Configuration> lastWorking = Optional.empty();
    private Optional<Attempt> attempt = Optional.empty();
    private Optional<Failure> failure = Optional.empty();
    private Optional<LastEvent> eventAtStop = Optional.empty();

    /// When the rooms last heard of a failure, and of which; empty if they know of none.
    private Optional<AnnouncedFailure> announced = Optional.empty();

    /// - `givenUp`: whether the bot is going back to the configuration from before
    private record Attempt(Configuration wanted, boolean givenUp, CompletableFuture<List<String>> outcome) {}

    private record Failure(Instant at, List<String> causes) {}

    private record AnnouncedFailure(Failure failure, Duration at) {}

    private record LastEvent(AuditCheckpoint end, Duration at) {}

    public ReloadTracker(Clock clock) {
        this.clock = clock;
    }

    KeptChats chats() {
        return chats;
    }

    StoreOutage outage() {
        return outage;
    }

    /// Returns the causes why it was not applied, or none. They are known once a bot listens again.
    public synchronized Future<List<String>> beginReload(Configuration wanted) {
        var outcome = new CompletableFuture<List<String>>();
        attempt = Optional.of(new Attempt(wanted, false, outcome));
        return outcome;
    }

    /// Notes that the file is not in force.
    public synchronized void recordFailure(List<String> causes) {
        failure = Optional.of(new Failure(clock.now(), List.copyOf(causes)));
    }

    /// Notes that no bot came up with `tried`. Returns the last other configuration with which one did.
    public synchronized Optional<Configuration> abandonReload(Configuration tried, String cause) {
        var before = lastWorking.filter(one -> !one.equals(tried));
        if (before.isPresent()) {
            recordFailure(List.of(cause));
            attempt = attempt.map(one -> one.wanted().equals(tried) ? new Attempt(tried, true, one.outcome()) : one);
        }
        return before;
    }

    /// Notes that a bot listens with this configuration, as the leader or as a standby.
    synchronized void recordWorkingConfig(Configuration now) {
        lastWorking = Optional.of(now);
        attempt.filter(one -> one.givenUp() || one.wanted().equals(now)).ifPresent(one -> {
            failure = failure.filter(_ -> one.givenUp());
            one.outcome().complete(failure.map(Failure::causes).orElse(List.of()));
            attempt = Optional.empty();
        });
    }

    /// Notes the last event of a bot that has stopped.
    synchronized void recordLastEvent(AuditCheckpoint end) {
        eventAtStop = Optional.of(new LastEvent(end, clock.elapsed()));
    }

    /// Returns that event to the next bot.
    synchronized Optional<AuditCheckpoint> lastEvent() {
        return eventAtStop.map(LastEvent::end);
    }

    /// Whether this is the last event of a bot that was stopped for a reload just now.
    synchronized boolean isReloadHandover(AuditCheckpoint end) {
        return attempt.isPresent()
                && eventAtStop
                        .filter(last -> last.end().equals(end))
                        .filter(last -> clock.elapsed().minus(last.at()).compareTo(HANDOVER_WINDOW) < 0)
                        .isPresent();
    }

    /// Returns what `status` says until a reload succeeds.
    synchronized Optional<String> statusWarning() {
        return failure.map(last -> "My configuration was not reloaded at " + Utc.day(last.at())
                + ". The previous configuration still applies.\n"
                + TextEscaper.truncate(
                        TextEscaper.escapeLine(hideConfigValues(last.causes().getFirst())), MAX_CAUSE_LENGTH)
                + "\nWhen that is fixed, run `systemctl reload quorate` on my host.");
    }

    /// A mistake in the file can quote its value, and that may be a token which was pasted in the place of a path.
    private static String hideConfigValues(String cause) {
        var mistake = ERROR_LOCATION.matcher(cause);
        return mistake.lookingAt()
                ? "The file has a mistake at " + mistake.group() + ". My log says what it is."
                : cause;
    }

    /// Returns what the rooms have not heard yet: a failure, its hourly reminder, or that it is over.
    synchronized Optional<String> takeAnnouncement() {
        var now = clock.elapsed();
        var before = announced;
        if (failure.isEmpty()) {
            announced = Optional.empty();
            return before.map(_ -> "My configuration is reloaded now.");
        }
        if (before.filter(last -> failure.get().equals(last.failure()))
                .filter(last -> now.minus(last.at()).compareTo(REMINDER_INTERVAL) < 0)
                .isPresent()) {
            return Optional.empty();
        }
        announced = Optional.of(new AnnouncedFailure(failure.get(), now));
        return statusWarning();
    }
}
