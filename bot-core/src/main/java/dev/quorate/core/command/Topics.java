package dev.quorate.core.command;

import dev.quorate.core.cluster.BotCommand.Verb;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds the question that somebody asks in their own words. A wrong guess costs little here, since a question changes
/// nothing. So a few terms decide, but only in the clause that asks.
record Topics(Sentence sentence, Replies replies) {
    private static final Pattern VERSION = Pattern.compile("(?<!\\S)v?\\d\\.\\d+(\\.\\d+)?(?!\\S)");
    private static final String TROUBLE = "trouble|error|why|not";
    private static final String CRY = "trouble|error|help|happened|not (?:state|start|restart|come)";
    private static final String SIGN = TROUBLE + "|help|fix|state|happened|recover|restore|how is|how going";
    private static final String THE_CLUSTER =
            "etcd|kubernetes|members?|master|leader|db|disk|space|alarm|certificate|memory|cpu|keys|writes?|@\\d+";
    private static final String WHAT_NOW =
            "^(?:what(?: is)?(?: next| happened)?|where is i|what (?:(?:can|do|should|i|to) )+do(?: next)?)$";

    private static final String SUBJECT = "(?:(?:etcd|kubernetes|members?|db|all|i|@\\d+) )";

    /// `is etcd ok`, `how is node2`. In `is etcd running 3.5` the state is not the point.
    private static final String HOW_IS_IT = "^(?:(?:can|i|show|fix|if|what) ){0,4}(?:(?:is )?" + SUBJECT
            + "{1,3}(?:is )?state(?! (?:on )?(?:version|v?\\d))|(?:is )?state on (?:etcd|@\\d+)|how is " + SUBJECT
            + "{0,2}(?:etcd|@\\d+)(?: do)?$)";

    /// A clause that begins like a question or a request, or has at most two terms.
    private static final String REQUEST =
            "^(?:i )?(?:what|who|how|when|where|is|do|did|can|need|show|fix|last|anything)|^\\S+(?: \\S+)?$";

    /// A question that has an answer of its own. If it also names a fault, the diagnosis answers most.
    Optional<ParsedCommand> particular() {
        if (asksForLogs()) {
            return Optional.of(sentence.host()
                    .map(host -> replies.answer(Replies.on(Verb.LOGS, host).typed()))
                    .orElseGet(() -> replies.pickMember(Verb.LOGS)));
        }
        return aboutTheBot()
                .map(replies.grammar()::parse)
                .or(this::alarms)
                .or(() -> sentence.has(TROUBLE) || sentence.main().each().anyMatch(clause -> clause.has(HOW_IS_IT))
                        ? Optional.empty()
                        : asked().or(this::upgrade));
    }

    /// In `we took a backup and now kubectl takes ages`, nobody asks for the backups.
    private Optional<ParsedCommand> asked() {
        var main = sentence.main();
        return main.each()
                .filter(clause -> clause.has(REQUEST) || sentence.clauses().size() == 1)
                .flatMap(clause -> new Topics(clause, replies).fact().stream())
                .findFirst()
                .map(replies::answer);
    }

    private Optional<ParsedCommand> alarms() {
        return Optional.of(replies.alarms())
                .filter(_ -> sentence.has("alarm") && !sentence.has("(?:trouble|error)(?! alarm)|why"));
    }

    /// `logs of node2, it is down` does; `the logs say timeout` does not.
    private boolean asksForLogs() {
        var isRequest = sentence.has("^(?:(?:can|i|need) )*(?:show|logs|fix logs)", "show (?:\\S+ ){0,3}logs");
        var isReport = sentence.has("^logs (?:say|says|show|is)") || (sentence.has("trouble") && !isRequest);
        return sentence.has("logs", "(?:last|show) error (?:on )?@0") && !isReport;
    }

    private Optional<String> aboutTheBot() {
        if (sentence.has(
                "who (?:is )?i",
                "(?:can|is|not) i (?:allowed |to |not )*approve",
                "^(?:show |what is )?permissions$")) {
            return Optional.of("whoami");
        }
        if (sentence.has(
                "who (?:\\S+ ){0,5}approve",
                "^who (?:else )?can (?:state|confirm|accept)",
                "^(?:show )?approve$",
                "how many (?:\\S+ ){0,3}approve")) {
            return Optional.of("approvers");
        }
        if (sentence.has("what (?:can|do) do$", "^(?:who|what) is$", "commands", "how (?:\\S+ ){0,2}use")) {
            return Optional.of("help");
        }
        return Stream.of("approve", "deny", "stop", "abort", "resume", "retry")
                .filter(word -> sentence.has("how (?:\\S+ ){0,2}" + word))
                .findFirst()
                .map("help "::concat)
                .or(() -> Optional.of("status")
                        .filter(_ -> sentence.has("plans")
                                && !sentence.has(THE_CLUSTER + "|last|history|did|approved?|deny")));
    }

