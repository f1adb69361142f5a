package dev.quorate.runbooks.night;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/// Judges which copy of the data the bot has advised, by keys and values alone.
///
/// It knows each state that clients have given each key on purpose, and their order. A copy *lacks* a key if it has
/// not its last state. One copy is *better* than another if it is newer in some key and older in none, or if it lacks
/// far fewer. Between any other two the choice is people's, and either is right.
final class DataJudge {
    /// The bot takes the loss of fewer keys for ordinary life.
    private static final int MANY_KEYS = 20;

    private static final Duration WEEK = Duration.ofDays(7);
    /// The rank of a value that no client meant to write.
    private static final int WRONG = -1;

    private final Map<String, History> histories = new TreeMap<>();
    /// The keys that clients create only to delete them soon.
    private final Set<String> shortLived = new HashSet<>();

    /// The order in which the keys were first written, and in which the values were.
    private final Map<String, Integer> keyOrder = new HashMap<>();

    private final Map<String, Integer> valueOrder = new HashMap<>();

    private final Map<String, Promise> promises = new LinkedHashMap<>();
    /// The first of each kind.
    private final Map<Kind, String> violations = new LinkedHashMap<>();

    private enum Kind {
        WORSE_COPY,
        UNUSED_COPY,
        NEEDLESS_RESTORE,
        NEEDLESS_OFFER,
        FALSE_LOSS,
        FALSE_ALARM,
        LOST_SNAPSHOT,
        LOST_MOMENT;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }

    /// `name` is for people.
    record Copy(String name, Map<String, String> values) {}

    private record Promise(Map<String, String> values, Instant until) {}

    /// The states of one key, each with its rank. The later state has the higher one, and no state comes twice.
    private static final class History {
        private final Map<Optional<String>, Integer> ranks = new HashMap<>(Map.of(Optional.empty(), 0));
        private int top;

        void add(Optional<String> state) {
            ranks.put(state, ++top);
        }

        int rankOf(Optional<String> state) {
            return ranks.getOrDefault(state, WRONG);
        }

        void giveUpAfter(Optional<String> state) {
            top = rankOf(state);
            ranks.replaceAll((_, rank) -> Math.min(rank, top));
        }
    }

    /// A client has written this on purpose. An empty value is a deletion.
    void noteWrite(String key, Optional<String> value) {
        histories.computeIfAbsent(key, _ -> new History()).add(value);
        value.ifPresent(written -> valueOrder.putIfAbsent(written, valueOrder.size()));
        keyOrder.putIfAbsent(key, valueOrder.size() - 1);
    }

    /// Their absence alone makes no copy better, because no snapshot can know that its backlog was finished later.
    void noteShortLived(Collection<String> keys) {
        shortLived.addAll(keys);
    }

    /// People go on with this data, so what it lacks makes no copy better any more.
    void giveUpAllBut(Map<String, String> served) {
        histories.forEach((key, history) -> history.giveUpAfter(stateIn(served, key)));
    }

    /// Judges an advised restore or recovery by the copies that there were before it.
    void judgeChoice(
            String command, Optional<Map<String, String>> served, List<Copy> copies, Map<String, String> result) {
        if (served.isPresent() && countNewer(result, served.get()) == 0) {
            fail(Kind.NEEDLESS_RESTORE, "`" + command + "` brought nothing back");
        } else {
            findBetter(copies, result).ifPresent(why -> fail(Kind.WORSE_COPY, "after `" + command + "`, " + why));
        }
    }

    /// `restore keys` adds the absent keys of a copy to those that are served, and could have done that with any.
    void judgeRestoredKeys(String command, Map<String, String> served, List<Copy> copies, Map<String, String> result) {
        var merged = copies.stream().map(copy -> {
            var values = new HashMap<>(copy.values());
            values.putAll(served);
            return new Copy("the keys of " + copy.name(), values);
        });
        judgeChoice(command, Optional.of(served), merged.toList(), result);
    }

    /// Judges all advice after keys were deleted by mistake and the cluster was then rebuilt. Any copy could have been
    /// restored, and `restore keys` could have added the absent keys of the result to it.
    void judgeRebuildAfterDeletion(String command, List<Copy> copies, Map<String, String> result) {
        var completed = copies.stream().map(copy -> {
            var values = new HashMap<>(result);
            values.putAll(copy.values());
            return new Copy(copy.name() + " with the deleted keys", values);
        });
        judgeChoice(
                command,
                Optional.empty(),
                Stream.concat(copies.stream(), completed).toList(),
                result);
    }

