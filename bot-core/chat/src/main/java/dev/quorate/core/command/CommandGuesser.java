package dev.quorate.core.command;

import dev.quorate.core.cluster.keys.KeyPattern;
import dev.quorate.core.command.CommandRanker.Match;
import dev.quorate.core.question.DiagnoseQuestion;
import dev.quorate.core.question.HealthQuestion;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Turns the ranking of a message into a reply. A clear winner is answered if it is a question, and otherwise shown
/// for the person to send. Without one, the likeliest commands are offered.
final class CommandGuesser {
    /// Below this score, a command shares only words such as `what` and `is` with the message.
    private static final double MIN_SCORE = 1;

    /// By this factor the winner must beat the next command.
    private static final double CLEAR_LEAD = 1.2;

    private static final double MIN_COVERAGE = 0.55;

    /// What follows these words is no longer the object of the verb.
    private static final Set<String> CIRCUMSTANCES =
            Set.of("before", "after", "while", "since", "then", "for", "as", "tonight", "today");

    private static final int MAX_ALTERNATIVES = 2;

    private static final double MIN_SIMILARITY = 0.1;

    /// The samples doubt a command whose similarity is below this share of the highest.
    private static final double DOUBTED_SHARE = 0.7;

    /// No command leaves a host out, as `defrag all but node1` would need.
    private static final String EXCEPTION = "except|apart|other than|all (?:members )?@\\d+";

    /// With these words, somebody speaks about a change and does not ask for it.
    private static final Pattern DELIBERATION = Sentence.wholeWords(
            "should|^(?:whats?|is(?! (?:it )?possible)|are|was|did|does|who|do (?:i|we)|(?:would|will)(?!"
                    + " you))|if|why|how (?:long|often)|when|will be|might be|or");

    /// `#` is a word of the command.
    private static final Pattern FAILED_ATTEMPT = Sentence.wholeWords(
            "^[^#]*(?:trouble to #|#(?: is| keeps| always| -){0,2} (?:trouble|error)(?: out)?(?: on| with|$))");

    private final Sentence sentence;
    private final FreeTextReplies replies;
    private final SlotFiller slots;
    private final boolean hasOpenRun;
    private final boolean isQuestion;
    private final boolean isOneQuestion;
    private final Tense tense;
    /// Whether the words ask what has happened or is happening, and do not point to a plan.
    private final boolean isAboutEvents;

    private final List<Match> all;

    /// Those that may be offered.
    private final List<Match> ranked;

    private final Map<String, Double> similarities;

    /// The few commands whose samples are most like the message.
    private final List<CommandDefinition> similar;

    CommandGuesser(InquiryMatcher message) {
        sentence = message.sentence();
        replies = message.replies();
        isOneQuestion = message.text().endsWith("?") && sentence.words().size() == 1;
        isQuestion = message.isQuestion();
        slots = new SlotFiller(sentence);
        hasOpenRun = replies.known().hasOpenRun().getAsBoolean();
        var matches = rank(hasOpenRun);
        var clause = matches.stream().findFirst().map(Match::clause).orElse(List.of());
        tense = isQuestion ? Tense.of(clause, sentence) : Tense.OF_PLAN;
        isAboutEvents = (tense == Tense.PAST || tense == Tense.PRESENT)
                && !Tense.hasPronoun(clause)
                && findMeaningWithoutPlan().isPresent();
        all = (hasOpenRun && isAboutEvents ? rank(false) : matches)
                .stream().filter(match -> !reportsFailure(match)).toList();
        ranked = all.stream()
                .filter(match -> match.score() >= MIN_SCORE && mayBeMeant(match))
                .sorted(Comparator.comparing(match -> !match.hasWholeExample() || isOnlySpokenOf(match)))
                .toList();
        similarities = SampleMessages.BUILT_IN.compare(sentence, mayAskAboutPlan());
        similar = replies.grammar().listWithVariants().stream()
                .filter(command -> similarityOf(command) >= MIN_SIMILARITY)
                .filter(command -> command.isQuestion() || findMatch(command).isPresent())
                .sorted(Comparator.comparingDouble(this::similarityOf).reversed())
                .limit(MAX_ALTERNATIVES)
                .toList();
    }

    private List<Match> rank(boolean withOpenPlan) {
        return replies.grammar().ranker().rank(sentence.words(), withOpenPlan);
    }

    private Optional<CommandDefinition> findMeaningWithoutPlan() {
        return rank(false).stream().findFirst().filter(Match::hasWholeExample).map(Match::command);
    }

    /// Whether a plan is open, and the words may be about it.
    boolean mayAskAboutPlan() {
        return hasOpenRun && !isAboutEvents;
    }

    private double similarityOf(CommandDefinition command) {
        return similarities.getOrDefault(command.leadingWords(), 0.0);
    }

