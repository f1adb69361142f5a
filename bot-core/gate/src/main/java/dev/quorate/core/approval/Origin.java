package dev.quorate.core.approval;

import java.time.Duration;
import java.util.List;

/// Identifies where a request for a plan came from. The asker's name is not enough: the configuration can reassign
/// it.
///
/// - `accounts`: all accounts that the asker had then, starting with the one that sent the request
/// - `boot`: what `elapsed` is counted from; empty if unknown
/// - `elapsed`: when the plan was posted, by a monotonic clock
public record Origin(List<String> accounts, String boot, Duration elapsed) {
    /// For a request whose record has only the asker's name.
    public static final Origin UNKNOWN = new Origin(List.of(), "", Duration.ZERO);

    public Origin {
        accounts = List.copyOf(accounts);
    }
}
