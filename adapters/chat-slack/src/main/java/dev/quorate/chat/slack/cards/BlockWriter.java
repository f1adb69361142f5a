package dev.quorate.chat.slack.cards;

import com.slack.api.model.block.ContextBlock;
import com.slack.api.model.block.HeaderBlock;
import com.slack.api.model.block.LayoutBlock;
import com.slack.api.model.block.RichTextBlock;
import com.slack.api.model.block.composition.PlainTextObject;
import com.slack.api.model.block.element.RichTextElement;
import com.slack.api.model.block.element.RichTextPreformattedElement;
import com.slack.api.model.block.element.RichTextSectionElement;
import dev.quorate.core.delivery.chat.RenderedNotice;
import dev.quorate.core.layout.Line;
import dev.quorate.core.layout.MessageLayout;
import dev.quorate.core.notice.TextEscaper;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Renders lines as blocks. Uses rich text throughout, because its text elements are shown literally and need no
/// escaping.
final class BlockWriter {
    private BlockWriter() {}

    static HeaderBlock header(String text) {
        return HeaderBlock.builder()
                .text(words(TextEscaper.truncate(TextEscaper.escapeLabel(text), MessageLimits.HEADER)))
                .build();
    }

    /// Small print.
    static ContextBlock small(String text) {
        return ContextBlock.builder()
                .elements(List.of(words(TextEscaper.truncate(TextEscaper.escapeLabel(text), 1_000))))
                .build();
    }

    /// Wraps text that is already escaped.
    static PlainTextObject words(String text) {
        return PlainTextObject.builder().text(text).emoji(false).build();
    }

    /// Renders the lines into as many blocks as needed, splitting only between lines.
    static List<LayoutBlock> lines(List<Line> lines) {
        var blocks = new ArrayList<LayoutBlock>();
        for (var page : pages(lines)) {
            blocks.add(rich(
                    RichTextSectionElement.builder().elements(elements(page)).build()));
        }
        return blocks;
    }

    /// Like `lines`, but monospaced.
    static List<LayoutBlock> preformatted(List<Line> lines) {
        var blocks = new ArrayList<LayoutBlock>();
        for (var page : pages(lines)) {
            var text = String.join("\n", page.stream().map(Line::toPlainText).toList());
            blocks.add(rich(RichTextPreformattedElement.builder()
                    .elements(List.of(text(text.isEmpty() ? " " : text, Line.Style.PLAIN)))
                    .build()));
        }
        return blocks;
    }

    static Message message(MessageLayout messageLayout) {
        var blocks = new ArrayList<>(lines(messageLayout.lines()));
        blocks.addAll(preformatted(messageLayout.columns()));
        // Only a member id becomes a mention.
        var members = messageLayout.calls().stream()
                .filter(id -> id.matches("[UW][A-Z0-9]{1,29}"))
                .toList();
        if (!members.isEmpty()) {
            blocks.add(rich(RichTextSectionElement.builder()
                    .elements(members.stream()
                            .flatMap(id -> Stream.<RichTextElement>of(
                                    RichTextSectionElement.User.builder()
                                            .userId(id)
                                            .build(),
                                    text(" ", Line.Style.PLAIN)))
                            .toList())
                    .build()));
        }
        blocks.addAll(Buttons.saying(messageLayout.buttons()));
        messageLayout.link().map(Buttons::opening).ifPresent(blocks::add);
        return new Message(
                fallback(messageLayout.notificationLines())
                        + members.stream().map(id -> " <@" + id + ">").collect(Collectors.joining()),
                blocks);
    }

    static RenderedNotice<Message> rendered(MessageLayout messageLayout) {
        return new RenderedNotice<>(message(messageLayout), messageLayout.file());
    }

    /// Returns the `text` of a message, with as many lines as fit its budget.
    static String fallback(List<Line> lines) {
        var text = new StringBuilder();
        for (var line : lines) {
            var more = Mrkdwn.escaped(line.toPlainText());
            if (text.length() + more.length() + 1 > MessageLimits.TEXT - 40) {
                return text.isEmpty()
                        ? TextEscaper.truncate(more, MessageLimits.TEXT - 40)
                        : text + "\n(more in the message)";
            }
            text.append(text.isEmpty() ? "" : "\n").append(more);
        }
        return text.toString().isBlank() ? "(blank)" : text.toString();
    }

    private static List<List<Line>> pages(List<Line> lines) {
        var pages = new ArrayList<List<Line>>();
        var page = new ArrayList<Line>();
        var remaining = MessageLimits.BLOCK;
        for (var whole : lines) {
            var line = whole.truncate(MessageLimits.BLOCK - 1);
            if (line.length() + 1 > remaining) {
                pages.add(List.copyOf(page));
                page.clear();
                remaining = MessageLimits.BLOCK;
            }
            page.add(line);
            remaining -= line.length() + 1;
        }
        if (!page.isEmpty()) {
            pages.add(List.copyOf(page));
        }
        return pages;
    }

    private static List<RichTextElement> elements(List<Line> lines) {
        var elements = new ArrayList<RichTextElement>();
        for (var line : lines) {
            if (!elements.isEmpty()) {
                elements.add(text("\n", Line.Style.PLAIN));
            }
            line.spans()
                    .forEach(span -> elements.add(span.second() == 0 ? text(span.text(), span.style()) : time(span)));
        }
        return elements.isEmpty() ? List.of(text(" ", Line.Style.PLAIN)) : elements;
    }

    private static RichTextSectionElement.Text text(String text, Line.Style style) {
        var element = RichTextSectionElement.Text.builder().text(text);
        return switch (style) {
            case PLAIN, TIME, RELATIVE -> element.build();
            case BOLD ->
                element.style(RichTextSectionElement.TextStyle.builder()
                                .bold(true)
                                .build())
                        .build();
            case CODE ->
                element.style(RichTextSectionElement.TextStyle.builder()
                                .code(true)
                                .build())
                        .build();
        };
    }

    private static RichTextElement time(Line.Span span) {
        return RichTextSectionElement.Date.builder()
                .timestamp((int) span.second())
                .format(span.style() == Line.Style.TIME ? "{time_secs}" : "{ago}")
                .fallback(span.text())
                .build();
    }

    private static RichTextBlock rich(RichTextElement part) {
        return RichTextBlock.builder()
                .elements(List.of((com.slack.api.model.block.element.BlockElement) part))
                .build();
    }
}
