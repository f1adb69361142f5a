package dev.quorate.core.changelog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.keys.KeyPattern;
import dev.quorate.core.database.LeasedKeys;
import dev.quorate.core.keyvalue.ChangeKind;
import dev.quorate.core.keyvalue.ProtobufBuilder;
import dev.quorate.core.port.KeyChange;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ChangeFinderTest {
    private static final String LIVE = "{\"kind\":\"X\",\"metadata\":{\"name\":\"x\"}}";
    private static final String TERMINATING = "{\"kind\":\"X\",\"metadata\":{\"deletionTimestamp\":\"2026\"}}";

    private final List<ChangeRecord.Received> log = new ArrayList<>();
    private final Map<String, Long> created = new HashMap<>();
    private final Map<Long, String> plans = new HashMap<>();
    private Instant now = Instant.parse("2026-12-30T03:00:00Z");
    private Instant from = now;
    private Optional<Instant> to = Optional.empty();
    private long revision = 1;

    private void put(String key, String value, long lease) {
        var stored = new ProtobufBuilder()
                .addBytes(1, key.getBytes(StandardCharsets.UTF_8))
                .addNumber(2, created.computeIfAbsent(key, _ -> revision + 1))
                .addBytes(5, value.getBytes(StandardCharsets.UTF_8))
                .addNumber(6, lease);
        now = now.plusMillis(100);
        log.add(new ChangeRecord.Received(new KeyChange(++revision, false, true, stored.toByteBuffer()), now, false));
    }

    private void create(String... keys) {
        List.of(keys).forEach(key -> put(key, LIVE, 0));
    }

    /// Returns the revision before.
    private long delete(String... keys) {
        revision++;
        now = now.plusMillis(100);
        for (var at = 0; at < keys.length; at++) {
            created.remove(keys[at]);
            var stored = Changes.put(revision, keys[at], 0, 0).stored();
            log.add(new ChangeRecord.Received(
                    new KeyChange(revision, true, at == keys.length - 1, stored), now, false));
        }
        return revision - 1;
    }

    private static String[] numbered(String prefix, int count) {
        return IntStream.range(0, count).mapToObj(at -> prefix + at).toArray(String[]::new);
    }

    private ChangeSummary summarize(String word, Set<ChangeKind> kinds) throws IOException {
        var counter = new ChangeCounter(
                new ChangeQuery(KeyPattern.parse(word).orElseThrow(), kinds, plans), from, to.orElse(now));
        var left = new ArrayDeque<>(log);
        counter.count(() -> Optional.ofNullable(left.poll()), Optional.empty(), LeasedKeys::new, 0);
        return counter.toSummary(true);
    }

    private ChangeSummary summarize(String word) throws IOException {
        return summarize(word, Set.of(ChangeKind.DELETED));
    }

    /// Returns the deletions.
    private List<String> find(String word) throws IOException {
        return summarize(word).entries().ranked().stream()
                .sorted(ChangeEntry.NEWEST_FIRST)
                .map(one ->
                        one.count() + " " + one.keys().word() + " " + one.span().before())
                .toList();
    }

    /// Returns each entry's command without its first words, or why it has none.
    private List<String> listUndos(String word) throws IOException {
        return summarize(word, ChangeKind.ALL).entries().ranked().stream()
                .sorted(ChangeEntry.NEWEST_FIRST)
                .map(ChangeFinderTest::describeUndo)
                .toList();
    }

    private static String describeUndo(ChangeEntry entry) {
        var span = entry.span();
        var request =
                entry.toRequest(entry.keys(), Long.toString(span.before()), Optional.of(Long.toString(span.last())));
        return entry.undo().hasCommand()
                ? request.command().typed().replace("revert keys ", "")
                : entry.undo().name();
    }

    /// Creates the keys long before the time that is asked for, and goes on from revision 1000.
    private void prepare(String... keys) {
        List.of(keys).forEach(key -> put(key, key.startsWith("/registry/") ? LIVE : "old", 0));
        now = now.plusSeconds(3600);
        from = now;
        revision = 1000;
    }

    @Test
    void expired_leases_hide_nothing_even_if_they_were_given_before_the_time_asked_for() throws IOException {
        List.of(numbered("/locks/a/", 70)).forEach(key -> put(key, "", 7));
        from = now.plusMillis(1);
        create(numbered("/busy/a/", 200));
        var before = delete("/app/config/one");
        delete(numbered("/locks/a/", 70));
        delete(numbered("/registry/events/shop/", 70));

        assertThat(find("*")).containsExactly("1 /app/config/one " + before);
        assertThat(summarize("*").prefixes())
                .startsWith(new ChangeSummary.Prefix("/app/config/", 0, 1, 0))
                .contains(new ChangeSummary.Prefix("/locks/a/", 0, 0, 70));
    }

    @Test
    void a_key_that_has_lost_its_lease_is_deleted_like_any_other() throws IOException {
        put("/a/b", "", 7);
        create("/a/b");
        var before = delete("/a/b");

        assertThat(find("/a/")).containsExactly("1 /a/b " + before);
    }

    @Test
    void a_loop_is_one_deletion_whatever_happens_meanwhile() throws IOException {
        var keys = numbered("/registry/configmaps/shop/", 25);
        create(keys);
        var before = revision;
        for (var key : keys) {
            create(keys[24], "/registry/configmaps/shop/other");
            delete(key);
            delete("/registry/configmaps/web/" + revision);
        }

        assertThat(find("/registry/configmaps/shop/")).containsExactly("25 /registry/configmaps/shop/ " + (before + 2));
        assertThat(find("*")).hasSize(2);
    }

    @Test
    void a_pause_or_a_key_that_the_earlier_revision_lacks_begins_another_deletion() throws IOException {
        var first = delete("/a/b/1");
        now = now.plusSeconds(60);
        var second = delete("/a/b/2");
        create("/a/b/3");
        var third = delete("/a/b/3", "/a/b/4");

        assertThat(find("/a/")).containsExactly("2 /a/b/ " + third, "1 /a/b/2 " + second, "1 /a/b/1 " + first);
    }

    @Test
    void the_deletion_of_objects_begins_when_the_first_is_terminating() throws IOException {
        var pods = numbered("/registry/pods/shop/", 5);
        create(pods);
        var before = revision;
        List.of(pods).forEach(pod -> put(pod, TERMINATING, 0));
        now = now.plusSeconds(30);
        for (var pod : List.of(pods).reversed()) {
            put(pod, TERMINATING, 0);
            delete(pod);
        }

        assertThat(find("/registry/pods/")).containsExactly("5 /registry/pods/shop/ " + before);
    }

    @Test
    void a_namespace_is_one_deletion_with_all_its_objects() throws IOException {
        var namespace = "/registry/namespaces/shop";
        create(namespace, "/registry/pods/shop/web");
        var before = revision;
        put(namespace, TERMINATING, 0);
        now = now.plusSeconds(20);
        List.of(numbered("/registry/configmaps/shop/", 3)).forEach(this::delete);
        put("/registry/pods/shop/web", TERMINATING, 0);
        now = now.plusSeconds(300);
        delete("/registry/pods/shop/web");
        put(namespace, TERMINATING, 0);
        delete(namespace);

        assertThat(find("*")).containsExactly("5 " + namespace + " " + before);
        assertThat(find("/registry/configmaps/web/")).isEmpty();
        assertThat(find("/registry/configmaps/shop/")).containsExactly("5 " + namespace + " " + before);
        delete(namespace + "-test");
        assertThat(find(namespace)).containsExactly("5 " + namespace + " " + before);
    }

    @Test
    void a_plain_word_is_a_prefix_unless_it_is_a_key() throws IOException {
        var before = delete("app:1", "app:2");

        assertThat(find("app:")).containsExactly("2 app:* " + before);
        assertThat(find("app:1")).containsExactly("1 app:1 " + before);
    }

    @Test
    void a_queue_does_not_push_out_the_largest_deletion() throws IOException {
        var before = delete(numbered("/a/config/", 30));
        for (var item : numbered("/a/queue/", 2000)) {
            create(item);
            delete(item);
        }

        assertThat(summarize("/a/").entries().count()).isEqualTo(2001);
        assertThat(find("/a/")).hasSizeLessThan(12).endsWith("30 /a/config/ " + before);
    }

    @Test
    void each_kind_of_change_is_an_entry_and_a_write_of_the_same_value_is_none() throws IOException {
        prepare("/a/b/1", "/a/b/2", "/a/b/3", "/a/b/4");
        put("/a/b/1", "wrong", 0);
        put("/a/b/new", "x", 0);
        put("/a/b/2", "wrong", 0);
        put("/a/b/3", "old", 0);
        delete("/a/b/4");

        assertThat(listUndos("/a/"))
                .containsExactly(
                        "/a/b/4 from 1004 to 1005",
                        "/a/b/new from 1001 to 1002",
                        "/a/b/ from 1000 to 1003 only overwritten");
        assertThat(summarize("/a/", ChangeKind.ALL).entries().burst())
                .map(ChangeFinderTest::describeUndo)
                .contains("/a/b/ from 1000 to 1005");
    }

    @Test
    void a_key_that_is_updated_amid_a_loop_comes_back_with_its_last_value() throws IOException {
        prepare("/a/b/1", "/a/b/2");
        delete("/a/b/1");
        put("/a/b/2", "new", 0);
        delete("/a/b/2");

        assertThat(listUndos("/a/"))
                .containsExactly(
                        "/a/b/2 from 1002 to 1003",
                        "/a/b/2 from 1001 to 1002 including changed",
                        "/a/b/1 from 1000 to 1001");
        assertThat(summarize("/a/", ChangeKind.ALL).entries().burst()).isEmpty();
    }

    @Test
    void an_entry_does_not_grow_over_the_deletion_of_another() throws IOException {
        prepare("/a/x", "/a/y", "/a/b/1");
        delete("/a/x");
        delete("/a/b/1");
        delete("/a/y");

        assertThat(listUndos("/a/"))
                .containsExactly("/a/y from 1002 to 1003", "/a/b/1 from 1001 to 1002", "/a/x from 1000 to 1001");
    }

    @Test
    void what_happens_after_the_time_asked_for_decides_whether_there_is_a_command() throws IOException {
        prepare("/a/back/1", "/a/default/1", "/a/revoked/1", "/a/locked/1");
        List.of("back", "default", "revoked", "locked").forEach(name -> delete("/a/" + name + "/1"));
        to = Optional.of(now);
        put("/a/back/1", "old", 0);
        put("/a/default/1", "default", 0);
        put("/a/revoked/1", "old", 0);
        delete("/a/revoked/1");
        put("/a/locked/1", "held", 7);

        assertThat(listUndos("/a/"))
                .containsExactly(
                        "BLOCKED",
                        "/a/revoked/1 from 1002 to 1003 including changed",
                        "/a/default/1 from 1001 to 1002 including changed",
                        "DONE");
    }

    @Test
    void a_deletion_that_a_client_has_written_over_is_one_entry_with_the_age_of_its_value() throws IOException {
        prepare("/pg/config");
        put("/pg/a", "new", 0);
        delete("/pg/config");
        put("/pg/config", "defaults", 0);
        put("/pg/b", "new", 0);

        assertThat(listUndos("/pg/config")).containsExactly("/pg/config from 1001 to 1002 including changed");
        assertThat(summarize("/pg/config").entries().ranked().getFirst().age())
                .contains(new ChangeEntry.Age(Duration.ofMillis(3_600_200), true));
        assertThat(listUndos("/pg/"))
                .containsExactly(
                        "/pg/b from 1003 to 1004",
                        "/pg/config from 1001 to 1002 including changed",
                        "/pg/a from 1000 to 1001");
        assertThat(summarize("/pg/config", Set.of(ChangeKind.CREATED)).entries().ranked())
                .hasSize(1);
    }

    @Test
    void a_creation_is_an_entry_if_the_deletion_was_before_the_time_asked_for() throws IOException {
        prepare("/pg/config");
        delete("/pg/config");
        from = now.plusMillis(1);
        put("/pg/config", "defaults", 0);

        assertThat(listUndos("/pg/")).containsExactly("/pg/config from 1001 to 1002");
    }

    @Test
    void the_writes_of_a_run_are_an_entry_of_their_own() throws IOException {
        prepare("/a/b/1");
        delete("/a/b/1");
        put("/a/b/0", "client", 0);
        put("/a/b/1", "old", 0);
        plans.put(revision, "7f3a91c2");

        assertThat(summarize("/a/", ChangeKind.ALL).entries().ranked())
                .extracting(entry -> describeUndo(entry) + " " + entry.plan().orElse("client"))
                .containsExactlyInAnyOrder(
                        "DONE client", "/a/b/0 from 1001 to 1002 client", "/a/b/1 from 1002 to 1003 7f3a91c2");
    }

    @Test
    void a_recreated_object_has_a_command_only_if_a_plan_would_replace_it() throws IOException {
        var claim = "/registry/persistentvolumeclaims/shop/data";
        var secret = "/registry/secrets/shop/login";
        prepare(claim, secret);
        for (var key : List.of(claim, secret)) {
            delete(key);
            put(key, LIVE.replace("x", "new"), 0);
        }

        assertThat(listUndos("/registry/"))
                .containsExactly(secret + " from 1002 to 1003 including changed", "EXISTS_AGAIN");
    }

    @Test
    void a_namespace_that_is_deleted_kind_by_kind_is_offered_from_its_first_key_on() throws IOException {
        var namespace = "/registry/namespaces/shop";
        var keys = Stream.concat(
                        Stream.of(namespace),
                        Stream.of(numbered("/registry/kind", 20)).map(kind -> kind + "/shop/a"))
                .toArray(String[]::new);
        prepare(keys);
        List.of(keys).forEach(this::delete);

        assertThat(summarize(namespace).entries().joinLargestWithItsNamespace())
                .map(ChangeFinderTest::describeUndo)
                .contains(namespace + " from 1000 to 1021 only deleted");
    }

    @Test
    void the_state_of_a_pod_has_no_command() throws IOException {
        prepare("/registry/pods/shop/web");
        put("/registry/pods/shop/web", LIVE.replace("x", "running"), 0);

        assertThat(listUndos("/registry/")).containsExactly("NEVER_OVERWRITTEN");
    }

    @Test
    void heartbeats_push_out_no_overwrite_and_come_last() throws IOException {
        prepare("/pg/main/config", "/pg/main/status");
        put("/pg/main/config", "wrong", 0);
        for (var beat = 0; beat < 50; beat++) {
            now = now.plusSeconds(10);
            put("/pg/main/status", "beat " + beat, 0);
        }

        assertThat(summarize("/pg/", ChangeKind.ALL).entries().ranked())
                .extracting(ChangeFinderTest::describeUndo)
                .containsExactly(
                        "/pg/main/config from 1000 to 1001",
                        "/pg/main/status from 1050 to 1051",
                        "/pg/main/status from 1001 to 1002 including changed");
        assertThat(listUndos("/pg/main/status")).hasSizeGreaterThan(4);
    }

    @Test
    void a_steady_stream_of_creations_is_not_one_entry() throws IOException {
        List.of(numbered("/shop/orders/", 1500)).forEach(key -> put(key, "order", 0));

        assertThat(summarize("/shop/", ChangeKind.ALL).entries().ranked())
                .extracting(ChangeEntry::count)
                .containsExactly(300L, 600L, 600L);
    }

    @Test
    void a_crd_is_one_entry_with_its_objects_in_all_namespaces() throws IOException {
        var crd = "/registry/apiextensions.k8s.io/customresourcedefinitions/databases.example.com";
        var objects = Stream.of(numbered("/registry/example.com/databases/team", 12))
                .map(key -> key + "/orders")
                .toList();
        prepare(Stream.concat(Stream.of(crd), objects.stream()).toArray(String[]::new));
        put(crd, TERMINATING, 0);
        objects.forEach(this::delete);
        assertThat(listUndos(crd)).containsExactly("TERMINATING");
        delete(crd);

        for (var word : List.of("*", crd, "/registry/example.com/", "/registry/example.com/databases/team3/")) {
            assertThat(listUndos(word)).containsExactly(crd + " from 1000 to 1014 only deleted");
        }
    }

    @Test
    void a_created_object_has_no_command_but_other_json_has() throws IOException {
        prepare();
        create("/registry/configmaps/shop/app");
        put("/app/config/pet", "{\"kind\":\"dog\"}", 0);

        assertThat(listUndos("*")).containsExactly("/app/config/pet from 1001 to 1002", "FOR_KUBECTL");
    }

    @Test
    void overwrites_do_not_grow_over_a_busy_key_or_one_that_was_deleted_and_created() throws IOException {
        prepare("/a/c/1", "/a/c/2", "/a/c/3", "/a/c/4", "/a/c/count");
        IntStream.range(0, 6).forEach(count -> put("/a/c/count", "at " + count, 0));
        now = now.plusSeconds(5);
        put("/a/c/1", "wrong", 0);
        put("/a/c/count", "at 6", 0);
        put("/a/c/2", "wrong", 0);
        delete("/a/c/3");
        put("/a/c/3", "meant", 0);
        put("/a/c/4", "wrong", 0);

        var entries = summarize("/a/", ChangeKind.ALL).entries();
        assertThat(entries.ranked()).allMatch(entry -> entry.count() == 1);
        assertThat(entries.burst()).isEmpty();
    }

    @Test
    void a_key_that_was_created_again_or_has_expired_with_a_wrong_lease_has_changed_again() throws IOException {
        prepare("/a/b/plain");
        put("/a/c/flag", "on", 0);
        put("/a/b/plain", "old", 7);
        to = Optional.of(now);
        delete("/a/c/flag", "/a/b/plain");
        put("/a/c/flag", "on", 0);

        assertThat(listUndos("/a/"))
                .containsExactly(
                        "/a/b/plain from 1001 to 1002 including changed",
                        "/a/c/flag from 1000 to 1001 including changed");
    }

    @Test
    void a_time_without_changes_reads_no_snapshot() throws IOException {
        var counter = new ChangeCounter(new ChangeQuery(KeyPattern.ALL, ChangeKind.ALL, Map.of()), from, now);
        var read = new ArrayList<String>();
        var base = new ChangeCounter.Base(1, now, (_, _) -> read.add("values"));

        counter.count(
                Optional::empty,
                Optional.of(base),
                () -> {
                    read.add("leases");
                    return new LeasedKeys();
                },
                0);

        assertThat(read).isEmpty();
    }
}
