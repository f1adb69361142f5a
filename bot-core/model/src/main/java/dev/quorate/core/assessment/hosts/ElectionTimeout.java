package dev.quorate.core.assessment.hosts;

import com.google.common.collect.Comparators;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.HostView.UnitFacts;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// The longest election timeout configured on any member, and the waits derived from it. etcd gives up on a request
/// after 5 s plus two such timeouts. A caller that waits less mistakes a refusal for an unknown outcome.
public record ElectionTimeout(Duration time) {
    private static final Duration ETCD_DEFAULT = Duration.ofSeconds(1);

    /// etcd does not start with a longer one.
    private static final long MAX_MILLIS = 50_000;

    /// Reads the timeout from the units of these hosts: flag, variable or configuration file. A value below etcd's
    /// default shortens no wait.
    public static ElectionTimeout longestOn(List<HostView> hosts) {
        return new ElectionTimeout(hosts.stream()
                .flatMap(host -> host.unit().stream())
                .flatMap(unit -> readSetting(unit).stream())
                .reduce(ETCD_DEFAULT, Comparators::max));
    }

    private static Optional<Duration> readSetting(UnitFacts unit) {
        return unit.setting("ETCD_ELECTION_TIMEOUT")
                .filter(value -> value.matches("\\d{1,9}"))
                .map(value -> Duration.ofMillis(Math.min(MAX_MILLIS, Long.parseLong(value))));
    }

    /// Returns the deadline for a membership change: etcd's own timeout plus one second in transit.
    public Duration callDeadline() {
        return time.multipliedBy(2).plusSeconds(6);
    }

    /// After this wait and a current read, a change that is not visible will never happen. The request may have
    /// been sent at the end of its deadline, and another bot may observe the cluster 10 s after it began.
    public Duration lateCallWait() {
        return time.multipliedBy(4).plusSeconds(4);
    }

    /// Members elect within two timeouts; votes may split, and then it takes another two.
    public Duration electionWait() {
        return time.multipliedBy(4).plusSeconds(1);
    }
}
