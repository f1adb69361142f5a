package dev.quorate.core.command;

import dev.quorate.core.settings.TypoSuggestions;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Ranks the commands by how well a message fits their names, their summaries and their [CommandExamples]. It has no
/// rule for any one command.
///
/// A word weighs more the fewer commands use it, as in a search engine. A command scores the weight of its best example
/// within one clause. That falls quickly with each word of the example that is missing, and rises for words that stand
/// in the example's order. Any other word of the message that the command uses adds a little.
final class CommandRanker {
    private static final double MINOR_WEIGHT = 0.6;
    private static final double UNKNOWN_WEIGHT = 2;
    private static final double NEIGHBOR_BONUS = 0.8;
    private static final double SYNONYM_FACTOR = 0.8;
    private static final double OTHER_WORD_FACTOR = 0.15;

    /// While a plan is open, most questions are about it.
    private static final double OPEN_PLAN_FACTOR = 1.3;

    /// For a clause that asks something or wants something done. The others mostly give the background.
    private static final double REQUEST_FACTOR = 1.3;

    /// For words after `for`, which mostly say what the answer is needed for: `a summary for the status page`.
    private static final double PURPOSE_FACTOR = 0.6;

    private static final int MAX_WORDS_BETWEEN = 3;

    private static final double ELSEWHERE_FACTOR = 0.6;
    private static final int MIN_TYPO_LENGTH = 6;

    private static final Comparator<Match> BY_FIT =
            Comparator.comparing(Match::hasWholeExample).thenComparingDouble(Match::score);

    private final List<Entry> entries;
    private final Map<String, Long> commandsByWord;

    /// A summary was not written to be matched, so it can bring an offer, but never an answer.
    /// Each of the `parts` has the words that may stand in that place.
    private record Example(List<List<String>> parts, boolean needsOpenPlan, boolean isSummary) {
        static Example of(String phrase) {
            var parts = Stream.of(phrase.toLowerCase(Locale.ROOT).split("[^a-z0-9@#|]+", -1))
                    .filter(part -> !part.isEmpty() && !Synonyms.isArticle(part))
                    .map(part -> Stream.of(part.split("\\|", 0))
                            .map(Synonyms::toSingular)
                            .toList());
            return new Example(parts.toList(), phrase.startsWith("+"), false);
        }

        Stream<String> words() {
            return parts.stream().flatMap(List::stream);
        }

        /// How many other words may stand between two of its own. Minor words alone are found in any long sentence.
        int maxGap() {
            return words().allMatch(Synonyms::isMinor) ? 1 : MAX_WORDS_BETWEEN;
        }
    }

    private record Entry(CommandDefinition command, List<Example> examples, Set<String> vocabulary) {
        /// Names such as `page` and `stop` are ordinary words, so examples replace a name of one word.
        static Entry of(CommandDefinition command) {
            var phrases = new ArrayList<>(CommandExamples.of(command).phrases());
            if (phrases.isEmpty() || command.leadingWords().contains(" ")) {
                phrases.add(command.leadingWords());
            }
            var summary = Example.of(command.summary().replace("'s", "")).parts().stream()
                    .filter(part -> !Synonyms.isMinor(part.getFirst()));
            var examples = Stream.concat(
                            phrases.stream().map(Example::of), Stream.of(new Example(summary.toList(), false, true)))
                    .toList();
            var words = examples.stream().flatMap(Example::words);
            return new Entry(command, examples, words.collect(Collectors.toSet()));
        }
    }

    /// A word of the message. `forms` are the words of examples that it can stand for, each with how well it does.
    private record Word(String text, Map<String, Double> forms, double weight) {
        boolean isIn(Collection<String> words) {
            return forms.keySet().stream().anyMatch(words::contains);
        }

        /// Anything may be called broken, as in `replace the dead member`.
        boolean isForeignTo(Entry entry) {
            return weight > MINOR_WEIGHT && !forms.containsKey("trouble") && !isIn(entry.vocabulary());
        }
    }

    /// - `clause`: the one that fits best
    /// - `words`: those of its words that the example has
    /// - `foreign`: those that bring in another subject
    /// - `hasWholeExample`: whether that clause has every word of the example
    /// - `coverage`: the share of that clause that the command's words explain, from 0 to 1
    record Match(
            CommandDefinition command,
            double score,
            List<String> clause,
            List<String> words,
            List<String> foreign,
            boolean hasWholeExample,
            double coverage) {}

    CommandRanker(List<CommandDefinition> commands) {
        entries = commands.stream().map(Entry::of).toList();
        commandsByWord = entries.stream()
                .flatMap(entry -> entry.vocabulary().stream())
                .collect(Collectors.groupingBy(word -> word, Collectors.counting()));
    }

    /// Returns one match for each command that shares a word with the clauses, the best first.
    /// Only a question fits a verb in the past tense: `somebody removed node3` asks for no removal.
    List<Match> rank(List<List<String>> clauses, boolean hasOpenPlan) {
        var present = toWords(clauses, ".*ing");
        var anyTense = toWords(clauses, ".*(?:ing|ed)");
        return rankEach(entry -> findBestMatch(entry, entry.command().isQuestion() ? anyTense : present, hasOpenPlan));
    }

    /// Ranks the commands that are spoken of, in any form of their verbs: `if we replaced node2`.
    List<Match> rankMentions(List<List<String>> clauses) {
        var message = toWords(clauses, ".*(?:ing|ed|ment|al)");
        return rankEach(entry -> findBestMatch(entry, message, false));
    }

    private List<Match> rankEach(Function<Entry, Optional<Match>> match) {
        return entries.stream()
                .map(match)
                .flatMap(Optional::stream)
                .sorted(BY_FIT.reversed())
                .toList();
    }

