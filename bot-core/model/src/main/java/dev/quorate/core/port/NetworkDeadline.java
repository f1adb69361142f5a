package dev.quorate.core.port;

import java.time.Duration;

/// The one place where tests lengthen the deadlines for real connections and processes, so that a busy machine does not
/// look like a dead peer. An adapter asks it when a wait begins. Pauses, rates and simulated time do not pass through
/// it.
public final class NetworkDeadline {

    /// A system property with the shortest deadline, in seconds. It is for tests only: a bot that has it is slow to
    /// notice a dead member, and its calls can outlast its lease.
    public static final String MINIMUM_PROPERTY = "quorate.test.minNetworkDeadlineSeconds";

    private NetworkDeadline() {}

    /// Returns `usual`, or the tests' minimum if that is longer. A deadline that has passed stays passed.
    public static Duration of(Duration usual) {
        var minimum = Duration.ofSeconds(Long.getLong(MINIMUM_PROPERTY, 0));
        return usual.isPositive() && usual.compareTo(minimum) < 0 ? minimum : usual;
    }
}
