package dev.quorate.deploy.serve;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.port.KeyValueWriter;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.KubernetesValues;
import dev.quorate.deploy.wiring.SystemClock;
import dev.quorate.etcd.EtcdApiRouter;
import dev.quorate.etcd.connection.EtcdAccess;
import dev.quorate.etcd.connection.SharedEventLoops;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// `restore keys`, typed at a served bot that has only etcd's API.
@Tag("slow")
@Tag("programs")
final class RestoreKeysTest extends ServedKeysFixture {
    @Test
    void keys_come_back_from_the_change_log_and_no_client_loses_a_write() throws Exception {
        startEtcd();
        put("/shop/", 10);
        startBotWithLog();
        client.put("/shop/1", "changed after the snapshot");
        delete("/shop/2");
        client.put("/shop/new", SECRET);
        client.write(Map.of("/shop/lock", "held"), client.grant(600), "");
        client.put("/shop2/0", "a neighbor");
        var before = client.revision();
        var expected = new TreeMap<>(read("/shop/"));
        delete("/shop");
        client.put("/shop/3", "before the card");
        compactAfterLog();

        var card = say("alice", "restore keys /shop/ from revision " + before + " because of a typo");
        assertThat(card).contains("9 keys come back", "my change log", "1 key exists now", "1 key is left out");
        assertThat(say("alice", card.replaceFirst(".*?(approve [0-9a-f]{8}).*", "$1")))
                .doesNotContain("I restored");
        assertThat(read("/shop")).containsOnlyKeys("/shop/3");
        etcd.ctl("put", "/shop/4", "after the card");

        assertThat(approve(card)).contains("I restored 8 keys. I left 1 key alone");
        expected.remove("/shop/lock");
        expected.putAll(Map.of("/shop/3", "before the card", "/shop/4", "after the card"));
        assertThat(read("/shop")).isEqualTo(expected);
        assertThat(heard).doesNotContain(SECRET);
        assertThat(listFiles("bot", ".db")).as("the store").isNotEmpty();
        for (var file : listFiles("bot", "")) {
            if (Files.isRegularFile(file)) {
                assertThat(Files.readString(file, StandardCharsets.ISO_8859_1)).doesNotContain(SECRET);
            }
        }
    }

    /// Returns once two transactions are applied, and the run is stopped.
    private void stopAmidKeys() throws IOException {
        startEtcd();
        var before = put("/shop/", 300);
        delete("/shop/");
        startBot("");
        var card = say("alice", "restore keys /shop/ from " + before);

        passes.set(1);
        var run = bot.says("bob", card.replaceFirst(".*?(approve [0-9a-f]{8}).*", "$1"));
        Await.until("the first transaction", () -> read("/shop/").size() == 128);
        var stop = bot.says("alice", "stop");
        stop.awaits("the stop is heard", () -> !stop.text().isEmpty());
        passes.set(Integer.MAX_VALUE);
        run.awaits("the run is stopped", run::hasEnded);
        assertThat(run.text()).contains("Some of the plan's keys may be changed");
        assertThat(read("/shop/")).hasSizeBetween(128, 256);
        etcd.ctl("del", "/shop/0");
        etcd.ctl("put", "/shop/1", "changed");
        etcd.ctl("put", "/shop/299", "created");
    }

    @Test
    void a_new_bot_goes_on_and_writes_no_key_again_that_a_client_has_deleted() throws Exception {
        stopAmidKeys();
        bot.close();
        startBot("");

        assertThat(say("bob", "resume")).contains("I restored 299 keys. I left 1 key alone");
        assertThat(read("/shop/")).hasSize(299).doesNotContainKey("/shop/0").containsEntry("/shop/1", "changed");
    }

    @Test
    void an_abort_leaves_only_what_clients_have_written() throws Exception {
        stopAmidKeys();

        assertThat(say("bob", "abort")).contains("I left 2 keys alone");
        assertThat(read("/shop/")).isEqualTo(Map.of("/shop/1", "changed", "/shop/299", "created"));
    }

    @Test
    void without_a_log_one_key_comes_from_the_history_and_its_neighbors_stay_deleted() throws Exception {
        startEtcd();
        client.put("/svc/Db,1:2379", "one");
        client.put("/svc/Db,1:23790", "two");
        var before = client.revision();
        delete("/svc/");
        startBot("");

        var card = say("alice", "Restore Key `/svc/Db,1:2379` from " + before);
        client.compact(client.revision());

        assertThat(card).contains("1 key comes back", "etcd's history");
        assertThat(approve(card)).contains("I restored 1 key.");
        assertThat(read("/svc/")).isEqualTo(Map.of("/svc/Db,1:2379", "one"));
        assertThat(say("alice", "restore keys /svc/ from " + before)).contains("etcd has compacted them");
    }

