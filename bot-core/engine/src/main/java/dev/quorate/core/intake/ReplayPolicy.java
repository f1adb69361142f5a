package dev.quorate.core.intake;

import dev.quorate.core.command.Grammar;
import dev.quorate.core.command.ParsedCommand;
import dev.quorate.core.port.chat.IncomingMessage;

/// Whether a command still counts when a bot receives it late, or a second time.
public enum ReplayPolicy {
    /// A late `stop` does no harm, but a lost one would.
    ALWAYS,
    /// Questions, requests and votes.
    ONCE,
    /// `resume`, `retry` and `abort` refer to the run as it was then. Later its state, or the run itself, may differ.
    AT_ONCE_ONLY;

    public static ReplayPolicy of(Grammar grammar, IncomingMessage incoming) {
        return CommandGuide.parse(grammar, incoming) instanceof ParsedCommand.RunControl control
                ? control.order() == ParsedCommand.RunAction.STOP ? ALWAYS : AT_ONCE_ONLY
                : ONCE;
    }
}
