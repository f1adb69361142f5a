package dev.quorate.core.engine;

import dev.quorate.core.cluster.HostView;
import dev.quorate.core.cluster.HostView.UnitFacts;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// The longest election timeout that a member is configured with, and what follows from it: etcd gives up a request
/// after 5 s and two such timeouts. Who waits for less takes a no for "nobody knows".
record ElectionTimeout(Duration time) {
    private static final Duration ETCDS_OWN = Duration.ofSeconds(1);

    /// etcd does not start with a longer one.
    private static final long MOST_MILLIS = 50_000;

    /// As the units of these hosts say it: by flag, variable or configuration file. A shorter one than etcd's own
    /// shortens no wait.
    static ElectionTimeout on(List<HostView> hosts) {
        return new ElectionTimeout(hosts.stream()
                .flatMap(host -> host.unit().stream())
                .flatMap(unit -> configured(unit).stream())
                .reduce(ETCDS_OWN, (one, other) -> one.compareTo(other) < 0 ? other : one));
    }

    private static Optional<Duration> configured(UnitFacts unit) {
        return unit.setting("ETCD_ELECTION_TIMEOUT")
                .filter(value -> value.matches("\\d{1,9}"))
                .map(value -> Duration.ofMillis(Math.min(MOST_MILLIS, Long.parseLong(value))));
    }

    /// For a change of members: etcd's own time, and a second on the way.
    Duration forCall() {
        return time.multipliedBy(2).plusSeconds(6);
    }

    /// After it and a current read, what is not there will not come any more. The request may have left at the end of
    /// its deadline, and another bot may look 10 s after its beginning.
    Duration forLateCall() {
        return time.multipliedBy(4).plusSeconds(4);
    }

    /// Members elect within two timeouts; votes may split, and then it takes another two.
    Duration forElection() {
        return time.multipliedBy(4).plusSeconds(1);
    }
}
