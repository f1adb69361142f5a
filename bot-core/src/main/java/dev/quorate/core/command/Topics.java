package dev.quorate.core.command;

import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds the question that somebody asks in their own words. A wrong guess costs little here, since a question changes
/// nothing. So a few terms decide, and whatever else is about the cluster gets the diagnosis.
record Topics(Sentence sentence, Replies replies) {
    private static final Pattern VERSION = Pattern.compile("(?<!\\S)v?\\d\\.\\d+(\\.\\d+)?(?!\\S)");
    private static final String TROUBLE = "trouble|error|why|not";
    private static final String THE_CLUSTER =
            "etcd|kubernetes|members?|master|leader|db|disk|space|alarm|certificate|@\\d+";
    private static final String WHAT_NOW =
            "^(?:what(?: is)?(?: next| happened)?|where is i|what (?:(?:can|do|should|i|to) )+do(?: next)?)$";

    /// A question that has an answer of its own. With a word of trouble in it, most are a case for the diagnosis.
    Optional<ParsedCommand> particular() {
        if (asksForLogs()) {
            return Optional.of(sentence.host()
                    .map(host -> replies.answer("logs " + host))
                    .orElseGet(() -> replies.pickMember("logs")));
        }
        return aboutTheBot()
                .map(replies.grammar()::parse)
                .or(() -> sentence.has(TROUBLE)
                        ? Optional.empty()
                        : fact().map(replies::answer).or(this::upgrade));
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
        if (sentence.has("who (?:\\S+ ){0,5}approve", "^(?:show )?approve$", "how many (?:\\S+ ){0,3}approve")) {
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
        if (sentence.has("size", "how much (?:\\S+ )?(?:space|db)") && !sentence.has("disk|memory|cpu")) {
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

    /// A cry for help, a complaint, or a question about the state.
    Optional<ParsedCommand> general() {
        return sentence.has(
                        TROUBLE, THE_CLUSTER, WHAT_NOW, "help|fix|state|happened|should|logs|recover|restore|how is")
                ? Optional.of(replies.diagnosis(sentence.member()))
                : Optional.empty();
    }
}
