package dev.quorate.core.command;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A second opinion on [CommandRanker], which one striking word can mislead. It compares all words of a message with
/// the whole messages in `samples.txt`: by the cosine between their TF-IDF vector and the centroid of each command.
/// It knows nothing of word order or negation, so it never suggests a change by itself.
final class SampleMessages {
    /// The first letters of a word stand for all its forms.
    private static final int STEM_LENGTH = 5;

    private static final String OPEN_PLAN = "+";

    static final SampleMessages BUILT_IN = new SampleMessages(CommandExamples.readResource("samples.txt"));

    private final Map<String, Double> rarities = new HashMap<>();
    private final Map<String, Map<String, Double>> centroids = new LinkedHashMap<>();

    private record Sample(String command, Set<String> stems) {}

    private SampleMessages(String text) {
        var samples = new ArrayList<Sample>();
        var command = "";
        for (var line : text.lines().toList()) {
            if (line.startsWith("[")) {
                command = line.substring(1, line.length() - 1);
            } else if (!line.isEmpty() && !line.startsWith("#")) {
                samples.add(new Sample(command, toStems(line.replace("'", ""), line.startsWith(OPEN_PLAN))));
            }
        }
        samples.forEach(sample -> sample.stems().forEach(stem -> rarities.merge(stem, 1.0, Double::sum)));
        rarities.replaceAll((_, count) -> Math.log(samples.size() / count));
        for (var sample : samples) {
            var sum = centroids.computeIfAbsent(sample.command(), _ -> new HashMap<>());
            toVector(sample.stems()).forEach((stem, weight) -> sum.merge(stem, weight, Double::sum));
        }
        centroids.values().forEach(SampleMessages::normalize);
    }

    /// Returns the similarity, from 0 to 1, for the leading words of each command that has samples.
    Map<String, Double> compare(Sentence sentence, boolean hasOpenPlan) {
        var words = sentence.words().stream().flatMap(List::stream).collect(Collectors.joining(" "));
        var message = toVector(toStems(words, hasOpenPlan));
        var similarities = new LinkedHashMap<String, Double>();
        centroids.forEach((command, centroid) -> similarities.put(
                command,
                message.entrySet().stream()
                        .mapToDouble(stem -> stem.getValue() * centroid.getOrDefault(stem.getKey(), 0.0))
                        .sum()));
        return similarities;
    }

    private static Set<String> toStems(String text, boolean hasOpenPlan) {
        var stems = Stream.of(text.split("[^a-z@]+", 0))
                .filter(word -> !word.isEmpty() && !Synonyms.isArticle(word))
                .map(word -> word.substring(0, Math.min(STEM_LENGTH, word.length())));
        return Stream.concat(stems, hasOpenPlan ? Stream.of(OPEN_PLAN) : Stream.empty())
                .collect(Collectors.toSet());
    }

    /// A word that no sample has counts as rare, so a message on another subject is like none.
    private Map<String, Double> toVector(Set<String> stems) {
        var vector = new HashMap<String, Double>();
        stems.forEach(stem -> vector.put(stem, rarities.getOrDefault(stem, Math.log(rarities.size()))));
        normalize(vector);
        return vector;
    }

    private static void normalize(Map<String, Double> vector) {
        var length = Math.sqrt(
                vector.values().stream().mapToDouble(weight -> weight * weight).sum());
        vector.replaceAll((_, weight) -> weight / length);
    }
}
