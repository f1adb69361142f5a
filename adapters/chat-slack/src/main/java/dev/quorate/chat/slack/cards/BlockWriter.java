package dev.quorate.chat.slack.cards;

import com.slack.api.model.block.ContextBlock;
import com.slack.api.model.block.HeaderBlock;
import com.slack.api.model.block.LayoutBlock;
import com.slack.api.model.block.RichTextBlock;
import com.slack.api.model.block.composition.PlainTextObject;
import com.slack.api.model.block.element.BlockElement;
import com.slack.api.model.block.element.RichTextElement;
import com.slack.api.model.block.element.RichTextPreformattedElement;
import com.slack.api.model.block.element.RichTextSectionElement;
import com.slack.api.model.block.element.RichTextSectionElement.TextStyle;
import dev.quorate.core.delivery.chat.RenderedNotice;
import dev.quorate.core.layout.Line;
import dev.quorate.core.layout.MessageLayout;
import dev.quorate.core.text.TextEscaper;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Collectors;

/// Renders lines as blocks. Uses rich text throughout, because its text elements are shown literally and need no
/// escaping.
final class BlockWriter {
    private BlockWriter() {}

    static HeaderBlock headerBlock(String text) {
        return HeaderBlock.builder()
                .text(labelText(text, SlackLimits.HEADER_CHARS))
                .build();
    }

    /// Small print.
    static ContextBlock smallPrintBlock(String text) {
        return ContextBlock.builder().elements(List.of(labelText(text, 1_000))).build();
    }

    /// Escapes the text, and truncates it to `most` characters.
    static PlainTextObject labelText(String text, int most) {
        return plainText(TextEscaper.truncate(TextEscaper.escapeLabel(text), most));
    }

    /// Wraps text that is already escaped.
    static PlainTextObject plainText(String text) {
        return PlainTextObject.builder().text(text).emoji(false).build();
    }

    /// Renders the lines into as many blocks as needed, splitting only between lines.
    static List<LayoutBlock> textBlocks(List<Line> lines) {
        return splitIntoBlocks(lines).stream()
                .map(page -> sectionBlock(toElements(page)))
                .toList();
    }

    private static LayoutBlock sectionBlock(List<RichTextElement> elements) {
        return richTextBlock(RichTextSectionElement.builder().elements(elements).build());
    }

    /// Like `textBlocks`, but monospaced.
    static List<LayoutBlock> preformattedBlocks(List<Line> lines) {
        var blocks = new ArrayList<LayoutBlock>();
        for (var page : splitIntoBlocks(lines)) {
            var text = String.join("\n", page.stream().map(Line::toPlainText).toList());
            blocks.add(richTextBlock(RichTextPreformattedElement.builder()
                    .elements(List.of(textElement(text.isEmpty() ? " " : text, Line.Style.PLAIN)))
                    .build()));
        }
        return blocks;
    }

    static SlackMessage toMessage(MessageLayout layout) {
        var blocks = new ArrayList<LayoutBlock>();
        for (var part : Line.splitAtBlocks(layout.lines())) {
            blocks.addAll(part.getFirst().isInBlock() ? preformattedBlocks(part) : textBlocks(part));
        }
        blocks.addAll(preformattedBlocks(layout.columns()));
        var members = membersToMention(layout);
        if (!members.isEmpty()) {
            var mentions = new ArrayList<RichTextElement>();
            for (var id : members) {
                mentions.add(RichTextSectionElement.User.builder().userId(id).build());
                mentions.add(textElement(" ", Line.Style.PLAIN));
            }
            blocks.add(sectionBlock(mentions));
        }
        blocks.addAll(SlackButtons.commandButtons(layout.buttons()));
        layout.link().map(SlackButtons::linkButton).ifPresent(blocks::add);
        var mentionText = mentionText(members);
        return new SlackMessage(
                fallbackText(layout.notificationLines(), SlackLimits.TEXT_BYTES - countBytes(mentionText))
                        + mentionText,
                blocks);
    }

