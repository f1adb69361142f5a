package dev.quorate.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.contract.RealCluster;
import dev.quorate.core.cluster.data.DataPresence;
import dev.quorate.core.cluster.data.Shared;
import dev.quorate.core.cluster.data.Sighting;
import dev.quorate.core.cluster.data.V2Store;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.history.HistoryMark;
import dev.quorate.core.history.KeyEvidence;
import dev.quorate.core.history.KeySpace;
import dev.quorate.core.history.KeyVersion;
import dev.quorate.core.history.MarkText;
import dev.quorate.core.history.StableKeys;
import dev.quorate.core.port.ChangeWatch;
import dev.quorate.core.port.KeyChange;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.LongDeadlines;
import dev.quorate.core.testing.Sample;
import dev.quorate.core.testing.WallClock;
import dev.quorate.etcd.connection.EtcdAccess;
import dev.quorate.etcd.connection.SharedEventLoops;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.CompactOption;
import io.etcd.jetcd.options.DeleteOption;
import io.etcd.jetcd.options.PutOption;
import java.io.IOException;
import java.net.URI;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tells two histories apart on a real etcd, before and after a compaction.
@Tag("slow")
@Tag("adapters")
@Tag("programs")
final class KeyEvidenceTest {
    @AutoClose
    private final Etcd seen = new Etcd();

    /// One member, and a client of it.
    private static final class Etcd implements AutoCloseable {
        private final RealCluster cluster = RealCluster.start("http", 1, List.of("--bcrypt-cost=4"));
        private final Url endpoint = cluster.endpoints().getFirst();
        private final GrpcEtcd bot = as(Optional.empty());
        private final Client client =
                Client.builder().endpoints(URI.create(endpoint.toString())).build();
        private long revision = 1;
        private long lastAsked;

        Etcd() {
            Await.until(
                    "a leader",
                    () -> bot.observe(endpoint, Await.DEADLINE) instanceof EndpointView.Answered view
                            && view.isServing());
        }

        GrpcEtcd as(Optional<EtcdAccess.Login> login) {
            return new GrpcEtcd(
                    new EtcdAccess(
                            Optional.empty(),
                            login,
                            cluster.directory().resolve("snapshots"),
                            new SharedEventLoops(),
                            Optional.empty(),
                            Optional::empty),
                    new WallClock());
        }

        /// `a` writes that key, `a=1` gives it a value, `a*3` writes it three times, `a#3` writes three keys with
        /// that prefix, `a+3` does so in one transaction, `-a` deletes the prefix, and `!` compacts.
        void play(String script) {
            for (var word : script.split(" +", -1)) {
                var parts = word.split("[=*#+]", 2);
                var keys = client.getKVClient();
                if (word.equals("!")) {
                    keys.compact(
                                    revision,
                                    CompactOption.builder()
                                            .withCompactPhysical(true)
                                            .build())
                            .join();
                } else if (word.startsWith("-")) {
                    revision = keys.delete(
                                    bytes(word.substring(1)),
                                    DeleteOption.builder().isPrefix(true).build())
                            .join()
                            .getHeader()
                            .getRevision();
                } else if (word.contains("+")) {
                    var puts = IntStream.range(0, Integer.parseInt(parts[1]))
                            .mapToObj(at -> Op.put(bytes(parts[0] + at), bytes(""), PutOption.DEFAULT));
                    revision = keys.txn()
                            .Then(puts.toArray(Op[]::new))
                            .commit()
                            .join()
                            .getHeader()
                            .getRevision();
                } else if (word.contains("*") || word.contains("#")) {
                    IntStream.range(0, Integer.parseInt(parts[1]))
                            .forEach(at -> put(parts[0] + (word.contains("#") ? at : ""), ""));
                } else {
                    put(parts[0], parts.length > 1 ? parts[1] : "");
                }
            }
        }

        private void put(String key, String value) {
            revision = client.getKVClient()
                    .put(bytes(key), bytes(value))
                    .join()
                    .getHeader()
                    .getRevision();
        }

        private static ByteSequence bytes(String text) {
            return ByteSequence.from(text, UTF_8);
        }

        KeyEvidence renew(KeyEvidence earlier) {
            var before = lastAsked;
            lastAsked = revision;
            return bot.readKeys(endpoint, Await.DEADLINE, keys -> earlier.renewedAt(revision, before, keys))
                    .orElseThrow()
                    .orElseThrow();
        }

        List<KeyChange> watchFrom(long first) throws IOException {
            var changes = new ArrayList<KeyChange>();
            try (var watch = bot.openChangeWatch(endpoint)) {
                watch.start(first);
                Await.until("the last revision", () -> {
                    changes.addAll(watch.poll());
                    return changes.stream().anyMatch(one -> one.revision() == revision && one.endsRevision());
                });
            }
            return changes;
        }

