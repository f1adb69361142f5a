package dev.quorate.core.layout;

import dev.quorate.core.approval.ApprovalDecision;
import dev.quorate.core.approval.TerminalApproval;
import dev.quorate.core.notice.Card;
import dev.quorate.core.notice.PodNames;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.plan.Remarks;
import dev.quorate.core.run.RunState;
import dev.quorate.core.text.Amounts;
import dev.quorate.core.text.TextEscaper;
import java.util.ArrayList;
import java.util.List;

/// The buttons for each state, labeled with a verb and its object. There are none if there is nothing to decide.
public final class CardButtons {
    /// The visual emphasis of a button.
    public enum Emphasis {
        PLAIN,
        PRIMARY,
        DANGER
    }

    public record CardButton(ButtonId id, String label, Emphasis weight) {}

    private CardButtons() {}

    /// - `showsEveryStep`: whether the card shows every step
    public static List<CardButton> of(Card card, boolean showsEveryStep) {
        return switch (card.state()) {
            case WAITING -> listWhileWaiting(card, showsEveryStep);
            case RUNNING ->
                card.now().stopping() ? List.of() : List.of(new CardButton(ButtonId.STOP, "Stop run", Emphasis.DANGER));
            case STOPPED -> listWhileHalted(card, new CardButton(ButtonId.RESUME, "Resume run", Emphasis.PRIMARY));
            case NEEDS_PERSON -> listWhileHalted(card, new CardButton(ButtonId.RETRY, "Retry step", Emphasis.PRIMARY));
            case PAUSED, DONE, FAILED, DENIED, EXPIRED, VOID -> List.of();
        };
    }

    private static final CardButton ABORT_BUTTON = new CardButton(ButtonId.ABORT, "Abort run", Emphasis.DANGER);

    private static List<CardButton> listWhileWaiting(Card card, boolean showsEveryStep) {
        var buttons = new ArrayList<>(List.of(
                new CardButton(ButtonId.DENY, "Deny", Emphasis.DANGER),
                new CardButton(ButtonId.EXPLAIN, "Explain", Emphasis.PLAIN),
                new CardButton(ButtonId.PLAN, "Show commands", Emphasis.PLAIN),
                new CardButton(ButtonId.RECHECK, "Re-check cluster", Emphasis.PLAIN)));
        if (!needsTerminal(card)) {
            buttons.addFirst(new CardButton(chooseApproveButton(card, showsEveryStep), "Approve", Emphasis.PRIMARY));
        }
        return List.copyOf(buttons);
    }

    private static List<CardButton> listWhileHalted(Card card, CardButton onward) {
        return card.request().rule().terminalApproval() ? List.of(ABORT_BUTTON) : List.of(onward, ABORT_BUTTON);
    }

    /// Whether the plan waits for an approval that no chat service can give.
    static boolean needsTerminal(Card card) {
        return card.state() == RunState.WAITING && TerminalApproval.isNext(card.request(), card.votes());
    }

    /// Says how to give the approval that only the terminal can give.
    static Line describeTerminalApproval(Card card) {
        return Line.of("")
                .andWithBackticks(TerminalApproval.HOW + " `"
                        + ApprovalDecision.approveCommand(card.request(), card.votes()) + "`");
    }

    private static ButtonId chooseApproveButton(Card card, boolean showsEveryStep) {
        if (!showsEveryStep) {
            return ButtonId.APPROVE_AFTER_READING;
        }
        return needsConfirmation(card) ? ButtonId.APPROVE_IN_WORDS : ButtonId.APPROVE;
    }

    /// Whether an approval of this plan needs more than a click.
    public static boolean needsConfirmation(Card card) {
        return needsReason(card) || card.request().rule().typeClusterName();
    }

    public static boolean needsReason(Card card) {
        return ApprovalDecision.lacksReason(card.request(), card.votes());
    }

    /// Returns the text of the confirmation dialog. The title is cut, so that it cannot push out what is at stake.
    public static String confirmationText(Card card, ButtonId id) {
        return clusterAndPlanPrefix(card) + TextEscaper.truncate(CardHeadline.titleWithoutCluster(card), 70) + ". "
                + describeConsequence(card, id);
    }

    /// Names the plan above a form that shows what is at stake.
    public static String dialogHeading(Card card) {
        return clusterAndPlanPrefix(card) + CardHeadline.titleWithoutCluster(card) + ".";
    }

    private static String clusterAndPlanPrefix(Card card) {
        var plan = card.plan();
        return "Cluster " + TextEscaper.truncate(plan.ask().cluster().value(), 80) + ", plan "
                + card.digest().brief() + ": ";
    }

    private static String describeConsequence(Card card, ButtonId id) {
        if (id == ButtonId.ABORT) {
            return card.now().abort().isEmpty()
                    ? "Abort ends the run, and undoes the steps that can be undone."
                    : CardHeadline.capitalize(
                            card.now().abort().replace("`", "").replace('\n', ' '));
        }
        var planRiskText = new PlanRiskText(card.plan());
        var risks = pointToWarnings(card.plan().remarks())
                + planRiskText.describeLoss().map(loss -> loss + " ").orElse("")
                + planRiskText.describeIrreversible().replace("`", "");
        return PodNames.of(card.plan()).shorten(risks);
    }

    /// A dialog is too small for the warnings themselves.
    private static String pointToWarnings(Remarks remarks) {
        var warnings = remarks.all().stream().filter(Remark::isWarning).count();
        return warnings == 0
                ? ""
                : (remarks.has(Remark.Kind.DATA_RISK) ? "This plan can damage data. " : "") + "Read the "
                        + Amounts.plural(warnings, "warning", warnings + " warnings") + " on the card first. ";
    }

    /// Returns the choices as commands to type, for a chat without buttons.
    public static Line asTypedCommands(Card card) {
        var plan = card.digest().brief();
        if (needsTerminal(card)) {
            return describeTerminalApproval(card).and(", or reply with ").andCode("deny " + plan + " because ...");
        }
        var words = switch (card.state()) {
            case WAITING ->
                List.of(ApprovalDecision.approveCommand(card.request(), card.votes()), "deny " + plan + " because ...");
            case RUNNING -> List.of("stop " + plan);
            case STOPPED -> List.of("resume " + plan, "abort " + plan);
            case NEEDS_PERSON -> List.of("retry " + plan, "abort " + plan);
            case PAUSED, DONE, FAILED, DENIED, EXPIRED, VOID -> List.<String>of();
        };
        return words.isEmpty()
                ? Line.of("")
                : Line.bold("Reply with ").andWithBackticks("`" + String.join("` or `", words) + "`");
    }
}
