package dev.quorate.core.watch;

import dev.quorate.core.layout.WebPageAddress;
import dev.quorate.core.port.Pager;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps one pager's alerts equal to the incidents. It has a thread of its own, so a pager that hangs delays nothing
/// else. Nothing is queued: each round sends how things stand.
final class PagerSender {
    private static final Logger LOG = LoggerFactory.getLogger(PagerSender.class);

    /// Alertmanager forgets its alerts when it restarts. Without alerts, the way to it is tested as often.
    private static final Duration RESEND_INTERVAL = Duration.ofSeconds(30);

    /// A bot that restarts or dies resolves no alert before this time is over.
    private static final Duration ALERT_TTL = IncidentRecorder.CACHE_AFTER_END;

    /// The next leader may know nothing of such an alert, and would never resolve it.
    private static final Duration TTL_WITHOUT_STORE = Duration.ofMinutes(5);

    /// - `failure`: empty if the pager took the last delivery
    /// - `hasAlerts`: whether that delivery had an alert that fires
    record Status(Optional<String> failure, boolean hasAlerts) {}

    private final Pager pager;
    private final Optional<WebPageAddress> webPage;
    private final Watch.SharedParts sharedParts;
    private Set<Pager.Alert> resolvedAlerts = Set.of();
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
        var validUntil =
                sharedParts.clock().now().plus(sharedParts.settings().hasStore() ? ALERT_TTL : TTL_WITHOUT_STORE);
        var all = PagerAlerts.toAlerts(sharedParts.recorder().recentIncidents(), webPage, validUntil);
        var failure = send(
                all.stream().filter(alert -> !resolvedAlerts.contains(alert)).toList());
        if (failure.isEmpty()) {
            resolvedAlerts =
                    all.stream().filter(alert -> !isFiring(alert, validUntil)).collect(Collectors.toSet());
        }
        if (!failure.equals(status.flatMap(Status::failure))) {
            failure.ifPresentOrElse(why -> LOG.warn("I cannot page: {}", why), () -> LOG.info("I can page again"));
        }
        status = Optional.of(new Status(failure, all.stream().anyMatch(alert -> isFiring(alert, validUntil))));
        return failure.isPresent() ? retry : RESEND_INTERVAL;
    }

    private static boolean isFiring(Pager.Alert alert, Instant validUntil) {
        return alert.endsAt().equals(validUntil);
    }

    private Optional<String> send(List<Pager.Alert> alerts) throws InterruptedException {
        try {
            pager.send(alerts);
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }
}
