package dev.quorate.core.command;

import java.util.Optional;
import java.util.regex.Pattern;

/// Finds the question that somebody asks in their own words. A wrong guess costs little here, since a question changes
/// nothing. So a few terms decide, and whatever else is about the cluster gets the diagnosis.
record Topics(Sentence sentence, Replies replies) {
    private static final Pattern VERSION = Pattern.compile("(?<!\\S)v?\\d\\.\\d+(\\.\\d+)?(?!\\S)");
    private static final String TROUBLE = "trouble|error|why|not";
    private static final String ABOUT_THE_CLUSTER =
            TROUBLE + "|help|fix|state|happened|should|etcd|kubernetes|members?|master|leader|db|disk|space|alarm"
                    + "|certificate|logs|recover|restore|@\\d+|how is|what (?:(?:can|do|i|to) )+do";

    /// A question that has an answer of its own.
    Optional<ParsedCommand> particular() {
        if (sentence.has("logs|(?:last|show) error (?:on )?@0")
                && (!sentence.has("trouble|^logs (?:say|says|show)")
                        || sentence.has("^(?:(?:can|i|need) )*(?:show|logs|fix logs)|show (?:\\S+ ){0,3}logs"))) {
            return Optional.of(sentence.host()
                    .map(host -> replies.answer("logs " + host))
                    .orElseGet(() -> replies.pickMember("logs")));
        }
        if (sentence.has(
                "who (?:is )?i|(?:can|is) i (?:allowed |to )*approve|^(?:show |what is )?permissions$|why (?:not i|i"
                        + " not|can i not) approve")) {
            return Optional.of(replies.grammar().parse("whoami"));
        }
        if (sentence.has(
                "who (?:\\S+ ){0,5}approve|^(?:show )?approve$|how many (?:\\S+ ){0,3}(?:approve|plans i need)")) {
            return Optional.of(replies.grammar().parse("approvers"));
        }
        if (sentence.has("what can do$|what do do$|^who is$|^what is$|commands|how (?:\\S+ ){0,2}use")) {
            return Optional.of(replies.grammar().parse("help"));
        }
        return sentence.has(TROUBLE)
                ? Optional.empty()
                : fact().map(replies::answer).or(this::upgrade);
    }

    private Optional<String> fact() {
        if (sentence.has("snapshots|snapshot") && !sentence.has("remove")) {
            return Optional.of("snapshots");
        }
        if (sentence.has("history|who did|did who|what (?:\\S+ ){0,2}did|last"
                + " (?:plans|take|transfer|changes|actions|operations|fix|repairs)|happened last|when .*did")) {
            return Optional.of("history");
        }
        if (sentence.has("plans|how far|how long|is (?:\\S+ )?(?:finished|do)$")) {
            return Optional.of("status");
        }
        if (sentence.has("version|^is (?:i|etcd) (?:on|state) v?\\d\\.\\S+") && !sentence.has("upgrade")) {
            return Optional.of("version");
        }
        if (sentence.has("size|how much (?:\\S+ )?(?:space|db)") && !sentence.has("disk|memory|cpu")) {
            return Optional.of("size");
        }
        if (sentence.has("clusters") && !sentence.has("state")) {
            return Optional.of("clusters");
        }
        if (sentence.has("(?:who|what|where|show|is) (?:\\S+ ){0,4}leader|who is master|^leader$|member ids?|ids?"
                        + " on|(?:show|how many|what|who is) (?:all |etcd |is )*members?$|how many"
                        + " members|members? show|who is on etcd")
                && !sentence.has("state")) {
            return Optional.of("members");
        }
        return Optional.of("brief")
                .filter(_ -> replies.known().hasOpenRun().getAsBoolean()
                        && sentence.hosts().isEmpty()
                        && sentence.has("^(?:what(?: is)?(?: next| happened)?|where is i|what"
                                + " (?:(?:can|do|should|i|to) )+do(?: next)?)$"));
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
                        "I do not upgrade etcd, but I can check whether an upgrade will work.",
                        "Name the version, as in `check upgrade 3.6`.",
                        "version")));
    }

    /// Whether it is only a greeting or thanks.
    boolean isSmallTalk() {
        return sentence.text().matches("(thanks ?)*");
    }

    /// A cry for help, a complaint, or a question about the state.
    Optional<ParsedCommand> general() {
        return sentence.has(ABOUT_THE_CLUSTER + "|^what(?: is)?(?: next)?$|^where is i$")
                ? Optional.of(replies.diagnosis(sentence.member()))
                : Optional.empty();
    }
}
