package dev.quorate.core.changelog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.KeyPattern;
import dev.quorate.core.database.LeasedKeys;
import dev.quorate.core.database.ProtobufFields;
import dev.quorate.core.port.KeyChange;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class DeletionFinderTest {
    private static final String LIVE = "{\"kind\":\"X\",\"metadata\":{\"name\":\"x\"}}";
    private static final String TERMINATING = "{\"kind\":\"X\",\"metadata\":{\"deletionTimestamp\":\"2026\"}}";

    private final List<ChangeRecord.Received> log = new ArrayList<>();
    private final Map<String, Long> created = new HashMap<>();
    private Instant now = Instant.parse("2026-12-30T03:00:00Z");
    private Instant from = now;
    private long revision = 1;

    private void put(String key, String value, long lease) {
        var stored = new ByteArrayOutputStream();
        ProtobufFields.writeBytes(stored, 1, key.getBytes(StandardCharsets.UTF_8));
        ProtobufFields.writeNumber(stored, 2, created.computeIfAbsent(key, _ -> revision + 1));
        ProtobufFields.writeBytes(stored, 5, value.getBytes(StandardCharsets.UTF_8));
        ProtobufFields.writeNumber(stored, 6, lease);
        now = now.plusMillis(100);
        log.add(new ChangeRecord.Received(
                new KeyChange(++revision, false, true, ByteBuffer.wrap(stored.toByteArray())), now, false));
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

    private ChangeSummary summarize(String word) throws IOException {
        var counter = new ChangeCounter(KeyPattern.parse(word).orElseThrow(), from, now);
        var left = new ArrayDeque<>(log);
        counter.count(() -> Optional.ofNullable(left.poll()), new LeasedKeys());
        return counter.toSummary(true);
    }

    private List<String> find(String word) throws IOException {
        return summarize(word).deletions().stream()
                .sorted(ChangeSummary.Deletion.NEWEST_FIRST)
                .map(one -> one.count() + " " + one.keys().word() + " " + one.before())
                .toList();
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
        create(namespace);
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
        assertThat(find("/registry/configmaps/shop/")).containsExactly("3 " + namespace + " " + before);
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

        assertThat(summarize("/a/").deletionCount()).isEqualTo(2001);
        assertThat(find("/a/")).hasSizeLessThan(12).endsWith("30 /a/config/ " + before);
    }
}