    private Optional<Match> findMatch(CommandDefinition command) {
        return ranked.stream().filter(match -> match.command().equals(command)).findFirst();
    }

    private boolean isMostSimilar(CommandDefinition command) {
        return similar.indexOf(command) == 0;
    }

    /// The samples can overrule a plan that is read into a question, and an answer that rests on one word among others.
    private boolean isDoubted(Match best) {
        var command = best.command();
        if (similar.isEmpty()
                || !similarities.containsKey(command.leadingWords())
                || covers(command, similar.getFirst())) {
            return false;
        }
        var restsOnOneWord = command.isQuestion()
                && best.words().size() == 1
                && !best.foreign().isEmpty();
        return (restsOnOneWord || (command.isPlan() && isQuestion))
                && !isAboutState(command)
                && similarityOf(command) < DOUBTED_SHARE * similarityOf(similar.getFirst());
    }

    private Stream<String> listSimilar() {
        return similar.stream()
                .map(command -> findMatch(command)
                        .map(match -> slots.fill(match).text())
                        .orElse(command.leadingWords()));
    }

    private Stream<String> listQuestionsBefore(Predicate<CommandDefinition> isAnswered) {
        return similar.stream()
                .takeWhile(isAnswered.negate())
                .filter(CommandDefinition::isQuestion)
                .map(CommandDefinition::leadingWords);
    }

    /// Returns the diagnosis. A question also gets the commands that it is clearly more like.
    ParsedCommand diagnose() {
        var others = listQuestionsBefore(
                command -> isAboutState(command) || similarityOf(command) < 2 * MIN_SIMILARITY || !isQuestion);
        return sentence.inquire(Topic.STATE).withGuess(ParsedCommand.Guess.offering(others.toList()));
    }

    /// One telling word is enough to offer a question. A plan needs two, and a whole example if it names a member.
    private boolean mayBeMeant(Match match) {
        var command = match.command();
        if (command.isQuestion()) {
            return match.hasWholeExample() || countTellingWords(match) > 0;
        }
        var isNegated = match.clause().stream()
                .anyMatch(word -> Synonyms.isTerm(word, "not") && !match.words().contains(word));
        var isRuledOut = isChange(command) && (sentence.hasTerm(EXCEPTION) || isOverruledByUnmute(match));
        var hasOtherObject = command.isPlan()
                && (!slots.fill(match).usesAllHosts() || hasForeignObject(match, CIRCUMSTANCES::contains));
        var fits =
                match.hasWholeExample() || (command.isPlan() && !command.namesMember() && countTellingWords(match) > 1);
        return fits && !isNegated && !isRuledOut && !hasOtherObject;
    }

    /// `start fails on node2` and `node2 fails to start` ask for no start, but `restart failed node2` does.
    private static boolean reportsFailure(Match match) {
        var terms = match.clause().stream()
                .filter(word -> !word.equals("again"))
                .map(word -> match.words().contains(word) && !Sentence.isHost(word) ? "#" : Synonyms.toTerm(word));
        return match.command().isPlan()
                && FAILED_ATTEMPT.matcher(String.join(" ", terms.toList())).find();
    }

    private static long countTellingWords(Match match) {
        return match.words().stream().filter(word -> !Synonyms.isMinor(word)).count();
    }

    /// `remove the mute on node2` has all the words of its opposite, and of a removal.
    private boolean isOverruledByUnmute(Match match) {
        return all.stream()
                .filter(other -> other.hasWholeExample()
                        && other.command().leadingWords().equals("quiet off"))
                .anyMatch(unmute -> !unmute.equals(match) && unmute.clause().equals(match.clause()));
    }

    /// `replace the disk on node2` and `the disk on node2 needs replacing` are not about the member.
    private static boolean hasForeignObject(Match match, Predicate<String> endsObject) {
        var isSubject = match
                .clause()
                .subList(0, match.clause().indexOf(match.words().getFirst()) + 1)
                .stream()
                .anyMatch(Sentence::isHost);
        return match.command().namesMember()
                && match.clause().stream()
                        .dropWhile(word -> !isSubject && !match.words().contains(word))
                        .takeWhile(endsObject.negate())
                        .anyMatch(match.foreign()::contains);
    }

    private boolean isOnlySpokenOf(Match match) {
        var words = sentence.typed().size() == 1 ? sentence.typed().getFirst() : String.join(" ", match.clause());
        return isChange(match.command()) && DELIBERATION.matcher(words).find();
    }

    private static boolean isChange(CommandDefinition command) {
        return command.isPlan() || command.meaning() instanceof CommandDefinition.Quiet;
    }

    private static boolean hasTerm(Match match, String term) {
        return match.clause().stream().anyMatch(word -> Synonyms.isTerm(word, term));
    }

