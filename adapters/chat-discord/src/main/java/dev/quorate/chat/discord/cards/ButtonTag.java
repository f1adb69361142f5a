package dev.quorate.chat.discord.cards;

import dev.quorate.core.layout.ButtonId;
import dev.quorate.core.notice.Card;
import java.util.Optional;

/// The data in a button or a modal: its action, and the plan that it applies to.
///
/// - `digest`: all 64 hex digits of the plan's digest
public record ButtonTag(ButtonId button, String digest) {
    public ButtonTag {
        if (!isDigest(digest)) {
            throw new IllegalArgumentException("no digest of a plan: " + digest);
        }
    }

    public static ButtonTag of(Card card, ButtonId button) {
        return new ButtonTag(button, card.digest().hex());
    }

    /// `approve:3f...`, of at most 100 characters.
    public String customId() {
        return button.id() + ":" + digest;
    }

    /// Parses a custom id. Empty if it cannot be one of ours.
    public static Optional<ButtonTag> parse(String customId) {
        var colon = customId.indexOf(':');
        if (colon < 0 || !isDigest(customId.substring(colon + 1))) {
            return Optional.empty();
        }
        return ButtonId.of(customId.substring(0, colon))
                .map(button -> new ButtonTag(button, customId.substring(colon + 1)));
    }

    private static boolean isDigest(String text) {
        return text.matches("[0-9a-f]{64}");
    }
}