        Shared compare(KeyEvidence evidence) {
            return ask(evidence::compareWith);
        }

        <T> T ask(Function<KeySpace, T> question) {
            return bot.readKeys(endpoint, Await.DEADLINE, question).orElseThrow();
        }

        @Override
        public void close() {
            client.close();
            bot.close();
            cluster.close();
        }
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        an empty cluster has not come as far          | config#5          | tick                  | NO
        it has written other keys                     | config#5          | order#9               | NO
        only the value of a counter differs           | n=1 n=2 n=3       | n=1 n=2 n=9 n=4       | NO
        a rollback lost a key between two renewals    | lock a lock       | lock lock lock lock   | NO
        a rollback lost a deletion                    | a b -a            | a b c d               | NO
        compacted: a lock was created at another time | config#5 lock*20  | lock*40 !             | NO
        compacted: a lock was written too often       | lock a#3 lock     | lock*9 !              | NO
        compacted: a write of the last revisions      | a#40 b#3 -b       | a#40 c#9 !            | NO
        compacted: only the oldest key is foreign     | config#60         | tick*90 !             | NO
        compacted: a rollback has left no trace       | lock*3 a          | lock*9 -lock !        | UNKNOWN
        """)
    void another_history_is_told_from_the_one_that_was_seen(String what, String first, String second, Shared expected) {
        seen.play(first);
        var evidence = seen.renew(KeyEvidence.NONE);
        try (var other = new Etcd()) {
            other.play(second);
            assertThat(other.compare(evidence)).as(what).isEqualTo(expected);
        }
        assertThat(seen.compare(evidence)).isEqualTo(Shared.YES);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        the same history                  | a#3 b+70 -b ! c   | YES
        it is compacted further           | a#3 b+70 -b c !   | UNKNOWN
        that revision has written a key   | a#3 c c !         | NO
        it has written an old key again   | a#3 a0 a0 !       | UNKNOWN
        it has deleted among other keys   | x#3 b+70 -b !     | NO
        """)
    void a_deletion_is_confirmed_by_a_compaction_at_its_revision(String what, String second, Shared expected) {
        seen.play("a#3 b+70 -b");
        var evidence = seen.renew(KeyEvidence.NONE);
        try (var other = new Etcd()) {
            other.play(second);
            assertThat(other.compare(evidence)).as(what).isEqualTo(expected);
        }
    }

    @Test
    void no_write_deletion_or_compaction_contradicts_evidence_of_the_same_history() {
        var words = List.of(
                "lock", "lock*3", "a=1", "a=2", "b#3", "c+3", "d+100", "-a", "-b", "-d", "-lock", "e !", "f -f !");
        var random = new Random(71);
        var taken = new ArrayList<>(List.of(KeyEvidence.NONE));
        var answers = new HashSet<Shared>();
        var played = new ArrayList<String>();
        for (var round = 0; round < Sample.size(40, 400); round++) {
            played.add(words.get(random.nextInt(words.size())));
            seen.play(played.getLast());
            for (var evidence : taken.reversed().stream().limit(6).toList()) {
                answers.add(seen.compare(evidence));
                assertThat(answers).as("%s after %s", evidence, played).doesNotContain(Shared.NO);
            }
            taken.add(seen.renew(taken.getLast()));
        }
        assertThat(answers).containsOnly(Shared.YES, Shared.UNKNOWN);
    }

    @Test
    void many_transactions_of_64_keys_are_no_other_history_after_a_compaction() {
        IntStream.range(0, 16).forEach(at -> seen.play("t" + at + "/+64"));
        var evidence = seen.renew(KeyEvidence.NONE);
        evidence.keys().forEach(key -> seen.play("-" + new String(HexFormat.of().parseHex(key.key()), UTF_8)));
        seen.play("tick !");

        assertThat(seen.compare(evidence)).isEqualTo(Shared.UNKNOWN);
        assertThat(evidence.recent().get(evidence.revision())).hasSize(64);
    }

    @Test
    void a_revision_that_is_cut_off_gives_keys_but_no_list_of_its_changes() {
        IntStream.range(0, 9).forEach(at -> seen.play("t" + at + "/+120"));
        seen.play("-t");
        var evidence = seen.renew(KeyEvidence.NONE);

        assertThat(evidence.revision()).isEqualTo(seen.revision);
        assertThat(evidence.recent()).isEmpty();
        assertThat(seen.compare(evidence)).isEqualTo(Shared.YES);
    }

    @Test
    void a_partial_revision_in_a_mark_of_0_7_0_is_no_other_history() {
        seen.play("a t+3 t0 !");
        var stored = new MarkText("""
            seen 1 3 9 1970-01-01T00:00:00Z
            term 2
            evidence 3 0 false
            recent 2 61
            recent 3 7430
            """);

        assertThat(seen.compare(stored.toMark().evidence())).isEqualTo(Shared.UNKNOWN);
    }

