package dev.quorate.core.watch.alert;

import dev.quorate.core.cluster.ClusterName;
import dev.quorate.core.notice.TextEscaper;
import dev.quorate.core.port.store.AuditRecord;
import dev.quorate.core.watch.polling.WatchEnvironment;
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
public final class FiringAlertStore {

    private static final Logger LOG = LoggerFactory.getLogger(FiringAlertStore.class);
    private static final int MOST = 50;
    private static final int LONGEST_TEXT = 200;
    /// Alertmanager repeats an alert every 4 hours, and kube-prometheus every 12. It may never send the end.
    private static final Duration FORGOTTEN = Duration.ofHours(13);

    private final ClusterName cluster;
    private final String page;
    private final WatchEnvironment around;
    private final Object writing = new Object();
    private Optional<List<FiringAlert>> kept = Optional.empty();
    private boolean hasDropped;

    public FiringAlertStore(ClusterName cluster, WatchEnvironment around) {
        this.cluster = cluster;
        page = "alerts/" + cluster;
        this.around = around;
    }

    /// Returns whether any alert is new. If the store cannot be written, it takes them and throws.
    public boolean receive(List<IncomingAlert> alerts, Function<IncomingAlert, String> host) {
        var anyNew = merge(alerts, host);
        store();
        return anyNew;
    }

    private synchronized boolean merge(List<IncomingAlert> alerts, Function<IncomingAlert, String> host) {
        var all = new LinkedHashMap<String, FiringAlert>();
        loadFiring().forEach(firing -> all.put(firing.fingerprint(), firing));
        var anyNew = false;
        for (var alert : alerts) {
            var key = shorten(alert.fingerprint());
            var known = Optional.ofNullable(all.get(key));
            // The start moves back when a second Prometheus, which noticed it earlier, sends the same alert.
            var same = known.filter(old -> !alert.startsAt().isAfter(old.startsAt()));
            var aboutEtcd = alert.isAboutEtcd();
            if (!alert.firing()) {
                all.remove(key);
            } else if (known.isPresent() || hasRoom(all.values(), aboutEtcd)) {
                anyNew |= same.isEmpty();
                var name = shorten(alert.name());
                var summary = shorten(alert.summary());
                var confirmed = same.filter(FiringAlert::confirmed).isPresent();
                var now = around.clock().now();
                var firing = new FiringAlert(
                        key, name, host.apply(alert), summary, alert.startsAt(), now, confirmed, aboutEtcd);
                all.put(key, firing);
            } else if (!hasDropped) {
                hasDropped = true;
                LOG.warn("{} has {} alerts, so I drop {} and further ones", cluster, MOST, shorten(alert.name()));
            }
        }
        hasDropped &= all.size() >= MOST;
        kept = Optional.of(List.copyOf(all.values()));
        return anyNew;
    }

    /// The alerts of other programs must not crowd out etcd's.
    private static boolean hasRoom(Collection<FiringAlert> all, boolean aboutEtcd) {
        return all.stream().filter(firing -> firing.aboutEtcd() == aboutEtcd).count() < MOST;
    }

    /// Empty until the store could be read once.
    public List<FiringAlert> listFiring() {
        try {
            return loadFiring();
        } catch (AuditRecord.StoreException e) {
            LOG.debug("the alerts of {} cannot be read: {}", cluster, e.getMessage());
            return List.of();
        }
    }

    private synchronized List<FiringAlert> loadFiring() {
        if (kept.isEmpty()) {
            kept = Optional.of(
                    around.store().read(page).stream().map(FiringAlert::fromRow).toList());
        }
        var oldest = around.clock().now().minus(FORGOTTEN);
        return kept.get().stream()
                .filter(firing -> firing.heard().isAfter(oldest))
                .toList();
    }

    public void confirm(Predicate<FiringAlert> borneOut) {
        try {
            if (markConfirmed(borneOut)) {
                store();
            }
        } catch (AuditRecord.StoreException e) {
            LOG.debug("the alerts of {} cannot be stored: {}", cluster, e.getMessage());
        }
    }

    private synchronized boolean markConfirmed(Predicate<FiringAlert> borneOut) {
        var before = loadFiring();
        var after = before.stream()
                .map(firing -> borneOut.test(firing) ? firing.asConfirmed() : firing)
                .toList();
        kept = Optional.of(after);
        return !after.equals(before);
    }

    /// Has a lock of its own, so that a delivery that waits for the store holds up no reader.
    private void store() {
        synchronized (writing) {
            around.store()
                    .write(page, loadFiring().stream().map(FiringAlert::toRow).toList());
        }
    }

    private static String shorten(String text) {
        var line = TextEscaper.escapeLine(text.replaceAll("\\s+", " ").strip());
        return line.codePointCount(0, line.length()) <= LONGEST_TEXT
                ? line
                : line.substring(0, line.offsetByCodePoints(0, LONGEST_TEXT)) + "...";
    }
}
