package dev.quorate.core.watch.polling;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.certificates.Contact;
import dev.quorate.core.detect.certificates.CertificateExpiry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Decides when the certificates of the peer ports are read. etcd logs each such handshake as a rejected connection,
/// so it is rare unless somebody waits for a renewal to be seen.
final class PeerCertificateSchedule {
    private static final Duration ROUTINE_INTERVAL = Duration.ofHours(1);
    private static final Duration MIN_INTERVAL = Duration.ofSeconds(25);
    /// A renewal that has begun may take this long to reach the last file.
    private static final Duration RENEWAL_SPAN = Duration.ofMinutes(10);

    private Optional<Duration> lastRead = Optional.empty();
    private Optional<Duration> lastChange = Optional.empty();
    private boolean hasUnreadChange;
    private List<Instant> clientPortExpiries = List.of();
    private List<CertificateExpiry.Stage> stages = List.of();

    /// For a change that may be a restart with new certificates.
    void noteChange(Duration now) {
        lastChange = Optional.of(now);
        hasUnreadChange = true;
    }

    /// Notes a new certificate at a client port, and a peer's certificate that comes closer to its end.
    void update(ClusterState seen, Duration now) {
        var expiries = seen.endpoints().stream()
                .flatMap(view -> seen.exam().of(view.endpoint()).stream())
                .flatMap(vitals -> vitals.clientPort() instanceof Contact.Tls tls
                        ? Stream.of(tls.shown().until())
                        : Stream.empty())
                .toList();
        var reached = CertificateExpiry.listAll(seen).stream()
                .filter(one -> one.what() == CertificateExpiry.Kind.PEER_PORT)
                .map(one -> one.stage(seen.at()))
                .filter(stage -> stage != CertificateExpiry.Stage.FRESH)
                .toList();
        var isRenewed = !clientPortExpiries.isEmpty() && !expiries.equals(clientPortExpiries);
        if (isRenewed || !reached.equals(stages)) {
            noteChange(now);
        }
        clientPortExpiries = expiries;
        stages = reached;
    }

    boolean isDue(Duration now) {
        var isAwaited = stages.contains(CertificateExpiry.Stage.URGENT)
                || (!stages.isEmpty()
                        && lastChange
                                .filter(then -> now.minus(then).compareTo(RENEWAL_SPAN) < 0)
                                .isPresent());
        var interval = (hasUnreadChange || isAwaited) ? MIN_INTERVAL : ROUTINE_INTERVAL;
        return lastRead.map(then -> now.minus(then).compareTo(interval) >= 0).orElse(true);
    }

    void noteRead(Duration now) {
        lastRead = Optional.of(now);
        hasUnreadChange = false;
    }
}
