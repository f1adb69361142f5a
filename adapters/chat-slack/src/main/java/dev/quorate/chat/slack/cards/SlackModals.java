package dev.quorate.chat.slack.cards;

import com.slack.api.model.block.InputBlock;
import com.slack.api.model.block.LayoutBlock;
import com.slack.api.model.block.element.PlainTextInputElement;
import com.slack.api.model.view.View;
import com.slack.api.model.view.Views;
import dev.quorate.core.layout.CardButtons;
import dev.quorate.core.layout.CardView;
import dev.quorate.core.layout.Line;
import dev.quorate.core.notice.Card;
import java.util.ArrayList;
import java.util.List;

/// The forms for decisions that need more than a click. Only the submission decides.
///
/// `metadata` is returned to the caller with the submission; Slack keeps up to 3,000 characters of it.
public final class SlackModals {
    /// The `callback_id` of each form.
    public static final String APPROVE_FORM = "approve";

    public static final String DENY_FORM = "deny";

    /// Both the `block_id` and the `action_id` of the inputs.
    public static final String REASON_INPUT = "reason";

    public static final String CLUSTER_INPUT = "cluster";

    private static final int MAX_REASON_LENGTH = 500;
    private static final int MAX_NAME_LENGTH = 253;

    private SlackModals() {}

    /// Builds the approval form: the whole plan if the card does not show it, and the inputs that the rule requires.
    public static View approvalForm(Card card, String metadata) {
        var blocks = new ArrayList<>(headerBlocks(card));
        if (!SlackCard.showsWholePlan(card)) {
            blocks.addAll(PlanInModal.toBlocks(card));
        }
        if (CardButtons.needsReason(card)) {
            blocks.add(reasonInput("Why do you approve? This goes into the audit record."));
        }
        if (card.request().rule().typeClusterName()) {
            blocks.add(inputBlock(
                    CLUSTER_INPUT,
                    "Type the name of the cluster that this plan changes.",
                    PlainTextInputElement.builder().maxLength(MAX_NAME_LENGTH)));
        }
        return buildModal(card, APPROVE_FORM, "Approve", metadata, blocks);
    }

    /// A denial always has a reason.
    public static View denialForm(Card card, String metadata) {
        var blocks = new ArrayList<>(headerBlocks(card));
        blocks.add(reasonInput("Why do you deny it? Everybody in the room sees this."));
        return buildModal(card, DENY_FORM, "Deny", metadata, blocks);
    }

    private static List<LayoutBlock> headerBlocks(Card card) {
        var plan = card.request().plan();
        var lines = new ArrayList<Line>();
        lines.add(Line.bold(plan.title())
                .and(". Plan ")
                .andCode(card.digest().brief())
                .and("."));
        lines.addAll(CardView.riskLines(
                card, new CardView.SizeLimits(SlackLimits.MESSAGE_CHARS, SlackLimits.BLOCK_CHARS - 1, Line::length)));
        return BlockWriter.textBlocks(lines);
    }

    private static InputBlock reasonInput(String label) {
        return inputBlock(
                REASON_INPUT,
                label,
                PlainTextInputElement.builder().multiline(true).maxLength(MAX_REASON_LENGTH));
    }

    private static InputBlock inputBlock(
            String id, String label, PlainTextInputElement.PlainTextInputElementBuilder element) {
        return InputBlock.builder()
                .blockId(id)
                .label(BlockWriter.plainText(label))
                .element(element.actionId(id).minLength(1).build())
                .optional(false)
                .build();
    }

    private static View buildModal(Card card, String id, String verb, String metadata, List<LayoutBlock> blocks) {
        var title = verb + " plan " + card.digest().brief();
        return View.builder()
                .type("modal")
                .callbackId(id)
                .privateMetadata(metadata)
                .title(Views.viewTitle(
                        label -> label.type("plain_text").text(title).emoji(false)))
                .submit(Views.viewSubmit(
                        label -> label.type("plain_text").text(verb + " plan").emoji(false)))
                .close(Views.viewClose(
                        label -> label.type("plain_text").text("Go back").emoji(false)))
                .blocks(blocks)
                .build();
    }
}
