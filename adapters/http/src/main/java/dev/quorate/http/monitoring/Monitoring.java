package dev.quorate.http.monitoring;

import dev.quorate.core.port.Clock;
import dev.quorate.http.HttpCall;
import dev.quorate.http.HttpReply;
import dev.quorate.http.Routes;
import java.io.IOException;
import java.util.Optional;
import java.util.stream.Stream;

/// The routes for monitoring systems, and who may use them. One instance lasts as long as the process.
public final class Monitoring {

    /// - `isPrivate`: only this machine reaches the listener, and no proxy is configured in front of it
    public record Admission(boolean isPrivate, Optional<Token> metrics, Optional<Token> alerts) {}

    private final Pulse pulse;
    private final Webhook webhook;
    private final Scrape scrape;

    public Monitoring(Pulse pulse, String version, Clock clock) {
        this.pulse = pulse;
        webhook = new Webhook(pulse, clock);
        scrape = new Scrape(pulse, webhook, version, clock);
    }

    public Routes routes(Admission admission) {
        return Routes.NONE
                .get("/healthz", _ -> probe(pulse.hang()))
                .get("/readyz", _ -> probe(pulse.unready()))
                .get("/metrics", call -> metrics(call, admission))
                .post("/alerts", call -> webhook.answer(call, admission.alerts(), Optional.empty()))
                .post("/alerts/*", call -> webhook.answer(call, admission.alerts(), Optional.of(call.lastSegment())));
    }

    /// Anybody may ask, so the answer names no cluster, host or person.
    private static HttpReply probe(Optional<String> trouble) {
        return trouble.map(why -> HttpReply.text(503, why)).orElse(HttpReply.text(200, "ok"));
    }

    /// The metrics name every cluster and its findings, which the page shows only to the people of its rooms.
    private HttpReply metrics(HttpCall call, Admission admission) throws IOException {
        if (admission.metrics().isPresent()) {
            return admission.metrics().get().isShownBy(call)
                    ? scrape.reply()
                    : Token.missing("http.metrics-token-file");
        }
        var isForwarded = Stream.of("Forwarded", "X-Forwarded-For")
                .anyMatch(name -> call.header(name).isPresent());
        return admission.isPrivate() && !isForwarded
                ? scrape.reply()
                : HttpReply.text(
                        403,
                        "Other machines can reach this listener, so metrics need a token. Set"
                                + " `http.metrics-token-file`.");
    }
}