    @Test
    void old_keys_tell_an_emptied_cluster_but_do_not_confirm_an_older_disk() {
        seen.play("a#40 z#5 a#40 -a39 !");
        var stable = seen.ask(keys -> StableKeys.read(KeyEvidence.NONE.oldest(), keys));
        var first = seen.renew(KeyEvidence.NONE);
        seen.play("lock*3");
        assertThat(seen.compare(first)).isEqualTo(Shared.YES);
        try (var other = new Etcd()) {
            other.play("a#40");
            assertThat(other.ask(stable::areKeptBy)).isFalse();

            other.play("z#5 a#40 lock*4");
            assertThat(other.ask(stable::areKeptBy)).isTrue();
            assertThat(other.compare(first)).isEqualTo(Shared.UNKNOWN);
        }
        seen.play("!");
        assertThat(seen.ask(stable::areKeptBy)).isTrue();
    }

    @Test
    void evidence_is_read_with_a_password_and_survives_being_stored() {
        seen.play("config#40 c+3 -config1");
        Users.require(seen.endpoint);
        try (var root = seen.as(Optional.of(Users.ROOT))) {
            var evidence = root.readKeys(
                            seen.endpoint, Await.DEADLINE, keys -> KeyEvidence.NONE.renewedAt(seen.revision, 0, keys))
                    .orElseThrow()
                    .orElseThrow();
            var sighting = new Sighting(new ClusterId(-2), seen.revision, 50, Instant.EPOCH);
            var mark = new HistoryMark(
                    sighting,
                    2,
                    Set.of(new MemberId(-7)),
                    evidence,
                    Optional.of(sighting),
                    new V2Store(DataPresence.V2_KEYS, 90, Optional.of(Map.of(8L, 77L)), false));

            assertThat(evidence.keys()).hasSize(8);
            assertThat(new MarkText(MarkText.of(mark, "").text()).toMark()).isEqualTo(mark);
            assertThat(root.readKeys(seen.endpoint, Await.DEADLINE, evidence::compareWith))
                    .contains(Shared.YES);
        }
    }

    @Test
    void a_large_revision_is_read_once_and_small_ones_stay_in_the_evidence() {
        seen.play("d+100 -d");
        var evidence = seen.renew(KeyEvidence.NONE);
        seen.play("a");
        evidence = seen.renew(evidence);
        seen.play("b");

        assertThat(seen.renew(evidence).keys()).extracting(KeyVersion::modified).containsExactly(5L, 4L);
    }

    @Test
    void a_watch_confirms_its_changes_and_tells_why_it_cannot_continue() throws IOException {
        seen.play("a+3 -a b");
        var changes = seen.watchFrom(2);
        assertThat(changes)
                .extracting(KeyChange::endsRevision)
                .containsExactly(false, false, true, false, false, true, true);
        try (var watch = seen.bot.openChangeWatch(seen.endpoint)) {
            for (var change : changes) {
                assertThat(watch.compareWith(change)).isEqualTo(Shared.YES);
            }
            assertThat(watch.compareWith(
                            new KeyChange(3, false, true, changes.getLast().stored())))
                    .isEqualTo(Shared.NO);
        }

        seen.play("! c");
        assertThat(seen.watchFrom(5)).hasSize(1);
        assertThatThrownBy(() -> seen.watchFrom(4)).hasRootCauseInstanceOf(ChangeWatch.Compacted.class);

        IntStream.range(0, 48).forEach(_ -> seen.put("large", "v".repeat(1 << 20)));
        assertThatThrownBy(() -> seen.watchFrom(6)).hasRootCauseInstanceOf(ChangeWatch.TooLarge.class);
        assertThat(seen.watchFrom(44)).hasSize(10);
    }

    @Test
    void a_watch_does_not_take_a_frozen_member_for_a_busy_one() throws IOException {
        try (var watch = seen.bot.openChangeWatch(seen.endpoint)) {
            watch.start(2);
            seen.cluster.freezeMember(0);

            assertThatThrownBy(() -> Await.until(
                            "an answer",
                            () -> LongDeadlines.except(watch::pollRevision).isPresent()
                                    || !watch.poll().isEmpty()))
                    .cause()
                    .hasMessageContaining("sends no changes")
                    .hasMessageNotContaining("30 s");
        }
    }

    @Test
    void a_member_that_is_down_gives_no_answer_at_all() {
        seen.play("a");
        var evidence = seen.renew(KeyEvidence.NONE);
        seen.cluster.killMember(0);
        assertThat(seen.bot.readKeys(seen.endpoint, Await.DEADLINE, evidence::compareWith))
                .isEmpty();
    }
}
