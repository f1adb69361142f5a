package dev.quorate.chat.console.client;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/// The options of `quorate chat`.
///
/// - `command`: send this one command and exit; without it the session is interactive
/// - `journal`: print every step of a run and every line of its hosts, not only what a thread gets
/// - `terminal`: the output is a terminal, so a line may be overwritten; `color`: color is wanted too (no NO_COLOR)
/// - `history`: the file that keeps what was typed
/// - `reconnectTimeout`: how long to wait for a disconnected bot
public record ClientOptions(
        Path socket,
        Optional<String> room,
        Optional<String> as,
        Optional<String> command,
        boolean json,
        boolean journal,
        boolean noWait,
        Optional<Duration> timeout,
        boolean terminal,
        boolean color,
        Optional<Path> history,
        Duration reconnectTimeout) {
    /// A bot that restarts in the middle of a run is back well within this.
    public static final Duration RECONNECT_TIMEOUT = Duration.ofSeconds(60);
}
