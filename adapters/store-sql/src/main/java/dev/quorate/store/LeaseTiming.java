package dev.quorate.store;

import java.time.Duration;

/// How long a bot stays leader without an answer from the store, and how long its last call may run after that.
///
/// - `lease`: this long after the last successful heartbeat, the leader stops writing and acting
/// - `longestCall`: a call that started in time ends within this time; etcd gives up after 7 s
public record LeaseTiming(Duration lease, Duration longestCall) {
    /// An action waits 8 s for a membership call.
    public static final Duration MAX_CALL_TIME = Duration.ofSeconds(10);

    public static final Duration DEFAULT_LEASE = Duration.ofSeconds(15);

    /// Returns how long a write may pause between two statements: 4 s, and as much longer as the lease is.
    Duration longestPauseInWrite() {
        return Duration.ofSeconds(4 + Math.max(0, lease.minus(DEFAULT_LEASE).toSeconds()));
    }

    public static LeaseTiming of(Duration lease) {
        return new LeaseTiming(lease, MAX_CALL_TIME);
    }
}
