package dev.quorate.core.command;

import dev.quorate.core.question.DiagnoseQuestion;
import dev.quorate.core.question.HealthQuestion;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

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

    /// The last offer is left to the situation.
    private static final int MAX_WEAK_CANDIDATES = 2;

    /// With these words, somebody speaks about a change and does not ask for it.
    private static final Pattern DELIBERATION = Sentence.wholeWords(
            "should|^(?:whats?|is(?! it possible)|are|was|did|does|who|do (?:i|we)|(?:would|will)(?! you))|if|why|how"
                    + " (?:long|often)|when");

    private final Sentence sentence;
    private final FreeTextReplies replies;
    private final SlotFiller slots;
    private final boolean hasOpenRun;
    private final List<CommandRanker.Match> all;

    /// Those that may be offered.
    private final List<CommandRanker.Match> ranked;

    CommandGuesser(Sentence sentence, FreeTextReplies replies) {
        this.sentence = sentence;
        this.replies = replies;
        slots = new SlotFiller(sentence);
        hasOpenRun = replies.known().hasOpenRun().getAsBoolean();
        all = replies.grammar().ranker().rank(sentence.words(), hasOpenRun);
        ranked = all.stream()
                .filter(match -> match.score() >= MIN_SCORE && mayBeMeant(match))
                .sorted(Comparator.comparing(match -> !match.hasWholeExample() || isOnlySpokenOf(match)))
                .toList();
    }

    private boolean mayBeMeant(CommandRanker.Match match) {
        if (!match.command().isPlan()) {
            return match.hasWholeExample() || match.command().isQuestion();
        }
        if (!match.hasWholeExample()) {
            return !match.command().namesMember()
                    && match.words().stream()
                                    .filter(word -> !Synonyms.isMinor(word))
                                    .count()
                            > 1
                    && !hasTerm(match, "not");
        }
        return !hasTerm(match, "not")
                && slots.fill(match).usesAllHosts()
                && !hasForeignObject(match, CIRCUMSTANCES::contains);
    }

    /// `replace the disk on node2` and `the disk on node2 needs replacing` are not about the member.
    private static boolean hasForeignObject(CommandRanker.Match match, Predicate<String> endsObject) {
        var isSubject = match.words().getFirst().startsWith("@");
        return match.command().namesMember()
                && match.clause().stream()
                        .dropWhile(word -> !isSubject && !match.words().contains(word))
                        .takeWhile(endsObject.negate())
                        .anyMatch(match.foreign()::contains);
    }

    private boolean isOnlySpokenOf(CommandRanker.Match match) {

        var words = sentence.typed().size() == 1 ? sentence.typed().getFirst() : String.join(" ", match.clause());
        return isChange(match.command()) && DELIBERATION.matcher(words).find();
    }

    private static boolean isChange(CommandDefinition command) {
        return command.isPlan() || command.meaning() instanceof CommandDefinition.Quiet;
    }

    private static boolean hasTerm(CommandRanker.Match match, String term) {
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
    private static boolean isAskedFor(CommandRanker.Match best) {
        var first = best.clause().getFirst();
        return !best.command().isQuestion()
                || best.words().size() > 2
                || Synonyms.beginsQuestion(first)
                || Synonyms.isTerm(first, "show")
                || (best.words().contains(first)
                        && !hasTerm(best, "not")
                        && (Synonyms.isTerm(first, "logs") || (best.foreign().isEmpty() && !hasTerm(best, "trouble"))));
    }

    private boolean isGood(CommandRanker.Match match) {
        return match.hasWholeExample()
                && (match.coverage() >= MIN_COVERAGE
                        || (match.words().size() > 1
                                && match.foreign().size() <= match.words().size()))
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
        if (ranked.isEmpty()
                || !isGood(ranked.getFirst())
                || !test.test(ranked.getFirst().command())) {
            return Optional.empty();
        }
        var best = ranked.getFirst();
        var hasRival = ranked.stream().skip(1).anyMatch(other -> isRival(other, best));
        return hasRival || isOnlySpokenOf(best) ? Optional.empty() : Optional.of(reply(best));
    }

    /// An explanation offers the next best questions itself. Of two changes, as in `kick node2 and add it again`, one
    /// alone is never what was meant.
    private boolean isRival(CommandRanker.Match other, CommandRanker.Match best) {
        if (!other.hasWholeExample()
                || isOnlySpokenOf(other)
                || best.words().containsAll(other.words())
                || best.command().verb().equals(other.command().verb())
                || isAboutState(other.command())
                || best.command().meaning() instanceof CommandDefinition.Preview
                || (best.command().meaning() instanceof CommandDefinition.Explain
                        && other.command().isQuestion())) {
            return false;
        }
        var isSecondRequest = isChange(other.command())
                && (best.command().isQuestion()
                        ? isGood(other) && !other.clause().equals(best.clause())
                        : best.command().namesMember() && other.command().namesMember());
        return isSecondRequest || other.score() * CLEAR_LEAD > best.score();
    }

    ParsedCommand offerLikeliest(boolean mayObject) {
        return new ParsedCommand.Unsure(sentence.cluster(), sentence.members(), listCandidates(ranked), mayObject);
    }

    private List<String> listCandidates(List<CommandRanker.Match> matches) {
        return matches.stream()
                .limit(Math.max(
                        MAX_WEAK_CANDIDATES,
                        matches.stream()
                                .filter(CommandRanker.Match::hasWholeExample)
                                .count()))
                .map(match -> slots.fill(match).text())
                .toList();
    }

    private ParsedCommand reply(CommandRanker.Match match) {
        var command = match.command();
        var filled = slots.fill(match);
        return switch (command.meaning()) {
            case CommandDefinition.Explain(var topic) -> inquire(topic);
            case CommandDefinition.Preview _ -> inquire(Topic.COMMANDS);
            case CommandDefinition.Recheck _ -> inquire(Topic.PLAN);
            case CommandDefinition.ClusterQuestion(DiagnoseQuestion _) -> sentence.inquire(Topic.STATE);
            case CommandDefinition.ClusterQuestion(HealthQuestion _)
            when sentence.hasTerm("alarm") -> replies.answerAlarms();
            case CommandDefinition.BotQuestion(var kind)
            when kind == ParsedCommand.QuestionKind.APPROVERS && hasOpenRun -> inquire(Topic.APPROVAL);
            case CommandDefinition.ClusterQuestion _, CommandDefinition.BotQuestion _ ->
                filled.isComplete() ? replies.answer(filled.text()) : replies.askForRest(command);
            case CommandDefinition.PlanRequest _, CommandDefinition.Quiet _, CommandDefinition.Ack _ ->
                filled.isComplete() ? replies.offerCommand(filled.text()) : replies.askForRest(command);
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
        var others = ranked.stream()
                .skip(1)
                .filter(match ->
                        match.command().isQuestion() && slots.fill(match).isComplete())
                .filter(match ->
                        match.hasWholeExample() && !ranked.getFirst().words().containsAll(match.words()))
                .filter(match -> !match.command().leadingWords().equals(topic.command()))
                .limit(MAX_WEAK_CANDIDATES)
                .toList();
        // The harmlessness of another plan must not pass for that of a restore.
        var isOfRestore = topic.isAnsweredByPlan() && sentence.hasTerm("restore");
        return sentence.inquire(topic)
                .withGuess(new ParsedCommand.Guess(mentioned, isOfRestore, listCandidates(others)));
    }

    /// Finds a change that is only spoken of, in any form of its verb: `if we replaced node2`.
    Optional<String> findMentionedPlan() {
        var clauses = sentence.words().stream()
                .map(clause -> clause.stream()
                        .map(word -> Synonyms.listStems(word).stream()
                                .filter(Synonyms::contains)
                                .findFirst()
                                .orElse(word))
                        .toList())
                .toList();
        return replies.grammar().ranker().rank(clauses, false).stream()
                .filter(match -> match.command().isPlan() && match.hasWholeExample())
                .filter(match -> !hasForeignObject(match, word -> word.startsWith("@")))
                .limit(1)
                .map(slots::fill)
                .filter(filled -> filled.isComplete() && filled.usesAllHosts())
                .map(SlotFiller.Filled::text)
                .findFirst();
    }
}
