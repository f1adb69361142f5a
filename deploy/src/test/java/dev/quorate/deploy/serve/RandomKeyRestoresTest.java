package dev.quorate.deploy.serve;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.contract.OneEtcd;
import dev.quorate.core.cluster.KeyPattern;
import dev.quorate.core.database.KeyValueFields;
import dev.quorate.core.delivery.chat.Result;
import dev.quorate.core.keys.HistoryKeySource;
import dev.quorate.core.keys.KeptKeys;
import dev.quorate.core.keys.KeyFolder;
import dev.quorate.core.keys.KeyRestorer;
import dev.quorate.core.keys.KeyStager;
import dev.quorate.core.keys.PastKeys;
import dev.quorate.core.plan.Action;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.Cancellation;
import dev.quorate.core.port.KeyRange;
import dev.quorate.core.port.KeyValueWriter;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.Sample;
import dev.quorate.deploy.wiring.SystemClock;
import dev.quorate.etcd.EtcdApiRouter;
import dev.quorate.etcd.connection.EtcdAccess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Races `restore keys` and its undo against a client on a real etcd, while answers get lost, the bot is stopped or
/// killed, and the history is compacted. `-Dkeys.seconds=600` plays for longer, and `-Dkeys.seed` from another seed on.
@Tag("slow")
@Tag("adapters")
@Tag("programs")
final class RandomKeyRestoresTest {

    @TempDir
    Path home;

    @Test
    void no_key_is_overwritten_or_written_twice_and_an_abort_takes_only_unchanged_ones() throws IOException {
        var clock = new SystemClock();
        var end = clock.elapsed().plusSeconds(Sample.size("keys.seconds", 10, 120));
        var first = Long.getLong("keys.seed", 1);
        var seed = first;

        try (var etcd = new OneEtcd(home.resolve("etcd"), "--max-txn-ops=12");
                var port =
                        new EtcdApiRouter(new EtcdAccess(Optional.empty(), Optional.empty(), home), new SystemClock());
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

        private final Set<String> written = new HashSet<>();
        private final Set<String> writtenAndUnchanged = new HashSet<>();
        private final Set<String> touchedByClient = new HashSet<>();
        private long compacted;
        private int lostSingleKeys;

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
            for (var key : names) {
                client.putBesideOthers(key, oldValue(key));
            }
            var revision = etcd.readRevision();
            names.forEach(client::deleteBesideOthers);
            var past = new PastKeys(revision, "", List.of(), new HistoryKeySource(etcd, revision));
            var finder = new PastKeys.Finder() {
                @Override
                public <T> T read(String when, PastKeys.Reading<T> reading) throws IOException {
                    return reading.read(past);
                }
            };
            var copy = new KeyStager(finder, etcd, new KeptKeys(new KeyFolder(folder), prefix), Cancellation.NEVER)
                    .stage(new KeyPattern(prefix, true), "")
                    .keys()
                    .copy();
            assertThat(copy.keys()).isEqualTo(names.size());

            var aborts = random.nextBoolean();
            var restored = execute(
                    new Action.RestoreKeys(copy.path(), copy.sha256(), copy.keys()),
                    aborts ? 1 + random.nextInt(4) : 1000);
            restored.ifPresent(this::checkRestored);
            if (aborts) {
                checkRemoved(execute(new Action.RemoveRestoredKeys(copy.path(), copy.sha256()), 1000)
                        .orElseThrow());
            } else {
                assertThat(restored).isPresent();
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
            KeyFolder.delete(Path.of(copy.path()));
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

        private void checkRestored(String answer) {
            var unknown = countUnknown(answer);
            var claimed = count("I restored (\\d+)", answer);

            assertThat(written).as(answer).hasSizeBetween(claimed, claimed + unknown);
            assertThat(claimed + count("I left (\\d+)", answer) + unknown)
                    .as(answer)
                    .isEqualTo(names.size());
            assertThat(names.stream().filter(key -> !written.contains(key) && !touchedByClient.contains(key)))
                    .as("left out without a reason: " + answer)
                    .hasSizeLessThanOrEqualTo(unknown);
        }

        private void checkRemoved(String answer) {
            assertThat(writtenAndUnchanged).as(answer).hasSizeLessThanOrEqualTo(countUnknown(answer));
        }

        /// With the history, only a batch of one key can stay in doubt.
        private int countUnknown(String answer) {
            var unknown = count("a write of (\\d+)", answer);
            assertThat(compacts || unknown <= lostSingleKeys).as(answer).isTrue();
            return unknown;
        }

        private static int count(String pattern, String answer) {
            var found = Pattern.compile(pattern).matcher(answer);
            return found.find() ? Integer.parseInt(found.group(1)) : 0;
        }

        private void letClientWrite() {
            for (var left = random.nextInt(4); left > 0; left--) {
                var pool = writtenAndUnchanged.isEmpty() || random.nextBoolean()
                        ? names
                        : writtenAndUnchanged.stream().sorted().toList();
                var key = pool.get(random.nextInt(pool.size()));
                if (random.nextBoolean()) {
                    client.deleteBesideOthers(key);
                    expected.remove(key);
                } else {
                    // A client may also write the very value that the bot would.
                    var value = random.nextBoolean() ? oldValue(key) : "new";
                    client.putBesideOthers(key, value);
                    expected.put(key, value);
                    touchedByClient.add(key);
                }
                writtenAndUnchanged.remove(key);
            }
        }

        private Result send(int keys, Supplier<Result> transaction, Runnable whenApplied) {
            letClientWrite();
            var isLost = random.nextInt(4) == 0;
            var result = isLost && random.nextBoolean() ? new TooLarge() : transaction.get();
            if (result instanceof Applied) {
                whenApplied.run();
            }
            letClientWrite();

            if (!isLost) {
                return result;
            }
            lostSingleKeys += keys == 1 ? 1 : 0;
            if (random.nextBoolean()) {
                throw new Killed();
            }
            return new Failed(new CallOutcome.Unknown("no answer"));
        }

        @Override
        public Result putIfAbsent(List<KeyValueFields> keys) {
            return send(
                    keys.size(),
                    () -> etcd.putIfAbsent(keys),
                    () -> keys.forEach(stored -> {
                        var key = stored.name();
                        assertThat(expected.put(key, oldValue(key)))
                                .as("overwritten: " + key)
                                .isNull();
                        assertThat(written.add(key)).as("written twice: " + key).isTrue();
                        writtenAndUnchanged.add(key);
                    }));
        }

        @Override
        public Result deleteIfUnchanged(List<String> keys, long modRevision) {
            return send(
                    keys.size(),
                    () -> etcd.deleteIfUnchanged(keys, modRevision),
                    () -> keys.forEach(key -> {
                        assertThat(writtenAndUnchanged.remove(key))
                                .as("a client's key is deleted: " + key)
                                .isTrue();
                        expected.remove(key);
                    }));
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
