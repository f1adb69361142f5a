package dev.quorate.chat.discord.cards;

import dev.quorate.core.delivery.chat.LayoutChatRenderer;
import dev.quorate.core.delivery.chat.RenderedNotice;
import dev.quorate.core.layout.Line;
import dev.quorate.core.layout.MessageLayout;
import dev.quorate.core.layout.MessageSizeLimits;
import dev.quorate.core.layout.WebPageAddress;
import dev.quorate.core.notice.Card;
import java.net.URI;
import java.util.Optional;
import java.util.function.Function;
import net.dv8tion.jda.api.components.textdisplay.TextDisplay;
import net.dv8tion.jda.api.utils.messages.MessageCreateData;

/// Renders notices as Discord markdown and components.
public final class DiscordRenderer extends LayoutChatRenderer<MessageCreateData> {
    public DiscordRenderer(Optional<WebPageAddress> page) {
        super(page.filter(address -> isLinkable(address.base())));
    }

    /// Discord may refuse a whole message for a link button to a host without a dot, such as `localhost`.
    private static boolean isLinkable(String url) {
        return String.valueOf(URI.create(url).getHost()).contains(".");
    }

    /// A link that somebody has asked for is shown as text, if no button can have it.
    @Override
    public MessageCreateData renderText(String text, MessageLayout.Link link) {
        return isLinkable(link.url())
                ? super.renderText(text, link)
                : renderText(Line.of(text + " ").andCode(link.url()));
    }

    @Override
    public MessageCreateData renderCard(Card card) {
        return DiscordCard.of(card, linkOf(card));
    }

    @Override
    public boolean showsWholePlan(Card card) {
        return DiscordCard.showsWholePlan(card);
    }

    @Override
    protected MessageCreateData renderPreview(Card card) {
        return DiscordCard.renderPreview(card);
    }

    @Override
    protected RenderedNotice<MessageCreateData> renderLayout(
            Function<MessageSizeLimits, MessageLayout> sheet, boolean silent) {
        return DiscordLayoutRenderer.render(sheet, silent);
    }

    @Override
    public Optional<MessageCreateData> tryRenderPlain(MessageLayout layout) {
        return DiscordLayoutRenderer.tryRenderPlain(layout);
    }

    @Override
    public Optional<MessageCreateData> tryJoin(MessageCreateData first, MessageCreateData next) {
        return DiscordLayoutRenderer.tryJoin(first, next);
    }

    @Override
    public MessageCreateData addLabel(String label, MessageCreateData message) {
        var labeled = DiscordLayoutRenderer.newMessage(message.isSuppressedNotifications())
                .mentionUsers(message.getMentionedUsers());
        if (message.isUsingComponentsV2()) {
            labeled.useComponentsV2().addComponents(TextDisplay.of(label));
        } else {
            labeled.setContent(label + "\n" + message.getContent());
        }
        return labeled.addComponents(message.getComponents()).build();
    }
}
