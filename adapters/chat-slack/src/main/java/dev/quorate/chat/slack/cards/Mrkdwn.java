package dev.quorate.chat.slack.cards;

import dev.quorate.core.notice.TextEscaper;

/// Text for the `text` of a message, which Slack reads as mrkdwn.
final class Mrkdwn {
    private Mrkdwn() {}

    /// Escapes the text, so that nothing in it is a mention, a link or markup.
    static String escape(String text) {
        return TextEscaper.breakLinks(TextEscaper.escapeForChat(text))
                .replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace('`', '\'')
                .replace('*', '∗')
                .replace('~', '∼');
    }
}
