package dev.quorate.runbooks.night;

import java.util.List;

/// How a night went.
///
/// - `violations`: what the bot must not have done; empty for a night that passes
/// - `events`: what really happened, in words that can be counted over many nights, such as `fault: wipe`
public record Verdict(Scenario night, List<String> violations, List<String> events, List<String> transcript) {
    public Verdict {
        violations = List.copyOf(violations);
        events = List.copyOf(events);
        transcript = List.copyOf(transcript);
    }

    @Override
    public String toString() {
        return night + "\n\n" + String.join("\n", transcript) + "\n\n" + String.join("\n", violations);
    }
}
