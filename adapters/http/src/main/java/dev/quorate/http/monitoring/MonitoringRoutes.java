package dev.quorate.http.monitoring;

import dev.quorate.core.port.Clock;
import dev.quorate.http.HttpCall;
import dev.quorate.http.HttpReply;
import dev.quorate.http.Routes;
import java.io.IOException;
import java.util.Optional;
import java.util.stream.Stream;

/// The routes for monitoring systems, and who may use them. One instance lasts as long as the process.
public final class MonitoringRoutes {

    /// - `isPrivate`: only this machine reaches the listener, and no proxy is configured in front of it
    public record AccessRules(boolean isPrivate, Optional<BearerToken> metrics, Optional<BearerToken> alerts) {}

    private final ProcessHealth processHealth;
    private final AlertWebhook webhook;
    private final MetricsEndpoint metricsEndpoint;

    public MonitoringRoutes(ProcessHealth processHealth, String version, Clock clock) {
        this.processHealth = processHealth;
        webhook = new AlertWebhook(processHealth, clock);
        metricsEndpoint = new MetricsEndpoint(processHealth, webhook, version, clock);
    }

    public Routes routes(AccessRules accessRules) {
        return Routes.NONE
                .get("/healthz", _ -> probeReply(processHealth.livenessProblem()))
                .get("/readyz", _ -> probeReply(processHealth.readinessProblem()))
                .get("/metrics", call -> serveMetrics(call, accessRules))
                .post("/alerts", call -> webhook.handle(call, accessRules.alerts(), Optional.empty()))
                .post(
                        "/alerts/*",
                        call -> webhook.handle(call, accessRules.alerts(), Optional.of(call.lastPathSegment())));
    }

    /// Anybody may ask, so the answer names no cluster, host or person.
    private static HttpReply probeReply(Optional<String> problem) {
        return problem.map(why -> HttpReply.text(503, why)).orElse(HttpReply.text(200, "ok"));
    }

    /// The metrics name every cluster and its findings, which the page shows only to the people of its rooms.
    private HttpReply serveMetrics(HttpCall call, AccessRules accessRules) throws IOException {
        if (accessRules.metrics().isPresent()) {
            return accessRules.metrics().get().isPresentedBy(call)
                    ? metricsEndpoint.reply()
                    : BearerToken.unauthorizedReply("http.metrics-token-file");
        }
        var isForwarded = Stream.of("Forwarded", "X-Forwarded-For")
                .anyMatch(name -> call.header(name).isPresent());
        if (accessRules.isPrivate() && !isForwarded) {
            return metricsEndpoint.reply();
        }
        return HttpReply.text(
                403, "Other machines can reach this listener, so metrics need a token. Set `http.metrics-token-file`.");
    }
}
