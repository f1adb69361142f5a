package dev.quorate.core.layout;

import dev.quorate.core.approval.Vote;
import dev.quorate.core.notice.Card;
import dev.quorate.core.notice.Escaped;
import dev.quorate.core.run.RunState;

/// A card in a few words, the state first.
public final class Headline {
    private static final int CLUSTER = 24;

    private Headline() {}

    /// `Running step 3 of 14: replace member 10.0.1.2 in prod-eu`.
    public static String of(Card card) {
        return state(card) + ": " + card.plan().title();
    }

    /// Returns the text for a phone's lock screen: cluster, state and action within the first 60 characters.
    public static String brief(Card card) {
        var cluster = card.plan().ask().cluster().value();
        return Escaped.cut(cluster, CLUSTER) + " " + (card.state().over() ? card.word() : word(card.state())) + ": "
                + action(card) + ".";
    }

    /// Returns the title without the cluster's name, which is shown next to it.
    public static String action(Card card) {
        var title = card.plan().title();
        var end = " in " + card.plan().ask().cluster();
        return title.endsWith(end) ? title.substring(0, title.length() - end.length()) : title;
    }

    public static String capital(String text) {
        return text.isEmpty() ? text : Character.toUpperCase(text.charAt(0)) + text.substring(1);
    }

    public static String word(RunState state) {
        return switch (state) {
            case WAITING -> "waiting for approval";

            case NEEDS_PERSON -> "needs a person";
            case RUNNING, PAUSED, STOPPED, DONE, FAILED, DENIED, EXPIRED, VOID -> state.word();
        };
    }

    public static String state(Card card) {
        return switch (card.state()) {
            case WAITING -> "Waiting for approval";
            case RUNNING -> running(card);
            case PAUSED -> "Paused before " + step(card);
            case NEEDS_PERSON -> "Needs a person at " + step(card);
            case STOPPED -> "Stopped before " + step(card);
            case DONE -> "Done";
            case FAILED -> card.mark().isBack() ? "Aborted" : "Failed at " + step(card);
            case DENIED ->
                Vote.findDenial(card.votes())
                        .map(no -> "Denied by " + no.person())
                        .orElse("Withdrawn");
            case EXPIRED -> "Expired";
            case VOID -> "Void";
        };
    }

    private static String running(Card card) {
        if (card.mark().isBack()) {
            return "Undoing step " + Math.max(1, card.mark().step()) + " of " + steps(card);
        }
        if (card.now().stopping()) {
            return "Stopping after " + step(card);
        }
        return card.verified() >= steps(card) ? "Running, all " + steps(card) + " steps done" : "Running " + step(card);
    }

    private static String step(Card card) {
        var step = Math.clamp(card.mark().step(), 1, steps(card));
        return (card.mark().isBack() ? "undo of step " : "step ") + step + " of " + steps(card);
    }

    private static int steps(Card card) {
        return card.plan().steps().size();
    }
}
