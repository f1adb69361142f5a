package dev.quorate.deploy.serve;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.contract.OneEtcd;
import dev.quorate.core.cluster.keys.KeyPattern;
import dev.quorate.core.command.RevertRequest;
import dev.quorate.core.delivery.chat.Result;
import dev.quorate.core.gate.keys.HistoryKeySource;
import dev.quorate.core.gate.keys.KeptKeys;
import dev.quorate.core.gate.keys.KeyFolder;
import dev.quorate.core.gate.keys.KeyRestorer;
import dev.quorate.core.gate.keys.PastKeys;
import dev.quorate.core.keys.KeyStager;
import dev.quorate.core.keyvalue.ChangeKind;
import dev.quorate.core.keyvalue.KeyValueFields;
import dev.quorate.core.plan.Action;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.Cancellation;
import dev.quorate.core.port.KeyRange;
import dev.quorate.core.port.KeyValueReader;
import dev.quorate.core.port.KeyValueWriter;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.Sample;
import dev.quorate.deploy.wiring.SystemClock;
import dev.quorate.etcd.EtcdApiRouter;
import dev.quorate.etcd.connection.EtcdAccess;
import dev.quorate.etcd.connection.SharedEventLoops;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Races `restore keys`, `revert keys`, their abort and an undo of an undo against a client on a real etcd, while
/// answers
/// get lost, the bot is stopped or killed, and the history is compacted.
/// `-Dkeys.seconds=600` plays for longer, and `-Dkeys.seed` from another seed on.
@Tag("slow")
@Tag("adapters")
@Tag("programs")
final class RandomKeyRestoresTest {

    @TempDir
    Path home;

    @Test
    void no_write_of_a_client_is_lost_and_no_key_is_written_twice() throws IOException {
        var clock = new SystemClock();
        var end = clock.elapsed().plusSeconds(Sample.size("keys.seconds", 10, 120));
        var first = Long.getLong("keys.seed", 1);
        var seed = first;

        try (var etcd = new OneEtcd(home.resolve("etcd"), "--max-txn-ops=12");
                var port = new EtcdApiRouter(
                        new EtcdAccess(
                                Optional.empty(),
                                Optional.empty(),
                                home,
                                new SharedEventLoops(),
                                Optional.empty(),
                                Optional::empty),
                        new SystemClock());
                var writer = port.openKeyWriter(etcd.url(), Await.DEADLINE);
                var client = new ModelClient(etcd.url())) {
            do {
                try {
                    new Race(seed, writer, client).play(home.resolve("keys"));
                } catch (AssertionError e) {
                    throw new AssertionError("seed " + seed, e);
                }
                seed++;
            } while (clock.elapsed().compareTo(end) < 0);
        }
        System.out.println((seed - first) + " races from seed " + first);
    }

    private record HistoryFinder(KeyValueReader etcd) implements PastKeys.Finder {

        @Override
        public <T> T read(String when, PastKeys.Reading<T> reading) throws IOException {
            var revision = Long.parseLong(when);
            return reading.read(
                    new PastKeys(revision, Optional.empty(), "", List.of(), new HistoryKeySource(etcd, revision)));
        }
    }

    private static final class Killed extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    /// Stands between the bot and etcd, and lets the client write before and after each transaction.
    private static final class Race implements KeyValueWriter {
        private final Random random;
        private final KeyValueWriter etcd;
        private final ModelClient client;
        private final String prefix;
        private final List<String> names;
        private final boolean compacts;

        /// What etcd must hold.
        private final Map<String, String> expected = new TreeMap<>();

        /// What the action under way is to make of each key, and what it has replaced. An absent key has no value.
        private Map<String, Optional<String>> goal = Map.of();

        private Map<String, Optional<String>> replaced = new TreeMap<>();

        /// The keys that a client has changed since the card, or since the bot's write.
        private final Set<String> touchedByClient = new HashSet<>();

        private long compacted;
        private int doubtfulKeys;

        Race(long seed, KeyValueWriter etcd, ModelClient client) {
            this.random = new Random(seed * 0x9e3779b97f4a7c15L);
            this.etcd = etcd;
            this.client = client;
            prefix = "/" + seed + "/";
            names = IntStream.range(0, 1 + random.nextInt(50))
                    .mapToObj(number -> prefix + number)
                    .toList();
            compacts = random.nextInt(3) == 0;
        }

