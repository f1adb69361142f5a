package dev.quorate.core.watch;

import dev.quorate.core.cluster.ClusterName;
import dev.quorate.core.notice.Escaped;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The alerts that fire for one cluster. They are in the store before their sender gets its answer.
final class FiringAlerts {

    private static final Logger LOG = LoggerFactory.getLogger(FiringAlerts.class);
    private static final int MOST = 50;
    private static final int LONGEST_TEXT = 200;
    /// Alertmanager repeats an alert every 4 hours, and kube-prometheus every 12. It may never send the end.
    private static final Duration FORGOTTEN = Duration.ofHours(13);

    private final ClusterName cluster;
    private final String page;
    private final Surroundings around;
    private Optional<List<Firing>> kept = Optional.empty();
    private boolean hasDropped;

    FiringAlerts(ClusterName cluster, Surroundings around) {
        this.cluster = cluster;
        page = "alerts/" + cluster;
        this.around = around;
    }

    /// Returns whether any alert is new.
    synchronized boolean take(List<Alert> alerts, Function<Alert, String> host) {
        var all = new LinkedHashMap<String, Firing>();
        now().forEach(firing -> all.put(firing.fingerprint(), firing));
        var anyNew = false;
        for (var alert : alerts) {
            var key = cut(alert.fingerprint());
            var known = Optional.ofNullable(all.get(key));
            var same = known.filter(old -> old.startsAt().equals(alert.startsAt()));
            if (known.filter(old -> old.startsAt().isAfter(alert.startsAt())).isPresent()) {
                continue;
            }
            if (!alert.firing()) {
                all.remove(key);
            } else if (known.isPresent() || all.size() < MOST) {
                anyNew |= same.isEmpty();
                all.put(
                        key,
                        new Firing(
                                key,
                                cut(alert.name()),
                                host.apply(alert),
                                cut(alert.summary()),
                                alert.startsAt(),
                                around.clock().now(),
                                same.filter(Firing::confirmed).isPresent()));
            } else if (!hasDropped) {
                hasDropped = true;
                LOG.warn("{} has {} alerts, so I drop {} and further ones", cluster, MOST, cut(alert.name()));
            }
        }
        hasDropped &= all.size() >= MOST;
        store(List.copyOf(all.values()));
        return anyNew;
    }

    synchronized List<Firing> now() {
        if (kept.isEmpty()) {
            kept = Optional.of(
                    around.notebook().read(page).stream().map(Firing::of).toList());
        }
        var oldest = around.clock().now().minus(FORGOTTEN);
        return kept.get().stream()
                .filter(firing -> firing.heard().isAfter(oldest))
                .toList();
    }

    synchronized void confirm(Predicate<Firing> borneOut) {
        var before = now();
        var after = before.stream()
                .map(firing -> borneOut.test(firing) ? firing.asConfirmed() : firing)
                .toList();
        if (!after.equals(before)) {
            store(after);
        }
    }

    private void store(List<Firing> all) {
        around.notebook().write(page, all.stream().map(Firing::row).toList());
        kept = Optional.of(all);
    }

    private static String cut(String text) {
        var line = Escaped.line(text.replaceAll("\\s+", " ").strip());
        return line.codePointCount(0, line.length()) <= LONGEST_TEXT
                ? line
                : line.substring(0, line.offsetByCodePoints(0, LONGEST_TEXT)) + "...";
    }
}
