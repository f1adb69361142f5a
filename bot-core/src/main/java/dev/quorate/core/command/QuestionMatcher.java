package dev.quorate.core.command;

import dev.quorate.core.cluster.BotCommand.Verb;
import dev.quorate.core.plan.RefusalCode;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds the question that somebody asks in their own words. A wrong guess costs little here, since a question changes
/// nothing. So a few terms decide, but only in the clause that asks.
record QuestionMatcher(Sentence sentence, FreeTextReplies replies) {
    private static final Pattern VERSION = Pattern.compile("(?<!\\S)v?\\d\\.\\d+(\\.\\d+)?(?!\\S)");
    private static final String FAULT_TERMS = "trouble|error|why|not";
    private static final String DISTRESS_TERMS = "trouble|error|help|happened|not (?:state|start|restart|come)";
    private static final String CONCERN_TERMS =
            FAULT_TERMS + "|help|fix|state|happened|recover|restore|how is|how going";
    private static final String CLUSTER_TERMS =
            "etcd|kubernetes|members?|master|leader|db|disk|space|alarm|certificate|memory|cpu|keys|writes?|@\\d+";
    private static final String NEXT_STEP_QUESTION =
            "^(?:what(?: is)?(?: next| happened)?|where is i|what (?:(?:can|do|should|i|to) )+do(?: next)?)$";

    private static final String OWN_APPROVAL = "(?<!what )(?:can|is|not) i (?:allowed |to |not )*approve";

    private static final String SUBJECT_TERMS = "(?:(?:etcd|kubernetes|members?|db|all|i|@\\d+) )";

    /// `is etcd ok`, `how is node2`. In `is etcd running 3.5` the state is not the point.
    private static final String HEALTH_QUESTION = "^(?:(?:can|i|show|fix|if|what) ){0,4}(?:(?:is )?" + SUBJECT_TERMS
            + "{1,3}(?:is )?state(?! (?:on )?(?:version|v?\\d))|(?:is )?state on (?:etcd|@\\d+)|how is " + SUBJECT_TERMS
            + "{0,2}(?:etcd|@\\d+)(?: do)?$)";

    /// A clause that begins like a question or a request, or has at most two terms.
    private static final String REQUEST_CLAUSE =
            "^(?:i )?(?:what|who|how|when|where|is|do|did|can|need|show|fix|last|anything)|^\\S+(?: \\S+)?$";

    /// Questions about the people and for a member's log. No situation changes their answer.
    Optional<ParsedCommand> matchPeopleOrLogs() {
        if (asksForLogs()) {
            return Optional.of(sentence.onlyHost()
                    .map(host -> replies.answer(
                            FreeTextReplies.memberCommand(Verb.LOGS, host).typed()))
                    .orElseGet(() -> replies.askWhichMember(Verb.LOGS)));
        }
        // Whether somebody may approve depends on who has asked for the plan.
        if (sentence.hasTerm(OWN_APPROVAL) && replies.known().hasOpenRun().getAsBoolean()) {
            return Optional.of(sentence.inquire(Topic.APPROVAL));
        }
        return matchPeople().map(replies.grammar()::parse);
    }

    /// A question that has an answer of its own. If it also names a fault, the diagnosis answers most.
    Optional<ParsedCommand> matchSpecificQuestion() {
        var clauses = sentence.dropTimeClauses().splitClauses();
        var needsDiagnosis =
                sentence.hasTerm(FAULT_TERMS) || clauses.anyMatch(clause -> clause.hasTerm(HEALTH_QUESTION));
        return matchHelp()
                .map(replies.grammar()::parse)
                .or(() -> sentence.hasTerm("plans")
                                && !sentence.hasTerm(CLUSTER_TERMS + "|last|history|did|approved?|deny")
                        ? Optional.of(sentence.inquire(Topic.APPROVAL))
                        : Optional.empty())
                .or(this::matchAlarms)
                .or(() -> needsDiagnosis
                        ? Optional.empty()
                        : matchFactInMainClause().or(this::matchUpgrade));
    }

