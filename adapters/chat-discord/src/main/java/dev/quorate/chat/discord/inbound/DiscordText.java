package dev.quorate.chat.discord.inbound;

import dev.quorate.core.delivery.chat.ChatInputNormalizer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Converts Discord's form of a text back to plain text: unwraps mentions, and turns suppressed links into URLs.
final class DiscordText {
    /// `<@1>`, `<@!1>`, `<@&1>`, `<#1>`.
    private static final Pattern MENTION = Pattern.compile("<(@[!&]?|#)([0-9]{1,20})>");

    /// `<:name:1>`, `<a:name:1>`, `</name:1>`.
    private static final Pattern EMOJI_OR_COMMAND =
            Pattern.compile("<(?:a?:([A-Za-z0-9_]{1,32}):|/([^:<>]{1,100}):)[0-9]{1,20}>");

    private static final Pattern LINK = Pattern.compile("<(https?://[^<>\\s]+)>");

    private DiscordText() {}

    /// Returns the plain text without mentions of the bot, whose user id is `self`.
    static String toPlainText(String content, String self) {
        var text = content.replace("<@" + self + ">", " ").replace("<@!" + self + ">", " ");
        text = MENTION.matcher(text).replaceAll(found -> (found.group(1).startsWith("#") ? "#" : "@") + found.group(2));
        text = EMOJI_OR_COMMAND
                .matcher(text)
                .replaceAll(found -> found.group(1) != null
                        ? ":" + found.group(1) + ":"
                        : "/" + Matcher.quoteReplacement(found.group(2)));
        text = LINK.matcher(text).replaceAll("$1");
        return ChatInputNormalizer.unquote(ChatInputNormalizer.normalize(text).strip());
    }
}
