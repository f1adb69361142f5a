package dev.quorate.core.command;

import java.util.stream.Stream;

/// Recognizes a report of a fault, or a cry for help. Whatever else its words name, it needs the diagnosis.
record ComplaintMatcher(Sentence sentence) {
    private static final String DISTRESS_TERMS =
            "trouble|error|help(?! understand)|not (?:state|start|restart|come|know)";
    private static final String CLUSTER_TERMS =
            "etcd|kubernetes|members?|master|leader|db|disk|space|alarm|certificate|memory|cpu|keys|writes?|@\\d+";

    /// One term alone does not make it so: `my laptop is slow` has a word that the bot cannot place, and no second
    /// sign.
    boolean isComplaint() {
        return (sentence.hasTerm(CLUSTER_TERMS) && sentence.hasTerm(DISTRESS_TERMS, "not|why"))
                || sentence.splitClauses()
                        .anyMatch(clause -> hasOnlyKnownTerms(clause) && clause.hasTerm(DISTRESS_TERMS));
    }

    /// `we raised the quota to 8GB and now it is down`
    boolean blamesChange() {
        return isComplaint() && sentence.hasTerm("did|^i set|bumped|after|since");
    }

    /// Whether it is a remark on the cluster and on nothing else, such as `disk 100% on node1`.
    boolean isAboutState() {
        return hasOnlyKnownTerms(sentence) && sentence.hasTerm(CLUSTER_TERMS, "fix|state|how going|is back");
    }

    /// Whether words that were not understood may be a cry for help.
    boolean mayBeCryForHelp() {
        return sentence.hasTerm(DISTRESS_TERMS);
    }

    private static boolean hasOnlyKnownTerms(Sentence words) {
        return Stream.of(words.text().split(" ", -1))
                .allMatch(term -> Synonyms.isKnownTerm(term) || term.matches(CLUSTER_TERMS));
    }
}