    /// In `we took a backup and now kubectl takes ages`, nobody asks for the backups.
    private Optional<ParsedCommand> matchFactInMainClause() {
        var main = sentence.dropTimeClauses();
        return main.splitClauses()
                .filter(clause ->
                        clause.hasTerm(REQUEST_CLAUSE) || sentence.clauses().size() == 1)
                .flatMap(clause -> new QuestionMatcher(clause, replies).matchFactQuestion().stream())
                .findFirst()
                .map(replies::answer)
                .or(() -> asksWhoDidWhat() ? Optional.of(sentence.inquire(Topic.HISTORY)) : Optional.empty());
    }

    private boolean asksWhoDidWhat() {
        return sentence.hasTerm("who (?:did|approved)", "did who", "what (?:\\S+ ){0,2}did", "happened last");
    }

    private Optional<ParsedCommand> matchAlarms() {
        return Optional.of(replies.answerAlarms())
                .filter(_ -> sentence.hasTerm("alarm") && !sentence.hasTerm("(?:trouble|error)(?! alarm)|why"));
    }

    /// `logs of node2, it is down` does; `the logs say timeout` does not.
    private boolean asksForLogs() {
        var isRequest = sentence.hasTerm("^(?:(?:can|i|need) )*(?:show|logs|fix logs)", "show (?:\\S+ ){0,3}logs");
        var isReport = sentence.hasTerm("^logs (?:say|says|show|is)") || (sentence.hasTerm("trouble") && !isRequest);
        return sentence.hasTerm("logs", "(?:last|show) error (?:on )?@0")
                && !isReport
                && !sentence.hasTerm("history logs");
    }

    private Optional<String> matchPeople() {
        if (sentence.hasTerm(OWN_APPROVAL) && sentence.hasTerm("own|myself")) {
            return Optional.of("approvers");
        }
        if (sentence.hasTerm("who (?:is )?i(?! plans)", OWN_APPROVAL, "^(?:show |what is )?permissions$")) {
            return Optional.of("whoami");
        }
        if (sentence.hasTerm(
                "who (?:\\S+ ){0,5}approve",
                "^who (?:else )?can (?:state|confirm|accept)",
                "^(?:show )?approve$",
                "how many (?:\\S+ ){0,3}approve")) {
            return Optional.of("approvers");
        }
        return Optional.empty();
    }

    private Optional<String> matchHelp() {
        if (sentence.hasTerm("what (?:can|do) do$", "^(?:who|what) is$", "commands", "how (?:\\S+ ){0,2}use")) {
            return Optional.of("help");
        }
        return Stream.of("approve", "deny", "stop", "abort", "resume", "retry")
                .filter(word -> sentence.hasTerm("how (?:\\S+ ){0,2}" + word) && !sentence.hasTerm("happened"))
                .findFirst()
                .map("help "::concat);
    }

