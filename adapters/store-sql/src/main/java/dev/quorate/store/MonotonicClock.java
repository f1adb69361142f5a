package dev.quorate.store;

import java.time.Duration;

/// The elapsed time that leases use. No clock measures it exactly, so there is a lower and an upper bound, and each
/// side uses the one that is safe for it. Neither ever decreases.
public interface MonotonicClock {
    /// Returns a lower bound, for a bot that waits for a lease to expire.
    Duration elapsedAtLeast();

    /// Returns an upper bound that includes time while the machine was suspended, for a bot that holds a lease.
    Duration elapsedAtMost();
}
