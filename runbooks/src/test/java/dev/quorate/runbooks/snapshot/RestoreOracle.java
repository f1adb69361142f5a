package dev.quorate.runbooks.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.assessment.backups.SnapshotCatalog;
import dev.quorate.core.cluster.snapshots.RestorePoint;
import dev.quorate.core.plan.Refusal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Remembers what really happened to the data, and holds the bot's answers against it.
final class RestoreOracle {
    private static final Pattern COMMAND =
            Pattern.compile("restore cluster from (latest|[\\w-]+\\.db|\\d[\\w:.-]*\\w|\\d)");

    private final RecordingBot bot;
    private final List<Moment> moments = new ArrayList<>();
    private final List<Loss> open = new ArrayList<>();
    private final List<Loss> accepted = new ArrayList<>();
    /// A new bot cannot know that people have accepted these.
    private final List<Loss> forgotten = new ArrayList<>();
    /// What each advised word gave when it was first typed.
    private final Map<String, ModelData> advised = new LinkedHashMap<>();
    private boolean hasEverLost;

    record Moment(Instant at, ModelData data) {}

    /// `isEvident` tells whether the bot has had a chance to know of it.
    private record Loss(ModelData before, boolean isBreak, BooleanSupplier isEvident) {}

    RestoreOracle(RecordingBot bot) {
        this.bot = bot;
    }

    void noteMoment() {
        moments.add(new Moment(bot.clock.now(), bot.etcd.data));
    }

    void noteLoss(ModelData before, boolean isBreak, BooleanSupplier isEvident) {
        open.add(new Loss(before, isBreak, isEvident));
        hasEverLost = true;
    }

    void noteAcceptance() {
        accepted.addAll(open);
        open.clear();
        advised.clear();
    }

    /// People who restore data that includes a deletion may have meant it or not.
    void noteRestore(boolean closesBreak) {
        if (closesBreak) {
            open.removeIf(loss ->
                    loss.isBreak() || !bot.etcd.data.hasWritesOf(loss.before().deletePrefix("/")));
            open.replaceAll(loss -> new Loss(loss.before(), false, () -> false));
        }
        advised.clear();
    }

    void noteNewBot() {
        forgotten.addAll(accepted);
        accepted.clear();
    }

    boolean hasOpenBreak() {
        return open.stream().anyMatch(Loss::isBreak);
    }

    boolean hasOpenLoss() {
        return !open.isEmpty();
    }

    /// Returns the word that `diagnose` advises for a cluster without disks.
    String checkAdvice() {
        var words = new ArrayList<String>();
        var diagnosis = bot.answer("diagnose", bot.lookWithoutDisks());
        assertThat(findWords(diagnosis))
                .as("a restore is advised: %s", diagnosis)
                .isNotEmpty();
        words.add(findWords(diagnosis).getFirst());
        for (var question : bot.etcd.isUp ? List.of("diagnose", "snapshots") : List.<String>of()) {
            findWords(bot.answer(question, bot.look())).stream().findFirst().ifPresent(words::add);
        }
        assertThat(words).as("advice names its data").doesNotContain("latest");
        for (var word : new LinkedHashSet<>(words)) {
            var data = bot.obtain(word);
            requireBest("the advice " + word, data, forgotten);
            advised.putIfAbsent(word, data);
        }
        // Nobody is advised to restore a healthy cluster.
        if (bot.etcd.isUp && open.stream().noneMatch(loss -> loss.isEvident().getAsBoolean())) {
            advised.clear();
        }
        return words.getFirst();
    }

    void checkEarlierAdvice() {
        advised.forEach((word, data) ->
                assertThat(bot.obtain(word)).as("the earlier advice %s", word).isSameAs(data));
    }

    void checkLatest() {
        var planned = bot.plan("latest");
        if (planned instanceof Refusal refusal) {
            var text = refusal.why() + " " + refusal.instead();
            assertThat(hasOpenLoss() || !forgotten.isEmpty())
                    .as("`latest` asks only after a loss: %s", text)
                    .isTrue();
            var words = findWords(text);
            assertThat(words).as("`latest` names both: %s", text).hasSize(2).doesNotContain("latest");
            var first = bot.obtain(words.getFirst());
            requireBest("the first choice " + words, first, forgotten);
            assertThat(bot.obtain(words.getLast())).as("the second choice").isNotSameAs(first);
        } else {
            requireBest("`latest`", bot.dataOf(planned), List.of());
        }
    }

    void checkRoom() {
        if (!hasEverLost) {
            assertThat(bot.room).as("no false alarm").noneMatch(text -> text.contains("lost data"));
        }
    }

    /// Returns the moments within the spans that `snapshots` shows.
    List<Moment> listPromised() {
        var log = bot.look().schedule().changeLog();
        return moments.stream()
                .filter(one ->
                        !log.findSpansWith(new RestorePoint.AtTime(one.at())).isEmpty())
                .toList();
    }

    void checkPromise(Moment moment) {
        assertThat(bot.obtain(moment.at().toString()))
                .as("the promised %s", moment)
                .isSameAs(moment.data());
    }

    /// The history ends at the first evident loss. The bot may also end it at an earlier one. If it ends without
    /// any key, it has nothing to lose.
    private void requireBest(String what, ModelData data, List<Loss> tolerated) {
        var ends = new ArrayList<>(tolerated.stream().map(Loss::before).toList());
        var hidden = open.stream()
                .takeWhile(loss -> !loss.isEvident().getAsBoolean())
                .count();
        Stream.concat(open.stream().map(Loss::before), Stream.of(bot.etcd.data))
                .limit(hidden + 1)
                .forEach(ends::add);
        var offered = Stream.concat(
                        listPromised().stream().map(Moment::data),
                        SnapshotCatalog.of(bot.look()).all().stream().map(one -> bot.etcd.folder.dataOf(one.sha256())))
                .toList();
        assertThat(ends)
                .as("%s gives %s, and must have all offered writes up to one of these", what, data)
                .anyMatch(end -> end.keys.isEmpty()
                        || (end.hasWritesOf(data)
                                && offered.stream().filter(end::hasWritesOf).allMatch(data::hasWritesOf)));
    }

    private static List<String> findWords(String text) {
        return COMMAND.matcher(text)
                .results()
                .map(found -> found.group(1))
                .distinct()
                .toList();
    }
}
