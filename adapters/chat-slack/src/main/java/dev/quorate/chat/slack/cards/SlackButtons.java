package dev.quorate.chat.slack.cards;

import com.slack.api.model.block.ActionsBlock;
import com.slack.api.model.block.LayoutBlock;
import com.slack.api.model.block.composition.ConfirmationDialogObject;
import com.slack.api.model.block.element.BlockElement;
import com.slack.api.model.block.element.ButtonElement;
import dev.quorate.core.command.CommandButton;
import dev.quorate.core.layout.ButtonId;
import dev.quorate.core.layout.CardButtons;
import dev.quorate.core.layout.CardButtons.CardButton;
import dev.quorate.core.layout.MessageLayout;
import dev.quorate.core.notice.Card;
import dev.quorate.core.text.TextEscaper;
import java.util.List;

/// A card's choices as buttons. Irreversible choices ask for confirmation: an approval that opens no form, and
/// aborting a run.
final class SlackButtons {
    private SlackButtons() {}

    /// - `whole`: whether the card shows every step
    static List<LayoutBlock> of(Card card, boolean whole) {
        var choices = CardButtons.of(card, whole);
        return toRow(choices.stream().map(choice -> toButton(card, choice)).toList());
    }

    private static List<LayoutBlock> toRow(List<BlockElement> buttons) {
        return buttons.isEmpty()
                ? List.of()
                : List.of(ActionsBlock.builder().elements(buttons).build());
    }

    private static BlockElement toButton(Card card, CardButton choice) {
        var cluster = card.request().plan().ask().cluster().value();
        var button = ButtonElement.builder()
                .actionId(choice.id().id())
                .value(card.digest().hex())
                .text(BlockWriter.plainText(choice.label()))
                .accessibilityLabel(TextEscaper.truncate(
                        TextEscaper.escapeLabel(choice.label() + ", plan " + shortDigest(card) + ", " + cluster), 75));
        switch (choice.weight()) {
            case PLAIN -> {}
            case PRIMARY -> button.style("primary");
            case DANGER -> button.style("danger");
        }
        if (choice.id() == ButtonId.APPROVE) {
            button.confirm(confirmDialog(card, choice, "Approve plan " + shortDigest(card) + "?"));
        } else if (choice.id() == ButtonId.ABORT) {
            button.confirm(confirmDialog(card, choice, "Abort run of plan " + shortDigest(card) + "?"));
        }
        return button.build();
    }

    private static ConfirmationDialogObject confirmDialog(Card card, CardButton choice, String title) {
        return ConfirmationDialogObject.builder()
                .title(BlockWriter.plainText(title))
                .text(BlockWriter.labelText(CardButtons.confirmationText(card, choice.id()), 300))
                .confirm(BlockWriter.plainText(choice.label()))
                .deny(BlockWriter.plainText("Go back"))
                .build();
    }

    private static String shortDigest(Card card) {
        return card.digest().brief();
    }

    /// Returns a button that opens the link. Slack reports its click too; the id is no `ButtonId`, so it does nothing.
    static LayoutBlock linkButton(MessageLayout.Link link) {
        var button = ButtonElement.builder().actionId("link").url(link.url()).text(BlockWriter.plainText(link.label()));
        return ActionsBlock.builder().elements(List.of(button.build())).build();
    }

    /// Returns buttons that each say a command.
    static List<LayoutBlock> commandButtons(List<CommandButton> buttons) {
        return toRow(buttons.stream()
                .<BlockElement>map(button -> ButtonElement.builder()
                        .actionId(ButtonId.COMMAND_PREFIX + button.command())
                        .value(button.command())
                        .text(BlockWriter.plainText(button.label()))
                        .build())
                .toList());
    }
}