    /// Whether words that sound like a complaint may well ask for something other than the diagnosis.
    boolean mayAskForMore() {
        var beginsWithChange = all.stream()
                .anyMatch(match -> match.command().isPlan()
                        && match.hasWholeExample()
                        && !hasTerm(match, "not")
                        && sentence.words().size() == 1
                        && match.words().contains(sentence.words().getFirst().getFirst()));
        return beginsWithChange
                || ranked.stream()
                        .limit(1)
                        .anyMatch(best -> best.hasWholeExample() && isAskedFor(best) && !isAboutState(best.command()));
    }

    private static boolean isAboutState(CommandDefinition command) {
        return command.meaning() instanceof CommandDefinition.ClusterQuestion(DiagnoseQuestion _)
                || command.meaning().equals(new CommandDefinition.Explain(Topic.URGENCY));
    }

    /// Whether the best match is what a complaint asks for: `logs of node2, it is down`. In `we took a backup and now
    /// kubectl takes ages`, nobody asks for the backups.
    private boolean isAskedFor(Match best) {
        var first = best.clause().getFirst();
        var isRequest =
                !best.command().isQuestion() || Synonyms.beginsQuestion(first) || Synonyms.isTerm(first, "show");
        var beginsWithSubject = best.words().contains(first) && !hasTerm(best, "not");
        var saysNoMore = best.foreign().isEmpty() && !hasTerm(best, "trouble");
        return isRequest
                || best.words().size() > (isOneQuestion ? 1 : 2)
                || (beginsWithSubject && (saysNoMore || Synonyms.isTerm(first, "logs")));
    }

    private boolean isConvincing(Match match) {
        var outweighsRest = match.words().size() >= Math.max(2, match.foreign().size());
        return match.hasWholeExample()
                && (match.coverage() >= MIN_COVERAGE
                        || outweighsRest
                        || (match.command().isQuestion() && isMostSimilar(match.command())))
                && (isAskedFor(match) || !new ComplaintMatcher(sentence).isComplaint());
    }

    /// Whether the best match is an explanation that leaves words over, as in `the risk is unacceptable`.
    boolean mayMissThePoint() {
        return ranked.stream()
                .limit(1)
                .anyMatch(best -> best.command().meaning() instanceof CommandDefinition.Explain
                        && !best.foreign().isEmpty());
    }

    /// Returns the reply for the clear winner, if there is one and it passes the test.
    Optional<ParsedCommand> findSure(Predicate<CommandDefinition> test) {
        return ranked.stream()
                .findFirst()
                .filter(best ->
                        test.test(best.command()) && isConvincing(best) && !isOnlySpokenOf(best) && !isDoubted(best))
                .filter(best -> listOtherReadings(best).noneMatch(other -> isRival(other, best)))
                .map(this::reply);
    }

    /// Returns the matches that account for a word which the best one leaves over.
    private Stream<Match> listOtherReadings(Match best) {
        return ranked.stream()
                .filter(other -> other.hasWholeExample()
                        && !isOnlySpokenOf(other)
                        && !best.words().containsAll(other.words()));
    }

    private boolean isRival(Match other, Match best) {
        return !covers(best.command(), other.command())
                && (other.score() * CLEAR_LEAD > best.score() || isSecondRequest(other, best));
    }

    /// Whether the reply for the best command makes the other needless. An explanation offers other questions itself.
    private static boolean covers(CommandDefinition best, CommandDefinition other) {
        return best.verb().equals(other.verb())
                || isAboutState(other)
                || best.meaning() instanceof CommandDefinition.Preview
                || (best.meaning() instanceof CommandDefinition.Explain && other.isQuestion());
    }

    /// Of two requests, as in `kick node2 and add it again`, one alone is never what was meant.
    private boolean isSecondRequest(Match other, Match best) {
        if (best.command().isPlan()) {
            return other.command().isPlan()
                    && other.words().stream().filter(best.words()::contains).allMatch(Sentence::isHost);
        }
        return !isChange(best.command())
                && isChange(other.command())
                && isConvincing(other)
                && !other.clause().equals(best.clause());
    }

    /// Any other answer about a key would call the cluster healthy. A complaint about more than the key still gets the
    /// diagnosis.
    ParsedCommand offerChanges(KeyPattern keys, boolean mayObject) {
        var changes = "changes " + keys.word();
        return new ComplaintMatcher(sentence).isComplaint() && sentence.hasTerm("etcd|kubernetes|members?|@\\d+")
                ? sentence.inquire(Topic.STATE).withGuess(ParsedCommand.Guess.offering(List.of(changes)))
                : offerLikeliest(Optional.of(changes), mayObject);
    }

