package dev.quorate.chat.slack.inbound;

import dev.quorate.core.delivery.chat.ChatInputNormalizer;
import java.util.Locale;
import java.util.regex.Pattern;

/// Converts Slack's form of a text back to what the person typed. `<http://10.0.1.2|10.0.1.2>` is an address again,
/// and a pasted link is whole. Nothing invisible remains: line breaks, control and formatting characters become blanks.
final class SlackText {
    private static final Pattern BECAUSE = Pattern.compile("(?i)\\sbecause\\s");
    private static final Pattern LINK_FRAME = Pattern.compile("^(?:https?://)?(?:www\\.)?|/$");

    private SlackText() {}

    /// Returns the typed text without mentions of the bot, whose user id is `self`.
    static String toPlainText(String slackText, String self) {
        var text = new StringBuilder();
        var at = 0;
        while (at < slackText.length()) {
            var open = slackText.indexOf('<', at);
            var close = open < 0 ? -1 : slackText.indexOf('>', open);
            if (close < 0) {
                break;
            }
            text.append(slackText, at, open);
            var isInReason = BECAUSE.matcher(text).find();
            text.append(decodeMarkup(slackText.substring(open + 1, close), self, isInReason));
            at = close + 1;
        }
        text.append(slackText, at, slackText.length());
        var unescaped =
                text.toString().replace("&lt;", "<").replace("&gt;", ">").replace("&amp;", "&");
        return ChatInputNormalizer.unquote(
                ChatInputNormalizer.normalize(unescaped).strip());
    }

    /// Returns what the person typed for `<@U1|name>`, `<#C1|name>`, `<!here>` or `<http://x|x>`.
    private static String decodeMarkup(String inner, String self, boolean isInReason) {
        var bar = inner.indexOf('|');
        var target = bar < 0 ? inner : inner.substring(0, bar);
        var label = bar < 0 ? "" : inner.substring(bar + 1);
        if (target.equals("@" + self)) {
            return " ";
        }
        if (target.startsWith("@") || target.startsWith("#") || target.startsWith("!")) {
            var sign = target.startsWith("!") ? "@" : target.substring(0, 1);
            var name = label.isEmpty() ? target.substring(1) : label;
            return name.startsWith(sign) ? name : sign + name;
        }
        if (label.isEmpty()) {
            return target;
        }
        return target.startsWith("http") ? decodeLink(target, label, isInReason) : label;
    }

    /// Slack puts `http://` before a typed host name, and labels a pasted link without its scheme or its middle. Any
    /// other label is the person's own. Before the reason it stands alone, because it is a word of the command.
    private static String decodeLink(String target, String label, boolean isInReason) {
        var address = toBareAddress(target);
        var shown = toBareAddress(label);
        if (shown.equals(address)) {
            var isPasted = target.startsWith("https://") || (isInReason && address.contains("/"));
            return isPasted ? target : label;
        }
        var cut = shown.indexOf('\u2026');
        if (cut > 0 && address.startsWith(shown.substring(0, cut))) {
            return target;
        }
        return isInReason ? label + " (" + target + ")" : label;
    }

    private static String toBareAddress(String link) {
        return LINK_FRAME.matcher(link.toLowerCase(Locale.ROOT)).replaceAll("");
    }
}