    private Optional<String> matchFactQuestion() {
        if (sentence.hasTerm("snapshots?") && !sentence.hasTerm("remove")) {
            return Optional.of("snapshots");
        }
        if (sentence.hasTerm("history", "last (?:plans|take|transfer|changes|actions|operations|fix|repairs)")) {
            return Optional.of("history");
        }
        if (sentence.hasTerm("version", "^is (?:i|etcd) (?:on|state) v?\\d\\.\\S+") && !sentence.hasTerm("upgrade")) {
            return Optional.of("version");
        }
        if (sentence.hasTerm("how many keys", "what (?:\\S+ ){1,4}space", "what (?:is )?(?:fills|filling)")
                && !sentence.hasTerm("disk|size")) {
            return Optional.of("space");
        }
        if (sentence.hasTerm("size", "how much (?:\\S+ )?(?:space|db|room|headroom)")
                && !sentence.hasTerm("disk|memory|cpu")) {
            return Optional.of("size");
        }
        if (sentence.hasTerm(
                "^(?:show |fix )?(?:all |etcd )*certificate$",
                "(?:when|how long) .*certificate",
                "certificate valid")) {
            return Optional.of("certificates");
        }
        if (sentence.hasTerm("state")) {
            return Optional.empty();
        }
        if (sentence.hasTerm("clusters")) {
            return Optional.of("clusters");
        }
        if (sentence.hasTerm(
                "(?:who|what|where|show|^is) (?:\\S+ ){0,4}leader",
                "^leader$",
                "who is (?:master|on etcd)",
                "member ids?",
                "ids? on",
                "members? show",
                "how many members",
                "(?:show|what|who is) (?:all |etcd |is )*members?$")) {
            return Optional.of("members");
        }
        return Optional.of("brief")
                .filter(_ -> sentence.hasTerm(NEXT_STEP_QUESTION)
                        && replies.known().hasOpenRun().getAsBoolean());
    }

    private Optional<ParsedCommand> matchUpgrade() {
        if (!sentence.hasTerm("upgrade")
                || !(sentence.hasTerm("etcd|version|^(?:fix )?upgrade$")
                        || VERSION.matcher(sentence.text()).find())) {
            return Optional.empty();
        }
        return Optional.of(VERSION.matcher(sentence.text())
                .results()
                .reduce((_, last) -> last)
                .map(version -> replies.answer("check upgrade " + version.group()))
                .orElseGet(() -> replies.advise(
                        RefusalCode.NOT_UNDERSTOOD,
                        "I do not install etcd, but I can check whether an upgrade will work. After you install the"
                                + " new version, `restart members` rolls it out.",
                        "Name the version, as in `check upgrade 3.6`.",
                        "version")));
    }

    boolean namesCluster() {
        return sentence.hasTerm(CLUSTER_TERMS);
    }

    /// Whether it is only a greeting or thanks.
    boolean isSmallTalk() {
        return sentence.text().matches("(thanks ?)*");
    }

    /// Whether something is said to be wrong with the cluster.
    boolean reportsFault() {
        return sentence.hasTerm("trouble|error|not state") && sentence.hasTerm(CLUSTER_TERMS + "|all|state");
    }

    /// A cry for help, a complaint, or a question about the state. One term alone does not make it so: `my laptop is
    /// slow` and `what does the cluster cost` have a word that the bot cannot place, and no second sign.
    Optional<ParsedCommand> matchDiagnosis() {
        var isMeant = (sentence.hasTerm(CLUSTER_TERMS) && sentence.hasTerm(CONCERN_TERMS))
                || (hasOnlyKnownTerms(sentence)
                        && sentence.hasTerm(
                                CONCERN_TERMS, CLUSTER_TERMS, NEXT_STEP_QUESTION, "should|logs|is (?:i )?back"))
                || sentence.dropTimeClauses()
                        .splitClauses()
                        .anyMatch(clause -> hasOnlyKnownTerms(clause)
                                && clause.hasTerm(DISTRESS_TERMS, NEXT_STEP_QUESTION, HEALTH_QUESTION));
        return Optional.of(sentence.inquire(Topic.STATE)).filter(_ -> isMeant);
    }

    /// Whether words that were not understood may be a cry for help.
    boolean mayBeCryForHelp() {
        return sentence.hasTerm(DISTRESS_TERMS);
    }

    /// Whether words that were not understood may be about the cluster.
    boolean mayBeAboutCluster() {
        return sentence.hasTerm(CONCERN_TERMS, CLUSTER_TERMS);
    }

    private static boolean hasOnlyKnownTerms(Sentence words) {
        return Stream.of(words.text().split(" ", -1))
                .allMatch(term -> Synonyms.isKnownTerm(term) || term.matches(CLUSTER_TERMS));
    }
}
