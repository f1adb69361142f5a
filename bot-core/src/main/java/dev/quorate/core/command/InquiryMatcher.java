package dev.quorate.core.command;

import dev.quorate.core.question.TakeDownQuestion;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds the questions whose answer depends on the situation, and their [Topic]. It reads the words as typed, because
/// their tense decides: `will it restart` asks about a plan, and `did it restart` about the past.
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
            + "|does|doesnt|did|didnt|has|have|can|cant|could|will|wont|would|should|shall|safe|eta|explain|tell"
            + "|describe|show|give|walk|summari[sz]e|eli5|i wonder|wondering|(?:i )?(?:want|need) to (?:know"
            + "|understand))"
            + "|(?:can|could|should|will|would|do|does|did|is|are|have|has)(?:nt|t)? (?:we|i|you|u|there)"
            + "|(?:can|could|should|will|would|does|did|is|has)(?:nt|t)? (?:it|this)");

    private static final Pattern REQUEST = Sentence.wholeWords(LEAD_IN + "(?:can|could|would|will) you");

    private static final Pattern STEP_NUMBERS =
            Pattern.compile("\\bsteps? ?(?:number |no\\.? ?|#)?(\\d{1,3}(?:(?:, ?| and | ?& ?)\\d{1,3}){0,9})\\b");

    private static final String TAKE_DOWN_VERBS = "reboot|restart|bounce|drain|cordon|patch|kill|shutdown|poweroff"
            + "|(?:shut|turn|switch|power|take|bring) (?:\\S+ ){0,2}(?:down|off|offline|out|cycle)";

    /// An intention. `node2 does not restart`, `it keeps restarting` and `I restarted it` report a fault.
    private static final Pattern TAKE_DOWN = Sentence.wholeWords(
            "(?:(?:can|could|may|should|shall|do)(?:nt|t)? (?:i|we)|not we|to|gonna|wanna|ill|(?:i|we)"
                    + " (?:will|can|could|should|might)|if (?:i|we)|why not|try)"
                    + " (?:(?:still|safely|also|simply|quickly|go|and) ){0,2}(?:"
                    + TAKE_DOWN_VERBS + "|stop (?:etcd|@)|upgrade @)"
                    + "|(?:im|i am|we are|were|about|try|would|will|is|about to start|^) ?(?:reboot|drain|patch|cordon"
                    + "|shutt)ing|(?:im|i am|we are|try|would|will) restarting"
                    + "|(?:would|will|does|is) an? (?:\\S+ )?(?:reboot|restart)|(?:for|needs?|due) (?:an? )?(?:\\S+ )?"
                    + "(?:reboot|patching|maintenance)|(?:can|may) @ (?:be (?:rebooted|restarted|drained|patched"
                    + "|stopped)|go (?:down|offline))|(?:do|doing|schedule[d]?|planned) (?:\\S+ )?maintenance"
                    + "|(?:reboot|restart|maintenance) (?:\\S+ ){0,2}(?:ok|okay|safe|fine)"
                    + "|" + Sentence.IMPERATIVE_START + "(?:reboot|drain|cordon|patch|shutdown|poweroff"
                    + "|(?:shut|power|turn) (?:\\S+ )?(?:down|off|cycle))");

    private static final Pattern PAST_ATTEMPT =
            Sentence.wholeWords("tried|trying|fail(?:s|ed) to|refuses|unable|had to");

    private static final Pattern LOSS_OF_MEMBER = Sentence.wholeWords(
            "(?:if|when|afford to|can we) (?:\\S+ ){0,4}" + "(?:dies|die|fails|crashes|goes|go down|lose|reboots)");

    /// The future, a condition, or the thing that the room is looking at.
    private static final Pattern POINTS_AT_PLAN = Sentence.wholeWords("plans?|steps?|will|wont|would|gonna|going to|if"
            + "|during|while|afterwards|once|this|thing|approv\\w+|repair|replac\\w+|remov\\w+|learner|mask\\w*"
            + "|first|snapshots?|back ?ups?|restor\\w+|(?:exact|actual|these|the|which) commands");

    private static final Pattern HAS_OWN_ANSWER = Sentence.wholeWords(
            "how old|list|(?:where|when) (?:is|are|was)|(?:do|did) we have|(?:last|latest|recent|newest) (?:\\S+"
                    + " )?(?:snapshot|backup)");

    private static final Pattern WISH_TO_KNOW =
            Sentence.wholeWords("help me understand|clarify|(?:exact|actual) commands");

    private static final Pattern HYPOTHETICAL =
            Sentence.wholeWords("if|after|once|later|half ?way|midway|mid|middle|partway|anytime|possible");

    private static final Pattern POSTMORTEM = Sentence.wholeWords(
            "post ?mortems?|retro(?:spective)?|write ?up|incident (?:report|review|doc\\w*)|timeline|rca doc\\w*");

    /// The first that fits decides.
    private static final List<Map.Entry<Topic, Pattern>> TOPICS = Stream.of(
                    Map.entry(Topic.CAUSE, "(?:this|it|that) (?:from )?happen(?:ing)?|do we know|in the first place"),
                    Map.entry(Topic.RESTORE, "restor(?:e|ing)|force new cluster"),
                    Map.entry(
                            Topic.OLD_DATA,
                            "(?:old|previous|original|existing|stale|its) (?:\\S+ )?(?:data|dir\\w*|files?|folder)"
                                    + "|left ?overs?|left (?:behind|to do)|clean\\w* ?up|aside|follow ?ups?"
                                    + "|action items?|anything (?:else|left)|todos?|to dos"),
                    Map.entry(
                            Topic.UNDO,
                            "roll\\w* ?(?:\\S+ )?back|undo\\w*|revert\\w*|(?:ir)?reversible|reverse|abort\\w*"
                                    + "|cancel\\w*|back out|(?:go|way) back(?! to (?:bed|sleep))|no return"
                                    + "|interrupt\\w*|stop|pause|be stopped"),
                    Map.entry(
                            Topic.CAUSE,
                            "root ?cause|rca|cause[ds]?|what (?:\\S+ )?(?:happened|broke|went wrong)|why"
                                    + " did|happen\\w* again|prevent\\w*|how long (?:\\S+"
                                    + " ){0,2}(?:was|were|did|has|have|been)|since when|when did"),
                    Map.entry(
                            Topic.DURATION,
                            "how (?:long|much time|much longer|far|fast|quick\\w*|many (?:minutes|mins|hours))|eta"
                                    + "|takes? (?:long|ages|a while)|when will|duration"),
                    Map.entry(
                            Topic.DATA,
                            "(?:los[est]\\w*|losing|wip\\w+|delet\\w+|destroy\\w*|corrupt\\w*|drop\\w*) (?:\\S+ ){0,2}"
                                    + "(?:data|writes?|keys|anything)|(?:data|writes|keys) (?:\\S+ ){0,2}(?:loss|lost"
                                    + "|safe|intact|gone|consistent)|dataloss"),
                    Map.entry(
                            Topic.CLIENTS,
                            "downtime|outage|impact\\w*|affect\\w*|customers?|users?|clients?|apps?|applications?"
                                    + "|notice|disrupt\\w*|traffic|workloads?|k8s|kube\\w*|pods|blast radius"
                                    + "|(?:stay|keep) (?:up|working|serving)"),
                    Map.entry(
                            Topic.APPROVAL,
                            "(?:dont|not|nobody|no ?one|never) approves?|(?:plan|it|this) expires?|deadline|waiting"
                                    + " (?:for|on)|(?:have|need) to approve"),
                    Map.entry(
                            Topic.OVERVIEW,
                            "(?:is|are) (?:\\S+ ){0,2}(?:finished|done|over|fixed|resolved|completed?)|did (?:\\S+"
                                    + " ){0,2}(?:work|succeed|finish|go)|progress"),
                    Map.entry(
                            Topic.RISK,
                            "risk\\w*|worst|worse|danger\\w*|safe|safely|go(?:es)? (?:wrong|bad|south)|what if|if"
                                    + " (?:\\S+ ){1,4}(?:fails?|dies|breaks?|goes)"),
                    Map.entry(
                            Topic.STATE,
                            "(?:can|could) (?:\\S+ ){0,3}wait|urgent\\w*|serious|how"
                                    + " bad|sever\\w+|morning|tomorrow|bed|sleep"),
                    Map.entry(
                            Topic.MEMBERS,
                            "same data|in sync|behind|caught up|catching up|voting|voter|still (?:a )?learner"),
                    Map.entry(Topic.RESOURCES, "disks?|memory|mem|ram|resources|(?:free|much) space|space left"),
                    Map.entry(
                            Topic.STEPS,
                            "plans?|steps?|explain|approving|touch\\w*|walk me|eli5|learner"
                                    + "|what (?:\\S+ )?(?:will|would|does) (?:this|it|you|that)"))
            .map(entry -> Map.entry(entry.getKey(), Sentence.wholeWords(entry.getValue())))
            .toList();

    /// Whether the words ask something, and neither order nor report.
    boolean isQuestion() {
        return text.contains("?") || sentence.matchesTyped(QUESTION);
    }

    /// Whether the words ask something, and are no polite request such as `could you add a user`.
    boolean isOpenQuestion() {
        return isQuestion() && !sentence.matchesTyped(REQUEST);
    }

    /// `can we abort the run halfway` asks what is possible, and objects to nothing.
    boolean isHypothetical() {
        return isQuestion() && sentence.matchesTyped(HYPOTHETICAL) && !sentence.hasTerm("not");
    }

    /// Questions that mean the same in every situation: about one step, about a reboot, and for the post-mortem.
    Optional<ParsedCommand> matchInAnySituation() {
        var steps = findSteps();
        if (!steps.isEmpty() && (isQuestion() || sentence.clauses().size() == 1)) {
            return Optional.of(new ParsedCommand.Inquiry(
                    Topic.PLAN, sentence.cluster(), sentence.members(), Optional.empty(), steps));
        }
        var isLoss = isQuestion()
                && !sentence.hosts().isEmpty()
                && sentence.matchesTyped(LOSS_OF_MEMBER)
                && findTopic().filter(Topic.DATA::equals).isEmpty()
                && !hasOpenRun();
        if (isLoss || (sentence.matchesTyped(TAKE_DOWN) && !sentence.matchesTyped(PAST_ATTEMPT) && !isOfPlan())) {
            return Optional.of(new ParsedCommand.ClusterQuestion(
                    new TakeDownQuestion(sentence.members()), sentence.cluster(), Optional.empty()));
        }
        return sentence.matchesTyped(POSTMORTEM) ? Optional.of(replies.answer("postmortem")) : Optional.empty();
    }

    /// `is the plan going to restart node1`
    private boolean isOfPlan() {
        return sentence.matchesTyped(Sentence.wholeWords(
                        "(?:this|it|plan|you) (?:going|have|needs?) to|(?:this|it|plan" + "|you) gonna"))
                && hasOpenRun();
    }

    /// While a plan is open, a question about the future is about that plan, whatever else it names.
    Optional<ParsedCommand> matchOpenPlan() {
        if (!(isQuestion() || sentence.matchesTyped(WISH_TO_KNOW))
                || sentence.matchesTyped(HAS_OWN_ANSWER)
                || !hasOpenRun()) {
            return Optional.empty();
        }
        var topic = findTopic();
        if (sentence.matchesTyped(POINTS_AT_PLAN)) {
            var other = sentence.hasTerm("snapshots?")
                    ? Topic.DATA
                    : sentence.hasTerm("approve") ? Topic.APPROVAL : Topic.OVERVIEW;
            return Optional.of(sentence.inquire(topic.orElse(other)));
        }
        var isHesitant = new ObjectionMatcher(sentence).hasHesitation()
                && !new QuestionMatcher(sentence, replies).namesCluster();
        return isOpenQuestion() && (isHesitant || topic.equals(Optional.of(Topic.UNDO)))
                ? Optional.of(sentence.inquire(topic.orElse(Topic.OVERVIEW)))
                : Optional.empty();
    }

    /// `why are users seeing timeouts` is a complaint, and needs the whole diagnosis.
    Optional<ParsedCommand> matchTopic() {
        var isComplaint = sentence.hasTerm("why") && sentence.hasTerm("trouble|error");
        return findTopic()
                .filter(topic -> topic == Topic.CAUSE || (isQuestion() && !isComplaint))
                .map(topic -> topic == Topic.DATA ? refineDataTopic() : topic)
                .map(sentence::inquire);
    }

    /// Without a plan, `did we lose data` is about the fault, and not about its repair. With more words around it, it
    /// may well report a new one.
    private Topic refineDataTopic() {
        if (sentence.matchesTyped(POINTS_AT_PLAN) || hasOpenRun()) {
            return Topic.DATA;
        }
        return sentence.clauses().size() == 1 ? Topic.OVERVIEW : Topic.STATE;
    }

    private Optional<Topic> findTopic() {
        return TOPICS.stream()
                .filter(entry -> sentence.matchesTyped(entry.getValue()))
                .map(Map.Entry::getKey)
                .findFirst();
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
