package dev.quorate.core.watch;

import dev.quorate.core.cluster.ClusterName;
import dev.quorate.core.notice.TextEscaper;
import dev.quorate.core.port.store.AuditRecord;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The alerts that fire for one cluster. They are in the store before their sender gets its answer. While the
/// store fails, they are kept in memory.
final class FiringAlerts {

    private static final Logger LOG = LoggerFactory.getLogger(FiringAlerts.class);
    private static final int MOST = 50;
    private static final int LONGEST_TEXT = 200;
    /// Alertmanager repeats an alert every 4 hours, and kube-prometheus every 12. It may never send the end.
    private static final Duration FORGOTTEN = Duration.ofHours(13);

    private final ClusterName cluster;
    private final String page;
    private final Surroundings around;
    private final Object writing = new Object();
    private Optional<List<Firing>> kept = Optional.empty();
    private boolean hasDropped;

    FiringAlerts(ClusterName cluster, Surroundings around) {
        this.cluster = cluster;
        page = "alerts/" + cluster;
        this.around = around;
    }

    /// Returns whether any alert is new. If the store cannot be written, it takes them and throws.
    boolean take(List<Alert> alerts, Function<Alert, String> host) {
        var anyNew = merge(alerts, host);
        store();
        return anyNew;
    }

    private synchronized boolean merge(List<Alert> alerts, Function<Alert, String> host) {
        var all = new LinkedHashMap<String, Firing>();
        current().forEach(firing -> all.put(firing.fingerprint(), firing));
        var anyNew = false;
        for (var alert : alerts) {
            var key = cut(alert.fingerprint());
            var known = Optional.ofNullable(all.get(key));
            // The start moves back when a second Prometheus, which noticed it earlier, sends the same alert.
            var same = known.filter(old -> !alert.startsAt().isAfter(old.startsAt()));
            var aboutEtcd = alert.isAboutEtcd();
            if (!alert.firing()) {
                all.remove(key);
            } else if (known.isPresent() || hasRoom(all.values(), aboutEtcd)) {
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
                                same.filter(Firing::confirmed).isPresent(),
                                aboutEtcd));
            } else if (!hasDropped) {
                hasDropped = true;
                LOG.warn("{} has {} alerts, so I drop {} and further ones", cluster, MOST, cut(alert.name()));
            }
        }
        hasDropped &= all.size() >= MOST;
        kept = Optional.of(List.copyOf(all.values()));
        return anyNew;
    }

    /// The alerts of other programs must not crowd out etcd's.
    private static boolean hasRoom(Collection<Firing> all, boolean aboutEtcd) {
        return all.stream().filter(firing -> firing.aboutEtcd() == aboutEtcd).count() < MOST;
    }

    /// Empty until the store could be read once.
    List<Firing> now() {
        try {
            return current();
        } catch (AuditRecord.StoreException e) {
            LOG.debug("the alerts of {} cannot be read: {}", cluster, e.getMessage());
            return List.of();
        }
    }

    private synchronized List<Firing> current() {
        if (kept.isEmpty()) {
            kept = Optional.of(
                    around.notebook().read(page).stream().map(Firing::of).toList());
        }
        var oldest = around.clock().now().minus(FORGOTTEN);
        return kept.get().stream()
                .filter(firing -> firing.heard().isAfter(oldest))
                .toList();
    }

    void confirm(Predicate<Firing> borneOut) {
        try {
            if (markConfirmed(borneOut)) {
                store();
            }
        } catch (AuditRecord.StoreException e) {
            LOG.debug("the alerts of {} cannot be stored: {}", cluster, e.getMessage());
        }
    }

    private synchronized boolean markConfirmed(Predicate<Firing> borneOut) {
        var before = current();
        var after = before.stream()
                .map(firing -> borneOut.test(firing) ? firing.asConfirmed() : firing)
                .toList();
        kept = Optional.of(after);
        return !after.equals(before);
    }

    /// Has a lock of its own, so that a delivery that waits for the store holds up no reader.
    private void store() {
        synchronized (writing) {
            around.notebook().write(page, current().stream().map(Firing::row).toList());
        }
    }

    private static String cut(String text) {
        var line = TextEscaper.escapeLine(text.replaceAll("\\s+", " ").strip());
        return line.codePointCount(0, line.length()) <= LONGEST_TEXT
                ? line
                : line.substring(0, line.offsetByCodePoints(0, LONGEST_TEXT)) + "...";
    }
}
