package dev.quorate.core.command;

import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Informal words about a plan or a run. None of them is a vote or an order: it is answered with the command to type.
public enum InformalDecision {
    YES("(?:(?:yes|y|yep|yeah|ok|okay|sure|go|go ahead|do|lgtm|looks good(?: to"
            + " me)?|ship|confirm(?:ed)?|agreed?|accept(?:ed)?|approved?|\\+1|:\\+1:|:thumbsup:|\ud83d\udc4d)"
            + " ?)+"),
    TAKE_BACK("cancel|undo|roll ?back|revert|withdraw|reject|decline|no|nope|-1|never ?mind|go back|(?:do"
            + " not|don't|dont) do"),
    HALT("(?:(?:no|pause|halt|hold|hold on|hang on|wait|freeze|stop|don'?t) ?)+"),
    GO_ON("continue|go on|carry on|keep going|proceed|try again"),
    AGAIN("ask again(?= [0-9a-f]{8})");

    private static final int MAX_TEXT_LENGTH = 200;
    private static final Pattern POLITE_WORDS = Pattern.compile(
            "[@/]?\\bquorate\\b:?|\\b(?:please|pls|plz|(?:can|could) you|thanks|thx|now|i)\\b|^/|[,?!.]");
    private static final String OBJECT_REGEX =
            "(?: (?:it|that|this|everything|all|(?:the |my )?(?:plan|run)))?(?: ([0-9a-f]{8,64}))?";

    private final Pattern phrase;

    InformalDecision(String verb) {
        this.phrase = Pattern.compile("(?:" + verb + ")" + OBJECT_REGEX);
    }

    public static Optional<InformalDecision> of(String text) {
        return Stream.of(values())
                .filter(decision -> decision.matchPlanId(text).isPresent())
                .findFirst();
    }

    /// Returns the digest that the text names, or an empty string for none. Returns empty if it does not match.
    public Optional<String> matchPlanId(String text) {
        if (text.length() > MAX_TEXT_LENGTH) {
            return Optional.empty();
        }
        var plain = POLITE_WORDS
                .matcher(text.strip().toLowerCase(Locale.ROOT).replace('\u2019', '\''))
                .replaceAll(" ");
        var found = phrase.matcher(plain.strip().replaceAll("\\s+", " "));
        return found.matches() ? Optional.of(Objects.requireNonNullElse(found.group(1), "")) : Optional.empty();
    }
}