    /// Renders a message without blocks. Returns empty if its text would be too long.
    static Optional<SlackMessage> toPlainMessage(MessageLayout layout) {
        var text = new StringJoiner("\n");
        layout.lines().forEach(line -> text.add(Mrkdwn.of(line)));
        if (!layout.columns().isEmpty()) {
            text.add("```");
            layout.columns().forEach(line -> text.add(Mrkdwn.escapeForCode(line.toPlainText())));
            text.add("```");
        }
        var whole = text + mentionText(membersToMention(layout));
        return countBytes(whole) > SlackLimits.PLAIN_BYTES
                ? Optional.empty()
                : Optional.of(new SlackMessage(whole, List.of()));
    }

    /// Only a member id becomes a mention.
    private static List<String> membersToMention(MessageLayout layout) {
        return layout.calls().stream()
                .filter(id -> id.matches("[UW][A-Z0-9]{1,29}"))
                .toList();
    }

    private static String mentionText(List<String> members) {
        return members.stream().map(id -> " <@" + id + ">").collect(Collectors.joining());
    }

    static RenderedNotice<SlackMessage> toRenderedNotice(MessageLayout layout) {
        return new RenderedNotice<>(toMessage(layout), layout.file());
    }

    /// Returns the `text` of a message, with as many lines as fit into `maxBytes`.
    static String fallbackText(List<Line> lines, int maxBytes) {
        var budget = maxBytes - 40;
        var text = new StringBuilder();
        for (var line : lines) {
            var more = Mrkdwn.escape(line.toPlainText());
            if (countBytes(text.toString()) + countBytes(more) + 1 > budget) {
                return text.isEmpty() ? truncateToBytes(more, budget) : text + "\n(more in the message)";
            }
            text.append(text.isEmpty() ? "" : "\n").append(more);
        }
        return text.toString().isBlank() ? "(blank)" : text.toString();
    }

    private static int countBytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }

    /// The encoder stops before the first character that does not fit.
    private static String truncateToBytes(String text, int maxBytes) {
        var characters = CharBuffer.wrap(text);
        var _ = StandardCharsets.UTF_8.newEncoder().encode(characters, ByteBuffer.allocate(maxBytes), true);
        return TextEscaper.truncate(text, characters.position());
    }

    private static List<List<Line>> splitIntoBlocks(List<Line> lines) {
        var pages = new ArrayList<List<Line>>();
        var page = new ArrayList<Line>();
        var remaining = SlackLimits.BLOCK_CHARS;
        for (var whole : lines) {
            var line = whole.truncate(SlackLimits.BLOCK_CHARS - 1);
            if (line.length() + 1 > remaining) {
                pages.add(List.copyOf(page));
                page.clear();
                remaining = SlackLimits.BLOCK_CHARS;
            }
            page.add(line);
            remaining -= line.length() + 1;
        }
        if (!page.isEmpty()) {
            pages.add(List.copyOf(page));
        }
        return pages;
    }

    private static List<RichTextElement> toElements(List<Line> lines) {
        var elements = new ArrayList<RichTextElement>();
        for (var line : lines) {
            if (!elements.isEmpty()) {
                elements.add(textElement("\n", Line.Style.PLAIN));
            }
            line.spans()
                    .forEach(span -> elements.add(
                            span.second() == 0 ? textElement(span.text(), span.style()) : timeElement(span)));
        }
        return elements.isEmpty() ? List.of(textElement(" ", Line.Style.PLAIN)) : elements;
    }

    private static RichTextSectionElement.Text textElement(String text, Line.Style style) {
        var element = RichTextSectionElement.Text.builder().text(text);
        return switch (style) {
            case PLAIN, TIME -> element.build();
            case BOLD -> element.style(TextStyle.builder().bold(true).build()).build();
            case CODE, BLOCK ->
                element.style(TextStyle.builder().code(true).build()).build();
        };
    }

    private static RichTextElement timeElement(Line.Span span) {
        return RichTextSectionElement.Date.builder()
                .timestamp((int) span.second())
                .format(span.style() == Line.Style.TIME ? "{time_secs}" : "{ago}")
                .fallback(span.text())
                .build();
    }

    private static RichTextBlock richTextBlock(RichTextElement part) {
        return RichTextBlock.builder().elements(List.of((BlockElement) part)).build();
    }
}
