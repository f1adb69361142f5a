package dev.quorate.chat.discord.cards;

import dev.quorate.core.layout.MessageSizeLimits;
import java.util.List;
import java.util.stream.Stream;

/// Our size limits for one message, all below Discord's. They count UTF-16 characters as posted, including escapes.
final class DiscordLimits {
    /// Discord allows 2,000. The sender adds up to a hundred characters of its own.
    static final int CONTENT_CHARS = 1_800;
    /// Discord allows 4,000 for all texts in a message's components. The sender adds to these too.
    static final int COMPONENT_CHARS = 3_800;
    static final int TITLE_CHARS = 250;

    static final int SMALL_PRINT_CHARS = 300;
    /// The length of the line that names the file with a plan.
    static final int FILE_LINE_CHARS = 100;
    /// The length of a card with all its parts.
    static final int CARD_CHARS = COMPONENT_CHARS - FILE_LINE_CHARS;
    /// The length of the text above the inputs of a modal.
    static final int MODAL_CHARS = 1_500;

    /// Returns the budgets for messages other than cards, largest first. Markup makes a text longer by an amount that
    /// is known only after rendering.
    static List<MessageSizeLimits> layoutBudgets() {
        return Stream.iterate(COMPONENT_CHARS - 100, most -> most > 200, most -> most * 7 / 10)
                .map(most -> new MessageSizeLimits(most, most * 9 / 20, most * 4 / 5))
                .toList();
    }

    private DiscordLimits() {}
}