    @Test
    void keys_from_the_history_outlive_a_plan_that_nobody_has_approved() throws Exception {
        startEtcd();
        var before = put("/shop/", 3);
        delete("/shop/");
        startBot("");
        var card = say("alice", "restore keys /shop/ from " + before);
        say("alice", card.replaceFirst(".*?(withdraw [0-9a-f]{8}).*", "$1"));
        client.put("/shop/0", "new");
        client.compact(client.revision());

        card = say("alice", "restore keys /shop/ from revision " + before);

        assertThat(card).contains("2 keys come back", "my copy for an earlier request");
        approve(card);
        assertThat(read("/shop/")).isEqualTo(Map.of("/shop/0", "new", "/shop/1", SECRET + 1, "/shop/2", SECRET + 2));
    }

    @Test
    void a_bot_that_has_lost_the_lead_sends_no_transaction() throws Exception {
        startEtcd();
        var written = put("/shop/", 1);
        var access = new EtcdAccess(
                Optional.empty(), Optional.empty(), home, new SharedEventLoops(), Optional.empty(), Optional::empty);

        try (var port = new EtcdApiRouter(access, new SystemClock());
                var writer = new LeaderOnlyEtcd(port, () -> false).openKeyWriter(etcd.url(), Await.DEADLINE)) {
            var stored = writer.read("/shop/0", written).orElseThrow();
            var refused = new KeyValueWriter.Failed(LeaderOnlyEtcd.NOT_LEADING_BOT);

            assertThat(writer.commit(List.of(new KeyValueWriter.Write("/shop/0", written, Optional.empty()))))
                    .isEqualTo(refused);
            delete("/shop/");
            assertThat(writer.commit(List.of(new KeyValueWriter.Write("/shop/0", 0, Optional.of(stored.value())))))
                    .isEqualTo(refused);
        }
        assertThat(read("/shop/")).isEmpty();
    }

    @Test
    void words_lead_to_a_command_that_works_and_an_old_lease_that_ends_is_no_deletion() throws Exception {
        startEtcd();
        var lease = client.grant(600);
        client.write(Map.of("/shop/lock", "held", "/shop/worker", "here"), lease, "");
        client.compact(put("/shop/orders/", 3));
        delete("/shop/orders/");
        client.revoke(lease);
        startBot("");

        var answer = say("alice", "somebody deleted the keys under /shop/ by mistake, how do we get them back");
        var offered = Pattern.compile("revert keys \\S+ from \\d+ to \\d+")
                .matcher(answer)
                .results()
                .toList();

        assertThat(offered).as(answer).hasSize(1);
        assertThat(approve(say("alice", offered.getFirst().group()))).contains("I restored 3 keys.");
    }

    @Test
    void a_time_finds_its_revision_through_the_watch() throws Exception {
        startEtcd();
        put("/shop/", 3);
        startBot("watch: true");
        Await.until(
                "the watch",
                () -> say("alice", "preview restore keys /shop/ from " + Instant.now())
                        .contains("3 keys exist"));
        var moment = Instant.now();
        delete("/shop/");

        assertThat(say("alice", "preview restore keys /shop/ from " + moment))
                .contains("3 keys come back", "has no times");
    }

    @Test
    void a_snapshot_serves_by_its_name_for_a_later_moment_and_with_its_own_history() throws Exception {
        startEtcd();
        var first = put("/shop/", 3);
        delete("/shop/0");
        startBot("");
        approve(say("alice", "save snapshot"));
        var name = listFiles("snapshots/lab", ".db").getFirst().getFileName();
        var last = put("/shop/later", 2);
        delete("/shop/");
        client.compact(client.revision());

        assertThat(say("alice", "preview restore keys /shop/ from " + name)).contains("2 keys come back");
        assertThat(say("alice", "preview restore keys /shop/ from " + last))
                .contains("2 keys come back", "I have only the snapshot");
        assertThat(say("alice", "preview restore keys /shop/ from nowhere.db")).contains("is no time, no revision");
        assertThat(approve(say("alice", "restore keys /shop/ from " + first))).contains("I restored 3 keys.");
        assertThat(read("/shop/")).containsOnlyKeys("/shop/0", "/shop/1", "/shop/2");
    }

