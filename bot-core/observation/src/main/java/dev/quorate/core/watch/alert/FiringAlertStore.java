package dev.quorate.core.watch.alert;

import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.port.store.AuditRecord;
import dev.quorate.core.text.TextEscaper;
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
    private static final int MAX_ALERTS = 50;
    private static final int MAX_TEXT_LENGTH = 200;
    /// Alertmanager repeats an alert every 4 hours, and kube-prometheus every 12. It may never send the end.
    private static final Duration ALERT_TTL = Duration.ofHours(13);

    private final ClusterName cluster;
    private final String storeKey;
    private final WatchEnvironment environment;
    private final Object writeLock = new Object();
    private Optional<List<FiringAlert>> cachedAlerts = Optional.empty();
    private boolean hasDropped;

    public FiringAlertStore(ClusterName cluster, WatchEnvironment environment) {
        this.cluster = cluster;
        storeKey = "alerts/" + cluster;
        this.environment = environment;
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
            } else if (known.isPresent() || hasCapacity(all.values(), aboutEtcd)) {
                anyNew |= same.isEmpty();
                var name = shorten(alert.name());
                var summary = shorten(alert.summary());
                var confirmed = same.filter(FiringAlert::confirmed).isPresent();
                var now = environment.clock().now();
                var firing = new FiringAlert(
                        key, name, host.apply(alert), summary, alert.startsAt(), now, confirmed, aboutEtcd);
                all.put(key, firing);
            } else if (!hasDropped) {
                hasDropped = true;
                LOG.warn("{} has {} alerts, so I drop {} and further ones", cluster, MAX_ALERTS, shorten(alert.name()));
            }
        }
        hasDropped &= all.size() >= MAX_ALERTS;
        cachedAlerts = Optional.of(List.copyOf(all.values()));
        return anyNew;
    }

    /// The alerts of other programs must not crowd out etcd's.
    private static boolean hasCapacity(Collection<FiringAlert> all, boolean aboutEtcd) {
        return all.stream().filter(firing -> firing.aboutEtcd() == aboutEtcd).count() < MAX_ALERTS;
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
        if (cachedAlerts.isEmpty()) {
            cachedAlerts = Optional.of(environment.store().read(storeKey).stream()
                    .map(FiringAlert::fromRow)
                    .toList());
        }
        var oldest = environment.clock().now().minus(ALERT_TTL);
        return cachedAlerts.get().stream()
                .filter(firing -> firing.heard().isAfter(oldest))
                .toList();
    }

    public void confirm(Predicate<FiringAlert> isConfirmed) {
        try {
            if (markConfirmed(isConfirmed)) {
                store();
            }
        } catch (AuditRecord.StoreException e) {
            LOG.debug("the alerts of {} cannot be stored: {}", cluster, e.getMessage());
        }
    }

    private synchronized boolean markConfirmed(Predicate<FiringAlert> isConfirmed) {
        var before = loadFiring();
        var after = before.stream()
                .map(firing -> isConfirmed.test(firing) ? firing.asConfirmed() : firing)
                .toList();
        cachedAlerts = Optional.of(after);
        return !after.equals(before);
    }

    /// Has a lock of its own, so that a delivery that waits for the store holds up no reader.
    private void store() {
        synchronized (writeLock) {
            environment
                    .store()
                    .write(
                            storeKey,
                            loadFiring().stream().map(FiringAlert::toRow).toList());
        }
    }

    private static String shorten(String text) {
        var line = TextEscaper.escapeLine(text.replaceAll("\\s+", " ").strip());
        return line.codePointCount(0, line.length()) <= MAX_TEXT_LENGTH
                ? line
                : line.substring(0, line.offsetByCodePoints(0, MAX_TEXT_LENGTH)) + "...";
    }
}
