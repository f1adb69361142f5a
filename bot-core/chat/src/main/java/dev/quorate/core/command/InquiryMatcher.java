package dev.quorate.core.command;

import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.question.TakeDownQuestion;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds what must never be left to a ranking: that somebody means to take a host down, or believes that the bot will
/// call a person. It also tells questions from statements, and reads the numbers of steps.
///
/// - `text`: the whole message, for its question mark and its numbers
record InquiryMatcher(String text, Sentence sentence, FreeTextReplies replies) {
    private static final int MAX_STEPS = 3;

    private static final String LEAD_IN =
            "^(?:(?:ok|okay|and|also|wait|hold on|hang on|sorry|um+|uh+|hm+|well|then|yo|lol|btw|quick"
                    + " (?:q|question)|cluster) ){0,3}";

    /// A question word at the start, or anywhere a verb before its subject.
    private static final Pattern QUESTION = Sentence.wholeWords(LEAD_IN
            + "(?:wh?[au]ts?|why|hows?|when|wheres?|whos?|which|any|anything|is|isnt|are|arent|am|was|were|do(?! not)"
            + "|does|doesnt|did|didnt|has|have|can|cant|could|will|wont|would|should|shall|safe|eta|explain|tell|describe|show|give|walk|summari[sz]e|eli5|i"
            + " wonder|wondering|clarify|help me understand|(?:i )?(?:want|need) to (?:know"
            + "|understand))|(?:can|could|should|will|would|do|does|did|is|are|have|has)(?:nt|t)?"
            + " (?:we|i|you|u|there)|(?:can|could|should|will|would|does|did|is|has)(?:nt|t)? (?:it|this)");

    private static final Pattern STEP_NUMBERS =
            Pattern.compile("\\bsteps? ?(?:number |no\\.? ?|#)?(\\d{1,3}(?:(?:, ?| and | ?& ?)\\d{1,3}){0,9})\\b");

    private static final String TAKE_DOWN_VERBS =
            "(?:restart|bounce)(?! (?:the |our |my )?(?:patroni|postgres|kube ?api|api|app|client|anything))"
                    + "|reboot|drain|cordon|patch|kill|shutdown|poweroff"
                    + "|(?:shut|turn|switch|power|take|bring) (?:\\S+ ){0,2}(?:down|off|offline|out|cycle)";

    /// An intention. `node2 does not restart`, `it keeps restarting` and `I restarted it` report a fault.
    private static final Pattern TAKE_DOWN = Sentence.wholeWords(
            "(?:(?:can|could|may|should|shall|do)(?:nt|t)? (?:i|we)|not we|to|gonna|wanna|ill|(?:i|we)"
                    + " (?:will|can|could|should|might)|(?:if|before|while) (?:i|we)|why not|try)"
                    + " (?:(?:still|safely|also|simply|quickly|go|and) ){0,2}(?:"
                    + TAKE_DOWN_VERBS + "|stop (?:etcd|@)|upgrade @)|(?:im|i am|we"
                    + " are|were|about|try|would|will|is|about to start|^)"
                    + " ?(?:reboot|drain|patch|cordon|shutt|power)ing|(?:reboot|drain|patch)ing @|@"
                    + " patching|(?:im|i am|we are|try|would|will) restarting|(?:im|i am|we"
                    + " are|be|^) ?(?:stopping (?:etcd|@)|taking (?:@ )?(?:down|offline))|(?:will"
                    + " be|to be|gets|is being) (?:rebooted|patched|drained|shut down|powered"
                    + " off)|(?:would|will|does|is) an? (?:\\S+"
                    + " )?(?:reboot|restart)|(?:for|needs?|due) (?:an? )?(?:\\S+"
                    + " )?(?:reboot|patching|maintenance)|(?:can|may) @ (?:be"
                    + " (?:rebooted|restarted|drained|patched|stopped)|go"
                    + " (?:down|offline))|(?:do|doing|make|schedule[d]?|planned) (?:\\S+"
                    + " )?(?:maintenance|reboot)|(?:reboot|restart|maintenance) (?:\\S+"
                    + " ){0,2}(?:ok|okay|safe|fine)"
                    + "|" + Sentence.IMPERATIVE_START + "(?:reboot|drain|cordon|patch|shutdown|poweroff"
                    + "|(?:shut|power|turn) (?:\\S+ )?(?:down|off|cycle))");

