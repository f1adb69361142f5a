package dev.quorate.core.layout;

import dev.quorate.core.command.CommandButton;
import java.util.Arrays;
import java.util.Optional;

/// What each button does. A button also carries the plan's full 64-digit digest.
public enum ButtonId {
    /// Approves as soon as the user confirms.
    APPROVE("approve"),
    /// Asks first for the text that the rule requires: a reason, or the name of the cluster.
    APPROVE_IN_WORDS("approve-in-words"),
    /// Shows the whole plan first, because the card does not.
    APPROVE_AFTER_READING("approve-after-reading"),
    /// Asks for the reason first.
    DENY("deny"),
    /// Shows the whole plan to the user who clicked.
    PLAN("plan"),
    EXPLAIN("explain"),
    RECHECK("recheck"),
    STOP("stop"),
    RESUME("resume"),
    RETRY("retry"),
    ABORT("abort");

    /// The id prefix of a button that belongs to no card. The rest of the id is the command that it sends.
    public static final String COMMAND_PREFIX = "say:";

    /// The answer to a click on a copy of a card, or on one that was posted again.
    public static final String NOT_ON_CARD_TEXT =
            "I did nothing. This button is not on the current card of a plan. Look for the newest card, or"
                    + " type the command.";

    private final String id;

    ButtonId(String id) {
        this.id = id;
    }

    /// Empty for a button that is not ours.
    public static Optional<ButtonId> of(String id) {
        return Arrays.stream(values()).filter(button -> button.id.equals(id)).findFirst();
    }

    /// Returns the command of a `COMMAND_PREFIX` button, or empty for any other button.
    public static Optional<String> parseCommand(String id) {
        return Optional.of(id)
                .filter(one -> one.startsWith(COMMAND_PREFIX))
                .map(one -> one.substring(COMMAND_PREFIX.length()))
                .flatMap(CommandButton::of)
                .map(CommandButton::command);
    }

    public String id() {
        return id;
    }

    /// What a form says, in the words of the grammar. An empty field is left out, and a cluster's name stays one word.
    public static String commandFromForm(String word, String digest, String cluster, String reason) {
        return word + " " + digest + (cluster.isEmpty() ? "" : " on " + cluster.replace(' ', '_'))
                + (reason.isEmpty() ? "" : " because " + reason);
    }

    /// Returns the command word that a click sends, or the button's own id if it sends no command.
    public String commandWord() {
        return switch (this) {
            case APPROVE, APPROVE_IN_WORDS, APPROVE_AFTER_READING -> APPROVE.id;
            case DENY, PLAN, EXPLAIN, RECHECK, STOP, RESUME, RETRY, ABORT -> id;
        };
    }
}
