package dev.quorate.core.finding;

import java.util.Locale;
/// How much a finding matters, the worst first.

public enum Severity {
    /// Clients are affected, or data is in danger.
    CRITICAL,
    /// The cluster serves, but is slow or has less reserve than it should.
    WARNING,
    /// Nothing is wrong now. A cluster with only notes is healthy.
    NOTE;

    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