    private static final Pattern PAST_ATTEMPT =
            Sentence.wholeWords("tried|trying|fail(?:s|ed) to|refuses|unable|had to");

    private static final Pattern LOSS_OF_MEMBER = Sentence.wholeWords(
            "(?:if|when|afford to|can we) (?:\\S+ ){0,4}" + "(?:dies|die|fails|crashes|goes|go down|lose|reboots)");

    private static final Pattern HYPOTHETICAL =
            Sentence.wholeWords("if|after|once|later|half ?way|midway|mid|middle|partway|anytime|possible");

    private static final Pattern CALL_REQUEST =
            Sentence.wholeWords("(?:" + Sentence.IMPERATIVE_START + "|^(?:can )?(?:somebody|someone)"
                    + " )(?:wake|ping|call|page|phone|ring|notify|text|contact|escalate)(?="
                    + " (?!@|etcd|cluster|fails|times|is))|^escalate"
                    + "|(?:get|drag) (?:\\S+ ){1,6}out of bed|wake (?:\\S+ ){0,3}up");

    /// Whether the words ask something, and neither order nor report.
    boolean isQuestion() {
        return text.contains("?") || sentence.matchesTyped(QUESTION);
    }

    /// `can we abort the run halfway` asks what is possible, and objects to nothing.
    boolean isHypothetical() {
        return isQuestion() && sentence.matchesTyped(HYPOTHETICAL) && !sentence.hasTerm("not");
    }

    Optional<ParsedCommand> matchSteps() {
        var steps = findSteps();
        if (!steps.isEmpty() && (isQuestion() || sentence.clauses().size() == 1)) {
            return Optional.of(new ParsedCommand.Inquiry(
                    Topic.PLAN,
                    sentence.cluster(),
                    sentence.members(),
                    Optional.empty(),
                    steps,
                    Optional.empty(),
                    ParsedCommand.Guess.NONE));
        }
        return Optional.empty();
    }

    boolean takesHostDown() {
        return intendsTakeDown(sentence) && !isOfPlan();
    }

    static boolean intendsTakeDown(Sentence sentence) {
        return sentence.matchesTyped(TAKE_DOWN) && !sentence.matchesTyped(PAST_ATTEMPT);
    }

    Optional<ParsedCommand> matchTakeDown() {
        var isLoss = isQuestion()
                && !sentence.hosts().isEmpty()
                && sentence.matchesTyped(LOSS_OF_MEMBER)
                && !sentence.hasTerm("db|keys|writes")
                && !hasOpenRun();
        return isLoss || takesHostDown()
                ? Optional.of(new ParsedCommand.ClusterQuestion(
                        new TakeDownQuestion(sentence.members()), sentence.cluster(), Optional.empty()))
                : Optional.empty();
    }

    /// Whoever asks for a call must learn that nobody was called, even beside a cry for help.
    Optional<ParsedCommand> matchCallRequest() {
        if (!sentence.matchesTyped(CALL_REQUEST) || sentence.hasTerm("^who")) {
            return Optional.empty();
        }
        var nobody = "I have called nobody: I cannot wake or page people on request.";
        var instead = "Mention them here, or use your pager. `approvers` lists who can approve.";
        return Optional.of(
                new ComplaintMatcher(sentence).isComplaint()
                        ? replies.diagnoseWithPreface(nobody, sentence.onlyKnownHost())
                        : replies.advise(RefusalCode.NOT_UNDERSTOOD, nobody, instead, "approvers"));
    }

    /// `is the plan going to restart node1`
    private boolean isOfPlan() {
        return sentence.matchesTyped(Sentence.wholeWords(
                        "(?:this|it|plan|you) (?:going|have|needs?) to|(?:this|it|plan" + "|you) gonna"))
                && hasOpenRun();
    }

    private List<Integer> findSteps() {
        return STEP_NUMBERS
                .matcher(text.toLowerCase(Locale.ROOT))
                .results()
                .flatMap(found -> Stream.of(found.group(1).split("\\D+", -1)))
                .map(Integer::valueOf)
                .distinct()
                .limit(MAX_STEPS)
                .toList();
    }

    private boolean hasOpenRun() {
        return replies.known().hasOpenRun().getAsBoolean();
    }
}