    /// Both rankings get a place among the first offers.
    ParsedCommand offerLikeliest(Optional<String> first, boolean mayObject) {
        var fitting = ranked.stream()
                .filter(match ->
                        match.hasWholeExample() || countTellingWords(match) > 1 || match.equals(ranked.getFirst()))
                .map(match -> slots.fill(match).text())
                .toList();
        var candidates = Stream.of(
                        first.stream(),
                        fitting.stream().limit(1),
                        listSimilar().limit(1),
                        fitting.stream(),
                        listSimilar())
                .flatMap(commands -> commands)
                .filter(command -> first.stream().noneMatch(whole -> whole.startsWith(command + " ")))
                .distinct();
        return new ParsedCommand.Unsure(sentence.cluster(), sentence.members(), candidates.toList(), mayObject);
    }

    private ParsedCommand reply(Match match) {
        var command = match.command();
        var filled = slots.fill(match);
        return switch (command.meaning()) {
            case CommandDefinition.Explain(var topic) -> inquire(topic);
            case CommandDefinition.Preview _ -> inquire(Topic.COMMANDS);
            case CommandDefinition.Recheck _ -> inquire(Topic.PLAN);
            case CommandDefinition.ClusterQuestion(DiagnoseQuestion _) -> diagnose();
            case CommandDefinition.ClusterQuestion(HealthQuestion _)
            when sentence.hasTerm("alarm") -> replies.answerAlarms();
            case CommandDefinition.BotQuestion(var kind)
            when kind == ParsedCommand.QuestionKind.APPROVERS && hasOpenRun -> inquire(Topic.APPROVAL);
            case CommandDefinition.ClusterQuestion _, CommandDefinition.BotQuestion _ ->
                filled.isComplete() ? replies.answer(filled.text()) : replies.askForRest(command);
            case CommandDefinition.PlanRequest _, CommandDefinition.Quiet _, CommandDefinition.Ack _ ->
                filled.isComplete() ? replies.offerCommand(filled.text()) : replies.askForRest(command);
            case CommandDefinition.Deny _, CommandDefinition.Withdraw _
            when hasOpenRun && (!isQuestion || hasTerm(match, "how")) ->
                new ParsedCommand.Objection(sentence.hostNames());
            case CommandDefinition.Approve _,
                    CommandDefinition.Deny _,
                    CommandDefinition.Withdraw _,
                    CommandDefinition.RunControl _ ->
                hasOpenRun ? inquire(Topic.APPROVAL) : replies.grammar().parse("help " + command.leadingWords());
        };
    }

    private ParsedCommand inquire(Topic topic) {
        var mentioned = topic.isAnsweredByPlan() ? findMentionedPlan() : Optional.<String>empty();
        if (topic == Topic.COMMANDS && mentioned.isPresent()) {
            return replies.offerCommand("preview " + mentioned.get());
        }
        var best = ranked.getFirst();
        var readings = listOtherReadings(best)
                .filter(match -> match.command().isQuestion())
                .map(slots::fill)
                .filter(SlotFiller.Filled::isComplete)
                .map(SlotFiller.Filled::text);
        var fitsExactly = sentence.words().size() == 1 && best.foreign().isEmpty();
        var likelier = fitsExactly ? Stream.<String>empty() : listQuestionsBefore(best.command()::equals);
        var others = Stream.concat(likelier, readings)
                .filter(command -> !command.equals(topic.command()))
                .distinct()
                .limit(MAX_ALTERNATIVES)
                .toList();
        // The harmlessness of another plan must not pass for that of a restore.
        var isOfRestore = topic.isAnsweredByPlan() && sentence.hasTerm("restore");
        var isOfCluster = isAboutCluster(topic, mentioned.isPresent());
        return sentence.inquire(topic).withGuess(new ParsedCommand.Guess(mentioned, isOfRestore, isOfCluster, others));
    }

    /// Data and clients are a subject both of the cluster and of a plan. Where the tense is unclear, the words are
    /// about the cluster if they ask the same while no plan is open.
    private boolean isAboutCluster(Topic topic, boolean mentionsPlan) {
        if (!topic.isAboutEffects()) {
            return isAboutEvents && (topic == Topic.DURATION || topic == Topic.HISTORY);
        }
        return switch (tense) {
            case PAST -> true;
            case PRESENT -> !mentionsPlan;
            case UNCLEAR ->
                !mentionsPlan
                        && findMeaningWithoutPlan()
                                .equals(Optional.of(ranked.getFirst().command()));
            case OF_PLAN -> false;
        };
    }

    /// Finds a change that is only spoken of, in any form of its verb: `if we replaced node2`.
    Optional<String> findMentionedPlan() {
        return replies.grammar().ranker().rankMentions(sentence.words()).stream()
                .filter(match -> match.command().isPlan() && match.hasWholeExample())
                .filter(match -> !hasForeignObject(match, Sentence::isHost))
                .limit(1)
                .map(slots::fill)
                .filter(filled -> filled.isComplete() && filled.usesAllHosts())
                .map(SlotFiller.Filled::text)
                .findFirst();
    }
}