        private static String oldValue(String key) {
            return "old " + key;
        }

        void play(Path folder) throws IOException {
            var isRestore = random.nextInt(3) == 0;
            names.stream()
                    .filter(_ -> isRestore || random.nextInt(4) > 0)
                    .forEach(key -> change(key, Optional.of(oldValue(key))));
            var before = readModel(names);
            var first = etcd.readRevision();
            names.forEach(
                    key -> change(key, isRestore || random.nextInt(3) == 0 ? Optional.empty() : Optional.of("wrong")));
            var after = readModel(names);
            var last = etcd.readRevision();
            letClientWrite();

            var stager = new KeyStager(
                    new HistoryFinder(etcd),
                    etcd,
                    new KeptKeys(new KeyFolder(folder), prefix),
                    Cancellation.NEVER,
                    Instant.EPOCH);
            var keys = new KeyPattern(prefix, true);
            var request = new RevertRequest(
                    keys,
                    Long.toString(first),
                    Optional.of(Long.toString(last)),
                    ChangeKind.ALL,
                    !isRestore && random.nextBoolean());
            var staged = isRestore ? stager.stage(keys, request.from()) : stager.stage(request);

            for (var undos = 0; undos < 3; undos++) {
                var copy = staged.keys().copy();
                var action = isRestore && undos == 0
                        ? new Action.RestoreKeys(copy.path(), copy.sha256(), copy.keys())
                        : new Action.RevertKeys(copy.path(), copy.sha256(), copy.keys());
                aimAt(before, after, request.includesChanged());
                assertThat(copy.keys()).isEqualTo(goal.size());
                if (!runToEnd(action)) {
                    break;
                }

                before = replaced;
                after = goal;
                letClientWrite();
                staged = stager.stageUndo(request, action);
            }
            var found = new TreeMap<String, String>();
            etcd.scan(
                    KeyRange.of(new KeyPattern(prefix, true)),
                    NOW,
                    true,
                    stored -> found.put(
                            stored.name(),
                            StandardCharsets.UTF_8.decode(stored.value()).toString()));
            assertThat(found).isEqualTo(expected);
            new KeyFolder(folder).deleteUnused(Set::of, Instant.MAX);
        }

        private Map<String, Optional<String>> readModel(Collection<String> keys) {
            return keys.stream().collect(Collectors.toMap(key -> key, key -> Optional.ofNullable(expected.get(key))));
        }

        /// Works out what a plan must do that is made now.
        private void aimAt(
                Map<String, Optional<String>> before, Map<String, Optional<String>> after, boolean includesChanged) {
            var now = readModel(before.keySet());
            goal = new TreeMap<>(before);
            goal.entrySet()
                    .removeIf(key -> key.getValue().equals(after.get(key.getKey()))
                            || key.getValue().equals(now.get(key.getKey()))
                            || (!includesChanged && !Objects.equals(now.get(key.getKey()), after.get(key.getKey()))));
            replaced = new TreeMap<>();
            touchedByClient.clear();
            doubtfulKeys = 0;
        }

        /// Returns whether the run has finished, and knows what it has written.
        private boolean runToEnd(Action.OnKeys action) throws IOException {
            var aborts = random.nextInt(3) == 0;
            var answer = execute(action, aborts ? 1 + random.nextInt(4) : 1000);
            answer.ifPresent(text -> checkAnswer(text, count("I re\\w+ (\\d+)", text), true));
            if (!aborts) {
                return countUnknown(answer.orElseThrow()) == 0;
            }

            goal = replaced;
            replaced = new TreeMap<>();
            var undone = execute(new Action.UndoRevertedKeys(action.path(), action.sha256()), 1000)
                    .orElseThrow();
            checkAnswer(undone, count("took (\\d+) back", undone), false);
            return false;
        }

        /// Returns the answer, if one of these tries has finished.
        private Optional<String> execute(Action.OnKeys action, int tries) throws IOException {
            for (var left = tries; left > 0; left--) {
                try {
                    var outcome = KeyRestorer.execute(action, this, () -> random.nextInt(15) > 0);
                    assertThat(outcome).isNotInstanceOf(CallOutcome.Refused.class);
                    if (outcome instanceof CallOutcome.Done(var notes)) {
                        return Optional.of(notes.getFirst());
                    }
                } catch (Killed _) {
                    Files.writeString(Path.of(action.path() + ".journal"), "writ", StandardOpenOption.APPEND);
                }
                letClientWrite();
                if (compacts && random.nextBoolean() && etcd.readRevision() > compacted) {
                    client.putBesideOthers("/other", "");
                    compacted = etcd.readRevision();
                    client.compact(compacted);
                }
            }
            return Optional.empty();
        }

