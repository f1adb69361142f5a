package dev.quorate.core.layout;

import dev.quorate.core.approval.ApprovalDecision;
import dev.quorate.core.notice.Card;
import dev.quorate.core.notice.Escaped;
import java.util.List;

/// The buttons for each state, labeled with a verb and its object. There are none if there is nothing to decide.
public final class Choices {
    /// The visual emphasis of a button.
    public enum Weight {
        PLAIN,
        PRIMARY,
        DANGER
    }

    public record Choice(ButtonId id, String label, Weight weight) {}

    private Choices() {}

    /// - `whole`: whether the card shows every step
    public static List<Choice> of(Card card, boolean whole) {
        return switch (card.state()) {
            case WAITING ->
                List.of(
                        new Choice(approve(card, whole), "Approve", Weight.PRIMARY),
                        new Choice(ButtonId.DENY, "Deny", Weight.DANGER),
                        new Choice(ButtonId.PLAN, "Show commands", Weight.PLAIN),
                        new Choice(ButtonId.RECHECK, "Re-check cluster", Weight.PLAIN));
            case RUNNING ->
                card.now().stopping() ? List.of() : List.of(new Choice(ButtonId.STOP, "Stop run", Weight.DANGER));
            case STOPPED -> List.of(new Choice(ButtonId.RESUME, "Resume run", Weight.PRIMARY), ABORT);
            case NEEDS_PERSON -> List.of(new Choice(ButtonId.RETRY, "Retry step", Weight.PRIMARY), ABORT);
            case PAUSED, DONE, FAILED, DENIED, EXPIRED, VOID -> List.of();
        };
    }

    private static final Choice ABORT = new Choice(ButtonId.ABORT, "Abort run", Weight.DANGER);

    private static ButtonId approve(Card card, boolean whole) {
        if (!whole) {
            return ButtonId.APPROVE_AFTER_READING;
        }
        return needsConfirmation(card) ? ButtonId.APPROVE_IN_WORDS : ButtonId.APPROVE;
    }

    /// Whether an approval of this plan needs more than a click.
    public static boolean needsConfirmation(Card card) {
        return wantsReason(card) || card.request().rule().typeClusterName();
    }

    public static boolean wantsReason(Card card) {
        return ApprovalDecision.lacksReason(card.request(), card.votes());
    }

    /// Returns the text of the confirmation dialog. The title is cut, so that it cannot push out what is at stake.
    public static String meant(Card card, ButtonId id) {
        return which(card) + Escaped.cut(Headline.action(card), 70) + ". " + weight(card, id);
    }

    /// Names the plan above a form that shows what is at stake.
    public static String named(Card card) {
        return which(card) + Headline.action(card) + ".";
    }

    private static String which(Card card) {
        var plan = card.plan();
        return "Cluster " + Escaped.cut(plan.ask().cluster().value(), 80) + ", plan "
                + plan.digest().brief() + ": ";
    }

    private static String weight(Card card, ButtonId id) {
        if (id == ButtonId.ABORT) {
            return card.now().abort().isEmpty()
                    ? "Abort ends the run, and undoes the steps that can be undone."
                    : Headline.capital(card.now().abort().replace("`", "").replace('\n', ' '));
        }
        var stakes = new Stakes(card.plan());
        return stakes.loss("will be").map(loss -> loss + " ").orElse("") + stakes.undoing();
    }

    /// Returns the choices as commands to type, for a chat without buttons.
    public static Line inWords(Card card) {
        var plan = card.plan().digest().brief();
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
                : Line.bold("Reply with ").andMarked("`" + String.join("` or `", words) + "`");
    }
}
