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
final class Scrape {

    /// Scrapes within this time share one answer, which bounds what any number of them can cost.
    private static final Duration SHARED = Duration.ofSeconds(1);

    private record Made(Duration at, HttpReply reply) {}

    private final Pulse pulse;
    private final Webhook webhook;
    private final String version;
    private final Clock clock;
    private final Instant started;
    private final KnownCertificates certificates = new KnownCertificates();
    private Optional<Made> last = Optional.empty();

    Scrape(Pulse pulse, Webhook webhook, String version, Clock clock) {
        this.pulse = pulse;
        this.webhook = webhook;
        this.version = version;
        this.clock = clock;
        started = clock.now();
    }

    synchronized HttpReply reply() throws IOException {
        if (last.isEmpty() || clock.elapsed().minus(last.get().at()).compareTo(SHARED) >= 0) {
            var text = new ByteArrayOutputStream();
            PrometheusTextFormatWriter.create().write(text, collect().snapshots());
            last = Optional.of(new Made(
                    clock.elapsed(), HttpReply.of(200, PrometheusTextFormatWriter.CONTENT_TYPE, text.toByteArray())));
        }
        return last.get().reply();
    }

    /// A bot that stands by has no series of a cluster, so no sum over several bots counts one twice.
    private Families collect() {
        var out = new Families();
        var leader = pulse.leader();
        out.gauge("quorate_build_info", "Always 1; the label has the version.", to -> to.add(1, "version", version));
        out.gauge("process_start_time_seconds", "When the process started.", to -> to.time(started));
        out.gauge("quorate_leader", "Whether this bot leads.", to -> to.flag(leader.isPresent()));
        out.gauge(
                "quorate_ready",
                "Whether this bot leads and its engine works, as /readyz says.",
                to -> to.flag(pulse.unready().isEmpty()));
        webhook.addTo(out);
        leader.ifPresent(own -> {
            new ClusterMetrics(out, own.board().clusters()).addAll(certificates);
            new WorkMetrics(out, clock.now()).addAll(own);
        });
        return out;
    }
}
