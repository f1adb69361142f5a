package dev.quorate.chat.slack.cards;

import com.slack.api.model.block.DividerBlock;
import com.slack.api.model.block.LayoutBlock;
import dev.quorate.core.layout.CardFooter;
import dev.quorate.core.layout.CardHeadline;
import dev.quorate.core.layout.CardView;
import dev.quorate.core.layout.Line;
import dev.quorate.core.layout.MessageLayout;
import dev.quorate.core.notice.Card;
import dev.quorate.core.text.TextEscaper;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Renders a `CardView` as blocks, with the buttons of the run's state.
/// The card is edited in place, always with its blocks, because editing only the text would leave the old buttons
/// visible.
public final class SlackCard {
    /// Characters reserved for the header, the small print, and the buttons with their dialogs.
    private static final int RESERVED_CHARS = 1_700;

    private SlackCard() {}

    static SlackMessage of(Card card, Optional<MessageLayout.Link> page) {
        var view = layOut(card);
        var opening =
                List.of(Line.of(CardHeadline.notificationText(card)), Line.of(CardHeadline.describeState(card) + "."));
        return buildMessage(card, opening, view, SlackButtons.of(card, view.showsAll()), page);
    }

    /// Renders the card of a plan that nobody is asked to approve.
    static SlackMessage renderPreview(Card card) {
        var opening = Line.of("Preview, nobody is asked to approve it: "
                + TextEscaper.truncate(card.request().plan().title(), 150) + ".");
        return buildMessage(card, List.of(opening), layOut(card).asPreview(), List.of(), Optional.empty());
    }

    /// Checks whether the card shows every step and note of the plan. If not, only people who have seen the whole plan
    /// can approve it.
    public static boolean showsWholePlan(Card card) {
        return layOut(card).showsAll();
    }

    /// - `opening`: what a notification shows first
    private static SlackMessage buildMessage(
            Card card,
            List<Line> opening,
            CardView view,
            List<LayoutBlock> buttons,
            Optional<MessageLayout.Link> page) {
        var blocks = new ArrayList<LayoutBlock>();
        blocks.add(BlockWriter.headerBlock(view.title()));
        blocks.addAll(BlockWriter.textBlocks(view.summaryLines()));
        if (!view.detailLines().isEmpty()) {
            blocks.add(DividerBlock.builder().build());
            blocks.addAll(BlockWriter.textBlocks(view.detailLines()));
        }
        blocks.addAll(buttons);
        page.map(SlackButtons::linkButton).ifPresent(blocks::add);
        blocks.add(BlockWriter.smallPrintBlock(CardFooter.of(card, view.showsAll() && !buttons.isEmpty())));
        var text = new ArrayList<>(opening);
        text.addAll(view.summaryLines());
        text.addAll(view.detailLines());
        return new SlackMessage(BlockWriter.fallbackText(text, SlackLimits.TEXT_BYTES), blocks);
    }

    private static CardView layOut(Card card) {
        return CardView.of(
                card,
                new CardView.SizeLimits(
                        SlackLimits.MESSAGE_CHARS - RESERVED_CHARS, SlackLimits.BLOCK_CHARS - 1, Line::length));
    }
}
