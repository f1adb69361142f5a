package dev.quorate.core.layout;

import dev.quorate.core.approval.Vote;
import dev.quorate.core.notice.Card;
import dev.quorate.core.run.RunState;
import dev.quorate.core.text.TextEscaper;

/// A card in a few words, the state first.
public final class CardHeadline {
    private static final int MAX_CLUSTER_CHARS = 24;

    private CardHeadline() {}

    /// `Running step 3 of 14: replace member 10.0.1.2 in prod-eu`.
    public static String of(Card card) {
        return describeState(card) + ": " + card.plan().title();
    }

    /// Returns the text for a phone's lock screen: cluster, state and action within the first 60 characters.
    public static String notificationText(Card card) {
        var cluster = card.plan().ask().cluster().value();
        return TextEscaper.truncate(cluster, MAX_CLUSTER_CHARS) + " "
                + (card.state().isOver() ? card.stateLabel() : stateLabel(card.state())) + ": "
                + titleWithoutCluster(card) + ".";
    }

    /// Returns the title without the cluster's name, which is shown next to it.
    public static String titleWithoutCluster(Card card) {
        var title = card.plan().title();
        var end = " in " + card.plan().ask().cluster();
        return title.endsWith(end) ? title.substring(0, title.length() - end.length()) : title;
    }

    public static String capitalize(String text) {
        return text.isEmpty() ? text : Character.toUpperCase(text.charAt(0)) + text.substring(1);
    }

    public static String stateLabel(RunState state) {
        return switch (state) {
            case WAITING -> "waiting for approval";

            case NEEDS_PERSON -> "needs a person";
            case RUNNING, PAUSED, STOPPED, DONE, FAILED, DENIED, EXPIRED, VOID -> state.label();
        };
    }

    public static String describeState(Card card) {
        return switch (card.state()) {
            case WAITING -> "Waiting for approval";
            case RUNNING -> describeRunning(card);
            case PAUSED -> "Paused before " + describeStep(card);
            case NEEDS_PERSON -> "Needs a person at " + describeStep(card);
            case STOPPED -> "Stopped before " + describeStep(card);
            case DONE -> "Done";
            case FAILED -> card.mark().isUndo() ? "Aborted" : "Failed at " + describeStep(card);
            case DENIED ->
                Vote.findDenial(card.votes())
                        .map(no -> "Denied by " + no.person())
                        .orElse("Withdrawn");
            case EXPIRED -> "Expired";
            case VOID -> "Void";
        };
    }

    private static String describeRunning(Card card) {
        if (card.mark().isUndo()) {
            return "Undoing step " + Math.max(1, card.mark().step()) + " of " + stepCount(card);
        }
        if (card.now().stopping()) {
            return "Stopping after " + describeStep(card);
        }
        return card.verified() >= stepCount(card)
                ? "Running, " + (stepCount(card) == 1 ? "step" : "all " + stepCount(card) + " steps") + " done"
                : "Running " + describeStep(card);
    }

    private static String describeStep(Card card) {
        var step = Math.clamp(card.mark().step(), 1, stepCount(card));
        return (card.mark().isUndo() ? "undo of step " : "step ") + step + " of " + stepCount(card);
    }

    private static int stepCount(Card card) {
        return card.plan().steps().size();
    }
}
