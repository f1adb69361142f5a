package dev.quorate.core.engine;

import dev.quorate.core.command.Grammar;
import dev.quorate.core.command.ParsedCommand;
import dev.quorate.core.port.Incoming;

/// Whether something that was said still counts when a bot hears it late, or a second time.
enum Counts {
    /// `stop` does no harm however late, and would be missed.
    ALWAYS,
    /// Questions, asks and votes.
    ONCE,
    /// `resume`, `retry` and `abort` were said to a run as it stood then; by now it may stand elsewhere, or be another.
    AT_ONCE_ONLY;

    static Counts of(Grammar grammar, Incoming incoming) {
        return Guide.understood(grammar, incoming) instanceof ParsedCommand.Control control
                ? control.order() == ParsedCommand.Order.STOP ? ALWAYS : AT_ONCE_ONLY
                : ONCE;
    }
}
