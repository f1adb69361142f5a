package dev.quorate.http.monitoring;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.network.RateLimiter;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.NetworkDeadline;
import dev.quorate.core.port.store.AuditRecord;
import dev.quorate.core.watch.alert.IncomingAlert;
import dev.quorate.http.HttpCall;
import dev.quorate.http.HttpReply;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Takes Alertmanager's deliveries. Alertmanager repeats one after a 5xx and drops it after any 4xx, also after a 429.
/// So whatever may work later gets a 503.
final class AlertWebhook {

    private static final Logger LOG = LoggerFactory.getLogger(AlertWebhook.class);

    private static final int MAX_BODY_BYTES = 1 << 20;
    private static final int MAX_ALERTS = 1000;
    private static final Duration REQUEST_INTERVAL = Duration.ofMillis(100);
    private static final int MAX_BURST = 100;
    private static final int MAX_CONCURRENT = 2;
    private static final Duration SLOT_TIMEOUT = Duration.ofSeconds(2);

    private enum Outcome {
        ACCEPTED(200),
        MALFORMED(400),
        UNAUTHORIZED(401),
        NOT_FOUND(404),
        TOO_LARGE(413),
        LIMITED(503),
        UNAVAILABLE(503);

        private final int status;

        Outcome(int status) {
            this.status = status;
        }
    }

    private final ProcessHealth processHealth;
    private final Clock clock;
    private final RateLimiter rate = new RateLimiter(REQUEST_INTERVAL, MAX_BURST);
    private final Semaphore slots = new Semaphore(MAX_CONCURRENT, true);
    private final Map<Outcome, LongAdder> requestCounts = new EnumMap<>(Outcome.class);
    private final LongAdder matchedAlerts = new LongAdder();
    private final LongAdder unmatchedAlerts = new LongAdder();
    private final ObjectMapper jsonReader = AlertPayload.newJsonReader();

    AlertWebhook(ProcessHealth processHealth, Clock clock) {
        this.processHealth = processHealth;
        this.clock = clock;

        List.of(Outcome.values()).forEach(outcome -> requestCounts.put(outcome, new LongAdder()));
    }

    /// The token comes first, so that a stranger uses up none of the limits and learns no cluster's name.
    HttpReply handle(HttpCall call, Optional<BearerToken> token, Optional<String> cluster) throws IOException {
        if (token.isEmpty()) {
            return reply(Outcome.NOT_FOUND, "The webhook is off. `http.alerts-token-file` switches it on.");
        }
        if (!token.get().isPresentedBy(call)) {
            countRequest(Outcome.UNAUTHORIZED);
            return BearerToken.unauthorizedReply("http.alerts-token-file");
        }
        var leader = processHealth.leader();
        if (leader.isEmpty()) {
            return reply(
                    Outcome.UNAVAILABLE,
                    "I am not the active bot at the moment. Send the alerts again, or send them to the bot that is"
                            + " ready.");
        }
        if (!rate.tryTakeToken(clock.monotonic().now()) || !tryAcquireSlot()) {
            return reply(Outcome.LIMITED, "Too many requests. Send the alerts again later.")
                    .withHeader("Retry-After", "1");
        }
        try {
            return readAlerts(call, leader.get(), cluster);
        } finally {
            slots.release();
        }
    }

    private HttpReply readAlerts(HttpCall call, LeaderResources leader, Optional<String> word) throws IOException {
        var body = call.readBody(MAX_BODY_BYTES);
        if (body.isEmpty()) {
            return tooLargeReply();
        }
        var cluster = word.filter(Address::isValid)
                .map(ClusterName::new)
                .filter(name -> leader.watch().cluster(name).isPresent());
        if (word.isPresent() && cluster.isEmpty()) {
            return reply(Outcome.NOT_FOUND, "No cluster has this name. Write it as in my configuration.");
        }
        return switch (AlertPayload.parse(body.get(), jsonReader)) {
            case AlertPayload.Malformed(var why) -> reply(Outcome.MALFORMED, why);
            case AlertPayload.Parsed(var alerts) ->
                alerts.size() > MAX_ALERTS ? tooLargeReply() : acceptAlerts(leader, cluster, alerts);
        };
    }

    private HttpReply acceptAlerts(LeaderResources leader, Optional<ClusterName> cluster, List<IncomingAlert> alerts) {
        try {
            var foreign = alerts.stream().filter(alert -> !alert.isOwnAlert()).toList();
            var receipt = leader.alerts().receive(cluster, foreign);
            matchedAlerts.add(receipt.known());
            unmatchedAlerts.add(receipt.strangers());
            var unknown = "Alerts that match none of my clusters: " + receipt.strangers() + ".";
            return reply(Outcome.ACCEPTED, "Alerts taken: " + receipt.known() + ". " + unknown);
        } catch (AuditRecord.StoreException e) {
            LOG.warn("alerts were not stored, and their sender is asked to repeat them: {}", e.getMessage());
            return reply(Outcome.UNAVAILABLE, "I could not store the alerts. Send them again.");
        }
    }

    private boolean tryAcquireSlot() {
        try {
            return slots.tryAcquire(NetworkDeadline.of(SLOT_TIMEOUT).toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private HttpReply tooLargeReply() {
        return reply(
                Outcome.TOO_LARGE,
                "I take at most 1 MiB and " + MAX_ALERTS + " alerts at once. Set `max_alerts: 200` in Alertmanager.");
    }

    private HttpReply reply(Outcome outcome, String words) {
        countRequest(outcome);
        return HttpReply.text(outcome.status, words);
    }

    private void countRequest(Outcome outcome) {
        Objects.requireNonNull(requestCounts.get(outcome)).increment();
    }

    void addMetricsTo(MetricsBuilder out) {
        out.addCounter(
                "quorate_webhook_requests",
                "Deliveries to the webhook for alerts.",
                to -> requestCounts.forEach((outcome, count) ->
                        to.add(count.doubleValue(), "outcome", outcome.name().toLowerCase(Locale.ROOT))));
        out.addCounter(
                "quorate_webhook_alerts",
                "Alerts in accepted deliveries. Nobody is told of those that match no cluster.",
                to -> {
                    to.add(matchedAlerts.doubleValue(), "outcome", "matched");
                    to.add(unmatchedAlerts.doubleValue(), "outcome", "unmatched");
                });
    }
}
