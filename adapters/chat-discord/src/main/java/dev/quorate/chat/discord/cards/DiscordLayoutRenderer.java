package dev.quorate.chat.discord.cards;

import dev.quorate.core.delivery.chat.RenderedNotice;
import dev.quorate.core.layout.ButtonId;
import dev.quorate.core.layout.MessageLayout;
import dev.quorate.core.layout.MessageSizeLimits;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import net.dv8tion.jda.api.components.MessageTopLevelComponent;
import net.dv8tion.jda.api.components.actionrow.ActionRow;
import net.dv8tion.jda.api.components.buttons.Button;
import net.dv8tion.jda.api.components.textdisplay.TextDisplay;
import net.dv8tion.jda.api.utils.messages.MessageCreateBuilder;
import net.dv8tion.jda.api.utils.messages.MessageCreateData;

/// Renders sheets as messages. The bot's own columns go into the content, or into components if they do not fit. A
/// host's output always goes into components, because a notification shows only the content. Embeds are never used:
/// Discord does not show them to everybody.
final class DiscordLayoutRenderer {
    /// A message has five rows of five, and the link takes one row.
    private static final int MAX_BUTTONS = 20;

    private DiscordLayoutRenderer() {}

    /// Starts a message that mentions nobody.
    ///
    /// - `silent`: it also triggers no notification
    static MessageCreateBuilder newMessage(boolean silent) {
        return new MessageCreateBuilder()
                .setAllowedMentions(List.of())
                .mentionRepliedUser(false)
                .setSuppressedNotifications(silent);
    }

    /// Builds a message that has only components and no content.
    static MessageCreateData componentMessage(List<? extends MessageTopLevelComponent> parts, boolean silent) {
        return newMessage(silent).useComponentsV2().setComponents(parts).build();
    }

    /// Renders with the first budget under which everything fits. If none fits, uses the smallest and cuts lines.
    static RenderedNotice<MessageCreateData> render(
            Function<MessageSizeLimits, MessageLayout> layoutFor, boolean silent) {
        var budgets = DiscordLimits.layoutBudgets();
        for (var sizeLimits : budgets) {
            var some = layoutFor.apply(sizeLimits);
            var text = DiscordMarkdown.of(some.lines(), Integer.MAX_VALUE).length()
                    + mentionText(usersToMention(some)).length();
            if (text <= DiscordLimits.CONTENT_CHARS
                    && text + DiscordMarkdown.codeBlock(some.columns()).length() <= DiscordLimits.COMPONENT_CHARS) {
                return render(some, silent);
            }
        }
        return render(layoutFor.apply(budgets.getLast()), silent);
    }

    private static RenderedNotice<MessageCreateData> render(MessageLayout layout, boolean silent) {
        var users = usersToMention(layout);
        var mentions = mentionText(users);
        var text = DiscordMarkdown.of(layout.lines(), DiscordLimits.CONTENT_CHARS - mentions.length()) + mentions;
        var message = layout.columns().isEmpty()
                ? textMessage(text.isBlank() ? "(blank)" : text, silent)
                : messageWithColumns(text, layout, silent);
        var whole = newMessage(silent)
                .setContent(message.getContent())
                .useComponentsV2(message.isUsingComponentsV2())
                .setComponents(message.getComponents())
                .mentionUsers(users);
        if (!layout.buttons().isEmpty()) {
            whole.addComponents(ActionRow.partitionOf(layout.buttons().stream()
                    .limit(MAX_BUTTONS)
                    .map(button -> Button.secondary(ButtonId.COMMAND_PREFIX + button.command(), button.label()))
                    .toList()));
        }
        layout.link().map(DiscordLayoutRenderer::linkButton).ifPresent(whole::addComponents);
        return new RenderedNotice<>(whole.build(), layout.file());
    }

    /// Renders a message that has only content. Returns empty if that would be too long.
    static Optional<MessageCreateData> tryRenderPlain(MessageLayout layout) {
        var users = usersToMention(layout);
        var columns = layout.columns().isEmpty() ? "" : "\n" + DiscordMarkdown.codeBlock(layout.columns());
        var content = DiscordMarkdown.of(layout.lines(), Integer.MAX_VALUE) + mentionText(users) + columns;
        return content.length() > DiscordLimits.CONTENT_CHARS
                ? Optional.empty()
                : Optional.of(newMessage(users.isEmpty())
                        .setContent(content)
                        .mentionUsers(users)
                        .build());
    }

    /// Only a Discord id (a snowflake) becomes a mention.
    private static List<String> usersToMention(MessageLayout layout) {
        return layout.calls().stream().filter(id -> id.matches("[0-9]{15,20}")).toList();
    }

    private static String mentionText(List<String> users) {
        return users.stream().map(id -> " <@" + id + ">").collect(Collectors.joining());
    }

    static ActionRow linkButton(MessageLayout.Link link) {
        return ActionRow.of(Button.link(link.url(), link.label()));
    }

    private static MessageCreateData textMessage(String text, boolean silent) {
        return newMessage(silent).setContent(text).build();
    }

    private static MessageCreateData messageWithColumns(String text, MessageLayout layout, boolean silent) {
        var fence = DiscordMarkdown.codeBlock(layout.columns());
        var parts = text.isEmpty() ? List.of(fence) : List.of(text, fence);
        var whole = String.join("\n", parts);
        return layout.isHostOutput() || whole.length() > DiscordLimits.CONTENT_CHARS
                ? componentMessage(parts.stream().map(TextDisplay::of).toList(), silent)
                : textMessage(whole, silent);
    }

    /// Joins two messages, each on its own lines, unless one has components. So a host's lines never share a message
    /// with a state.
    static Optional<MessageCreateData> tryJoin(MessageCreateData first, MessageCreateData next) {
        var content = first.getContent() + "\n" + next.getContent();
        return content.length() > DiscordLimits.CONTENT_CHARS || !isText(first) || !isText(next)
                ? Optional.empty()
                : Optional.of(newMessage(first.isSuppressedNotifications() && next.isSuppressedNotifications())
                        .setContent(content)
                        .mentionUsers(first.getMentionedUsers())
                        .mentionUsers(next.getMentionedUsers())
                        .build());
    }

    private static boolean isText(MessageCreateData message) {
        return message.getComponents().isEmpty();
    }
}
