package dev.quorate.chat.slack.cards;

import com.slack.api.model.block.LayoutBlock;
import dev.quorate.core.delivery.chat.RenderedNotice;
import dev.quorate.core.delivery.chat.SheetChatRenderer;
import dev.quorate.core.layout.MessageLayout;
import dev.quorate.core.layout.MessageSizeLimits;
import dev.quorate.core.layout.WebPageAddress;
import dev.quorate.core.notice.Card;
import java.util.ArrayList;
import java.util.Optional;
import java.util.function.Function;

/// Renders notices as Block Kit.
public final class BlockRendering extends SheetChatRenderer<Message> {
    /// Limits the lines that share a message. It is far below Slack's limits, even if blocks hold more than the text.
    private static final int SHARED_CHARACTERS = 2_400;

    private static final int SHARED_BLOCKS = 30;

    public BlockRendering(Optional<WebPageAddress> page) {
        super(page);
    }

    @Override
    public Message renderCard(Card card) {
        return CardMessage.of(card, linkOf(card));
    }

    @Override
    public boolean showsAll(Card card) {
        return CardMessage.showsAll(card);
    }

    @Override
    protected Message renderPreview(Card card) {
        return CardMessage.preview(card);
    }

    @Override
    protected RenderedNotice<Message> renderSheet(Function<MessageSizeLimits, MessageLayout> sheet, boolean silent) {
        return BlockWriter.rendered(sheet.apply(MessageLimits.SHEET));
    }

    @Override
    public Optional<Message> tryJoin(Message first, Message next) {
        var blocks = new ArrayList<LayoutBlock>(first.blocks());
        blocks.addAll(next.blocks());
        return first.text().length() + next.text().length() > SHARED_CHARACTERS || blocks.size() > SHARED_BLOCKS
                ? Optional.empty()
                : Optional.of(new Message(first.text() + "\n" + next.text(), blocks));
    }
}
