package dev.quorate.core.observe;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.Url;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Remembers which endpoints and hosts of one cluster have lately missed their full deadline. They are still asked at
/// every observation, but once and briefly. This decides only how long an observation waits, never what it reports.
public final class Silences {
    /// After this time they get the full deadline again.
    private static final Duration KEPT = Duration.ofMinutes(1);

    final Of<Url> endpoints = new Of<>();
    final Of<Address> hosts = new Of<>();
    /// Endpoints that have lately needed more than the usual deadline to answer. They get a long one.
    final Of<Url> slow = new Of<>();

    /// Hosts that live, and twice let nobody log in.
    final Of<Address> logins = new Of<>();

    static final class Of<T> {
        private final Map<T, Duration> proven = new ConcurrentHashMap<>();

        boolean has(T one, Duration now) {
            var at = proven.get(one);
            return at != null && now.compareTo(at.plus(KEPT)) < 0;
        }

        void prove(T one, Duration now) {
            proven.put(one, now);
        }

        void end(T one) {
            proven.remove(one);
        }
    }
}
