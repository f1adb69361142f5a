package dev.quorate.core.command;

import java.util.List;
import java.util.regex.Pattern;

/// The time that a question is about. What an open plan does lies in the future, so `will this lose data` asks about
/// the plan, and `did we lose data` about the cluster.
enum Tense {
    /// `did we lose data`, `has anything been lost`
    PAST,
    /// `are we losing data`, `can clients write right now`, `any keys missing`
    PRESENT,
    /// `is the data safe` asks about the cluster, but `is a backup included` about a plan.
    UNCLEAR,
    /// A future, a condition, the plan itself, or no sign of any time: `any downtime`.
    OF_PLAN;

    private static final Pattern PLAN_WORDS = Sentence.wholeWords(
            "will|wont|would|shall|gonna|going to|expected|afterwards|first$|(?:be|gets?|go|goes) (?:lost|missing)"
                    + "|plans?|steps?|approv\\w+|propos\\w+|sign(?:ed)? off|vot(?:e|es|ed)");

    /// It makes the whole message hypothetical. In `check if we lost data`, the `if` only begins the question.
    private static final Pattern CONDITION = Sentence.wholeWords(
            "(?<!(?:check|know|see|me|us|tell|verify|confirm|wonder|wondering|sure) )if(?! (?:so|yes|not)\\b)|once");

    private static final Pattern POLITE_REQUEST = Pattern.compile("^(?:will|would) you ");

    private static final Pattern PAST_WORDS = Sentence.wholeWords("did|didnt|was|wasnt|were|werent|been|happened"
            + "|already|yet|ago|earlier|yesterday|(?:i|we|you) lost"
            + "|(?:has|have|had)(?:nt)? (?:\\S+ ){0,3}(?:lost|gone|seen|had|\\w+ed)");

    private static final Pattern PRESENT_WORDS = Sentence.wholeWords("right now|currently|moment|atm|lost|missing|gone"
            + "|(?:is|are) (?:\\S+ ){1,3}(?:still|now|(?!\\w*thing|during)\\w+ing)|why (?:\\S+ ){0,4}keeps?");

    private static final Pattern COPULA = Sentence.wholeWords("(?:is|are)(?:nt)?(?! there)|still");

    /// Beside an open plan, these words stand for it.
    private static final Pattern PRONOUN = Sentence.wholeWords("it|this|that");

    /// `clause` has the words of the sentence that ask the question.
    static Tense of(List<String> clause, Sentence sentence) {
        var words = POLITE_REQUEST.matcher(String.join(" ", clause)).replaceFirst("");
        if (PLAN_WORDS.matcher(words).find() || sentence.matchesTyped(CONDITION)) {
            return OF_PLAN;
        }
        // The `so` of `so far` has ended the clause.
        if (PAST_WORDS.matcher(words).find() || sentence.clauses().contains("far")) {
            return PAST;
        }
        if (hasPronoun(clause)) {
            return OF_PLAN;
        }
        if (PRESENT_WORDS.matcher(words).find()) {
            return PRESENT;
        }
        return COPULA.matcher(words).find() ? UNCLEAR : OF_PLAN;
    }

    static boolean hasPronoun(List<String> clause) {
        return PRONOUN.matcher(String.join(" ", clause)).find();
    }
}