    private Optional<Match> findBestMatch(Entry entry, List<List<Word>> message, boolean hasOpenPlan) {
        var shared = message.stream()
                .flatMap(List::stream)
                .filter(word -> word.isIn(entry.vocabulary()))
                .distinct()
                .toList();
        return entry.examples().stream()
                .filter(example -> hasOpenPlan || !example.needsOpenPlan())
                .flatMap(example -> message.stream()
                        .flatMap(clause -> IntStream.range(0, clause.size())
                                .filter(start -> example.parts().stream().anyMatch(clause.get(start)::isIn))
                                .mapToObj(start -> match(entry, example, clause, start, shared))))
                .max(BY_FIT);
    }

    private Match match(Entry entry, Example example, List<Word> clause, int start, List<Word> shared) {
        var places = new ArrayList<Integer>();
        var score = 0.0;
        for (var wanted : example.parts()) {
            var next = places.isEmpty() ? start : places.getLast() + 1;
            var near = findWord(wanted, clause, next, next + example.maxGap() + 1, places);
            // A minor word means nothing outside its place.
            var found = near.isPresent() || example.words().anyMatch(Synonyms::isMinor)
                    ? near
                    : findWord(wanted, clause, 0, clause.size(), places);
            if (found.isPresent()) {
                var at = found.getAsInt();
                score += weighFit(clause.get(at), wanted) * (near.isPresent() ? 1 : ELSEWHERE_FACTOR);
                score += at == next && !places.isEmpty() ? NEIGHBOR_BONUS : 0;
                places.add(at);
            }
        }
        score *= Math.pow((double) places.size() / example.parts().size(), 2);
        score *= example.needsOpenPlan() ? OPEN_PLAN_FACTOR : 1;
        score *= !entry.command().isQuestion()
                        || Synonyms.beginsQuestion(clause.getFirst().text())
                ? REQUEST_FACTOR
                : 1;
        var purpose = clause.stream().map(Word::text).toList().indexOf("for");
        score *= purpose > 0 && places.stream().allMatch(at -> at > purpose) ? PURPOSE_FACTOR : 1;
        score += OTHER_WORD_FACTOR * sumWeights(shared);
        var foreign = clause.stream().filter(word -> word.isForeignTo(entry)).toList();
        return new Match(
                entry.command(),
                score,
                clause.stream().map(Word::text).toList(),
                places.stream().map(at -> clause.get(at).text()).toList(),
                foreign.stream().map(Word::text).toList(),
                places.size() == example.parts().size() && !example.isSummary(),
                1 - sumWeights(foreign) / sumWeights(clause));
    }

    private static OptionalInt findWord(List<String> wanted, List<Word> clause, int from, int to, List<Integer> taken) {
        return IntStream.range(from, Math.min(to, clause.size()))
                .filter(at -> clause.get(at).isIn(wanted) && !taken.contains(at))
                .findFirst();
    }

    private static double sumWeights(List<Word> words) {
        return words.stream().mapToDouble(Word::weight).sum();
    }

    private double weighFit(Word word, List<String> wanted) {
        return wanted.stream()
                .mapToDouble(one -> word.forms().getOrDefault(one, 0.0) * weigh(one))
                .reduce(0, Math::max);
    }

    private double weigh(String word) {
        if (Synonyms.isMinor(word)) {
            return MINOR_WEIGHT;
        }
        var commands = commandsByWord.get(word);
        return commands == null ? UNKNOWN_WEIGHT : Math.log(1 + (double) entries.size() / commands);
    }

    /// A word that matches `inflected` also stands for its verb.
    private List<List<Word>> toWords(List<List<String>> clauses, String inflected) {
        return clauses.stream()
                .map(clause -> clause.stream()
                        .map(text -> toWord(text, text.matches(inflected)))
                        .toList())
                .toList();
    }

    private Word toWord(String text, boolean isInflected) {
        if (Sentence.isHost(text)) {
            return new Word(text, Map.of("@", 1.0, "member", 1.0), MINOR_WEIGHT);
        }
        var word = Sentence.isVersion(text) ? "#" : Synonyms.toSingular(text);
        var forms = new HashMap<String, Double>();
        var isKnown = commandsByWord.containsKey(word) || Synonyms.isMinor(word);
        if (Synonyms.contains(text) || text.endsWith("ed") || !isKnown) {
            Synonyms.findTerm(text)
                    .filter(term -> !term.equals("on"))
                    .ifPresent(term -> forms.put(Synonyms.toSingular(term), SYNONYM_FACTOR));
        }
        if (isInflected && !Synonyms.contains(word)) {
            Synonyms.listStems(word).stream()
                    .flatMap(stem -> Stream.of(stem, Synonyms.toTerm(stem)))
                    .forEach(stem -> forms.put(stem, SYNONYM_FACTOR));
        }
        if (!isKnown && !Synonyms.contains(word) && !word.endsWith("ed") && word.length() >= MIN_TYPO_LENGTH) {
            commandsByWord.keySet().stream()
                    .filter(known -> isSlip(word, known))
                    .forEach(known -> forms.put(known, SYNONYM_FACTOR));
        }
        forms.put(word, 1.0);
        return new Word(text, forms, weigh(word));
    }

    /// A letter is missing, extra or swapped. A different letter mostly makes another word: `remind`, `rewind`.
    private static boolean isSlip(String word, String known) {
        var hasOtherLetter = word.length() == known.length()
                && word.chars().sum() != known.chars().sum();
        return !hasOtherLetter && known.charAt(0) == word.charAt(0) && TypoSuggestions.isTypo(word, known);
    }
}
