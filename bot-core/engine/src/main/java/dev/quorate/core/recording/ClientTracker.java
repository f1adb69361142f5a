package dev.quorate.core.recording;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.keys.Clients;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.past.Continuity;
import dev.quorate.core.cluster.snapshots.SnapshotLogin;
import dev.quorate.core.observe.ClientsReader;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.EtcdReader;
import dev.quorate.core.port.store.AuditRecord;
import dev.quorate.core.port.store.Outbox;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Remembers which programs use each cluster, because that matters most when no member can tell.
final class ClientTracker {
    private static final Logger LOG = LoggerFactory.getLogger(ClientTracker.class);

    private static final Duration POLL_INTERVAL = Duration.ofMinutes(10);

    /// A pause begins and ends at any time.
    private static final Duration POLL_INTERVAL_WITH_PATRONI = Duration.ofMinutes(1);

    private static final String KUBERNETES_LINE = "kubernetes";
    private static final String UNREAD_SCOPES_LINE = "unread-scopes";
    private static final String LOGIN_LINE = "login";
    private static final Pattern SCOPE_LINE = Pattern.compile(
            "(?m)^patroni (DEMOTES|UNREADABLE|FAILSAFE|PAUSED) (\\d{1,9}) (\\d{1,9}) (.*)$(?:\\nleader (.*))?");

    private final Outbox store;
    private final Clock clock;
    private final Map<ClusterName, Duration> lastReads = new ConcurrentHashMap<>();

    ClientTracker(Outbox store, Clock clock) {
        this.store = store;
        this.clock = clock;
    }

    /// Adds a new reading, or else the last one. A poll reads only from time to time, and never during an outage.
    ClusterState addClients(ClusterState seen, EtcdReader etcd, boolean isPoll) {
        var known = parse(store.metadata(HistoryMarks.OWNER, keyOf(seen.name())).orElse(""));
        var hasQuorum = ClusterHealth.of(seen) instanceof ClusterHealth.Clear;
        var mayRead = !isPoll || (hasQuorum && isDue(seen.name(), known));
        var read = mayRead ? readClients(seen, new ClientsReader(etcd), known) : known;
        // The listing of snapshots knows of a login at once, and the disks may not last until the next reading.
        var clients = read.withLogin(read.mustLogIn() || SnapshotLogin.isRequiredNow(seen.snapshots()));
        if (!clients.equals(known)) {
            save(seen.name(), clients);
        }
        return seen.withLineage(seen.lineage().withClients(clients));
    }

    /// A cluster that has lost its data still has its clients, and they still have to log in.
    private Clients readClients(ClusterState seen, ClientsReader reader, Clients known) {
        lastReads.put(seen.name(), clock.elapsed());
        var isIntact = ClusterHealth.of(seen) instanceof ClusterHealth.Clear
                && !(seen.lineage().continuity() instanceof Continuity.Broken);
        return reader.read(seen)
                .filter(read -> isIntact || !read.isUnknown())
                .orElse(known)
                .withLogin(isIntact ? reader.readLoginRequired(seen).orElse(known.mustLogIn()) : known.mustLogIn());
    }

    private boolean isDue(ClusterName cluster, Clients known) {
        var last = lastReads.get(cluster);
        var interval = known.hasPatroni() ? POLL_INTERVAL_WITH_PATRONI : POLL_INTERVAL;
        return last == null || clock.elapsed().minus(last).compareTo(interval) >= 0;
    }

    private void save(ClusterName cluster, Clients clients) {
        try {
            store.markDelivered(HistoryMarks.OWNER, List.of(), Map.of(keyOf(cluster), format(clients)));
        } catch (AuditRecord.StoreException e) {
            LOG.warn("the clients of {} are not stored yet: {}", cluster, e.getMessage());
        }
    }

    private static String keyOf(ClusterName cluster) {
        return "clients/" + cluster;
    }

    private static String format(Clients clients) {
        var lines = new StringJoiner("\n");
        if (clients.kubernetes()) {
            lines.add(KUBERNETES_LINE);
        }
        if (clients.hasUnreadScopes()) {
            lines.add(UNREAD_SCOPES_LINE);
        }
        if (clients.mustLogIn()) {
            lines.add(LOGIN_LINE);
        }
        for (var scope : clients.patroni()) {
            lines.add("patroni " + scope.mode() + " " + scope.minSeconds() + " " + scope.maxSeconds() + " "
                    + scope.name() + "\nleader " + scope.leader());
        }
        return lines.toString();
    }

    private static Clients parse(String text) {
        var scopes = SCOPE_LINE
                .matcher(text)
                .results()
                .map(line -> new Clients.PatroniScope(
                        line.group(4),
                        Clients.PatroniMode.valueOf(line.group(1)),
                        Integer.parseInt(line.group(2)),
                        Integer.parseInt(line.group(3)),
                        Objects.requireNonNullElse(line.group(5), "")))
                .toList();
        var lines = text.lines().toList();
        return new Clients(
                lines.contains(KUBERNETES_LINE),
                scopes,
                lines.contains(UNREAD_SCOPES_LINE),
                lines.contains(LOGIN_LINE));
    }
}