        private void checkAnswer(String answer, int claimed, boolean isForward) {
            var unknown = countUnknown(answer);
            assertThat(replaced).as(answer).hasSizeBetween(claimed, claimed + unknown);
            if (isForward) {
                assertThat(claimed + count("I left (\\d+)", answer) + unknown)
                        .as(answer)
                        .isEqualTo(goal.size());
            }
            assertThat(goal.keySet().stream()
                            .filter(key -> !replaced.containsKey(key) && !touchedByClient.contains(key)))
                    .as("left out without a reason: " + answer)
                    .hasSizeLessThanOrEqualTo(unknown);
        }

        /// With the history, only a batch that a client could have sent can stay in doubt.
        private int countUnknown(String answer) {
            var unknown = count("a write of (\\d+)", answer);
            assertThat(compacts || unknown <= doubtfulKeys).as(answer).isTrue();
            return unknown;
        }

        private static int count(String pattern, String answer) {
            var found = Pattern.compile(pattern).matcher(answer);
            return found.find() ? Integer.parseInt(found.group(1)) : 0;
        }

        private void change(String key, Optional<String> value) {
            value.ifPresentOrElse(text -> client.putBesideOthers(key, text), () -> client.deleteBesideOthers(key));
            if (expected.containsKey(key) || value.isPresent()) {
                touchedByClient.add(key);
            }
            expected.compute(key, (_, _) -> value.orElse(null));
        }

        /// A client may also write the very value that the bot would.
        private void letClientWrite() {
            for (var left = random.nextInt(4); left > 0; left--) {
                var pool = replaced.isEmpty() || random.nextBoolean() ? names : List.copyOf(replaced.keySet());
                var key = pool.get(random.nextInt(pool.size()));
                var value = List.of(oldValue(key), "wrong", "new").get(random.nextInt(3));
                change(key, random.nextBoolean() ? Optional.empty() : Optional.of(value));
            }
        }

        @Override
        public Result commit(List<Write> writes) {
            letClientWrite();
            var isLost = random.nextInt(4) == 0;
            var result = isLost && random.nextBoolean() ? new TooLarge() : etcd.commit(writes);
            if (result instanceof Applied) {
                writes.forEach(this::noteApplied);
            }
            letClientWrite();
            if (!isLost) {
                return result;
            }

            doubtfulKeys += writes.size() == 1
                            || writes.stream().allMatch(write -> write.value().isEmpty())
                    ? writes.size()
                    : 0;
            if (random.nextBoolean()) {
                throw new Killed();
            }
            return new Failed(new CallOutcome.Unknown("no answer"));
        }

        /// A key that a client has created and deleted again is absent, as the card saw it.
        private void noteApplied(Write write) {
            var key = write.key();
            var value = write.value()
                    .map(bytes ->
                            StandardCharsets.UTF_8.decode(bytes.duplicate()).toString());
            var lost = Optional.ofNullable(expected.get(key));

            assertThat(goal).containsEntry(key, value);
            assertThat(touchedByClient.remove(key) && lost.isPresent())
                    .as("a client's write is lost: " + key)
                    .isFalse();
            assertThat(replaced.put(key, lost)).as("written twice: " + key).isNull();
            expected.compute(key, (_, _) -> value.orElse(null));
        }

        @Override
        public long readRevision() throws IOException {
            return etcd.readRevision();
        }

        @Override
        public void scan(KeyRange range, long revision, boolean withValues, KeyValueFields.Visitor visitor)
                throws IOException {
            etcd.scan(range, revision, withValues, visitor);
        }

        @Override
        public List<KeyValueFields> readVersions(String key, long firstRevision, long lastRevision) throws IOException {
            return etcd.readVersions(key, firstRevision, lastRevision);
        }

        @Override
        public boolean acceptsRequest(int bytes) throws IOException {
            return etcd.acceptsRequest(bytes);
        }

        @Override
        public void close() {}
    }
}
