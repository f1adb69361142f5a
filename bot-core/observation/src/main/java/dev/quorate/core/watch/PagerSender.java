package dev.quorate.core.watch;

import com.google.common.collect.Comparators;
import dev.quorate.core.layout.WebPageAddress;
import dev.quorate.core.port.chat.Pager;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps one pager's alerts equal to the incidents. It has a thread of its own, so a pager that hangs delays nothing
/// else. Nothing is queued: each round sends how things stand.
///
/// The pager judges an alert's times by its own clock. It accepts an end that lies in its future and then ignores it,
/// and it never pages for an alert that has expired on arrival. So the times that are sent hold by both clocks.
final class PagerSender {
    private static final Logger LOG = LoggerFactory.getLogger(PagerSender.class);

    /// Alertmanager forgets its alerts when it restarts. Without alerts, the way to it is tested as often.
    private static final Duration RESEND_INTERVAL = Duration.ofSeconds(30);

    /// A bot that restarts or dies resolves no alert before this time is over.
    private static final Duration ALERT_TTL = IncidentRecorder.CACHE_AFTER_END;

    /// The next leader may know nothing of such an alert, and would never resolve it.
    private static final Duration TTL_WITHOUT_STORE = Duration.ofMinutes(5);

    /// Alertmanager asks its clients to repeat an end for this long. That also covers a clock that it does not tell.
    private static final Duration REPEAT_END_FOR = Duration.ofMinutes(5);

    private record End(Map<String, String> labels, Instant at) {
        static End of(Pager.Alert alert) {
            return new End(alert.labels(), alert.endsAt());
        }
    }

    /// - `failure`: empty if the pager took the last delivery
    /// - `hasAlerts`: whether that delivery had an alert that fires
    record Status(Optional<String> failure, boolean hasAlerts) {}

    private final Pager pager;
    private final Optional<WebPageAddress> webPage;
    private final Watch.SharedParts sharedParts;
    /// When the pager first took each end, by the monotonic clock.
    private final Map<End, Duration> deliveredEnds = new HashMap<>();
    /// The pager's time at the origin of the monotonic clock. It is never later than the true one.
    private Optional<Instant> pagerOrigin = Optional.empty();

    private volatile Optional<Status> status = Optional.empty();

    PagerSender(Pager pager, Optional<WebPageAddress> webPage, Watch.SharedParts sharedParts) {
        this.pager = pager;
        this.webPage = webPage;
        this.sharedParts = sharedParts;
    }

    /// Empty until the first delivery has ended. Any thread may ask.
    Optional<Status> status() {
        return status;
    }

    /// Returns how soon the next round is due.
    Duration runRound() throws InterruptedException {
        var retry = sharedParts.pollInterval();
        // A bot that has lost the lead could raise an alert that the next one has resolved.
        if (!sharedParts.isLeadingBot()) {
            return retry;
        }
        var now = sharedParts.clock().now();
        var pagerNow = pagerOrigin.map(origin -> origin.plus(elapsed())).orElse(now);
        var validUntil =
                Comparators.max(now, pagerNow).plus(sharedParts.settings().hasStore() ? ALERT_TTL : TTL_WITHOUT_STORE);
        var past = Comparators.min(now, pagerNow);
        var all = PagerAlerts.toAlerts(sharedParts.recorder().recentIncidents(), webPage, validUntil);
        var firing = all.stream().filter(alert -> isFiring(alert, validUntil)).toList();
        var ended = all.stream().filter(alert -> !isFiring(alert, validUntil)).toList();
        var failure = send(Stream.concat(
                        firing.stream().map(alert -> limitTimes(alert, past, validUntil)),
                        ended.stream()
                                .filter(alert -> isEndDue(alert, firing))
                                .map(alert -> limitTimes(alert, past, past)))
                .toList());
        if (failure.isEmpty()) {
            var ends = ended.stream().map(End::of).collect(Collectors.toSet());
            deliveredEnds.keySet().retainAll(ends);
            ends.forEach(end -> deliveredEnds.putIfAbsent(end, elapsed()));
        }
        if (!failure.equals(status.flatMap(Status::failure))) {
            failure.ifPresentOrElse(why -> LOG.warn("I cannot page: {}", why), () -> LOG.info("I can page again"));
        }
        status = Optional.of(new Status(failure, !firing.isEmpty()));
        return failure.isPresent() ? retry : RESEND_INTERVAL;
    }

    private static boolean isFiring(Pager.Alert alert, Instant validUntil) {
        return alert.endsAt().equals(validUntil);
    }

    /// Bots without the store each have their own incidents, and send the same labels. So a repeated end could
    /// resolve another bot's newer alert: none is repeated by such a bot, or while the fault is back.
    private boolean isEndDue(Pager.Alert ended, List<Pager.Alert> firing) {
        var delivered = deliveredEnds.get(End.of(ended));
        return delivered == null
                || (sharedParts.settings().hasStore()
                        && elapsed().minus(delivered).compareTo(REPEAT_END_FOR) < 0
                        && firing.stream().noneMatch(alert -> PagerAlerts.haveSameSubject(alert, ended)));
    }

    private static Pager.Alert limitTimes(Pager.Alert alert, Instant latestStart, Instant latestEnd) {
        return new Pager.Alert(
                alert.labels(),
                alert.annotations(),
                alert.link(),
                Comparators.min(alert.startsAt(), latestStart),
                Comparators.min(alert.endsAt(), latestEnd));
    }

    private Duration elapsed() {
        return sharedParts.clock().elapsed();
    }

    private Optional<String> send(List<Pager.Alert> alerts) throws InterruptedException {
        try {
            pagerOrigin = pager.send(alerts).map(time -> time.minus(elapsed()));
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }
}