    @Test
    void a_namespace_returns_as_it_was_before_it_began_to_terminate() throws Exception {
        startEtcd();
        var namespace = "/registry/namespaces/shop";
        var objects =
                List.of("/registry/deployments/shop/web", "/registry/configmaps/shop/app", "/registry/pods/shop/web-1");
        startBotWithLog();
        for (var key : Stream.concat(Stream.of(namespace, "/registry/configmaps/shop2/app"), objects.stream())
                .toList()) {
            client.put(key, KubernetesValues.protobuf("x", false));
        }
        var before = client.revision();
        client.put(namespace, KubernetesValues.protobuf("x", true));
        delete("/registry/configmaps/");
        client.put("/registry/pods/shop/web-1", KubernetesValues.protobuf("x", true));
        client.put(namespace, KubernetesValues.protobuf("y", true));
        var amid = client.revision();
        objects.forEach(this::delete);

        assertThat(say("alice", "restore keys " + namespace + " from " + amid)).contains("still terminating");
        delete(namespace);
        compactAfterLog();
        assertThat(say("alice", "preview restore keys /registry/pods/shop/ from " + amid))
                .contains("had begun to delete it");
        assertThat(say("alice", "preview restore keys /registry/pods/shop/ from " + before))
                .contains("restore keys " + namespace + " from " + before);

        var card = say("alice", "restore keys " + namespace + " from " + amid);
        assertThat(card)
                .contains("4 keys come back as they were at revision " + before, "so I went back")
                .doesNotContain("volume");
        approve(card);
        assertThat(etcd.ctl("get", "--prefix", "/registry/", "--keys-only")
                        .lines()
                        .filter(key -> !key.isEmpty()))
                .containsExactlyInAnyOrderElementsOf(
                        Stream.concat(Stream.of(namespace), objects.stream()).toList());
        assertThat(etcd.ctl("get", namespace, "--print-value-only"))
                .isEqualTo(KubernetesValues.protobuf("x", false) + "\n");
    }

    @Test
    void small_limits_of_a_transaction_are_kept_and_a_value_beyond_them_is_left_out_on_the_card() throws Exception {
        startEtcd("--max-txn-ops=5", "--max-request-bytes=20000");
        IntStream.range(0, 30).forEach(number -> client.put("/big/" + number, "v".repeat(6000)));
        client.put("/big/" + "k".repeat(1000), "v".repeat(18_500));
        var before = client.revision();
        delete("/big/");
        startBot("");

        var card = say("alice", "restore keys /big/ from " + before);

        assertThat(card).contains("30 keys come back", "1 key is left out, because it is too large");
        assertThat(approve(card)).contains("I restored 30 keys.");
        assertThat(read("/big/")).hasSize(30);
    }

    @Test
    void keys_that_would_fill_the_quota_are_refused_before_the_card() throws Exception {
        startEtcd("--quota-backend-bytes=8000000");
        IntStream.range(0, 40).forEach(number -> client.put("/big/" + number, "v".repeat(100_000)));
        var before = client.revision();
        delete("/big/");
        startBot("");

        assertThat(say("alice", "restore keys /big/ from " + before))
                .contains("NOSPACE", "save snapshot")
                .doesNotContain("approve ");
        assertThat(approve(say("alice", "restore keys /big/39 from " + before))).contains("I restored 1 key.");
    }

    @Test
    void a_file_that_was_changed_after_the_card_writes_nothing() throws Exception {
        startEtcd();
        var before = put("/shop/", 3);
        delete("/shop/");
        startBot("");
        var card = say("alice", "restore keys /shop/ from " + before);
        var file = listFiles("keys", ".keys").getFirst();
        Files.writeString(
                file,
                Files.readString(file, StandardCharsets.ISO_8859_1).replace(SECRET + 2, "attacked!"),
                StandardCharsets.ISO_8859_1);

        assertThat(approve(card)).contains("not the one that was approved");
        assertThat(read("/shop/")).isEmpty();
        assertThat(say("bob", "abort")).contains("I had written no key.");
    }

    @Test
    void names_are_in_a_preview_but_not_on_the_card_and_they_stay_text() throws Exception {
        startEtcd();
        client.put("/shop/<!channel> `x`", SECRET);
        var before = client.revision();
        delete("/shop/");
        startBot("");

        assertThat(say("alice", "restore keys /shop/ from " + before))
                .contains("1 key comes back")
                .doesNotContain("channel");
        assertThat(say("bob", "preview restore keys /shop/ from " + before))
                .contains("/shop/\\x3c\\x21channel\\x3e\\x20\\x60x\\x60");
    }
}
