package dev.quorate.chat.discord.inbound;

import dev.quorate.core.command.CompletionItem;
import dev.quorate.core.plan.Phrase;
import java.util.List;
import java.util.Optional;

/// Suggests values for an option that is being typed, the likeliest first. Answers from memory, because Discord and
/// the user are waiting.
public interface OptionCompleter {
    /// - `room`: the room as a Place names it
    /// - `cluster`: the value of the command's cluster option
    List<CompletionItem> suggest(Phrase.Kind kind, String room, Optional<String> cluster, String typed);
}
