package dev.quorate.core.layout;

import dev.quorate.core.notice.Notice;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.core.text.TextEscaper;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Lays out a refusal that has lines for a shell, with a code block for each piece of work. A block is pasted as a
/// whole, so a message ends only between two pieces, and all of them then follow as a file.
final class ShellWorkLayout {
    /// Slack allows 50 parts in a message. A code block and the text before it are two.
    private static final int MAX_BLOCKS = 18;

    /// Kept free for the markup, and for the line that points to the file.
    private static final int RESERVED_CHARS = 300;

    private ShellWorkLayout() {}

    static boolean appliesTo(Notice.Refused refused) {
        return refused.refusal().remedy().paragraphs().stream()
                .anyMatch(paragraph -> !paragraph.shellLines().isEmpty());
    }

    static MessageLayout of(Notice.Refused refused, MessageSizeLimits limits) {
        var refusal = refused.refusal();
        var pieces = new ArrayList<List<Line>>();
        pieces.add(List.of(Line.bold(refusal.what())));
        pieces.add(toProse(refusal.why()).toList());
        refusal.remedy().paragraphs().forEach(paragraph -> pieces.add(toLines(paragraph)));
        var lines = new ArrayList<Line>();
        var blocks = 0;
        for (var piece : pieces) {
            blocks += piece.stream().anyMatch(Line::isInBlock) ? 1 : 0;
            if (blocks > MAX_BLOCKS
                    || Line.countCharacters(lines) + Line.countCharacters(piece) > limits.message() - RESERVED_CHARS
                    || piece.stream().anyMatch(line -> line.length() > limits.line())) {
                lines.add(Line.bold("This is not all. Read the whole answer in the attached file before you begin."));
                return MessageLayout.of(lines, List.of(), false, Optional.of(asAttachment(refused)))
                        .withCommandButtons(refused.commands());
            }
            lines.addAll(piece);
        }
        return MessageLayout.of(lines).withCommandButtons(refused.commands());
    }

    private static List<Line> toLines(Remedy.Paragraph paragraph) {
        var block = paragraph.shellLines().stream().flatMap(String::lines).map(Line::inBlock);
        return Stream.concat(toProse(paragraph.prose()), block).toList();
    }

    private static Stream<Line> toProse(String text) {
        return text.lines().map(Line.of("")::andWithBackticks);
    }

    private static TextAttachment asAttachment(Notice.Refused refused) {
        var refusal = refused.refusal();
        var text = Stream.concat(
                        Stream.of(refusal.what() + " " + refusal.why()),
                        refusal.remedy().paragraphs().stream().map(Remedy.Paragraph::withBlock))
                .collect(Collectors.joining("\n\n", "", "\n"));
        return new TextAttachment("answer.txt", "The whole answer", TextEscaper.escapeText(text));
    }
}
