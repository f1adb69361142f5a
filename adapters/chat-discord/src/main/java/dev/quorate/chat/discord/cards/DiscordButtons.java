package dev.quorate.chat.discord.cards;

import dev.quorate.core.layout.ButtonId;
import dev.quorate.core.layout.CardButtons;
import dev.quorate.core.layout.CardButtons.CardButton;
import dev.quorate.core.notice.Card;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import net.dv8tion.jda.api.components.MessageTopLevelComponent;
import net.dv8tion.jda.api.components.actionrow.ActionRow;
import net.dv8tion.jda.api.components.buttons.Button;
import net.dv8tion.jda.api.components.buttons.ButtonStyle;

/// A card's choices as buttons. Those that decide come first; read-only ones are below, out of the thumb's way.
final class DiscordButtons {
    private DiscordButtons() {}

    /// - `showsAllSteps`: whether the card shows every step
    static List<MessageTopLevelComponent> of(Card card, boolean showsAllSteps) {
        var deciding = new ArrayList<Button>();
        var readOnly = new ArrayList<Button>();
        for (var choice : CardButtons.of(card, showsAllSteps)) {
            (isReadOnly(choice.id()) ? readOnly : deciding).add(toButton(card, choice));
        }
        return Stream.of(deciding, readOnly)
                .filter(row -> !row.isEmpty())
                .<MessageTopLevelComponent>map(ActionRow::of)
                .toList();
    }

    private static boolean isReadOnly(ButtonId id) {
        return id == ButtonId.EXPLAIN || id == ButtonId.PLAN || id == ButtonId.RECHECK;
    }

    private static Button toButton(Card card, CardButton choice) {
        var style = switch (choice.weight()) {
            case PLAIN -> ButtonStyle.SECONDARY;
            case PRIMARY -> ButtonStyle.PRIMARY;
            case DANGER -> ButtonStyle.DANGER;
        };
        return Button.of(style, ButtonTag.of(card, choice.id()).customId(), choice.label());
    }
}
