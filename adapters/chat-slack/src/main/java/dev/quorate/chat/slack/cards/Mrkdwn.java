package dev.quorate.chat.slack.cards;

import dev.quorate.core.layout.Line;
import dev.quorate.core.text.TextEscaper;
import java.util.stream.Collectors;

/// Text for the `text` of a message, which Slack reads as mrkdwn.
final class Mrkdwn {
    private Mrkdwn() {}

    /// Escapes the text, so that nothing in it is a mention, a link or markup.
    static String escape(String text) {
        return escapeForCode(text).replace('*', '∗').replace('~', '∼');
    }

    /// Like `escape`, for text between backticks, where nothing is bold or struck through.
    static String escapeForCode(String text) {
        return TextEscaper.breakLinks(TextEscaper.escapeForChat(text))
                .replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace('`', '\'');
    }

    /// Escapes the line, and marks its code.
    static String of(Line line) {
        return line.spans().stream()
                .map(span ->
                        span.style() == Line.Style.CODE ? "`" + escapeForCode(span.text()) + "`" : escape(span.text()))
                .collect(Collectors.joining());
    }
}
