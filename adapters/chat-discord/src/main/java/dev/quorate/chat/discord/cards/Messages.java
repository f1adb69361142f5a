package dev.quorate.chat.discord.cards;

import dev.quorate.core.delivery.Rendered;
import dev.quorate.core.layout.Budget;
import dev.quorate.core.layout.ButtonId;
import dev.quorate.core.layout.Sheet;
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

/// Sheets as messages. Columns of ours stand in the text, or in components where that is too short for them; those of
/// a host always stand in components, because a notification shows the text alone. Nothing stands in an embed: Discord
/// does not show embeds to everybody.
final class Messages {
    private Messages() {}

    /// A message that mentions nobody.
    ///
    /// - `silent`: it wakes nobody either
    static MessageCreateBuilder blank(boolean silent) {
        return new MessageCreateBuilder()
                .setAllowedMentions(List.of())
                .mentionRepliedUser(false)
                .setSuppressedNotifications(silent);
    }

    /// A message without a text of its own: people see its components alone.
    static MessageCreateData laidOut(List<? extends MessageTopLevelComponent> parts, boolean silent) {
        return blank(silent).useComponentsV2().setComponents(parts).build();
    }

    /// The first of the budgets by which everything has room; by the least of them lines are cut.
    static Rendered<MessageCreateData> rendered(Function<Budget, Sheet> sheet, boolean silent) {
        var budgets = MessageLimits.sheets();
        for (var budget : budgets) {
            var some = sheet.apply(budget);
            var text = Markdown.of(some.lines(), Integer.MAX_VALUE).length();
            if (text <= MessageLimits.CONTENT
                    && text + Markdown.fence(some.columns()).length() <= MessageLimits.COMPONENTS) {
                return rendered(some, silent);
            }
        }
        return rendered(sheet.apply(budgets.getLast()), silent);
    }

    private static Rendered<MessageCreateData> rendered(Sheet sheet, boolean silent) {
        // Nothing but a snowflake becomes a mention.
        var users =
                sheet.calls().stream().filter(id -> id.matches("[0-9]{15,20}")).toList();
        var mentions = users.stream().map(id -> " <@" + id + ">").collect(Collectors.joining());
        var text = Markdown.of(sheet.lines(), MessageLimits.CONTENT - mentions.length()) + mentions;
        var message = sheet.columns().isEmpty()
                ? content(text.isBlank() ? "(blank)" : text, silent)
                : columns(text, sheet, silent);
        var whole = blank(silent)
                .setContent(message.getContent())
                .useComponentsV2(message.isUsingComponentsV2())
                .setComponents(message.getComponents())
                .mentionUsers(users);
        if (!sheet.buttons().isEmpty()) {
            whole.addComponents(ActionRow.of(sheet.buttons().stream()
                    .map(command -> Button.secondary(ButtonId.SAY + command, command))
                    .toList()));
        }
        return new Rendered<>(whole.build(), sheet.file());
    }

    private static MessageCreateData content(String text, boolean silent) {
        return blank(silent).setContent(text).build();
    }

    private static MessageCreateData columns(String text, Sheet sheet, boolean silent) {
        var fence = Markdown.fence(sheet.columns());
        var parts = text.isEmpty() ? List.of(fence) : List.of(text, fence);
        var whole = String.join("\n", parts);
        return sheet.heard() || whole.length() > MessageLimits.CONTENT
                ? laidOut(parts.stream().map(TextDisplay::of).toList(), silent)
                : content(whole, silent);
    }

    /// Both in one, each still lines of its own. Not those with components: a host's lines never share a message with a
    /// state.
    static Optional<MessageCreateData> joined(MessageCreateData first, MessageCreateData next) {
        var content = first.getContent() + "\n" + next.getContent();
        return content.length() > MessageLimits.CONTENT || !isText(first) || !isText(next)
                ? Optional.empty()
                : Optional.of(blank(first.isSuppressedNotifications() && next.isSuppressedNotifications())
                        .setContent(content)
                        .mentionUsers(first.getMentionedUsers())
                        .mentionUsers(next.getMentionedUsers())
                        .build());
    }

    private static boolean isText(MessageCreateData message) {
        return message.getComponents().isEmpty();
    }
}
