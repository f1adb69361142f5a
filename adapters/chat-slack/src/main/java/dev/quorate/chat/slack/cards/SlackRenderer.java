package dev.quorate.chat.slack.cards;

import com.slack.api.model.block.LayoutBlock;
import dev.quorate.core.delivery.chat.LayoutChatRenderer;
import dev.quorate.core.delivery.chat.RenderedNotice;
import dev.quorate.core.layout.MessageLayout;
import dev.quorate.core.layout.MessageSizeLimits;
import dev.quorate.core.layout.WebPageAddress;
import dev.quorate.core.notice.Card;
import java.util.ArrayList;
import java.util.Optional;
import java.util.function.Function;

/// Renders notices as Block Kit.
public final class SlackRenderer extends LayoutChatRenderer<SlackMessage> {
    /// Limits the lines that share a message. It is far below Slack's limits, even if blocks hold more than the text.
    private static final int MAX_JOINED_CHARS = 2_400;

    private static final int MAX_JOINED_BLOCKS = 30;

    public SlackRenderer(Optional<WebPageAddress> page) {
        super(page);
    }

    @Override
    public SlackMessage renderCard(Card card) {
        return SlackCard.of(card, linkOf(card));
    }

    @Override
    public boolean showsWholePlan(Card card) {
        return SlackCard.showsWholePlan(card);
    }

    @Override
    protected SlackMessage renderPreview(Card card) {
        return SlackCard.renderPreview(card);
    }

    @Override
    protected RenderedNotice<SlackMessage> renderLayout(
            Function<MessageSizeLimits, MessageLayout> sheet, boolean silent) {
        return BlockWriter.toRenderedNotice(sheet.apply(SlackLimits.LAYOUT_LIMITS));
    }

    @Override
    public Optional<SlackMessage> tryRenderPlain(MessageLayout layout) {
        return BlockWriter.toPlainMessage(layout);
    }

    @Override
    public Optional<SlackMessage> tryJoin(SlackMessage first, SlackMessage next) {
        var blocks = new ArrayList<LayoutBlock>(first.blocks());
        blocks.addAll(next.blocks());
        return first.text().length() + next.text().length() > MAX_JOINED_CHARS || blocks.size() > MAX_JOINED_BLOCKS
                ? Optional.empty()
                : Optional.of(new SlackMessage(first.text() + "\n" + next.text(), blocks));
    }

    /// A message without blocks gets none, because Slack would then hide its text.
    @Override
    public SlackMessage addLabel(String label, SlackMessage message) {
        var blocks = new ArrayList<LayoutBlock>(message.blocks());
        if (!blocks.isEmpty()) {
            blocks.addFirst(BlockWriter.smallPrintBlock(label));
        }
        return new SlackMessage(label + "\n" + message.text(), blocks);
    }
}
