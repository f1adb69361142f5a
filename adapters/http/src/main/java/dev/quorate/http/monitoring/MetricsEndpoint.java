package dev.quorate.http.monitoring;

import dev.quorate.core.port.Clock;
import dev.quorate.http.HttpReply;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// Answers `/metrics` from memory. It asks no etcd, no host and no store.
final class MetricsEndpoint {

    /// Scrapes within this time share one answer, which bounds what any number of them can cost.
    private static final Duration CACHE_TIME = Duration.ofSeconds(1);

    private record CachedReply(Duration at, HttpReply reply) {}

    private final ProcessHealth processHealth;
    private final AlertWebhook webhook;
    private final String version;
    private final Clock clock;
    private final Instant startedAt;
    private final CertificateExpiryCache certificates = new CertificateExpiryCache();
    private Optional<CachedReply> cachedReply = Optional.empty();

    MetricsEndpoint(ProcessHealth processHealth, AlertWebhook webhook, String version, Clock clock) {
        this.processHealth = processHealth;
        this.webhook = webhook;
        this.version = version;
        this.clock = clock;
        startedAt = clock.now();
    }

    synchronized HttpReply reply() throws IOException {
        if (cachedReply.isEmpty()
                || clock.elapsed().minus(cachedReply.get().at()).compareTo(CACHE_TIME) >= 0) {
            var text = new ByteArrayOutputStream();
            PrometheusTextFormatWriter.create().write(text, collect().build());
            cachedReply = Optional.of(new CachedReply(
                    clock.elapsed(), HttpReply.of(200, PrometheusTextFormatWriter.CONTENT_TYPE, text.toByteArray())));
        }
        return cachedReply.get().reply();
    }

    /// A bot that stands by has no series of a cluster, so no sum over several bots counts one twice.
    private MetricsBuilder collect() {
        var out = new MetricsBuilder();
        var leader = processHealth.leader();
        out.addGauge("quorate_build_info", "Always 1; the label has the version.", to -> to.add(1, "version", version));
        out.addGauge("process_start_time_seconds", "When the process started.", to -> to.addTime(startedAt));
        out.addGauge("quorate_leader", "Whether this bot is the active one.", to -> to.addFlag(leader.isPresent()));
        out.addGauge(
                "quorate_ready",
                "Whether this bot is the active one and its engine works, as /readyz says.",
                to -> to.addFlag(processHealth.readinessProblem().isEmpty()));
        webhook.addMetricsTo(out);
        leader.ifPresent(own -> {
            new ClusterMetrics(out, own.watch().clusters()).addAll(certificates);
            new WorkMetrics(out, clock.now()).addAll(own);
        });
        return out;
    }
}
