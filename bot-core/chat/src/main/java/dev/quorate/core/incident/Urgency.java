package dev.quorate.core.incident;

/// How soon somebody must attend to a fault. The least urgent comes first.
public enum Urgency {
    /// The room gets a message, and nobody is called.
    NONE(0),
    WARNING(0),
    /// The cluster serves, and a member is down or a finding is critical.
    CRITICAL(1),
    /// The cluster does not serve, refuses writes or has lost data.
    OUTAGE(Integer.MAX_VALUE);

    private final int maxReminders;

    Urgency(int maxReminders) {
        this.maxReminders = maxReminders;
    }

    /// How often people are called again while nobody says `ack`.
    int maxReminders() {
        return maxReminders;
    }
}
