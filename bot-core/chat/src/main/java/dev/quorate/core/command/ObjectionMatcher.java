package dev.quorate.core.command;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Recognizes that somebody does not want a change. It reads the words as typed, because their form decides: `do not
/// restart node2` objects, while `node2 does not restart` and `we never restarted node2` report.
record ObjectionMatcher(Sentence sentence) {
    private static final String CHANGE_VERBS =
            "(?:touch|replace|remove|delete|wipe|kill|reboot|restart|rebuild|evict|kick"
                    + "|defrag|defragment|promote|restore|recover|approve|mess with|shut down)";
    private static final String CHANGE_STEMS =
            "(?:touch|replac|remov|delet|wip|kill|reboot|restart|evict|defragment|promot|mov|stopp|chang)";
    private static final String PRONOUNS = "(?:@|it|that|this|them|anything)";
    private static final String HOST_NOUNS = "(?:host|node|member|server|machine|box|one|plan)";
    private static final String WRONG_PREFIX =
            "(?:^|(?:thats|its|is|youre|you(?: \\S+){1,2}) )(?:(?:the|a|on) ){0,2}(?:wrong|not the right) ";
    private static final String DONT = "(?:dont|don t|do not|donot)";

    /// After `dont`, these speak of oneself or of a symptom.
    private static final String HARMLESS_VERBS =
            "(?:know|see|understand|get|have|think|remember|care|mind|worry|panic|forget|seem|work|respond|answer"
                    + "|come)";

    private static final List<Pattern> FIRM_OBJECTIONS = Stream.of(
                    // Orders not to act.
                    Sentence.IMPERATIVE_START + DONT + " (?!" + HARMLESS_VERBS + "\\b)\\S+ (?:\\S+ ){0,4}" + PRONOUNS,
                    Sentence.IMPERATIVE_START + "(?:" + DONT + "|never|not) (?:" + CHANGE_VERBS
                            + "|start|stop|run|do|go|move|change)",
                    "(?:" + DONT + "|never|(?:must|should) ?no?t|(?:rather|better|lets) not|not to|no need to|nobody"
                            + "|no ?one) (?:(?:want|is|to|may|should) ){0,2}(?:" + CHANGE_VERBS + "(?:e?s)? (?:"
                            + PRONOUNS
                            + "|the|etcd|" + HOST_NOUNS + ")|touch|proceed|continue|approve|go ahead|do " + PRONOUNS
                            + ")",
                    "(?:(?:must|should|shall|may) ?no?t|not to) be (?:" + CHANGE_STEMS + "ed|rebuilt)",
                    DONT + " want (?:you|@|this|that|it)",
                    // Keeping away from a host.
                    "hands off(?! leader)|off limits|(?:stay|keep) (?:away|off|clear)|back off(?: @)?$|hold off",
                    Sentence.IMPERATIVE_START + "no (?:changes|reboots|restarts|work) (?:on|to|of|for) @",
                    "(?:leave|let|keep) (?:\\S+ ){1,5}(?:alone|untouched|as is|as it is|be$)",
                    Sentence.IMPERATIVE_START + "(?:leave|keep|spare|skip) (?:" + HOST_NOUNS + " )?@",
                    // The wrong target. `I wiped the wrong host` is a cry for help.
                    WRONG_PREFIX + HOST_NOUNS,
                    Sentence.IMPERATIVE_START + "not (?:@|(?:that|this) " + HOST_NOUNS + ")",
                    // Disagreement.
                    "veto|(?<!no |any |without )objection|(?:i|we) (?:object|disagree)|(?:im|am|are) against|" + DONT
                            + " agree",
                    "(?:bad|terrible|not a good) idea|not (?:ok|okay|fine|happy|comfortable) with (?:this|that|it|the"
                            + " plan)",
                    // Orders to end a plan.
                    Sentence.IMPERATIVE_START + "(?:cancel|abort|stop|halt|pause|scrap|reject) (?:\\S+ ){0,2}"
                            + "(?:plan|run|repair|replace|replacement|removal|restart|recovery|restore|defrag\\w*)",
                    Sentence.IMPERATIVE_START + "(?:(?:stop|quit) " + CHANGE_STEMS + "ing|scrap " + PRONOUNS
                            + "|call (?:\\S+ ){0,2}off)")
            .map(Sentence::wholeWords)
            .toList();

    private static final Pattern HESITANT_OBJECTION = Sentence.wholeWords(Sentence.IMPERATIVE_START
            + "(?:stop|halt|pause|cancel|abort|wait|undo|hold on|hang on)|" + WRONG_PREFIX + "(?:ip|address|cluster)");
    private static final Pattern QUESTION_START =
            Pattern.compile("(?:why|whats?|how|when|who|which|if|is|are|does|did|would(?! you| rather)) ");

    /// Whether the words can hardly mean anything else.
    boolean isFirm() {
        return sentence.typed().stream()
                .filter(clause -> !QUESTION_START.matcher(clause).lookingAt())
                .anyMatch(clause -> FIRM_OBJECTIONS.stream()
                        .anyMatch(form -> form.matcher(clause).find()));
    }

    /// Whether the words would be an objection if a plan were open. `wait, is etcd ok?` is a question.
    boolean isHesitant() {
        return sentence.matchesTyped(HESITANT_OBJECTION) && !isQuestion();
    }

    /// Whether the words say no about a host: `node2 is not yours`.
    boolean mayObjectToHost() {
        return !sentence.hosts().isEmpty() && sentence.hasTerm("not") && !isQuestion();
    }

    boolean isQuestion() {
        return sentence.typed().stream()
                .anyMatch(clause -> QUESTION_START.matcher(clause).lookingAt());
    }
}