    private Optional<String> fact() {
        if (sentence.has("snapshots?") && !sentence.has("remove")) {
            return Optional.of("snapshots");
        }
        if (sentence.has(
                "history",
                "who (?:did|approved)",
                "did who",
                "what (?:\\S+ ){0,2}did",
                "when .*did",
                "happened last",
                "last (?:plans|take|transfer|changes|actions|operations|fix|repairs)")) {
            return Optional.of("history");
        }
        if (sentence.has("how (?:far|long)", "is (?:\\S+ )?(?:finished|did)$") && !sentence.has(THE_CLUSTER)) {
            return Optional.of("status");
        }
        if (sentence.has("version", "^is (?:i|etcd) (?:on|state) v?\\d\\.\\S+") && !sentence.has("upgrade")) {
            return Optional.of("version");
        }
        if (sentence.has("how many keys", "what (?:\\S+ ){1,4}space", "what (?:is )?(?:fills|filling)")
                && !sentence.has("disk|size")) {
            return Optional.of("space");
        }
        if (sentence.has("size", "how much (?:\\S+ )?(?:space|db|room|headroom)") && !sentence.has("disk|memory|cpu")) {
            return Optional.of("size");
        }
        if (sentence.has("^(?:show |fix )?(?:all |etcd )*certificate$", "(?:when|how long) .*certificate")) {
            return Optional.of("certificates");
        }
        if (sentence.has("state")) {
            return Optional.empty();
        }
        if (sentence.has("clusters")) {
            return Optional.of("clusters");
        }
        if (sentence.has(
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
                .filter(_ ->
                        sentence.has(WHAT_NOW) && replies.known().hasOpenRun().getAsBoolean());
    }

    private Optional<ParsedCommand> upgrade() {
        if (!sentence.has("upgrade")
                || !(sentence.has("etcd|version|^(?:fix )?upgrade$")
                        || VERSION.matcher(sentence.text()).find())) {
            return Optional.empty();
        }
        return Optional.of(VERSION.matcher(sentence.text())
                .results()
                .reduce((_, last) -> last)
                .map(version -> replies.answer("check upgrade " + version.group()))
                .orElseGet(() -> replies.advice(
                        "I install no etcd. I check whether an upgrade will work, and `restart members` then carries"
                                + " it out.",
                        "Name the version, as in `check upgrade 3.6`.",
                        "version")));
    }

    /// Whether it is only a greeting or thanks.
    boolean isSmallTalk() {
        return sentence.text().matches("(thanks ?)*");
    }

    /// Whether something is said to be wrong with the cluster.
    boolean reportsTrouble() {
        return sentence.has("trouble|error|not state") && sentence.has(THE_CLUSTER + "|all|state");
    }

    /// A cry for help, a complaint, or a question about the state. One term alone does not make it so: `my laptop is
    /// slow` and `what does the cluster cost` have a word that the bot cannot place, and no second sign.
    Optional<ParsedCommand> general() {
        var isMeant = (sentence.has(THE_CLUSTER) && sentence.has(SIGN))
                || (isFamiliar(sentence) && sentence.has(SIGN, THE_CLUSTER, WHAT_NOW, "should|logs|is (?:i )?back"))
                || sentence.main()
                        .each()
                        .anyMatch(clause -> isFamiliar(clause) && clause.has(CRY, WHAT_NOW, HOW_IS_IT));
        return Optional.of(replies.diagnosis(sentence.member())).filter(_ -> isMeant);
    }

    /// Whether words that were not understood may be a cry for help.
    boolean mayBeCry() {
        return sentence.has(CRY);
    }

    /// Whether words that were not understood may be about the cluster.
    boolean mayBeAboutCluster() {
        return sentence.has(SIGN, THE_CLUSTER);
    }

    private static boolean isFamiliar(Sentence words) {
        return Stream.of(words.text().split(" ", -1))
                .allMatch(term -> Vocabulary.isFamiliar(term) || term.matches(THE_CLUSTER));
    }
}
