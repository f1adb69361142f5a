package dev.quorate.core.command;

import dev.quorate.core.plan.RefusalCode;
import java.util.Optional;
import java.util.regex.Pattern;

/// Finds requests that are about the people and the bot, not about etcd: a dry run, quiet, a call, the web page, a
/// summary, an acknowledgement.
record BotRequestMatcher(Sentence sentence, FreeTextReplies replies) {
    private static final String ALERT_WORDS = "(?:alert|notif|messag|pag|ping|call|spam|nag|noise|remind|post)\\w*";

    private static final Pattern DRY_RUN = Sentence.wholeWords("dry ?run|simulat\\w+|preview|pretend|rehearse"
            + "|without (?:actually )?(?:running|doing|changing|executing|applying|touching)"
            + "|(?:show|see|list|what are) (?:\\S+ ){0,2}steps|what (?:steps|commands) would");
    private static final Pattern WHAT_IF = Sentence.wholeWords("what (?:\\S+ ){0,3}(?:would|will|happens|if)");
    private static final Pattern QUIET_REQUEST = Sentence.wholeWords(Sentence.IMPERATIVE_START
            + "(?:mute|snooze|shush|hush|shut up|(?:pipe|calm|quiet) down|(?:be|keep|stay) (?:quiet|silent)|silence(?!"
            + " .*alarm))"
            + "|" + Sentence.IMPERATIVE_START
            + "(?:stop|quit|dont|do not|no more|enough|turn off|disable|pause|suppress)"
            + " (?:(?:the|these|your|all|with|sending) ){0,2}" + ALERT_WORDS);
    private static final Pattern CALL_REQUEST =
            Sentence.wholeWords("(?:" + Sentence.IMPERATIVE_START + "|^(?:can )?(?:somebody|someone)"
                    + " )(?:wake|ping|call|page|phone|ring|notify|text|contact|escalate)(?="
                    + " (?!@|etcd|cluster|fails|times|is))|^escalate|out"
                    + " of bed|wake (?:\\S+ ){0,3}up");
    private static final Pattern WEB_PAGE_REQUEST = Sentence.wholeWords(
            "dashboard|browser|gui|ui|web ?(?:page|site|ui|interface)|status page|(?:open|show|see|wheres|where"
                    + " is|to|for) (?:me )?(?:the|your) page|(?:the|a) link$|^link$");
    private static final Pattern SUMMARY_REQUEST =
            Sentence.wholeWords("(?:to|for) (?:the |my )?(?:leadership|management|manager|boss|execs?|stakeholders)|"
                    + "summary|summari[sz]e|sum (?:\\S+ )?up|recap|tl ?dr|^tl$|(?:leadership|status|management)"
                    + " update|handover|(?:catch|fill|brief) (?:me|us)|up to speed|what (?:did|have) (?:i|we)"
                    + " miss(?:ed)?");
    private static final Pattern ACK_PHRASE = Sentence.wholeWords(
            "^(?:ack|acked|acking|acknowledged?|roger|noted)|^(?:(?:ok|im|i am|ill|i will|i|ive|we are|were)"
                + " ){0,2}(?:on (?:it|this)|got (?:it|this)|investigating|(?:looking|checking)(?: (?:into|at))?(?: it|"
                + " this)?|(?:take|taking|handle|handling) (?:it|this|over))$");

    Optional<ParsedCommand> matchMuteOrCall() {
        return matchMuteRequest().or(this::matchWakeUpRequest);
    }

    Optional<ParsedCommand> match() {
        return matchDryRun().or(() -> mentionsFault() ? Optional.empty() : matchPageOrSummary());
    }

    /// `what happens if node2 dies` names no plan, and is a question about the cluster.
    Optional<ParsedCommand> matchDryRun() {
        var isAsked = sentence.matchesTyped(DRY_RUN);
        return new PlanRequestMatcher(sentence, replies)
                .findMentionedPlan()
                .filter(_ -> isAsked || sentence.matchesTyped(WHAT_IF))
                .map(command -> replies.offerCommand("preview " + command))
                .or(() -> Optional.of(replies.advise(
                                RefusalCode.NOT_UNDERSTOOD,
                                "`preview` shows a plan with all its commands, and runs nothing.",
                                "Put it before a plan's command, as in `preview defragment cluster`.",
                                "help"))
                        .filter(_ -> isAsked));
    }

    Optional<ParsedCommand> matchMuteRequest() {
        return sentence.matchesTyped(QUIET_REQUEST) ? Optional.of(adviseQuietCommand()) : Optional.empty();
    }

    private ParsedCommand adviseQuietCommand() {
        var time = DurationParser.findFirst(String.join(" ", sentence.typed())).orElse("1h");
        return replies.advise(
                RefusalCode.NOT_UNDERSTOOD,
                "Only the `quiet` command mutes my calls.",
                "To mute them for " + time + ", say `" + replies.appendClusterName("quiet " + time) + "`.");
    }

    /// Whoever asks for a call must learn that nobody was called, even beside a cry for help.
    private Optional<ParsedCommand> matchWakeUpRequest() {
        var nobody = "I have called nobody: I cannot wake or page people on request.";
        var instead = "Mention them here, or use your pager. `approvers` lists who can approve.";
        var reply = mentionsFault()
                ? replies.diagnoseWithPreface(nobody, sentence.onlyKnownHost())
                : replies.advise(RefusalCode.NOT_UNDERSTOOD, nobody, instead, "approvers");
        return sentence.matchesTyped(CALL_REQUEST) ? Optional.of(reply) : Optional.empty();
    }

    private Optional<ParsedCommand> matchPageOrSummary() {
        if (sentence.matchesTyped(WEB_PAGE_REQUEST)) {
            return Optional.of(replies.grammar().parse("page"));
        }
        if (sentence.matchesTyped(SUMMARY_REQUEST)) {
            return Optional.of(sentence.inquire(Topic.OVERVIEW));
        }
        return matchAck();
    }

    /// `got it` may answer anything, and must not end the calls by accident.
    Optional<ParsedCommand> matchAck() {
        return Optional.of(replies.advise(
                        RefusalCode.NOT_UNDERSTOOD,
                        "Only the `ack` command acknowledges an incident.",
                        "If you are on it, say `" + replies.appendClusterName("ack") + "`.",
                        "ack"))
                .filter(_ -> sentence.matchesTyped(ACK_PHRASE) && !sentence.hasTerm("what|why|how|who|help"));
    }

    private boolean mentionsFault() {
        return new QuestionMatcher(sentence, replies).reportsFault();
    }
}
