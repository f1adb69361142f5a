package dev.quorate.core.observe.access;

import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.Url;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// Remembers which endpoints and hosts of one cluster have lately missed their full deadline. They are still asked at
/// every observation, but once and briefly. This decides only how long an observation waits, never what it reports.
public final class RecentTimeouts {
    /// After this time they get the full deadline again.
    private static final Duration RETENTION = Duration.ofMinutes(1);

    public final ExpiringSet<Url> silentEndpoints = new ExpiringSet<>();
    public final ExpiringSet<Address> silentHosts = new ExpiringSet<>();
    /// Endpoints that have lately needed more than the usual deadline to answer. They get a long one.
    public final ExpiringSet<Url> slowEndpoints = new ExpiringSet<>();

    /// Hosts that live, and twice let nobody log in.
    public final ExpiringSet<Address> failedLogins = new ExpiringSet<>();

    private volatile Optional<Integer> lastVoterCount = Optional.empty();

    /// How many voters the cluster had when a quorum last listed them.
    public Optional<Integer> lastVoterCount() {
        return lastVoterCount;
    }

    public void noteMembers(List<Member> listed) {
        lastVoterCount = Optional.of((int) listed.stream().filter(Member::voter).count());
    }

    public static final class ExpiringSet<T> {
        private final Map<T, Duration> addedAt = new ConcurrentHashMap<>();

        public boolean contains(T one, Duration now) {
            var at = addedAt.get(one);
            return at != null && now.compareTo(at.plus(RETENTION)) < 0;
        }

        public void add(T one, Duration now) {
            addedAt.put(one, now);
        }

        public void remove(T one) {
            addedAt.remove(one);
        }
    }
}
