package dev.quorate.chat.slack.cards;

import com.slack.api.model.block.LayoutBlock;
import dev.quorate.core.layout.FullPlanLayout;
import dev.quorate.core.layout.Line;
import dev.quorate.core.notice.Card;
import java.util.List;

/// Shows a plan with all its commands and the content of every file that it writes.
public final class PlanInModal {
    private PlanInModal() {}

    /// Returns the plan as blocks for a modal. If it does not fit, returns a pointer to its file instead.
    static List<LayoutBlock> toBlocks(Card card) {
        return fitsModal(card)
                ? BlockWriter.preformattedBlocks(FullPlanLayout.lines(card))
                : BlockWriter.textBlocks(List.of(
                        Line.bold("The whole plan does not fit here. Read it in the thread before you approve."),
                        FullPlanLayout.referenceTo(FullPlanLayout.toAttachment(card))));
    }

    /// Whether the modal of an approval holds the whole plan. Where it does not, the file must be in the
    /// thread before the modal is opened.
    public static boolean fitsModal(Card card) {
        var lines = FullPlanLayout.lines(card);
        var bytes =
                lines.stream().mapToInt(line -> jsonBytes(line.toPlainText())).sum();
        return Line.countCharacters(lines) <= SlackLimits.MODAL_CHARS
                && bytes <= SlackLimits.MODAL_BYTES
                && lines.stream().allMatch(line -> line.length() < SlackLimits.BLOCK_CHARS - 1);
    }

    /// Returns the worst-case size as JSON: six bytes for a character that is special in HTML, up to three for others.
    private static int jsonBytes(String text) {
        return text.chars()
                .map(c -> "<>&='\"\\".indexOf(c) >= 0 ? 6 : c < 0x80 ? 1 : 3)
                .sum();
    }
}
