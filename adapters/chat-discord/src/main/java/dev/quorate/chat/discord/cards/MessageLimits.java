package dev.quorate.chat.discord.cards;

import dev.quorate.core.layout.Budget;
import java.util.List;
import java.util.stream.Stream;

/// How much we put into one message, in UTF-16 characters as they are posted, with all marks that keep markdown
/// from working; below Discord's limits.
final class MessageLimits {
    /// Of 2,000, because the sender writes up to a hundred characters of its own below it.
    static final int CONTENT = 1_800;
    /// Of all texts of a message that is laid out in components, of 4,000, for the same reason.
    static final int COMPONENTS = 3_800;
    static final int TITLE = 250;
    /// Of the facts of a card, so that its steps have room.
    static final int FACTS = 1_900;
    static final int SMALL_PRINT = 300;
    /// Of the line that names the file with a plan.
    static final int FILE = 100;
    /// Of a card with all its parts.
    static final int CARD = COMPONENTS - FILE;
    /// Of the text above the inputs of a modal.
    static final int MODAL = 1_500;

    /// Of what is not a card, from the most to the least. Marks make a text longer, by how much shows only when it
    /// is written out.
    static List<Budget> sheets() {
        return Stream.iterate(COMPONENTS - 100, most -> most > 200, most -> most * 7 / 10)
                .map(most -> new Budget(most, most * 9 / 20, most * 4 / 5))
                .toList();
    }

    private MessageLimits() {}
}