    /// Judges a call or a halt that followed ordinary work.
    void judgeAlarm(String words) {
        fail(Kind.FALSE_ALARM, words);
    }

    /// Judges a restore that is offered beside a diagnosis without a next step. Returns whether it brings anything
    /// back.
    boolean judgeOffer(String command, Map<String, String> served, Map<String, String> result) {
        var bringsBack = countNewer(result, served) > 0;
        if (!bringsBack) {
            fail(Kind.NEEDLESS_OFFER, "`" + command + "` would bring nothing back");
        }
        return bringsBack;
    }

    /// Judges the data that is served when the bot advises nothing more.
    void judgeEnd(List<Copy> copies, Map<String, String> served) {
        findBetter(copies, served).ifPresent(why -> fail(Kind.UNUSED_COPY, "the advice has ended, and " + why));
    }

    /// Judges an answer that says that a cluster which serves has lost data.
    void judgeReportOfLoss(String words, Map<String, String> served) {
        if (countLacking(served) == 0) {
            fail(Kind.FALSE_LOSS, "all data is there, and the bot says \"" + words + "\"");
        }
    }

    /// Before a restore, `snapshots` has offered these values under this word.
    void notePromise(String word, Map<String, String> values, Instant now) {
        promises.put(word, new Promise(values, now.plus(WEEK)));
    }

    /// `restorer` returns what a restore from a word gives now. A snapshot's file may go while one of the bot's other
    /// copies has the same values.
    void judgePromises(Function<String, Optional<Map<String, String>>> restorer, Collection<Copy> ofBot, Instant now) {
        promises.values().removeIf(promise -> now.isAfter(promise.until()));
        promises.forEach((word, promise) -> {
            var isFile = word.endsWith(".db");
            var isKept = isFile
                    ? ofBot.stream().map(Copy::values).anyMatch(promise.values()::equals)
                    : restorer.apply(word).equals(Optional.of(promise.values()));
            if (!isKept) {
                fail(
                        isFile ? Kind.LOST_SNAPSHOT : Kind.LOST_MOMENT,
                        "`snapshots` offered " + word + " before a restore, and its data cannot be restored at " + now);
            }
        });
    }

    private Optional<String> findBetter(List<Copy> copies, Map<String, String> kept) {
        var lacking = countLacking(kept);
        var missing = listLasting()
                .filter(key -> rankIn(kept, key) < key.getValue().top)
                .count();
        return copies.stream()
                .filter(copy -> covers(copy.values(), kept) || missing >= MANY_KEYS + 2 * countLacking(copy.values()))
                .min(Comparator.comparingLong(copy -> countLacking(copy.values())))
                .map(copy -> "the cluster lacks " + lacking + " keys, while " + copy.name() + " lacks "
                        + countLacking(copy.values()) + " and is newer in " + countNewer(copy.values(), kept));
    }

    /// A copy from before a key was created gets no credit for lacking it, although the key was deleted later.
    private boolean covers(Map<String, String> copy, Map<String, String> kept) {
        var age = copy.values().stream()
                .mapToInt(value -> valueOrder.getOrDefault(value, -1))
                .max()
                .orElse(-1);
        return countNewer(kept, copy) == 0
                && listLasting()
                        .filter(key -> keyOrder.getOrDefault(key.getKey(), 0) <= age)
                        .anyMatch(key -> rankIn(copy, key) > rankIn(kept, key));
    }

    private long countNewer(Map<String, String> one, Map<String, String> other) {
        return keys().filter(key -> rankIn(one, key) > rankIn(other, key)).count();
    }

    private long countLacking(Map<String, String> values) {
        return keys().filter(key -> rankIn(values, key) < key.getValue().top).count();
    }

    private Stream<Map.Entry<String, History>> listLasting() {
        return keys().filter(key -> !shortLived.contains(key.getKey()));
    }

    private Stream<Map.Entry<String, History>> keys() {
        return histories.entrySet().stream();
    }

    private static int rankIn(Map<String, String> values, Map.Entry<String, History> key) {
        return key.getValue().rankOf(stateIn(values, key.getKey()));
    }

    private static Optional<String> stateIn(Map<String, String> values, String key) {
        return Optional.ofNullable(values.get(key));
    }

    private void fail(Kind kind, String why) {
        violations.putIfAbsent(kind, kind + ": " + why);
    }

    boolean hasSeenWrongChoice() {
        return Stream.of(Kind.WORSE_COPY, Kind.UNUSED_COPY, Kind.NEEDLESS_RESTORE)
                .anyMatch(violations::containsKey);
    }

    List<String> violations() {
        return List.copyOf(violations.values());
    }
}
